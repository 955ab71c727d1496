import Synchronization

/// The members of a tar or zip archive, which can be read in any order and any number of times.
///
/// A compressed archive can only be read from its start, but the logs in it are read side by side. One pass
/// therefore lists the members and recompresses them into memory. A member that is too large for that is read
/// by a cursor of its own. The number of cursors is limited, and a finished one is reused for a later member,
/// so the time stays linear.
package final class Archive: @unchecked Sendable {
  private struct Member {
    /// The cursor's position before the member.
    let position: Int
    /// Nil if the member is too large to keep.
    let content: PackedBytes?
  }

  /// A cursor that no member holds, so that no thread uses it.
  private struct IdleCursor: @unchecked Sendable {
    let cursor: ArchiveCursor
  }

  /// The name of the archive in messages.
  let name: String
  /// The paths of the members in their stored order; an empty path stands for an error of the archive itself.
  private(set) var paths: [String] = []

  private let limits: InputLimits
  private let isPipe: Bool
  /// Changes only during initialization, as do `paths`, `children` and `packedLength`.
  private var members: [String: Member] = [:]
  /// The names in each folder, by the folder's path.
  private var children: [String: Set<String>] = [:]
  private var packedLength = 0
  private let idleCursors = Locked<[IdleCursor]>([])

  private static let totalPackedLength = Atomic(0)

  /// Reads the archive once; nil if the stored bytes are not an archive.
  ///
  /// - Parameter name: the path by which a regular file can be opened again, or the name of a pipe.
  init?(_ stored: any ByteStream, name: String, limits: InputLimits) {
    guard let cursor = ArchiveCursor(stored, name: name, limits: limits) else { return nil }
    self.name = name
    self.limits = limits
    isPipe = !(stored is FileStream)
    let packer = PackedBytes.Packer()
    do throws(ReadingError) {
      while let item = try cursor.next() {
        add(Member(position: cursor.position - 1, content: keep(item, with: packer)), at: item.path)
      }
    } catch {
      var content = PackedBytes()
      content.failure = error
      paths = [""]
      members = ["": Member(position: 0, content: content)]
      children = [:]
    }
  }

  deinit { Self.totalPackedLength.subtract(packedLength, ordering: .relaxed) }

  /// The path by which a member is opened and cited.
  func fullPath(_ path: String) -> String { path.isEmpty ? name : "\(name)/\(path)" }

  /// The members that are read from the archive's file, in their stored order.
  var largePaths: [String] {
    members.filter { $0.value.content == nil }.sorted { $0.value.position < $1.value.position }.map(\.key)
  }

  /// The names in a folder of the archive, in no particular order.
  func names(in folder: String) -> [String] { Array(children[folder] ?? []) }

  /// The decompressed content of a member; nil if there is none at that path.
  func open(_ path: String) -> (any ByteStream)? {
    members[path].map {
      $0.content?.stream() ?? LargeMember(self, position: $0.position, name: fullPath(path))
    }
  }

  /// A later member replaces an earlier one of the same path, as it does when the archive is extracted.
  private func add(_ member: Member, at path: String) {
    guard members.updateValue(member, forKey: path) == nil else { return }
    paths.append(path)
    var components = path.split(separator: "/")
    while let last = components.popLast(),
      children[components.joined(separator: "/"), default: []].insert(String(last)).inserted
    {}
  }

  /// Packs a member, unless it can be read again and would take more than an eighth of the memory that is left.
  private func keep(_ item: ArchiveCursor.Item, with packer: PackedBytes.Packer) -> PackedBytes? {
    let left = max(limits.packedLength - Self.totalPackedLength.load(ordering: .relaxed), 0)
    let lengthMaximum = isPipe ? left : left / 8
    var content = packer.pack(item.content, lengthMaximum: lengthMaximum)
    if content.length > lengthMaximum {
      guard isPipe else { return nil }
      content.keepOnlyStart()
      if content.length > left { content = PackedBytes() }
      content.failure = ReadingError(
        file: name, found: "a member that does not fit in memory",
        expected: "a smaller archive on a pipe; pass the archive as a file")
    }
    content.failure?.file = fullPath(item.path)
    packedLength += content.length
    Self.totalPackedLength.add(content.length, ordering: .relaxed)
    return content
  }

  /// The idle cursor that is closest before a position, or a new one.
  private func takeCursor(before position: Int) throws(ReadingError) -> ArchiveCursor {
    let idle: IdleCursor? = idleCursors.withLock { idle in
      let usable = idle.indices.filter { idle[$0].cursor.position <= position }
      return usable.max { idle[$0].cursor.position < idle[$1].cursor.position }.map { idle.remove(at: $0) }
    }
    if let idle { return idle.cursor }
    guard let status = Platform.status(of: name), let file = try? FileStream(path: name, status: status),
      let cursor = ArchiveCursor(file, name: name, limits: limits)
    else { throw changed }
    return cursor
  }

  /// Keeps the latest two cursors, because the detection of a format can open a member twice.
  private func giveBack(_ cursor: ArchiveCursor) {
    let returned = IdleCursor(cursor: cursor)
    idleCursors.withLock { $0 = $0.suffix(1) + [returned] }
  }

  private var changed: ReadingError {
    ReadingError(file: name, kind: .unreadable(reason: "the archive changed while it was being read"))
  }

  /// A member that is read from the archive's file, by a cursor that it holds from its first read on.
  private final class LargeMember: ByteStream {
    private let archive: Archive
    private let position: Int
    private let name: String
    private var cursor: ArchiveCursor?
    private var content: (any ByteStream)?

    init(_ archive: Archive, position: Int, name: String) {
      self.archive = archive
      self.position = position
      self.name = name
    }

    deinit { if let cursor { archive.giveBack(cursor) } }

    func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
      do throws(ReadingError) {
        if content == nil { try advance() }
        return try content?.read(into: output) ?? 0
      } catch {
        throw ReadingError(file: name, kind: error.kind)
      }
    }

    private func advance() throws(ReadingError) {
      let cursor = try archive.takeCursor(before: position)
      self.cursor = cursor
      while cursor.position <= position {
        guard let item = try cursor.next() else { throw archive.changed }
        content = item.content
      }
    }
  }
}
