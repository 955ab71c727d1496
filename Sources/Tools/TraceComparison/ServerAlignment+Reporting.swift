import TraceEvents

/// Builds the report of the differences.
extension ServerAlignment {
  mutating func reportDivergence(at place: Int) {
    let numbers = Sides(
      a: place < events.a.count ? events.a[place] : nil, b: place < events.b.count ? events.b[place] : nil)
    var fields: [FieldDifference] = []
    if let a = numbers.a, let b = numbers.b {
      fields = differences(Sides(a: a, b: b))
    }
    let before = Sides(a: state(.a, before: numbers.a), b: state(.b, before: numbers.b))
    let shown = Sides(a: numbers.a.map { histories.a.event($0) }, b: numbers.b.map { histories.b.event($0) })
    var after = before
    for side in ComparedSide.allCases { if let number = numbers[side] { take(number, side, &after[side]) } }
    result.divergence = ServerDivergence(
      event: shown, fields: fields, stateBefore: before, state: after,
      differingColumns: agreement.differingColumns(after), time: Self.time(after))
  }

  private func state(_ side: ComparedSide, before number: Int?) -> ComparedState {
    (0..<(number ?? histories[side].count)).reduce(into: ComparedState()) { take($1, side, &$0) }
  }

  private func take(_ number: Int, _ side: ComparedSide, _ state: inout ComparedState) {
    let history = histories[side]
    state.take(history.declaringEvent(number), dialect: history.dialect, symbols: symbols[side])
  }

  private static func time(_ states: Sides<ComparedState>) -> LogicalTime {
    let terms = [states.a, states.b].compactMap(\.shown.term.lowerBound)
    let indices = [states.a, states.b].compactMap {
      $0.shown.lastLogIndex.lowerBound ?? $0.shown.commitIndex.lowerBound
    }
    return LogicalTime(term: Observed(terms.min()), index: Observed(indices.min()))
  }

  private func differences(_ lines: Sides<Int>) -> [FieldDifference] {
    guard sideOfAction(facingStateIn: lines) != nil else {
      return agreement.differing(lines.a, lines.b).fields.map { difference($0, lines.a, lines.b) }
    }
    let stated = agreement.differingState(lines.a, lines.b).subtracting([.log])
    let entry = agreement.differingEntry(lines).map {
      FieldDifference(field: .log, values: $0.map(ComparedValue.entry))
    }
    return stated.fields.map { difference($0, lines.a, lines.b) } + entry.asList
  }

  private func difference(_ field: ComparedField, _ a: Int, _ b: Int) -> FieldDifference {
    if field == .entries {
      let batches = Sides(a: histories.a.event(a).kind.entries, b: histories.b.event(b).kind.entries)
      return FieldDifference(field: field, values: batches.map { .entries($0) })
    }
    return FieldDifference(field: field, values: agreement.values(of: field, a, b))
  }

  mutating func reportStretches(from start: Int) {
    let a = events.a
    let b = events.b
    let agrees = { [self] (i: Int, j: Int) in
      // The first lines differ by what came before them, even if they agree in what they show.
      (i > start || j > start) && mayBeSameStep(Sides(a: a[i], b: b[j]))
    }
    // The bounded search is asymmetric, so order the sides by their content and not by which one is A.
    let isMirrored = isAfter(start)
    let alignment =
      isMirrored
      ? SequenceAlignment(a: start..<b.count, b: start..<a.count) { agrees($1, $0) }
      : SequenceAlignment(a: start..<a.count, b: start..<b.count, agrees: agrees)
    var stretches = alignment.stretches.map { isMirrored ? Sides(a: $0.b, b: $0.a) : Sides(a: $0.a, b: $0.b) }
    // Events beyond the point where the other side reached the memory limit are not a difference.
    if let last = stretches.last, last.a.upperBound == a.count, last.b.upperBound == b.count,
      last.a.isEmpty && result.isCut.a || last.b.isEmpty && result.isCut.b
    {
      stretches.removeLast()
    }
    result.stretchCount = stretches.count
    for (i, stretch) in stretches.enumerated() {
      result.ownCount.a += stretch.a.count
      result.ownCount.b += stretch.b.count
      guard i < ServerComparison.stretchMaximum else { continue }
      let end = i + 1 < stretches.count ? stretches[i + 1].a.lowerBound : a.count
      result.stretches.append(
        differingStretch(stretch, equalBehind: end - stretch.a.upperBound, isLast: i + 1 == stretches.count))
    }
  }

  private func differingStretch(_ stretch: Sides<Range<Int>>, equalBehind: Int, isLast: Bool)
    -> DifferingStretch
  {
    func first(_ side: ComparedSide) -> TraceEvent? {
      stretch[side].isEmpty ? nil : histories[side].event(events[side][stretch[side].lowerBound])
    }
    func last(_ side: ComparedSide) -> SourcePosition? {
      stretch[side].isEmpty ? nil : histories[side].position(events[side][stretch[side].upperBound - 1])
    }
    func resumption(_ side: ComparedSide) -> SourcePosition {
      histories[side].position(events[side][stretch[side].upperBound])
    }
    return DifferingStretch(
      count: stretch.map(\.count), first: Sides(a: first(.a), b: first(.b)),
      last: Sides(a: last(.a), b: last(.b)),
      equalBehind: equalBehind,
      resumesAt: equalBehind > 0 ? Sides(a: resumption(.a), b: resumption(.b)) : nil, isLast: isLast)
  }

  /// Whether A's event at a place comes after B's in an order of events that is independent of which side is A.
  private func isAfter(_ place: Int) -> Bool {
    guard place < events.a.count else { return false }
    guard place < events.b.count else { return true }
    let words = Sides(
      a: sortedWords(.a, events.a[place]), b: sortedWords(.b, events.b[place]))
    return words.b.lexicographicallyPrecedes(words.a)
  }

  private func sortedWords(_ side: ComparedSide, _ number: Int) -> [UInt64] {
    let history = histories[side]
    let record = history.record(number)
    let fields = record.mask.intersection(agreement.fields).fields.map { field in
      agreement.translations[side].translated(history.words[record.place(of: field.bit)], field.bit)
    }
    let end = record.entries + record.entryCount * EventRecord.entryLength
    return [UInt64(record.shape), record.mask.bits] + fields + history.words[record.entries..<end]
  }
}

extension EventKind {
  /// The entries that the event carries.
  fileprivate var entries: [LogEntry] {
    if case .entriesAppended(let batch) = self { return batch.entries }
    guard case .appendEntriesRequest(let request)? = message?.body else { return [] }
    return request.entries.entries
  }
}
