import TraceEvents

/// Compares what one side states with what the other side does.
extension EventAgreement {
  /// How an action relates to a state of the other side.
  enum Effect {
    case isResult
    /// The step that leads to the state may pass through the action's result.
    case isOnTheWay
    case isOther

    fileprivate init(reaching own: UInt64?, of stated: UInt64?) {
      guard let own, let stated, own <= stated else {
        self = .isOther
        return
      }
      self = own == stated ? .isResult : .isOnTheWay
    }
  }

  /// - Parameters:
  ///   - side: that of the action.
  ///   - lines: the numbers of the action and of the state.
  func effect(ofActionOn side: ComparedSide, _ lines: Sides<Int>) -> Effect {
    let name = histories[side].shape(lines[side]).name
    func own(_ field: ComparedField) -> UInt64? { value(of: field, side, lines[side]) }
    func stated(_ field: ComparedField) -> UInt64? { value(of: field, side.other, lines[side.other]) }
    guard let field = name.resultField, let result = stated(field) else { return .isOther }
    guard fields.contains(field) else { return .isOnTheWay }
    let showsEarlierTerm = histories[side].record(lines[side]).isBefore
    let term = own(.campaignTerm) ?? (showsEarlierTerm ? nil : own(.currentTerm))
    let hasOtherTerm = Observed(term).differs(from: Observed(stated(.currentTerm)))
    if hasOtherTerm, name != .campaignStarted, fields.contains(.currentTerm) { return .isOther }

    switch name {
    case .roleChanged where own(.newRole) == result: return .isResult
    case .roleChanged: return own(.newRole) == Role.leader.word ? .isOther : .isOnTheWay
    case .campaignStarted: return result == Role.follower.word ? .isOther : .isOnTheWay
    case .voteGranted: return own(.candidate) == result ? .isResult : .isOther
    case .leaderObserved: return own(.newLeader) == result ? .isResult : .isOther
    case .configurationInUse: return own(.members) == result ? .isResult : .isOther
    case .entriesAppended:
      guard let last = log(side, lines[side])?.entries.last else { return .isOnTheWay }
      return differingEntry(lines) == nil ? Effect(reaching: last.index.word, of: result) : .isOther
    case .logTruncated: return Effect(reaching: own(.index).map { LogIndex($0).previous.word }, of: result)
    case .snapshotTaken, .snapshotInstalled: return Effect(reaching: own(.lastIncludedIndex), of: result)
    default: return Effect(reaching: own(.index), of: result)
    }
  }

  /// The first entries that differ among those which two lines list or append.
  func differingEntry(_ lines: Sides<Int>) -> Sides<LogEntry>? {
    guard let a = log(.a, lines.a), let b = log(.b, lines.b) else { return nil }
    return a.firstDifference(from: b, in: fields)
  }

  /// The columns that both states know, and in which they differ.
  func differingColumns(_ states: Sides<ComparedState>) -> [ComparedColumn] {
    // All server fields are translated alike, so this bit also serves for the leader.
    let bit = ComparedField.votedFor.bit
    func servers(_ side: ComparedSide, _ server: Observed<ServerID?>) -> Observed<UInt64> {
      server.map { translations[side].translated($0.word, bit) }
    }
    let a = states.a
    let b = states.b
    return ComparedColumn.allCases.filter { column in
      switch column {
      case .role: a.role.differs(from: b.role)
      case .term: Observed(a.shown.term.lowerBound).differs(from: Observed(b.shown.term.lowerBound))
      case .votedFor: servers(.a, a.votedFor).differs(from: servers(.b, b.votedFor))
      case .leader: servers(.a, a.leader).differs(from: servers(.b, b.leader))
      case .log: a.lastLogIndex.differs(from: b.lastLogIndex) || a.lastLogTerm.differs(from: b.lastLogTerm)
      case .commitIndex: a.commitIndex.differs(from: b.commitIndex)
      }
    }
  }

  /// A field's value, as a number that both sides share.
  private func value(of field: ComparedField, _ side: ComparedSide, _ number: Int) -> UInt64? {
    let word = histories[side].record(number).value(of: field, in: histories[side].words)
    return word.map { translations[side].translated($0, field.bit) }
  }

  /// The entries that a line appends, or else those that it lists.
  private func log(_ side: ComparedSide, _ number: Int) -> ObservedLog? {
    let event = histories[side].event(number)
    guard case .entriesAppended(let batch) = event.kind else { return event.observedLog }
    // A batch that is not whole may list only its first and its last entry.
    let entries = batch.isWhole ? batch.entries : batch.entries.suffix(1)
    return entries.first.map {
      ObservedLog(base: LogEntry(index: $0.index.previous, term: .unknown), entries: entries)
    }
  }
}
