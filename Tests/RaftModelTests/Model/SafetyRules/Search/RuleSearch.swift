/// A breadth-first search of every run of three servers that a judge allows, up to the first damage.
struct RuleSearch {
  private typealias Move = (server: Int, step: SearchStep)
  private typealias Run = (state: SearchState, moves: [Move])

  private let bounds: SearchBounds
  private let judge: SearchJudge
  private let steps: [SearchStep]
  private var seen: Set<SearchState.Key> = []
  private var frontier: [Run] = []
  private(set) var damage: SearchDamage?
  /// A shortest run to the damage, with one step on each line.
  private(set) var counterexample = ""

  var stateCount: Int { seen.count }

  init(within bounds: SearchBounds, judge: SearchJudge = SearchJudge()) {
    self.bounds = bounds
    self.judge = judge
    steps = bounds.steps
    let start = SearchState(termMaximum: bounds.termMaximum)
    seen = [start.key]
    frontier = [(start, [])]
    while !frontier.isEmpty {
      let runs = frontier
      frontier = []
      for run in runs where damage == nil { expand(run) }
    }
  }

  private mutating func expand(_ run: Run) {
    for i in SearchState.serverNumbers {
      let server = run.state.servers[i]
      for step in steps where bounds.admit(step, by: server, numbered: i) {
        if judge.allows(step, at: i, in: run.state) { extend(run, by: (i, step)) }
      }
    }
  }

  private mutating func extend(_ run: Run, by move: Move) {
    if let found = SearchDamage.done(by: move.step, at: move.server, in: run.state) {
      damage = found
      counterexample = (run.moves + [move]).map { "\($0.server): \($0.step)" }.joined(separator: "\n")
      return
    }
    var next = run.state
    next.take(move.step, at: move.server)
    let hasChangedTerm = next.servers[move.server].term != run.state.servers[move.server].term
    if hasChangedTerm { closeTerms(in: &next) }
    if seen.insert(next.key).inserted { frontier.append((next, run.moves + [move])) }
  }

  private func closeTerms(in state: inout SearchState) {
    for term in 1...bounds.termMaximum {
      let isOpen = state.servers.contains { $0.term == term || judge.allowsEntering(term, by: $0) }
      if isOpen { return }
      state.close(term)
    }
  }
}
