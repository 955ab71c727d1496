/// The size of a search, and the steps that are tried within it.
struct SearchBounds {
  enum Schedule {
    /// Each server changes its term at any time.
    case free
    /// All servers change their term together.
    ///
    /// This finds the same damage in fewer states, provided that no step draws support from a later term: a run
    /// can then be sorted by term. The free schedule does not rely on that.
    case termByTerm
  }

  let termMaximum: Int
  let logLengthMaximum: Int
  let schedule: Schedule

  init(terms: Int, entries: Int, _ schedule: Schedule) {
    precondition(terms <= SearchState.termCapacity, "the terms must fit in a key")
    precondition(entries <= PackedLog.capacity, "the logs must fit in a key")
    termMaximum = terms
    logLengthMaximum = entries
    self.schedule = schedule
  }

  var steps: [SearchStep] {
    var steps: [SearchStep] = [.takeOffice, .stepDown, .vote(for: nil)]
    steps += SearchState.serverNumbers.map { .vote(for: $0) }
    for term in 1...termMaximum {
      steps.append(schedule == .free ? .enter(term: term) : .enterTogether(term: term))
      steps.append(.append(term: term))
    }
    for index in 1...logLengthMaximum { steps += [.remove(from: index), .commit(through: index)] }
    return steps
  }

  /// Whether a step changes anything, names an entry that exists, and stays within the bounds.
  func admit(_ step: SearchStep, by server: SearchServer, numbered i: Int) -> Bool {
    switch step {
    case .enter(let term): term != server.term
    case .enterTogether(let term): term != server.term && i == 0
    case .vote(let candidate): candidate != server.vote
    case .takeOffice: !server.isLeader
    case .stepDown: server.isLeader
    case .append: server.log.count < logLengthMaximum
    case .remove(let index), .commit(let index): index <= server.log.count
    }
  }
}
