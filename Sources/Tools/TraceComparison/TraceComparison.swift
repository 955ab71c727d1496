// TraceComparison is the analysis of `diff`. It takes the steps of two traces, each as a `ComparedTrace`,
// and hands on a `ComparisonReport`. Start with `TraceComparison`; `ServerPairing` matches the servers of the
// two sides, and `ServerAlignment` aligns the steps of each pair.

import TraceEvents

/// Compares two traces server by server, in terms of Raft's state and events.
///
///     var steps = ComparedSteps(symbols: symbols)
///     for event in events { steps.append(event, dialect: dialect, input: 0) }
///     let a = steps.finish()
///     …
///     let report = TraceComparison(a: a, b: b).report()
///
/// Timestamps and the order of different servers' lines are never used. A value that one side does not show is not a difference,
/// and the report lists what was left out for that reason.
package struct TraceComparison {
  private let sides: Sides<ComparedTrace>
  private let options: ComparisonOptions

  package init(a: ComparedTrace, b: ComparedTrace, options: ComparisonOptions = ComparisonOptions()) {
    sides = Sides(a: a.united, b: b.united)
    self.options = options
  }

  package func report() -> ComparisonReport {
    var report = ComparisonReport()
    report.eventCount = sides.map(\.eventCount)
    report.eventsWithoutRoom = sides.map(\.eventsWithoutRoom)
    report.payloadsAreCompared = comparesPayloads
    let pairing = ServerPairing(sides.map(\.symbols), shown: sides.map(\.servers), renames: options.renames)
    report.isPairedByOrder = pairing.isByOrder
    let translations = SideTranslation.pair(sides.map(\.symbols), pairing)
    var shownFields = Sides<FieldSet>(a: [], b: [])
    var uncomparedFields: FieldSet = []
    var shownEvents = Sides<Set<EventName>>(a: [], b: [])
    // An alignment is large, and a store of many groups has one for each server of each.
    var diverging: [ServerAlignment] = []
    let pairs = HistoryPair.all(sides, pairing)
    report.servers.reserveCapacity(pairs.count)
    for (number, pair) in pairs.enumerated() {
      var server = ServerAlignment(
        pair, of: sides, translations: translations, options: options, fields: fields)
      server.align(number: number)
      report.servers.append(server.result)
      report.leftOut += server.leftOut
      uncomparedFields = uncomparedFields.union(server.uncomparedFields)
      for side in ComparedSide.allCases {
        shownFields[side] = shownFields[side].union(server.shownFields[side])
        shownEvents[side].formUnion(server.shownEvents[side])
      }
      if server.result.divergence != nil { diverging.append(server) }
    }
    report.ownFields = ownFields(among: shownFields)
    report.ownEvents = ownEvents(among: shownEvents)
    report.ignoredFields = shownFields.a.union(shownFields.b).intersection(options.ignoredFields).names
    let payloads = FieldSet.payloads.subtracting(options.ignoredFields)
    report.payloadsAreShown = shownFields.a.intersection(shownFields.b).intersection(payloads) != []
    if diverging.isEmpty {
      let own = report.ownFields.a + report.ownFields.b
      report.partlyComparedFields = uncomparedFields.names.filter { !own.contains($0) }
    }
    order(diverging, translations, &report)
    report.verdict = verdict(report)
    return report
  }

  private var comparesPayloads: Bool {
    switch options.payloads {
    case .always: true
    case .never: false
    case .whereShared: sides.a.payloads.isShared(with: sides.b.payloads)
    }
  }

  private var fields: FieldSet {
    let fields = FieldSet.all.subtracting(.never).subtracting(options.ignoredFields)
    return comparesPayloads ? fields : fields.subtracting(.payloads)
  }

  private func ownEvents(among shown: Sides<Set<EventName>>) -> Sides<[EventName]> {
    func own(_ side: ComparedSide) -> [EventName] {
      EventName.allCases.filter { name in
        shown[side].contains(name) && !shown[side.other].contains(name)
          && !(name.counterpart.map { shown[side.other].contains($0) } ?? false)
      }
    }
    return Sides(a: own(.a), b: own(.b))
  }

  private func ownFields(among shown: Sides<FieldSet>) -> Sides<[String]> {
    func names(_ side: ComparedSide) -> [String] {
      let own = shown[side].subtracting(.never).subtracting(options.ignoredFields).names
      let common = Set(shown[side.other].names)
      return own.filter { !common.contains($0) }
    }
    return Sides(a: names(.a), b: names(.b))
  }

  /// Finds the divergences that no other precedes, and puts the earliest first.
  private func order(
    _ alignments: [ServerAlignment], _ translations: Sides<SideTranslation>, _ report: inout ComparisonReport
  ) {
    let diverging = report.divergences
    for side in ComparedSide.allCases {
      let places = alignments.map { $0.place(side) }
      let caused = DivergenceOrder(places: places, translation: translations[side]).caused
      for (number, isCaused) in zip(diverging, caused) where isCaused {
        report.servers[number].divergence?.isCaused = true
      }
    }
    let free = diverging.filter { report.servers[$0].divergence?.isCaused == false }
    // The orders that A and B prove may contradict each other, which leaves no divergence without a predecessor.
    let candidates = free.isEmpty ? diverging : free
    report.first = candidates.sorted { x, y in
      guard let a = report.servers[x].divergence?.time, let b = report.servers[y].divergence?.time else {
        return x < y
      }
      let ends = (report.servers[x].isEndOfOneSide, report.servers[y].isEndOfOneSide)
      if ends.0 != ends.1 { return ends.1 }
      return a < b || !(b < a) && x < y
    }
  }

  private func verdict(_ report: ComparisonReport) -> ComparisonReport.Verdict {
    if !report.divergences.isEmpty { return .differ }
    return report.servers.contains { $0.equalCount > 0 } ? .same : .notComparable
  }
}

extension ComparedTrace {
  /// The servers that have events.
  fileprivate var servers: Set<ServerID> { Set(histories.map(\.server)) }

  /// A copy in which the histories of merged servers are combined.
  fileprivate var united: ComparedTrace {
    var result = self
    result.histories = []
    var places: [GroupID: [ServerID: Int]] = [:]
    for history in histories {
      let server = symbols.canonical(history.server)
      if let place = places[history.group]?[server] {
        result.histories[place] = result.histories[place].joined(with: history)
      } else {
        places[history.group, default: [:]][server] = result.histories.count
        result.histories.append(history.server == server ? history : history.renamed(server))
      }
    }
    return result
  }
}

/// The histories of one server of one group on both sides.
struct HistoryPair {
  var a: ServerHistory?
  var b: ServerHistory?

  /// By group and then server, in the order of the pairing.
  static func all(_ sides: Sides<ComparedTrace>, _ pairing: ServerPairing) -> [HistoryPair] {
    let histories = sides.map { Dictionary(grouping: $0.histories, by: \.group) }
    let numbers = Sides(a: pairing.numbers(.a, sides.a.symbols), b: pairing.numbers(.b, sides.b.symbols))
    return groups(sides).flatMap { group in
      var pairs: [UInt64: HistoryPair] = [:]
      for history in group.a.flatMap({ histories.a[$0] }) ?? [] {
        pairs[numbers.a[Int(history.server.rawValue)], default: HistoryPair()].a = history
      }
      for history in group.b.flatMap({ histories.b[$0] }) ?? [] {
        pairs[numbers.b[Int(history.server.rawValue)], default: HistoryPair()].b = history
      }
      return pairs.sorted { $0.key < $1.key }.map(\.value)
    }
  }

  /// Pairs groups by name; if each side has only one, those two are paired.
  private static func groups(_ sides: Sides<ComparedTrace>) -> [Sides<GroupID?>] {
    let shown = sides.map { Set($0.histories.map(\.group)).sorted() }
    if shown.a.count == 1, shown.b.count == 1 { return [Sides(a: shown.a[0], b: shown.b[0])] }
    let a = Dictionary(shown.a.map { (sides.a.symbols[$0], $0) }) { first, _ in first }
    let b = Dictionary(shown.b.map { (sides.b.symbols[$0], $0) }) { first, _ in first }
    // Groups mostly appear in order, which makes the sort linear.
    let names = shown.a.map { sides.a.symbols[$0] } + shown.b.map { sides.b.symbols[$0] }
    return names.uniqued.sorted(by: NaturalOrder.isBefore).map { Sides(a: a[$0], b: b[$0]) }
  }
}
