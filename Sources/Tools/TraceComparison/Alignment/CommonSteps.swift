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
      agreement.agrees(cursors.a.next, cursors.b.next), use == .line || statesAgree
    else { return false }
    for side in ComparedSide.allCases {
      lines[side].append(cursors[side].next)
      cursors[side].advance()
    }
    return true
  }

  /// Whether the next lines of both sides, which are states, agree in what they leave to the lines before them.
  private var statesAgree: Bool {
    let replaces = ComparedSide.allCases.contains { cursors[$0.other].listedLog == nil && replacesEntry($0) }
    return differingColumns(cursors.map(\.after)).isEmpty && !replaces
  }

  /// Takes the next line of one side, if it needs no counterpart; the moves that assume least come first.
  private mutating func takePartOfStep() -> Bool {
    pass(.action) { $0.effect(ofNextActionOn: $1, in: $0.cursors[$1.other].nextState) == .isResult }
      || pass(.state) { $0.reachesOtherSide($1) }
      || pass(.action) { $0.showsInState($1) }
      || pass(.oneSided) { _, _ in true }
      || pass(.ignored) { _, _ in true }
      || pass(.state) { $0.reachesOtherSide($1, mayAdoptTerm: true) }
  }

  /// Takes the next line of the first side on which it has this use, and passes a test.
  private mutating func pass(_ use: LineUses.Use, if passes: (CommonSteps, ComparedSide) -> Bool) -> Bool {
    guard let side = ComparedSide.allCases.first(where: { cursors[$0].use == use && passes(self, $0) })
    else { return false }
    // A state that the other side has reached without a further line is only a repetition, and no step.
    if use == .state, let reaching = cursors[side.other].latest, reaching != lines[side.other].last {
      lines[side].append(cursors[side].next)
      lines[side.other].append(reaching)
    }
    cursors[side].advance()
    return true
  }

  private func effect(ofNextActionOn side: ComparedSide, in state: Int?) -> EventAgreement.Effect {
    guard let state, !cursors[side].skipsEntries else { return .isOther }
    return agreement.effect(ofActionOn: side, nextLine(of: side, and: state))
  }

  /// Whether the next action of a side belongs to the next state of the other side, or to its latest one.
  private func showsInState(_ side: ComparedSide) -> Bool {
    let other = cursors[side.other]
    if effect(ofNextActionOn: side, in: other.nextState) != .isOther { return true }
    // The `Stepper` joins a state in the middle of a campaign with the next one.
    if cursors[side].beginsPoll, other.use == .state, other.gains(.role) { return true }
    return effect(ofNextActionOn: side, in: other.latestState) != .isOther && reachesOtherSide(side)
  }

  /// Whether the next line of a side leads to the state in which the other side is.
  ///
  /// - Parameter mayAdoptTerm: whether the other side may have entered a term as a follower, which takes no action.
  private func reachesOtherSide(_ side: ComparedSide, mayAdoptTerm: Bool = false) -> Bool {
    var states = cursors.map(\.before)
    states[side] = cursors[side].after
    let adoptsTerm = mayAdoptTerm && isBehindFollower(side.other, states)
    let open = columns[side.other].filter { !states[side.other].knows($0) || adoptsTerm && $0.endsWithTerm }
    let lacksAction = open.contains(where: cursors[side].gains) || gainsUnreachedValue(side)
    guard differingColumns(states).allSatisfy(open.contains), !lacksAction, !replacesEntry(side) else {
      return false
    }
    guard let latest = cursors[side.other].latest else { return true }
    let pair = nextLine(of: side, and: latest)
    return agreement.differingState(pair.a, pair.b).fields.allSatisfy(open.map(\.field).contains)
  }

  /// Whether the other side follows in a later term, which a further line of this side reaches too.
  private func isBehindFollower(_ side: ComparedSide, _ states: Sides<ComparedState>) -> Bool {
    guard let term = states[side.other].term.value, !states[side.other].seeksOffice else { return false }
    return states[side].term.value.isKnownBelow(term) && term <= agreement.histories[side].highestTerm
  }

  /// Whether the next line of a side applies, compacts or reconfigures further than the actions of the other side have.
  private func gainsUnreachedValue(_ side: ComparedSide) -> Bool {
    let old = cursors[side].reachedBefore
    let new = cursors[side].reachedAfter
    let other = cursors[side.other].reachedBefore
    let fields = uses.resultFields[side.other].intersection(agreement.fields)
    func number(_ id: ConfigurationID?, _ side: ComparedSide) -> UInt64? {
      id.map { agreement.translations[side].translated($0.word, ComparedField.configuration.bit) }
    }
    let applies = new.lastApplied > max(old.lastApplied, other.lastApplied)
    let compacts = new.snapshotIndex > max(old.snapshotIndex, other.snapshotIndex)
    let reconfigures =
      old.configuration.isKnownToDiffer(from: new.configuration)
      && number(new.configuration, side) != number(other.configuration, side.other)
    return applies && fields.contains(.lastApplied) || compacts && fields.contains(.snapshotIndex)
      || reconfigures && fields.contains(.configuration)
  }

  /// Whether the next line of a side lists another entry than the actions of the other side have stored.
  private func replacesEntry(_ side: ComparedSide) -> Bool {
    guard columns[side.other].contains(.log), let listed = cursors[side].listedLog else { return false }
    let other = cursors[side.other].before
    let stored = ObservedLog(base: listed.base, entries: listed.entries.map { other.entry(at: $0.index) })
    return listed.firstDifference(from: stored, in: agreement.fields) != nil
  }

  /// The columns in which two states differ, among those that actions give.
  private func differingColumns(_ states: Sides<ComparedState>) -> [ComparedColumn] {
    agreement.differingColumns(states).filter { columns.a.contains($0) || columns.b.contains($0) }
  }

  private func nextLine(of side: ComparedSide, and other: Int) -> Sides<Int> {
    var pair = Sides(a: other, b: other)
    pair[side] = cursors[side].next
    return pair
  }
}
