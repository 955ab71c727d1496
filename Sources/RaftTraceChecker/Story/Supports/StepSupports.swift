import SafetyRules

/// The steps that support each step of one group, by the six rules.
///
/// A vote needs its campaign, an election its votes, a copy its leader's entry, and a commit its copies. A wrong step has the
/// supports that there are.
package struct StepSupports: Sendable {
  typealias Place = TermRecord.Place

  /// One server's part of a line, which may show several servers.
  package struct Line: Hashable, Sendable {
    package let server: ServerID
    package let position: SourcePosition

    package init(_ server: ServerID, at position: SourcePosition) {
      self.server = server
      self.position = position
    }
  }

  /// What a step rests on.
  package struct Basis {
    /// The campaigns, elections and new entries that it follows.
    package var premises: [Line] = []
    /// The election or the campaign that gave its server the role that it has.
    package var originOfRole: Line?
    /// The votes or copies that it counts, as few as make a quorum.
    package var quorum: [Line] = []
    /// The leader's commit that it learns of.
    package var learnedCommit: Line?
    /// The term that it wins.
    package var wonTerm: Term?
    /// The leader's term and the index that it commits.
    package var commit: LogPosition?
    /// Whether it is a reaction to another server, and not to a timer or a client.
    package var isReaction = false
  }

  let judge: RecordJudge
  /// The files that have the lines of their servers in turns, and not one server after another.
  private let interleavedFiles: Set<FileID>

  var record: TermRecord { judge.record }

  /// - Parameter record: has every state.
  init(_ record: TermRecord, _ symbols: TraceSymbols) {
    judge = RecordJudge(record, Electorate(record, symbols), assuming: Needs.ofCause.subtracting(.order))
    let spans = record.histories.compactMap { history -> ClosedRange<SourcePosition>? in
      guard let first = history.states.first?.position, let last = history.states.last?.position else {
        return nil
      }
      return first...max(first, last)
    }.sorted { $0.lowerBound < $1.lowerBound }
    interleavedFiles = Set(zip(spans, spans.dropFirst()).filter { $0.overlaps($1) }.map(\.1.lowerBound.file))
  }

  /// Whether each new term of a follower seems to have a line.
  package var recordsTerms: Bool { record.coverage.recordsTerms }

  /// Whether the order of two servers' lines is probably that of their steps.
  package func areInOrder(_ a: SourcePosition, _ b: SourcePosition) -> Bool {
    a.file == b.file && (record.kinds.isOrdered || interleavedFiles.contains(a.file))
  }

  package func basis(of line: Line) -> Basis {
    var basis = Basis()
    for place in places(of: line) { add(place, to: &basis) }
    basis.originOfRole = place(at: line).flatMap(originOfRole).map(self.line)
    return basis
  }

  /// The line at which a leader created the entry that a server has at an index.
  package func creation(ofEntryAt index: LogIndex, seenAt line: Line) -> Line? {
    guard let log = place(at: line).map({ record[$0].log }), let term = log.term(at: index)
    else { return nil }
    return creation(of: LogPosition(term: term, index: index)).map(self.line)
  }

  func line(_ place: Place) -> Line { Line(record.server(at: place), at: record[place].position) }

  /// The server's state after a line.
  func place(at line: Line) -> Place? {
    for history in record.histories(of: line.server) {
      let states = record.histories[history].states
      guard states.first?.position.file == line.position.file else { continue }
      let end = states.indices.partitioningIndex { index in
        // A gap has no line.
        let dated = states[...index].last { $0.deed != .skips }
        return dated?.rank ?? 0 > line.position.rank
      }
      return states[..<end].lastIndex { $0.deed != .skips }.map { Place(history: history, index: $0) }
    }
    return nil
  }

  /// The states that a line adds, in order.
  func places(of line: Line) -> [Place] {
    guard let last = place(at: line) else { return [] }
    return sequence(first: last, next: \.previous).prefix { record[$0].position == line.position }.reversed()
  }

  func state(before place: Place) -> RecordedState {
    place.previous.map { record[$0] } ?? RecordedState(position: record[place].position)
  }

  /// The leader whose requests a follower handles: that of its term, or the creator of an entry which that one lacks.
  func leader(followedAt place: Place) -> TermRecord.Office? {
    let state = record[place]
    let last = state.log.lastKnown
    let current = record.offices(in: state.term...state.term).filter { office in
      office.server != record.server(at: place) && mayPrecede(office.election, place)
    }
    let holder = current.first { judge.leader(of: $0).holds(last) != false }
    let creator = record.offices(in: last.term...last.term).first { $0.server != record.server(at: place) }
    let isNewEntry = self.state(before: place).log.holds(last) == false
    return holder ?? (isNewEntry ? creator ?? current.first : current.first ?? creator)
  }

  /// The other servers' votes for the winner of an election.
  func votes(forElectionAt place: Place) -> [Place] {
    let winner = record.server(at: place)
    let term = record[place].term
    let votes = record.servers.filter { $0 != winner }.compactMap { voter in
      guard !record.coverage.showsVotes else { return record.vote(of: voter, for: winner, in: term) }
      // If no vote is shown, a voter has at least entered the term.
      return record.places(of: voter, in: term).first.flatMap { record[$0].seeksOffice ? nil : $0 }
    }
    return votes.filter { mayPrecede($0, place) }
  }

  /// The steps in which other servers stored the entry that a leader commits.
  func copies(forCommitAt place: Place) -> [Place] {
    let entry = committedEntry(at: place)
    let others = record.servers.filter { $0 != record.server(at: place) }
    return others.compactMap { server in
      record.copy(of: entry, at: server) ?? copy(ofOlder: entry, at: server, by: record[place].term)
    }.filter { mayPrecede($0, place) }
  }

  func committedEntry(at place: Place) -> LogPosition {
    let state = record[place]
    return LogPosition(term: state.log.term(at: state.commitIndex) ?? state.term, index: state.commitIndex)
  }

  func mayPrecede(_ support: Place, _ step: Place) -> Bool {
    !areInOrder(record[support].position, record[step].position) || record[support].rank <= record[step].rank
  }

  private func add(_ place: Place, to basis: inout Basis) {
    let before = state(before: place)
    let after = record[place]
    guard !after.isRestart, !after.isSummary else { return }
    guard !after.leads else { return add(stepOfLeader: place, to: &basis) }
    basis.isReaction = !after.seeksOffice
    var premises: [Place?] = []
    if let candidate = after.votedFor, after.vote != before.vote || after.term != before.term {
      premises.append(campaign(of: candidate, in: after.term))
    }
    let isStep = place.previous != nil || after.deed != .shows
    let changesLog = isStep && after.log.lastKnown != before.log.lastKnown
    let learnsCommit = isStep && after.commitIndex > before.commitIndex
    if changesLog || learnsCommit, !after.seeksOffice, let office = leader(followedAt: place) {
      premises.append(office.election)
      let last = after.log.lastKnown
      if changesLog, after.deed != .truncates, last.term == office.term {
        premises.append(record.copy(of: last, at: office.server))
      }
      if learnsCommit, let commit = commit(of: after.commitIndex, by: office), mayPrecede(commit, place) {
        basis.learnedCommit = line(commit)
      }
    }
    basis.premises += premises.compactMap(\.self).filter { mayPrecede($0, place) }.map(line)
  }

  private func add(stepOfLeader place: Place, to basis: inout Basis) {
    let server = record.server(at: place)
    let state = record[place]
    if record.office(of: server, in: state.term)?.election == place {
      basis.wonTerm = state.term
      basis.premises += campaign(of: server, in: state.term).asList.map(line)
      basis.quorum += fewest(of: votes(forElectionAt: place), for: place)
    } else if state.commitIndex > self.state(before: place).commitIndex {
      basis.commit = LogPosition(term: state.term, index: state.commitIndex)
      basis.premises += creation(of: committedEntry(at: place)).asList.map(line)
      basis.quorum += fewest(of: copies(forCommitAt: place), for: place)
    }
  }

  /// The earliest supporters that make a quorum with the deciding server; all of them if they make none.
  private func fewest(of supports: [Place], for decision: Place) -> [Line] {
    let lines = supports.map(line).sorted { $0.position < $1.position }
    guard let voters = judge.electorate.voters(at: decision, in: record, judge.assumptions) else {
      return lines
    }
    let count = lines.indices.first { count in
      let servers = lines[..<count].map(\.server) + [record.server(at: decision)]
      return voters.support { Support(servers.contains($0)) } == .supported
    }
    return Array(lines.prefix(count ?? lines.count))
  }

  private func originOfRole(at place: Place) -> Place? {
    let state = record[place]
    let server = record.server(at: place)
    if state.leads { return record.office(of: server, in: state.term)?.election }
    return state.seeksOffice ? campaign(of: server, in: state.term) : nil
  }

  private func campaign(of server: ServerID, in term: Term) -> Place? {
    record.places(of: server, in: term).first { record[$0].seeksOffice }
  }

  private func creation(of entry: LogPosition) -> Place? {
    record.offices(in: entry.term...entry.term).lazy.compactMap { office in
      firstPlace(
        in: office.stay, peaking: { $0.stored >= entry.index }, where: { $0.log.holds(entry) == true })
    }.first
  }

  /// Nil if the leader knew of the commit when it was elected.
  private func commit(of index: LogIndex, by office: TermRecord.Office) -> Place? {
    firstPlace(in: office.stay, peaking: { $0.committed >= index }, where: { $0.commitIndex >= index })
      .flatMap { record[$0].leads ? $0 : nil }
  }

  private func firstPlace(
    in stay: TermRecord.Stay, peaking isHighEnough: (HistoryPeaks.Peak) -> Bool,
    where passes: (RecordedState) -> Bool
  ) -> Place? {
    let first = Place(history: stay.history, index: stay.indices.lowerBound)
    let found = record.firstPlace(from: first, through: stay.term, peaking: isHighEnough, where: passes)
    return found.flatMap { stay.indices.contains($0.index) ? $0 : nil }
  }

  /// An entry of an earlier term may have arrived under any leader since.
  private func copy(ofOlder entry: LogPosition, at server: ServerID, by term: Term) -> Place? {
    record.histories(of: server).lazy.compactMap { history in
      // A server that has lost its term may have been in the entry's term more than once.
      let isInOrder = !record.coverage.historiesWithFalls.contains(history)
      let earlier = isInOrder ? record.lastPlace(inHistory: history, before: entry.term) : nil
      return record.firstPlace(
        from: earlier ?? Place(history: history, index: 0), through: term,
        peaking: { $0.stored >= entry.index },
        where: { $0.term <= term && $0.log.holds(entry) == true })
    }.first
  }
}
