/// Counts what the reader of an unknown log took from its lines, and what it left.
extension ReadingTally {
  mutating func note(_ line: GuessedLine, readBy rule: LineRule?, at number: Int) {
    if let rule { noteFields(of: line, rule) }
    if line.fields.hasInvalidTerm || line.hidesLeader && rule?.role != .leader {
      unreadElectionLines.add(.unparsed, line: number)
    }
    guard line.isUnreadStep(by: rule) else { return }
    let isAboutVote = !RaftWords.mentionsApplyOrCommit(Array(line.wording.text.utf8).span)
    unreadSteps.note(line: number, isAboutVote: isAboutVote)
  }

  /// A faulty run may announce a leader in words that the drafted run did not have.
  mutating func note(_ leader: LeaderLines.Kind, hasRule: Bool, at number: Int) {
    if leader != .none { skippedLeaderLine = skippedLeaderLine ?? number }
    if leader == .announced, !hasRule { unreadElectionLines.add(.unknownFormat, line: number) }
  }

  mutating func noteLineWithoutServer(_ rule: LineRule, at number: Int) {
    if rule.showsRole { linesWithoutServer += 1 }
    if rule.role == .leader { unreadElectionLines.add(.noServer, line: number) }
  }

  mutating func noteCutLine(_ rule: LineRule, at number: Int) {
    cutLines += 1
    if rule.role == .leader { unreadElectionLines.add(.truncated, line: number) }
  }

  mutating func noteTornLine(_ line: Span<UInt8>, at number: Int) {
    cutLines += 1
    if RaftWords.mayShowLeader(line) { unreadElectionLines.add(.truncated, line: number) }
  }

  private mutating func noteFields(of line: GuessedLine, _ rule: LineRule) {
    guard !line.fields.keys.isEmpty else { return }
    for name in FieldName.allCases {
      guard let key = line.fields.keys[name], namedFields.count < FieldName.allCases.count,
        !namedFields.contains(where: { $0.key == key })
      else { continue }
      let number = line.fields[name].map { place in line.pieces[..<place].count { $0.text == nil } }
      let slot = number.flatMap { rule.slots.indices.contains($0) ? rule.slots[$0] : .ignored }
      guard slot != .ignored else { continue }
      namedFields.append(
        NamedField(key: key, meaning: (slot == .field(.event(.server)) ? .server : name).rawValue))
    }
    let entries = line.fields.keyOfEntries.map { NamedField(key: $0, meaning: "entries (not checked)") }
    if let entries, !namedFields.contains(entries) { namedFields.append(entries) }
  }
}

extension GuessedLine {
  /// Whether the part of a long message that is not read may announce a leader.
  fileprivate var hidesLeader: Bool {
    guard !fields.isRecord, text.count > Self.lengthMaximum else { return false }
    let rest = Phrase(text: String(decoding: text[(Self.lengthMaximum * 3 / 4)...], as: UTF8.self))
    if case .takesRole(.leader, _)? = RaftStatement(rest) { return true }
    return false
  }

  /// Whether the line is about applying, committing or voting, and the rule does not read that.
  func isUnreadStep(by rule: LineRule?) -> Bool {
    rule?.onlyObserves != false
      && RaftWords.mentionsCheckedStep(Array(wording.compactMap(\.text).joined().utf8).span)
  }
}
