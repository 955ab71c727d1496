import TraceEvents

/// Aligns the steps of one server on both sides.
struct ServerAlignment {
  let agreement: EventAgreement
  let symbols: Sides<TraceSymbols>
  let uses: LineUses
  /// The numbers of the events that are compared: the last line of each common step, and then each further line.
  private(set) var events = Sides<[Int]>(a: [], b: [])
  var result: ServerComparison
  private(set) var leftOut: [ComparisonReport.LeftOut] = []
  /// The fields that any compared event of a side shows.
  private(set) var shownFields = Sides<FieldSet>(a: [], b: [])
  /// The fields that some pair of equal events was not compared by.
  private(set) var uncomparedFields: FieldSet = []
  /// The kinds of a side's events that the other side must have too.
  private(set) var shownEvents = Sides<Set<EventName>>(a: [], b: [])

  init(
    _ pair: HistoryPair, of sides: Sides<ComparedTrace>, translations: Sides<SideTranslation>,
    options: ComparisonOptions, fields: FieldSet
  ) {
    symbols = sides.map(\.symbols)
    let blank = ServerHistory(group: GroupID(0), server: ServerID(0))
    agreement = EventAgreement(
      histories: Sides(a: pair.a ?? blank, b: pair.b ?? blank), translations: translations, fields: fields)
    let changedFields = sides.map { $0.changedFields(ignoring: options.ignoredEvents) }
    uses = LineUses(agreement.histories, changedFields: changedFields, options: options)
    result = ServerComparison(
      server: Sides(a: pair.a?.server, b: pair.b?.server), group: Sides(a: pair.a?.group, b: pair.b?.group),
      eventCount: Sides(a: 0, b: 0))
    result.isCut = histories.map(\.isCut)
  }

  var histories: Sides<ServerHistory> { agreement.histories }

  /// Compares the two histories into `result`; `number` is the server's index in the report.
  mutating func align(number: Int) {
    let common = CommonSteps(agreement, symbols: symbols, uses: uses)
    for side in ComparedSide.allCases { choose(side, after: common) }
    noteLeftOut(number)
    result.eventCount = events.map(\.count)
    for (a, b) in zip(common.lines.a, common.lines.b) {
      uncomparedFields = uncomparedFields.union(agreement.uncompared(a, b))
    }
    if let a = common.lines.a.last, let b = common.lines.b.last {
      result.lastEqual = Sides(a: histories.a.position(a), b: histories.b.position(b))
    }
    let start = common.lines.a.count
    result.equalCount = start
    guard start < max(events.a.count, events.b.count), !isCut(at: start) else { return }
    reportDivergence(at: start)
    reportStretches(from: start)
  }

  /// The position of the diverging event on one side.
  func place(_ side: ComparedSide) -> DivergenceOrder.Place {
    let own = events[side]
    return DivergenceOrder.Place(
      history: histories[side],
      event: result.equalCount < own.count ? own[result.equalCount] : histories[side].count)
  }

  /// Whether two lines after the common steps may be the same step, by what they show themselves.
  func mayBeSameStep(_ lines: Sides<Int>) -> Bool {
    guard uses.joinsActions, let side = sideOfAction(facingStateIn: lines) else {
      return agreement.agrees(lines.a, lines.b)
    }
    return agreement.differingState(lines.a, lines.b) == []
      && agreement.effect(ofActionOn: side, lines) == .isResult
  }

  /// Nil unless one line is a state, and the other an action that a state may stand for.
  func sideOfAction(facingStateIn lines: Sides<Int>) -> ComparedSide? {
    func use(_ side: ComparedSide) -> LineUses.Use { uses[histories[side].shape(lines[side]).name] }
    return ComparedSide.allCases.first { use($0) == .action && use($0.other) == .state }
  }

  /// Whether a side reached the memory limit here, so that it may have continued like the other.
  private func isCut(at place: Int) -> Bool {
    ComparedSide.allCases.contains { place == events[$0].count && result.isCut[$0] }
  }

  private mutating func choose(_ side: ComparedSide, after common: CommonSteps) {
    let history = histories[side]
    let rest = (common.end[side]..<history.count).filter { uses.isCompared(history.shape($0).name) }
    events[side] = common.lines[side] + rest
    shownEvents[side] = Set(uses.counts[side].keys.filter { uses[$0] == .line })
    // A start shows values that the actions after it may not.
    let showing = events[side].lazy.filter { [uses] in !uses.joinsActions || history.shape($0).name != .start
    }
    shownFields[side] = showing.reduce(history.entryFields) { $0.union(history.record($1).mask) }
    shownFields[side] = shownFields[side].union(uses.resultFields[side])
    let columns = uses.columns(givenBy: side)
    if columns.contains(.term) { shownFields[side].insert(.currentTerm) }
    guard columns.contains(.log) else { return }
    let stated = histories[side.other].statedFields.intersection([.lastLogTerm, .log])
    shownFields[side] = shownFields[side].union(stated)
  }

  /// Records the kinds of events that are not compared line by line.
  private mutating func noteLeftOut(_ number: Int) {
    for name in EventName.allCases where name != .serverNamed && name != .troubleReported {
      let count = uses.counts.map { $0[name, default: 0] }
      guard count != Sides(a: 0, b: 0), let reason = reason(forLeavingOut: name) else { continue }
      leftOut.append(ComparisonReport.LeftOut(reason: reason, event: name, server: number, count: count))
    }
  }

  private func reason(forLeavingOut name: EventName) -> ComparisonReport.LeftOut.Reason? {
    switch uses[name] {
    case .line, .state: nil
    case .action: .shownByStates
    case .oneSided: .onlyOneSide
    case .ignored: .ignored
    }
  }
}
