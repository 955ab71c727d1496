public import TraceEvents

/// A message between two servers of a modelled cluster.
///
/// Raft Figure 2 and Figure 13 · dissertation §3.10, §9.6. All kinds share one type of fixed size. Each kind
/// uses the fields that its factory method takes.
public struct Packet: Sendable, BitwiseCopyable {
  package enum Kind: UInt8, CaseIterable, Sendable, BitwiseCopyable {
    case requestVoteRequest
    case requestVoteResponse
    case preVoteRequest
    case preVoteResponse
    case appendEntriesRequest
    case appendEntriesResponse
    case installSnapshotRequest
    case installSnapshotResponse
    case timeoutNow

    /// The kind of the response to a request; nil for a message that gets none.
    var response: Kind? {
      switch self {
      case .requestVoteRequest: .requestVoteResponse
      case .preVoteRequest: .preVoteResponse
      case .appendEntriesRequest: .appendEntriesResponse
      case .installSnapshotRequest: .installSnapshotResponse
      case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse,
        .timeoutNow:
        nil
      }
    }
  }

  // Packets are compared as bytes, so the stored fields must leave no padding or spare bits.
  private let storedKind: UInt8
  private let storedSource: UInt8
  private let storedDestination: UInt8
  private var storedFlag: UInt8 = 0
  /// The heartbeat round of a leader's request, which the response confirms.
  ///
  /// It is 0 unless reads need it.
  public private(set) var round: UInt8 = 0
  private var snapshotMembership = Membership.none
  private let storedTerm: UInt32
  private var positionTerm: UInt32 = 0
  private var positionIndex: UInt32 = 0
  private var commit: UInt32 = 0
  private var snapshotContent: UInt32 = 0
  public private(set) var entries = EntryList()

  package var kind: Kind { unsafeBitCast(storedKind, to: Kind.self) }

  /// `voteGranted` or `success`.
  ///
  /// In a RequestVote request, whether a leadership transfer caused the campaign.
  public private(set) var flag: Bool {
    get { storedFlag != 0 }
    set { storedFlag = newValue ? 1 : 0 }
  }

  /// The sender's term.
  ///
  /// In a pre-vote request or a granted pre-vote, the term of the proposed campaign.
  public var term: Term { Term(UInt64(storedTerm)) }

  private init(_ kind: Kind, from source: ServerID, to destination: ServerID, term: Term) {
    storedKind = unsafeBitCast(kind, to: UInt8.self)
    storedSource = UInt8(source.rawValue)
    storedDestination = UInt8(destination.rawValue)
    storedTerm = UInt32(truncatingIfNeeded: term.rawValue)
  }

  /// A placeholder for the unused slots of a network.
  static let none = Packet(.timeoutNow, from: ServerID(0), to: ServerID(0), term: .zero)

  /// `lastLog`, `prevLog` or the end of the snapshot in a request; in a response, its index is `matchIndex`.
  private var position: LogPosition {
    get { LogPosition(term: Term(UInt64(positionTerm)), index: LogIndex(UInt64(positionIndex))) }
    set {
      positionTerm = UInt32(truncatingIfNeeded: newValue.term.rawValue)
      positionIndex = UInt32(truncatingIfNeeded: newValue.index.rawValue)
    }
  }

  public var source: ServerID { ServerID(UInt32(storedSource)) }
  public var destination: ServerID { ServerID(UInt32(storedDestination)) }

  // MARK: Votes

  public static func requestVoteRequest(
    from source: ServerID, to destination: ServerID, term: Term, lastLog: LogPosition,
    isTransfer: Bool = false
  ) -> Packet {
    var packet = Packet(.requestVoteRequest, from: source, to: destination, term: term)
    packet.position = lastLog
    packet.flag = isTransfer
    return packet
  }

  public static func requestVoteResponse(
    from source: ServerID, to destination: ServerID, term: Term, voteGranted: Bool
  ) -> Packet {
    var packet = Packet(.requestVoteResponse, from: source, to: destination, term: term)
    packet.flag = voteGranted
    return packet
  }

  public static func preVoteRequest(
    from source: ServerID, to destination: ServerID, term: Term, lastLog: LogPosition
  ) -> Packet {
    var packet = Packet(.preVoteRequest, from: source, to: destination, term: term)
    packet.position = lastLog
    return packet
  }

  public static func preVoteResponse(
    from source: ServerID, to destination: ServerID, term: Term, voteGranted: Bool
  ) -> Packet {
    var packet = Packet(.preVoteResponse, from: source, to: destination, term: term)
    packet.flag = voteGranted
    return packet
  }

  /// `lastLogIndex` and `lastLogTerm` of a request for a vote or a pre-vote.
  public var lastLog: LogPosition { position }

  public var voteGranted: Bool { flag }

  /// Whether a leadership transfer caused the campaign (dissertation §4.2.3).
  public var isTransfer: Bool { flag }

  // MARK: Replication

  public static func appendEntriesRequest(
    from source: ServerID, to destination: ServerID, term: Term, prevLog: LogPosition, entries: EntryList,
    leaderCommit: LogIndex, round: UInt8 = 0
  ) -> Packet {
    var packet = Packet(.appendEntriesRequest, from: source, to: destination, term: term)
    packet.position = prevLog
    packet.entries = entries
    packet.commit = UInt32(truncatingIfNeeded: leaderCommit.rawValue)
    packet.round = round
    return packet
  }

  /// - Parameter matchIndex: on success, the last index known to match; on failure, the rejected `prevLogIndex`.
  public static func appendEntriesResponse(
    from source: ServerID, to destination: ServerID, term: Term, success: Bool, matchIndex: LogIndex,
    round: UInt8 = 0
  ) -> Packet {
    var packet = Packet(.appendEntriesResponse, from: source, to: destination, term: term)
    packet.flag = success
    packet.position.index = matchIndex
    packet.round = round
    return packet
  }

  /// `prevLogIndex` and `prevLogTerm`.
  public var prevLog: LogPosition { position }

  /// The index of the request's last entry, or `prevLogIndex` if it has no entries.
  public var lastNewIndex: LogIndex { LogIndex(position.index.rawValue + UInt64(entries.count)) }

  /// The log index of `entries[k]`.
  package func index(ofEntry k: Int) -> LogIndex { LogIndex(position.index.rawValue + UInt64(k) + 1) }

  public var leaderCommit: LogIndex { LogIndex(UInt64(commit)) }
  public var success: Bool { flag }
  public var matchIndex: LogIndex { position.index }

  // MARK: Snapshots and transfer

  public static func installSnapshotRequest(
    from source: ServerID, to destination: ServerID, term: Term, snapshot: ServerLog.SnapshotState
  ) -> Packet {
    var packet = Packet(.installSnapshotRequest, from: source, to: destination, term: term)
    packet.position = snapshot.position
    packet.snapshotMembership = snapshot.membership
    packet.snapshotContent = snapshot.content
    return packet
  }

  public static func installSnapshotResponse(
    from source: ServerID, to destination: ServerID, term: Term, matchIndex: LogIndex
  ) -> Packet {
    var packet = Packet(.installSnapshotResponse, from: source, to: destination, term: term)
    packet.position.index = matchIndex
    return packet
  }

  public static func timeoutNow(from source: ServerID, to destination: ServerID, term: Term) -> Packet {
    Packet(.timeoutNow, from: source, to: destination, term: term)
  }

  /// The snapshot that an InstallSnapshot request carries.
  public var snapshot: ServerLog.SnapshotState {
    ServerLog.SnapshotState(position: position, membership: snapshotMembership, content: snapshotContent)
  }
}

/// The entries of one message.
public struct EntryList: Sendable, BitwiseCopyable {
  private var storedCount: UInt32 = 0
  /// Unused slots hold `Entry.none`.
  private(set) var storage: InlineArray<4, ServerLog.Entry>

  /// The maximum number of entries in one message.
  public static let capacity = 4

  public init() { storage = InlineArray(repeating: ServerLog.Entry.none) }

  public var count: Int { Int(storedCount) }
  public var isEmpty: Bool { storedCount == 0 }

  public subscript(i: Int) -> ServerLog.Entry {
    precondition(i < count, "no such entry")
    return storage[i]
  }

  public mutating func append(_ entry: ServerLog.Entry) {
    storage[count] = entry
    storedCount += 1
  }
}

extension EntryList: Equatable {
  public static func == (a: EntryList, b: EntryList) -> Bool {
    guard a.count == b.count else { return false }
    for i in 0..<a.count where a.storage[i] != b.storage[i] { return false }
    return true
  }
}

extension Packet: Equatable {
  public static func == (a: Packet, b: Packet) -> Bool {
    withUnsafePointer(to: a) { a in withUnsafePointer(to: b) { b in areEqual(a, b) } }
  }

  /// Compares two packets in place.
  ///
  /// Most packets differ in the first word, which has the kind and the servers.
  @inline(__always)
  static func areEqual(_ a: UnsafePointer<Packet>, _ b: UnsafePointer<Packet>) -> Bool {
    UnsafeRawPointer(a).load(as: UInt32.self) == UnsafeRawPointer(b).load(as: UInt32.self)
      && a.hasSameBytes(as: b)
  }
}
