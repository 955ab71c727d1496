public import TraceEvents

/// The names of a specification's variables, and the meanings of the words in them.
///
/// The standard mapping knows the names in the common Raft specifications; a mapping file adds others. Names are compared without
/// regard to case and underscores. See Documentation/Mappings.md, "State sequences".
public struct SpecMapping: Sendable {
  /// The index of a log's first entry.
  package enum LogBase: String, CaseIterable, Sendable {
    /// Decided by the first state: a lone entry of term 0 that is not committed is a sentinel at index 0.
    case automatic
    /// The first entry has index 1.
    case one
    /// The first entry is a sentinel at index 0.
    case sentinel
    /// The first entry has index 0 and the initial commit index is -1, so 1 is added to all indices.
    case zero
  }

  /// What the keys of nested queues mean.
  package enum QueueOrder: String, CaseIterable, Sendable {
    case sourceFirst
    case destinationFirst
  }

  public var name = "standard"
  /// Names of the variable (or of the field of a server's record), the likeliest first.
  package var variables: [SpecConcept: [String]] = [:]
  /// The names from a mapping file, such as `log` or `node.log`; a state that lacks one is an error.
  package var named: [SpecConcept: String] = [:]
  /// The fields that hold the entries, in logs that are records.
  public var logFields: [String] = []
  public var roles: [(word: String, role: Role)] = []
  /// The words for "no server".
  public var noneWords: [String] = []
  package var entryFields: [SpecEntryField: [String]] = [:]
  package var messageFields: [SpecMessageField: [String]] = [:]
  package var messageTypes: [(word: String, type: MessageType)] = []
  /// Parts of the names of actions that restart a server.
  public var restartActions: [String] = []
  /// Parts of the names of actions that lose messages.
  public var lossActions: [String] = []
  /// Parts of the names of actions that duplicate messages.
  public var duplicationActions: [String] = []
  package var logBase = LogBase.automatic
  package var queueOrder = QueueOrder.sourceFirst
  /// The assumptions that the checker may make about the specification.
  public var dialect = SourceDialect()

  /// Receives each state as it was printed.
  package var collector: StateCollector?

  public init() {}
}
