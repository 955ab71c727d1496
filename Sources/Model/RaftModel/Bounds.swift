import TraceEvents

/// The limits of an exploration.
///
/// States beyond them are not checked.
public struct Bounds: Hashable, Sendable {
  /// The highest term of any server.
  public var termMaximum = 3
  /// The maximum length of a log, including the entries in its snapshot.
  public var logLengthMaximum = 3
  /// The maximum number of messages in flight, up to `Network.capacity`.
  public var messageMaximum = 4
  /// The maximum number of restarts.
  public var restartMaximum = 1
  /// The maximum number of reads served.
  public var readMaximum = 1
  /// The maximum number of steps from the initial state, or nil for no limit.
  public var depthMaximum: Int?
  /// Whether losing a message is a step.
  ///
  /// Without it a message may still never arrive, but it stays in the network.
  public var losesMessages = false
  public var duplicatesMessages = false
  /// Whether leaders also send heartbeats while entries wait to be sent.
  public var sendsHeartbeats = false

  public init() {}

  package init(
    termMaximum: Int, logLengthMaximum: Int, messageMaximum: Int, restartMaximum: Int, readMaximum: Int = 1,
    duplicatesMessages: Bool = false, sendsHeartbeats: Bool = false
  ) {
    self.termMaximum = termMaximum
    self.logLengthMaximum = logLengthMaximum
    self.messageMaximum = messageMaximum
    self.restartMaximum = restartMaximum
    self.readMaximum = readMaximum
    self.duplicatesMessages = duplicatesMessages
    self.sendsHeartbeats = sendsHeartbeats
  }

  /// Bounds within which three servers have half a million distinct states, so that every state is found in seconds.
  ///
  /// The bounds of `init()` are wider. A search within them takes hours unless it finds a violation.
  public static let small = Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 1)

  /// Whether an action of unmutated Raft is certain to exceed the bounds, so that it need not be taken.
  ///
  /// An election raises the term, and a command extends the log. Most states of a search are at these two bounds.
  @inline(__always)
  func areExceeded(byRaftTaking action: Action, in state: ClusterState, _ options: ModelOptions) -> Bool {
    switch action {
    case .electionTimeout(let i): !options.hasPreVote && state[i].currentTerm.rawValue >= termMaximum
    case .clientAppend(let i): state[i].log.lastIndex.rawValue >= logLengthMaximum
    default: false
    }
  }

  /// Whether a state lies within the bounds on its size.
  @inline(__always)
  func contain(_ state: ClusterState) -> Bool {
    guard state.messageCount <= messageMaximum, Int(state.history.restartCount) <= restartMaximum,
      Int(state.history.readCount) <= readMaximum
    else { return false }
    let term = Term(UInt64(termMaximum))
    let index = LogIndex(UInt64(logLengthMaximum))
    for i in state.allServers where state[i].currentTerm > term || state[i].log.lastIndex > index {
      return false
    }
    return true
  }
}
