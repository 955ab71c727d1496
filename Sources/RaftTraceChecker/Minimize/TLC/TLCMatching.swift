import TraceFormat

/// Finds a printed behavior in a specification's state graph.
///
/// An `ALIAS` may omit variables, and JSON loses the order of sequences, so several states can fit. All are followed.
struct TLCMatching {
  private let space: TLCStateSpace
  private let printed: [SpecState]
  private var identities: [Int: [UInt8]] = [:]

  /// The most runs that are followed at once.
  private static let runMaximum = 256

  init(_ printed: [SpecState], in space: TLCStateSpace) {
    self.printed = printed
    self.space = space
  }

  /// The runs that fit, those with the printed names of actions first.
  mutating func runs() throws(TLCError) -> [TLCRun] {
    guard let first = printed.first, space.variables.contains(where: { first.variables[$0] != nil }) else {
      throw .noSharedVariable
    }
    let initial = try space.initialStates()
    let wanted = identities(of: first)
    var runs = initial.states.filter { differing($0, wanted).isEmpty }.map { TLCRun(states: [$0]) }
    if runs.isEmpty { throw departure(at: first, among: initial) }
    for state in printed.dropFirst() { runs = try extended(runs.prefix(Self.runMaximum), to: state) }
    return runs
  }

  private mutating func extended(_ runs: ArraySlice<TLCRun>, to state: SpecState) throws(TLCError) -> [TLCRun]
  {
    let wanted = identities(of: state)
    let labels = space.labels
    let named = labels.indices.filter {
      labels[$0].dropFirst().prefix { $0 != " " && $0 != "(" } == state.action ?? ""
    }
    var longer = [TLCRun]()
    var seen = Set<Int>()
    var all = TLCStateSpace.Successors()
    // The behavior may have been found under another next-state relation, whose actions have other names.
    for actions in [named, labels.indices.filter { !named.contains($0) }] where longer.isEmpty {
      for run in runs {
        for action in actions {
          let next = try space.successors(
            of: run.states[run.actions.count], by: action, level: run.states.count)
          all.states = all.states + next.states
          all.error = all.error ?? next.error
          for found in next.states where differing(found, wanted).isEmpty && seen.insert(found).inserted {
            longer.append(TLCRun(states: run.states + [found], actions: run.actions + [action]))
          }
        }
      }
    }
    if !longer.isEmpty { return longer }
    // Every specification allows a step that changes nothing.
    let stuttering = runs.filter { differing($0.states[$0.actions.count], wanted).isEmpty }
    if stuttering.isEmpty { throw departure(at: state, among: all) }
    return stuttering
  }

  private mutating func departure(at state: SpecState, among found: TLCStateSpace.Successors) -> TLCError {
    let wanted = identities(of: state)
    let closest = found.states.map { differing($0, wanted) }.min { $0.count < $1.count }
    return .departs(state: state.number ?? 1, variables: closest ?? [], evaluationError: found.error)
  }

  private var ignoresOrder: Bool { printed[0].hasSetsAsSequences }

  private func identities(of state: SpecState) -> [[UInt8]?] {
    space.variables.map { state.variables[$0]?.identity(ignoresOrder: ignoresOrder) }
  }

  /// The printed variables in which a state differs.
  private mutating func differing(_ state: Int, _ wanted: [[UInt8]?]) -> [String] {
    var names: [String] = []
    for (i, number) in space[state].enumerated() where wanted[i] != nil {
      if identities[number] == nil {
        identities[number] = space.value(number).identity(ignoresOrder: ignoresOrder)
      }
      if identities[number] != wanted[i] { names.append(space.variables[i]) }
    }
    return names
  }
}
