import TraceEvents

/// A permutation of the servers of a cluster.
///
/// Each table is one word with a byte for each server, so that it fits in a register.
struct Renaming: BitwiseCopyable {
  /// The place of each server, which is its number after the renaming.
  private var places = identity
  /// The server at each place.
  private var servers = identity

  private static var identity: UInt64 { 0x0706_0504_0302_0100 }

  /// Every server keeps its place.
  init() {}

  @inline(__always)
  var isIdentity: Bool { places == Self.identity }

  @inline(__always)
  func place(of server: ServerID) -> UInt8 { UInt8(truncatingIfNeeded: places &>> (server.rawValue &* 8)) }

  @inline(__always)
  func server(at place: Int) -> ServerID {
    ServerID(UInt32(truncatingIfNeeded: servers &>> (place &* 8)) & 0xff)
  }

  mutating func swapPlaces(_ a: Int, _ b: Int) {
    let first = server(at: a)
    let second = server(at: b)
    put(first, at: b)
    put(second, at: a)
  }

  /// The bits of the set after the renaming.
  @inline(__always)
  func places(of set: ServerSet) -> UInt8 {
    if isIdentity { return set.bits }
    var result: UInt8 = 0
    for server in set { result |= 1 &<< place(of: server) }
    return result
  }

  private mutating func put(_ server: ServerID, at place: Int) {
    Self.set(byte: place, of: &servers, to: UInt64(server.rawValue))
    Self.set(byte: Int(server.rawValue), of: &places, to: UInt64(place))
  }

  private static func set(byte: Int, of table: inout UInt64, to value: UInt64) {
    table = table & ~(0xff &<< (byte * 8)) | value &<< (byte * 8)
  }
}
