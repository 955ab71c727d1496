/// A kind of step for which a program may always write a line.
///
/// The replay allows any number of other steps between two lines of a server.
package enum LoggedStep: String, CaseIterable, Sendable {
  /// A process starts; every source is assumed to show this.
  case restart
  /// A server that had another role starts an election.
  case becomeCandidate
  /// A candidate wins its election.
  case becomeLeader
  /// A leader or a candidate steps down.
  case becomeFollower
  /// The term changes, and a `roleChanged` event shows the new term before any other line does.
  case termChange
  /// A server grants its vote to another server.
  case vote
  /// A server receives a vote request, and logs it directly before its decision.
  case voteRequest
  /// A candidate receives a vote.
  case voteResponse
  /// A configuration takes effect.
  case configuration
}

/// A set of kinds of steps, one bit each.
package struct LoggedSteps: Hashable, Sendable, BitwiseCopyable, ExpressibleByArrayLiteral {
  private var bits: UInt16 = 0

  package init(_ steps: some Sequence<LoggedStep>) {
    for step in steps { bits |= Self.bit(step) }
  }

  package init(arrayLiteral steps: LoggedStep...) { self.init(steps) }

  package init() {}

  package var isEmpty: Bool { bits == 0 }

  /// The members in the order of `LoggedStep`.
  package var all: [LoggedStep] { LoggedStep.allCases.filter(contains) }

  package func contains(_ step: LoggedStep) -> Bool { bits & Self.bit(step) != 0 }

  package mutating func formUnion(_ other: LoggedSteps) { bits |= other.bits }

  private static func bit(_ step: LoggedStep) -> UInt16 {
    switch step {
    case .restart: 1 << 0
    case .becomeCandidate: 1 << 1
    case .becomeLeader: 1 << 2
    case .becomeFollower: 1 << 3
    case .termChange: 1 << 4
    case .vote: 1 << 5
    case .voteRequest: 1 << 6
    case .voteResponse: 1 << 7
    case .configuration: 1 << 8
    }
  }
}
