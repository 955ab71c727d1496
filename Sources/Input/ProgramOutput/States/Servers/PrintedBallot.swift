import TraceEvents
import TraceIO
import TraceReading

/// Follows the votes that one server prints.
///
/// A value that a habit of the program could explain is withheld, so that only the record of terms judges it.
struct PrintedBallot {
  /// What a record shows of the vote.
  enum Reading {
    case unknown
    /// `dropsOldVote` says that a new term has cleared the field.
    case none(dropsOldVote: Bool)
    case given(String)
    case repeated(String)
    case cleared
    case changed(String)

    /// Whether it differs from an earlier vote of the same term.
    var isChange: Bool {
      switch self {
      case .cleared, .changed: true
      case .unknown, .none, .given, .repeated: false
      }
    }
  }

  private var term: Int?
  /// The vote of the previous term, as long as the records show it.
  private var oldVote: String?
  private var vote: String?
  private var hasWithheldChange = false
  /// Whether a restart has kept a withheld value, so that a later vote must not seem to be the fault of that restart.
  private var isCarriedOverRestart = false

  /// The ballot after a marked restart, given the records before and after it.
  func restarted(from old: StateRecord, into new: StateRecord) -> PrintedBallot {
    let keepsValue = new[.term] == term && new.value(.vote) == old.value(.vote)
    guard hasWithheldChange, keepsValue else { return PrintedBallot() }
    var next = self
    next.isCarriedOverRestart = true
    return next
  }

  /// - Parameter campaigns: whether the server of a name is known to be a candidate in the record's term.
  mutating func read(
    _ new: StateRecord, after old: StateRecord, _ states: PrintedStates, _ habits: @autoclosure () -> Habits,
    campaigns: (String) -> Bool
  ) -> Reading {
    let isNewTerm = new[.term] != term
    if isNewTerm { enter(new[.term], after: old, states) }
    let seeksOffice = new.role == .candidate || new.role == .leader
    if seeksOffice { vote = vote ?? new.server }
    var reading = Reading.unknown
    if let name = new.value(.vote)?.serverName, let printed = states.server(called: name) {
      let isOwn = seeksOffice && printed == new.server
      let mayBeOld = printed == oldVote && !isOwn
      let isGivenAgain =
        mayBeOld && isNewTerm && vote == nil && campaigns(printed)
        && habits().isRuledOut(.keepsVoteInNewTerm)
      reading = mayBeOld && !isGivenAgain ? .repeated(printed) : cast(printed, states, campaigns)
    } else if let printed = new.value(.vote) {
      let showsNoVote = printed.serverName == nil || printed.number == -1
      if showsNoVote { reading = vote == nil ? .none(dropsOldVote: isNewTerm && oldVote != nil) : .cleared }
      oldVote = nil
    }
    // A candidate has voted for itself, whatever the field holds.
    if seeksOffice, reading.isChange { reading = .unknown }
    if seeksOffice, case .repeated = reading { reading = .unknown }
    hasWithheldChange = reading.isChange
    return reading
  }

  private mutating func enter(_ new: Int?, after old: StateRecord, _ states: PrintedStates) {
    let printed = old.value(.vote)?.serverName.flatMap(states.server)
    oldVote = old.isUnreadable(.vote) ? vote ?? oldVote : printed
    vote = nil
    term = new
    isCarriedOverRestart = false
  }

  /// Another vote in the same term is a fact only if it cannot be the name of the server's leader.
  private mutating func cast(_ printed: String, _ states: PrintedStates, _ campaigns: (String) -> Bool)
    -> Reading
  {
    oldVote = nil
    guard let term, term > 0 else { return .unknown }
    if let earlier = vote, earlier != printed {
      let electsRival = states.leaders[term]?.isSuperset(of: [earlier, printed]) == true
      guard campaigns(printed) || electsRival, !isCarriedOverRestart else { return .changed(printed) }
    }
    vote = printed
    return .given(printed)
  }
}
