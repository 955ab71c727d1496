import TraceEvents

/// The steps with which two histories of a server begin alike.
///
/// A step is one line on each side, or a state on one side and the actions that lead to it on the other. Such an action must show in the
/// state, and the actions together must reach it.
struct CommonSteps {
  private let agreement: EventAgreement
  private let uses: LineUses
  /// Those that each side's actions give.
  private let columns: Sides<[ComparedColumn]>
  private var cursors: Sides<HistoryCursor>

  /// The last line of each step.
  private(set) var lines = Sides<[Int]>(a: [], b: [])

  init(_ agreement: EventAgreement, symbols: Sides<TraceSymbols>, uses: LineUses) {
    self.agreement = agreement
    self.uses = uses
    let given = Sides(a: uses.columns(givenBy: .a), b: uses.columns(givenBy: .b))
    columns = given.map { $0.filter { agreement.fields.contains($0.field) } }
    cursors = Sides(
      a: HistoryCursor(agreement.histories.a, symbols: symbols.a, uses: uses),
      b: HistoryCursor(agreement.histories.b, symbols: symbols.b, uses: uses))
    while takeLines() || takePartOfStep() {}
  }

  /// The number of the first line after them.
  var end: Sides<Int> { cursors.map(\.next) }

  /// Takes the next line of both sides, if they are the same.
  private mutating func takeLines() -> Bool {
    let use = cursors.a.use
    guard use == .line || use == .state, use == cursors.b.use,
      agreement.agrees(cursors.a.next, cursors.b.next), use == .line || agree(cursors.map(\.after))
    else { return false }
    for side in ComparedSide.allCases {
      lines[side].append(cursors[side].next)
      cursors[side].advance()
    }
    return true
  }

  /// Takes the next line of one side, if it needs no counterpart.
  private mutating func takePartOfStep() -> Bool {
    if let side = firstSide(with: .state, where: reachesOtherSide) {
      endStep(withStateOn: side)
    } else if let side = firstSide(with: .action, where: showsInState) ?? firstSide(with: .oneSided) {
      cursors[side].advance()
    } else {
      return false
    }
    return true
  }

  private func firstSide(with use: LineUses.Use, where passes: (ComparedSide) -> Bool = { _ in true })
    -> ComparedSide?
  {
    ComparedSide.allCases.first { cursors[$0].use == use && passes($0) }
  }

  /// A state that the other side has reached without a further line is only a repetition, and no step.
  private mutating func endStep(withStateOn side: ComparedSide) {
    if let reaching = cursors[side.other].latest, reaching != lines[side.other].last {
      lines[side].append(cursors[side].next)
      lines[side.other].append(reaching)
    }
    cursors[side].advance()
  }

  /// Whether the next action of a side belongs to the latest state of the other side, or to its next one.
  private func showsInState(_ side: ComparedSide) -> Bool {
    func shows(in state: Int?) -> Bool {
      guard let state, !cursors[side].skipsEntries else { return false }
      return agreement.effect(ofActionOn: side, nextLine(of: side, and: state)) != .isOther
    }
    let other = cursors[side.other]
    return shows(in: other.nextState) || shows(in: other.latestState) && reachesOtherSide(side)
  }

  /// Whether the next line of a side leads to the state in which the other side is.
  private func reachesOtherSide(_ side: ComparedSide) -> Bool {
    var states = cursors.map(\.before)
    states[side] = cursors[side].after
    let open = columnsLeftOpen(by: side.other, states)
    let lacksAction = open.contains { cursors[side].gains($0) }
    guard agree(states), !lacksAction, !replacesEntry(side) else { return false }
    guard let latest = cursors[side.other].latest else { return true }
    let pair = nextLine(of: side, and: latest)
    return agreement.differingState(pair.a, pair.b).fields.allSatisfy(open.map(\.field).contains)
  }

  /// Whether the next line of a side lists another entry than the actions of the other side have stored.
  private func replacesEntry(_ side: ComparedSide) -> Bool {
    guard columns[side.other].contains(.log), let listed = cursors[side].listedLog else { return false }
    let other = cursors[side.other].before
    let stored = ObservedLog(base: listed.base, entries: listed.entries.map { other.entry(at: $0.index) })
    return listed.firstDifference(from: stored, in: agreement.fields) != nil
  }

  private func agree(_ states: Sides<ComparedState>) -> Bool {
    let differing = agreement.differingColumns(states)
    return differing.isEmpty
      || ComparedSide.allCases.allSatisfy { side in
        differing.filter(columns[side].contains).allSatisfy(columnsLeftOpen(by: side, states).contains)
      }
  }

  /// The columns that a side's actions give elsewhere, but not here.
  private func columnsLeftOpen(by side: ComparedSide, _ states: Sides<ComparedState>) -> [ComparedColumn] {
    // A follower takes no action when it adopts a term.
    let isBehind = states[side].term.value.isKnownBelow(states[side.other].term.value ?? .zero)
    let adoptsTerm = isBehind && !states[side.other].seeksOffice
    return columns[side].filter { !states[side].knows($0) || adoptsTerm && $0.endsWithTerm }
  }

  private func nextLine(of side: ComparedSide, and other: Int) -> Sides<Int> {
    var pair = Sides(a: other, b: other)
    pair[side] = cursors[side].next
    return pair
  }
}
