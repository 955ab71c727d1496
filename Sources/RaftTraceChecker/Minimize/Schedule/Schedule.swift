package import RaftModel
import TraceFormat

/// A trace as a run of the model: the servers' initial states and a sequence of actions.
package struct Schedule: Sendable {
  /// The trace's server for each of the model's, in the order of their numbers.
  package var servers: [ServerID]
  /// The state of each server before its first step, as the trace shows it.
  package var initialState: ClusterState
  /// The optional features of Raft that the trace shows, such as pre-vote.
  package var options: ModelOptions
  package var steps: [ScheduledStep]
  /// Whether rejections carry a hint for nextIndex, which those of the model do not.
  package var refusalsHint = false

  package init(
    servers: [ServerID], initialState: ClusterState, options: ModelOptions, steps: [ScheduledStep]
  ) {
    self.servers = servers
    self.initialState = initialState
    self.options = options
    self.steps = steps
  }
}

/// One action of a run, and what the trace shows of its outcome.
package struct ScheduledStep: Sendable {
  package var action: Action
  /// The server's state after the step, as far as lines show it; nil if none does, as for an implicit step.
  package var shown: ShownServer?
  /// The messages that it sends, as far as the model has them; nil where the trace does not show messages.
  package var sent: [Packet]?
  /// The range that spans its lines' indices; empty for an implicit step, which is inferred and has no line.
  package var lines: Range<Int>
  /// What the step does that Raft would not; nil for a step of the rules.
  package var deviation: StepDeviation?
  /// The messages that it sent in the previous execution, by which the receiving steps refer to them.
  var sentLast: [Packet] = []

  package init(
    _ action: Action, shown: ShownServer? = nil, sent: [Packet]? = nil, lines: Range<Int> = 0..<0,
    deviation: StepDeviation? = nil
  ) {
    self.action = action
    self.shown = shown
    self.sent = sent
    self.lines = lines
    self.deviation = deviation
  }
}

/// A server as the lines up to a step show it: a state of the model, and which fields of it were shown.
package struct ShownServer: Sendable {
  package struct Fields: OptionSet, Sendable {
    package let rawValue: UInt16
    package init(rawValue: UInt16) { self.rawValue = rawValue }

    package static let currentTerm = Fields(rawValue: 1 << 0)
    package static let votedFor = Fields(rawValue: 1 << 1)
    package static let role = Fields(rawValue: 1 << 2)
    /// All entries after the snapshot, their terms included.
    package static let log = Fields(rawValue: 1 << 3)
    package static let commitIndex = Fields(rawValue: 1 << 4)
    package static let lastApplied = Fields(rawValue: 1 << 5)
  }

  package var state: ServerState
  /// The fields of `state` that are as the trace shows them after the step; the others are not known.
  package var known: Fields
  /// The configuration in use, where a line shows it.
  package var membership: Membership?

  package init(_ state: ServerState, known: Fields, membership: Membership? = nil) {
    self.state = state
    self.known = known
    self.membership = membership
  }
}
