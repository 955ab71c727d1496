import SafetyRules

/// Explains a step that is wrong in itself by an interruption of a leader's code.
struct InterruptedLeader {
  private let record: TermRecord

  init(_ record: TermRecord) { self.record = record }

  func explanation(of violation: Finding) -> Finding? {
    guard let last = violation.witnesses.last else { return nil }
    switch violation.values {
    case .lowersCommit(let higher, let lower): return overlappingCommits(lower, higher, at: last)
    case .entryTermFalls(_, let entry, _):
      return entry.position.value.flatMap { lateAppend(of: $0, at: last) }
    default: return nil
    }
  }

  private func overlappingCommits(_ lower: LogIndex, _ higher: LogIndex, at step: Witness) -> Finding? {
    let office = record.offices.first { office in
      office.server == step.server
        && office.stay.places.contains { record[$0].position == step.position && record[$0].leads }
    }
    guard let office, let commit = office.stay.places.first(where: { record[$0].commitIndex >= lower }),
      record[commit].commitIndex == higher
    else { return nil }
    let creations = [lower, higher].compactMap { index -> Witness? in
      let entry = LogPosition(term: office.term, index: index)
      let place = office.stay.places.first { record[$0].log.holds(entry) == true }
      return place.map { record.witness(.appended(LogEntry(index: index, term: .known(entry.term))), at: $0) }
    }
    guard creations.count == 2 else { return nil }
    return guess(.commitsOutOfOrder(lower, after: higher), step, at: commit, creations)
  }

  private func lateAppend(of entry: LogPosition, at step: Witness) -> Finding? {
    guard let office = record.office(of: step.server, in: entry.term),
      let end = office.stay.places.last.flatMap(record.place(after:)), record[end].position < step.position,
      record[end].role == .follower,
      // Otherwise a leader may have sent it back.
      record[office.longestLog].log.reach < entry.index
    else { return nil }
    return guess(
      .appendsAfterSteppingDown(led: entry.term), step, at: end,
      [office.election, end].map(record.roleWitness))
  }

  private func guess(_ fault: Values, _ step: Witness, at place: TermRecord.Place, _ evidence: [Witness])
    -> Finding
  {
    Finding(
      fault, of: step, at: place, in: record[place].term, group: record.group, because: evidence,
      assuming: .inference)
  }
}
