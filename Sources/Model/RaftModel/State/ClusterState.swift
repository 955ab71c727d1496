public import TraceEvents

/// A state of a modelled cluster: its servers, the messages in flight, and the history variables.
///
/// It is a value, stored in a copy-on-write buffer.
public struct ClusterState: @unchecked Sendable {
  /// The number of servers, including non-members.
  public let serverCount: Int
  private var storage: Storage

  private struct Contents: BitwiseCopyable {
    var history = HistoryVariables()
    var servers: InlineArray<7, ServerState>
    var network = Network()
    /// Every accessor that can change a server or the history clears its cached encoding.
    var serverEncodings = InlineArray<7, CachedEncoding>(repeating: CachedEncoding())
    /// This encoding refers to the servers' votes, so it is valid only while all servers are cached too.
    var historyEncoding = CachedEncoding()
  }

  /// Owns the contents, which are too large to be passed by value.
  private final class Storage {
    let contents: UnsafeMutablePointer<Contents>

    init(_ contents: Contents) {
      self.contents = .allocate(capacity: 1)
      self.contents.initialize(to: contents)
    }

    @inline(never)
    init(copying storage: Storage) {
      contents = .allocate(capacity: 1)
      contents.initialize(from: storage.contents, count: 1)
    }

    deinit { contents.deallocate() }
  }

  /// The initial state: all servers are followers in term 0 and have empty logs.
  ///
  /// Only the members know the configuration. Other servers learn it from a leader.
  public init(serverCount: Int, membership: Membership) {
    precondition((1...ServerSet.capacity).contains(serverCount), "1 to \(ServerSet.capacity) servers")
    self.serverCount = serverCount
    storage = Storage(Contents(servers: InlineArray(repeating: ServerState(membership: .none))))
    for server in membership.members { self[server] = ServerState(membership: membership) }
  }

  public subscript(server: ServerID) -> ServerState {
    _read { yield storage.contents.pointee.servers[Int(server.rawValue)] }
    _modify {
      becomeUnique()
      storage.contents.pointee.serverEncodings[Int(server.rawValue)].clear()
      yield &storage.contents.pointee.servers[Int(server.rawValue)]
    }
  }

  package var network: Network {
    _read { yield storage.contents.pointee.network }
    _modify {
      becomeUnique()
      yield &storage.contents.pointee.network
    }
  }

  package var history: HistoryVariables {
    _read { yield storage.contents.pointee.history }
    _modify {
      becomeUnique()
      storage.contents.pointee.historyEncoding.clear()
      yield &storage.contents.pointee.history
    }
  }

  public var allServers: ServerSet { ServerSet(first: serverCount) }

  @inline(__always)
  private mutating func becomeUnique() {
    if _slowPath(!isKnownUniquelyReferenced(&storage)) { storage = Storage(copying: storage) }
  }

  /// Becomes equal to another state with as many servers, without allocating or copying the parts that are equal already.
  @inline(__always)
  mutating func assign(_ other: ClusterState) {
    precondition(serverCount == other.serverCount, "states of different clusters")
    guard isKnownUniquelyReferenced(&storage) else {
      storage = Storage(copying: other.storage)
      return
    }
    let source = other.storage.contents
    let target = storage.contents
    var hadSameServers = true
    for i in 0..<serverCount
    where !target.pointee.serverEncodings[i].matches(source.pointee.serverEncodings[i]) {
      hadSameServers = false
      target.pointee.servers[i] = source.pointee.servers[i]
      target.pointee.serverEncodings[i] = source.pointee.serverEncodings[i]
    }
    if !hadSameServers || !target.pointee.historyEncoding.matches(source.pointee.historyEncoding) {
      target.pointee.history = source.pointee.history
      target.pointee.historyEncoding = source.pointee.historyEncoding
    }
    target.pointee.network.assign(other.networkAddress)
  }

  /// Replaces each part with the one that its function decodes, and caches the bytes of the servers and the history.
  @inline(__always)
  mutating func decode(
    _ bytes: inout StateReader, server: (inout ServerState, inout StateReader) -> Void,
    network: (inout Network, inout StateReader) -> Void,
    history: (inout HistoryVariables, inout StateReader, UnsafeBufferPointer<ServerState>) -> Void
  ) {
    becomeUnique()
    let contents = storage.contents
    let servers = UnsafeBufferPointer(start: servers, count: serverCount)
    for i in 0..<serverCount {
      let encoding = bytes.decoding { server(&contents.pointee.servers[i], &$0) }
      contents.pointee.serverEncodings[i].store(encoding)
    }
    network(&contents.pointee.network, &bytes)
    let encoding = bytes.decoding { history(&contents.pointee.history, &$0, servers) }
    contents.pointee.historyEncoding.store(encoding)
  }

  /// Records in the history what a step changed at the server that took it.
  @inline(__always)
  mutating func recordHistory(of i: ServerID, since before: ClusterState) {
    becomeUnique()
    let contents = storage.contents
    // Rules often store the value that a field already has, which leaves the cached encoding correct.
    if cachedEncoding(of: i).isEmpty, !before.cachedEncoding(of: i).isEmpty, hasSameBytes(i, as: before) {
      contents.pointee.serverEncodings[Int(i.rawValue)] = before.cachedEncoding(of: i)
    }
    let old = before.address(of: i)
    let new = address(of: i)
    if contents.pointee.history.record(i, before: old, after: new) {
      contents.pointee.historyEncoding.clear()
    }
  }

  // MARK: Unchanged parts

  @inline(__always)
  func cachedEncoding(of server: ServerID) -> CachedEncoding {
    storage.contents.pointee.serverEncodings[Int(server.rawValue)]
  }

  /// It is valid only if the encodings of all servers are cached.
  @inline(__always)
  var cachedEncodingOfHistory: CachedEncoding { storage.contents.pointee.historyEncoding }

  /// Whether a server is certainly the same as in another state.
  ///
  /// The result can be false for equal servers.
  @inline(__always)
  func isUntouched(_ i: ServerID, since other: ClusterState) -> Bool {
    cachedEncoding(of: i).matches(other.cachedEncoding(of: i)) || hasSameBytes(i, as: other)
  }

  @inline(never)
  private func hasSameBytes(_ i: ServerID, as other: ClusterState) -> Bool {
    address(of: i).hasSameBytes(as: other.address(of: i))
  }

  // MARK: Access in place
  //
  // The compiler copies a whole `InlineArray` to index it in a non-mutating method. Code that runs for every step of an
  // exploration therefore reads through these addresses. They are valid until the state is changed or released.

  /// The size of a state in memory.
  static var byteCount: Int { MemoryLayout<Contents>.size }

  @inline(__always)
  private func address<Field>(at offset: Int) -> UnsafePointer<Field> {
    UnsafeRawPointer(storage.contents).advanced(by: offset).assumingMemoryBound(to: Field.self)
  }

  @inline(__always)
  private var servers: UnsafePointer<ServerState> {
    address(at: MemoryLayout<Contents>.offset(of: \.servers)!)
  }

  @inline(__always)
  private var networkAddress: UnsafePointer<Network> {
    address(at: MemoryLayout<Contents>.offset(of: \.network)!)
  }

  @inline(__always)
  var historyAddress: UnsafePointer<HistoryVariables> {
    address(at: MemoryLayout<Contents>.offset(of: \.history)!)
  }

  @inline(__always)
  func address(of server: ServerID) -> UnsafePointer<ServerState> {
    precondition(server.rawValue < ServerSet.capacity, "no such server")
    return servers + Int(server.rawValue)
  }

  @inline(__always)
  func address(ofMessage i: Int) -> UnsafePointer<Packet> {
    Network.address(ofMessage: i, in: networkAddress)
  }

  /// The number of messages in flight.
  @inline(__always)
  var messageCount: Int { networkAddress.pointee.count }

  /// The same as `network[i]`, which may copy all messages.
  @inline(__always)
  func message(at i: Int) -> Packet { address(ofMessage: i).pointee }

  /// The same as `network.contains(packet)`, which may copy all messages.
  @inline(__always)
  func isInFlight(_ packet: Packet) -> Bool { withUnsafePointer(to: packet) { isInFlight($0) } }

  @inline(__always)
  func isInFlight(_ packet: UnsafePointer<Packet>) -> Bool {
    Network.position(of: packet, in: networkAddress) != nil
  }
}

extension UnsafePointer where Pointee: BitwiseCopyable {
  /// Compares two values word by word, including any padding.
  ///
  /// Their stride must be a multiple of 8.
  @inline(__always)
  func hasSameBytes(as other: UnsafePointer) -> Bool {
    var difference: UInt64 = 0
    for word in 0..<MemoryLayout<Pointee>.stride / 8 {
      difference |=
        UnsafeRawPointer(self).loadUnaligned(fromByteOffset: word &* 8, as: UInt64.self)
        ^ UnsafeRawPointer(other).loadUnaligned(fromByteOffset: word &* 8, as: UInt64.self)
    }
    return difference == 0
  }
}
