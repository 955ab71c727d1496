import SafetyRules

/// The elections, new entries and commits in a record of terms, as the lines that a story cites.
package struct TermDecisions {
  package struct Decision {
    package let witness: Witness
    package let term: Term

    package var server: ServerID { witness.server }
  }

  private let record: TermRecord?

  /// It is empty for a group in which the check has found nothing.
  package init(of group: GroupID, in report: CheckReport) { record = report.records[group] }

  /// In the order of their terms.
  package var leaderships: [Decision] { record?.offices.compactMap(election) ?? [] }

  package func leadership(of server: ServerID, in term: Term) -> Decision? {
    record?.office(of: server, in: term).flatMap(election)
  }

  /// The lines at which leaders made an entry with this index, in the order of their terms.
  package func creations(at index: LogIndex) -> [Decision] {
    guard let record else { return [] }
    return record.offices.compactMap { office in
      let entry = LogPosition(term: office.term, index: index)
      guard let place = office.stay.places.first(where: { record[$0].log.holds(entry) == true }),
        record[place].leads,
        !record[place].followsDropped || record[place].log.reach == index
      else { return nil }
      let statement = Statement.appended(LogEntry(index: index, term: .known(office.term)))
      return Decision(witness: record.witness(statement, at: place), term: office.term)
    }
  }

  /// The first commit that covers an index, in the lowest term that has one.
  package func commit(of index: LogIndex, since term: Term = .zero) -> Decision? {
    guard let record else { return nil }
    for office in record.offices(in: term...Term(.max)) where office.commitIndex >= index {
      // A new leader may show for the first time what it had learned as a follower.
      let advance = office.stay.places.first { place in
        let earlier = place.previous.map { record[$0].commitIndex } ?? .zero
        return place.index > office.election.index && record[place].commitIndex >= max(index, earlier.next)
      }
      guard let advance else { continue }
      let statement = Statement.committed(record[advance].commitIndex, entryTerm: .unknown)
      return Decision(witness: record.witness(statement, at: advance), term: office.term)
    }
    return nil
  }

  /// The election of the candidate for which a server votes at a line.
  package func election(byVoteOf server: ServerID, at line: SourcePosition) -> Decision? {
    guard let record else { return nil }
    for history in record.histories(of: server) {
      let states = record.histories[history].states
      for (before, state) in zip([nil] + states, states) where state.position == line {
        let isNew = state.term != before?.term || state.vote != before?.vote
        if isNew, let candidate = state.votedFor { return leadership(of: candidate, in: state.term) }
      }
    }
    return nil
  }

  private func election(_ office: TermRecord.Office) -> Decision? {
    record.map { Decision(witness: $0.roleWitness(at: office.election), term: office.term) }
  }
}
