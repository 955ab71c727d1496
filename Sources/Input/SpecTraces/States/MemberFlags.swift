import TraceEvents

/// The variables that divide the servers into two kinds, and so may say which of them are voters.
struct MemberFlags {
  private var places: [SpecPlace] = []

  /// Parts of the names of variables that stand for the passing of time.
  private static let timerWords = ["timer", "timeout", "timedout", "expire", "elapsed", "heartbeat"]

  var first: SpecPlace? { places.first }

  /// Adds a variable if it has one of two flags or words for each server, and both occur in the first state.
  mutating func consider(_ place: SpecPlace, in state: SpecState, _ reading: SpecReading) {
    guard place.path != ["pc"], !place.mentions(Self.timerWords) else { return }
    let statuses = reading.layout.servers.compactMap { place.value(of: $0, in: state) }
    let areFlagsOrWords = statuses.allSatisfy { status in
      let isWord = status.caseName != nil && !status.isNumber && reading.serverID(status) == nil
      return status.boolean != nil || isWord
    }
    if areFlagsOrWords, Set(statuses).count == 2 { places.append(place) }
  }

  /// Removes the variables that a server changes as it campaigns, because it is a voter before and after that step.
  mutating func dismissTimers(from old: SpecState, to new: SpecState, _ reading: SpecReading) {
    guard !places.isEmpty else { return }
    for name in reading.layout.servers {
      let roles = [old, new].map { state in
        reading.layout.value(.role, of: name, in: state).flatMap { reading.vocabulary.role(of: $0) }
      }
      let terms = [old, new].map { reading.layout.value(.currentTerm, of: name, in: $0) }
      let campaigns = roles[1] == .candidate && terms[0] != terms[1]
      guard campaigns else { continue }
      places.removeAll { $0.value(of: name, in: old) != $0.value(of: name, in: new) }
    }
  }
}
