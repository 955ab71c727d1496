import TraceEvents

/// Aligns the events of one server on both sides.
struct ServerAlignment {
  private let options: ComparisonOptions
  let agreement: EventAgreement
  let symbols: Sides<TraceSymbols>
  /// The numbers of the events that are compared.
  private(set) var events = Sides<[Int]>(a: [], b: [])
  var result: ServerComparison
  private(set) var leftOut: [ComparisonReport.LeftOut] = []
  /// The fields that any compared event of a side shows.
  private(set) var shownFields = Sides<FieldSet>(a: [], b: [])
  /// The fields that some pair of equal events was not compared by.
  private(set) var uncomparedFields: FieldSet = []
  /// The kinds of the compared events of a side.
  private(set) var shownEvents = Sides<Set<EventName>>(a: [], b: [])

  init(
    _ pair: HistoryPair, symbols: Sides<TraceSymbols>, translations: Sides<SideTranslation>,
    options: ComparisonOptions, fields: FieldSet
  ) {
    self.symbols = symbols
    self.options = options
    let blank = ServerHistory(group: GroupID(0), server: ServerID(0))
    agreement = EventAgreement(
      histories: Sides(a: pair.a ?? blank, b: pair.b ?? blank), translations: translations, fields: fields)
    result = ServerComparison(
      server: Sides(a: pair.a?.server, b: pair.b?.server), group: Sides(a: pair.a?.group, b: pair.b?.group),
      eventCount: Sides(a: 0, b: 0))
    result.isCut = histories.map(\.isCut)
  }

  var histories: Sides<ServerHistory> { agreement.histories }

  /// Compares the two histories into `result`; `number` is the server's index in the report.
  mutating func align(number: Int) {
    choose(number)
    result.eventCount = events.map(\.count)
    let a = events.a
    let b = events.b
    var start = 0
    while start < min(a.count, b.count), agreement.agrees(a[start], b[start]) {
      uncomparedFields = uncomparedFields.union(agreement.uncompared(a[start], b[start]))
      start += 1
    }
    result.equalCount = start
    if start > 0 {
      result.lastEqual = Sides(
        a: histories.a.position(a[start - 1]), b: histories.b.position(b[start - 1]))
    }
    guard start < max(a.count, b.count), !isCut(at: start) else { return }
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

  /// Whether a side reached the memory limit here, so that it may have continued like the other.
  private func isCut(at place: Int) -> Bool {
    ComparedSide.allCases.contains { place == events[$0].count && result.isCut[$0] }
  }

  /// Selects the events to compare, and records the kinds that are left out in `leftOut`.
  private mutating func choose(_ number: Int) {
    let names = histories.map { history in
      (0..<history.count).reduce(into: [EventName: Int]()) { $0[history.shape($1).name, default: 0] += 1 }
    }
    var chosen: Set<EventName> = []
    // Display names and diagnostics are not part of the run's behavior.
    for name in EventName.allCases where name != .serverNamed && name != .troubleReported {
      let count = names.map { $0[name, default: 0] }
      guard count != Sides(a: 0, b: 0) else { continue }
      let isOneSided =
        options.kinds == .shared && ComparedSide.allCases.contains { name.isAbsent(from: names[$0]) }
      guard isOneSided || options.ignoredEvents.contains(name) else {
        chosen.insert(name)
        continue
      }
      leftOut.append(
        ComparisonReport.LeftOut(
          reason: isOneSided ? .onlyOneSide : .ignored, event: name, server: number, count: count))
    }
    for side in ComparedSide.allCases {
      let history = histories[side]
      shownEvents[side] = chosen.filter { names[side][$0] != nil }
      events[side] = (0..<history.count).filter { chosen.contains(history.shape($0).name) }
      shownFields[side] = events[side].reduce(history.entryFields) { $0.union(history.record($1).mask) }
    }
  }
}
