import TraceEvents
import TraceIO
import TraceReading

/// Counts what the reader of an unknown log took from its lines, and what it left.
extension ReadingTally {
  mutating func note(_ line: GuessedLine, readBy rule: LineRule?, at number: Int) {
    if line.hidesLeader, rule?.role != .leader {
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
    let grantsVote = rule.isFromFields && rule.constant(.message(.voteGranted)) == 1
    if rule.role == .leader || grantsVote { unreadElectionLines.add(.noServer, line: number) }
  }

  mutating func noteCutLine(_ rule: LineRule, at number: Int) {
    cutLines += 1
    if rule.role == .leader { unreadElectionLines.add(.truncated, line: number) }
  }

  mutating func noteTornLine(_ line: Span<UInt8>, at number: Int) {
    cutLines += 1
    if RaftWords.mayShowLeader(line) { unreadElectionLines.add(.truncated, line: number) }
  }

  /// Notes the fields that a record's rule reads, and the unknown ones beside them.
  mutating func noteFields(of line: GuessedLine, _ match: RuleMatch) {
    for name in FieldMeaning.allCases {
      guard let key = line.fields.keys[name],
        match.details.fields.isEmpty || name == .event || name == .server || !match.rule.isFromFields
      else { continue }
      let number = line.fields[name].map { place in line.pieces[..<place].count { $0.text == nil } }
      let slots = match.rule.isPart || match.rule.isFromFields ? [] : match.rule.slots
      let slot =
        slots.isEmpty && name == .server
        ? nil : number.flatMap { slots.indices.contains($0) ? slots[$0] : .ignored }
      if slot != .ignored {
        note(NamedField(key: key, meaning: (slot == .field(.event(.server)) ? .server : name).noun))
      }
    }
    for field in match.details.fields {
      // A message has the same fields in every envelope.
      let key = match.messageType == nil ? field.key.path : field.key.name
      note(NamedField(key: key, meaning: field.meaning?.noun ?? ""))
    }
    for field in line.record?.fields ?? [] where field.key.depth == 1 {
      if field.key.sense == nil, field.value.brackets == nil { unreadRecords.note(key: field.key.path) }
      if field.meaning == .log, match.details.entries == nil {
        if field.value.number == nil {
          note(NamedField(key: field.key.path, meaning: "entries (not checked)"))
        }
      }
    }
  }

  private mutating func note(_ field: NamedField) {
    guard namedFields.count < FieldMeaning.allCases.count,
      !namedFields.contains(where: { $0.key == field.key })
    else { return }
    namedFields.append(field)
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
