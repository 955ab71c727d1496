import RaftModel
import TraceEvents

/// A step of a model as two states of one server, without the action and its messages.
struct WalkStep {
  let server: ServerID
  let before: ServerState
  let after: ServerState

  /// Fails for the loss of a message, which no server sees.
  init?(_ step: ModelStep) {
    guard let server = step.action.server else { return nil }
    self.server = server
    before = step.before[server]
    after = step.after[server]
  }

  /// The term in which the server acts: it adopts a new term before it does anything else.
  var term: Term { after.currentTerm }
  var keepsTerm: Bool { before.currentTerm == term }
  var changesLog: Bool { before.log != after.log }

  var earlierVote: ServerID? { keepsTerm ? before.votedFor : nil }
  var newVote: ServerID? { after.votedFor == earlierVote ? nil : after.votedFor }

  var takesOffice: Bool { after.role == .leader && !wasInOffice }

  /// Whether a leader takes it; one that commits its own removal is a follower afterward.
  var isLeaders: Bool { wasInOffice || takesOffice }

  private var wasInOffice: Bool { keepsTerm && before.role == .leader }
}
