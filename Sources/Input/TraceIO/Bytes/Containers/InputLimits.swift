/// The limits that keep a damaged or hostile container from exhausting time or memory.
///
/// Documentation/Inputs.md states those that a user is likely to meet.
package struct InputLimits: Sendable {
  /// The most layers of compression and archives around a file.
  package var nesting = 8
  /// The most entries of one archive, including those of the archives in it; also the most files below one folder.
  package var memberCount = 100_000
  /// The longest path of a member in bytes.
  package var nameLength = 1024
  /// The bytes to which any file may expand.
  package var expansionAllowance = 256 << 20
  /// The further bytes to which it may expand for each stored byte.
  package var expansionRatio = 500
  /// The fewest bytes of expansion that a line counts as.
  var lineCost: Int { 32 }
  /// The bytes of zeros that do not count as expansion: etcd preallocates its log, and rotation leaves holes.
  package var zeroAllowance = 1 << 30
  /// The memory for the recompressed members of all archives, in bytes.
  package var packedLength = 256 << 20
  /// The most members of one archive that are too large for that memory and are read side by side.
  package var cursorCount = 32

  /// The largest window that zstd accepts by default.
  static let ordinaryWindowLength = 128 << 20

  package init() {}
}
