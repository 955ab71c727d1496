/// The assumptions about a source's lines, each a named parameter.
///
/// A wrong assumption is the most common cause of a false alarm, so every default is conservative.
public struct SourceDialect: Hashable, Sendable {
  /// When a shown change of term, vote or log is on stable storage.
  public enum Durability: String, CaseIterable, Sendable {
    /// Shown when made in memory: a crash may forget it unless another server, or a `persisted` event, proves it durable.
    case onEvidence
    /// Shown when durable, as in a model whose steps are atomic.
    case atOnce
  }

  /// When a membership governs elections and commits.
  package enum ConfigurationUse: String, CaseIterable, Sendable {
    /// As soon as its entry is in the log (dissertation §4.1; hashicorp/raft, openraft, CCF).
    case onAppend
    /// Once its entry is applied (etcd, early raft-rs).
    case onApply
  }

  /// Whether the input has all lines that its program wrote.
  package enum Coverage: String, CaseIterable, Sendable {
    /// Lines may have been filtered out or lost.
    case unknown
    /// No line is missing between the first and the last line of a server.
    case whole
    /// The reader skipped lines.
    case partial
  }

  public var durability: Durability = .onEvidence
  package var configurationUse: ConfigurationUse = .onAppend
  /// Whether no event of the logged kinds is missing between two lines of a server.
  ///
  /// If false, any event except a start may be missing.
  public var isComplete = false {
    didSet { leavesCompletenessOpen = false }
  }
  /// Whether the source is a native trace that neither claims nor denies `isComplete`.
  package var leavesCompletenessOpen = false
  /// If `whole`, a step that the program always logs did not happen unless it has a line.
  package var coverage: Coverage = .unknown
  /// Whether the other parameters describe the trace from which `minimize` took these lines, and which has each of their findings.
  package var isExcerpt = false
  /// Whether an operator may reuse a server's ID with a blank disk; a blank start is then a new server.
  public var reusesIdentities = false
  /// Whether the lines may come from several clusters; only servers that some line connects are then in one cluster.
  public var mixesClusters = false
  /// Whether the lines of all servers are in causal order, as from one model or process; otherwise only each server's are.
  public var isOrdered = false
  /// Whether every vote, replication and snapshot message that a server sends or receives is logged.
  public var showsMessages = false
  /// True when the events were guessed from the wording of a log that no mapping describes.
  ///
  /// Such events are checked, but no verdict rests on them unless the user trusts the guess.
  public var isGuess = false
  /// What the source's format says about the needs that no parameter declares.
  package var defaults = SourceNeeds.Defaults.ofRecords
  /// Whether a guess or a user's mapping has read the lines, so that it is unknown which steps their program logs.
  package var isFromUnknownSystem = false
  /// Whether each line has named its process, so that a reader has left out those of killed processes.
  package var namesProcesses = false
  /// What the source's implementation does differently from Figure 2.
  package var divergences: DivergenceSet = []

  public init() {}

  /// Whether the messages are those that some program happens to print, so that a missing side means nothing.
  package var printsSomeMessages: Bool { !isComplete && !showsMessages && (isGuess || isFromUnknownSystem) }

  /// The dialect of a native trace without a header.
  package static var undeclared: SourceDialect {
    var dialect = SourceDialect()
    dialect.leavesCompletenessOpen = true
    return dialect
  }
}
