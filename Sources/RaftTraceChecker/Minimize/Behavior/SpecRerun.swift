import TraceDiagnosis
import TraceFormat

/// Executes a schedule in a specification's own steps, skipping those that have no precedent.
///
/// The model's actions cannot do this, because one of them spans several steps of raft.tla, between which other servers act.
struct SpecRerun {
  /// A step to try.
  struct Move {
    /// The number of the printed state that the move derives from.
    var id: Int
    var precedent: Precedent
    var server: ServerID
    var peer: ServerID?
    /// The move whose message it prefers to handle.
    var origin: Int?

    func renamed(_ names: [ServerID: ServerID]) -> Move {
      var move = self
      move.server = names[server] ?? server
      move.peer = peer.map { names[$0] ?? $0 }
      return move
    }
  }

  /// A run in progress.
  struct Run {
    fileprivate var nodes: [ServerID: SpecNode]
    fileprivate var network = SpecFlights()
    fileprivate(set) var moves: [Move] = []
    fileprivate(set) var steps: [SpecStep] = []
  }

  private struct Situation: Hashable {
    var kind: SpecStep.Outline.Kind
    var conditions: [Int?]
  }

  let servers: [ServerID]
  private let beginning: Run
  /// The printed steps that can be executed again.
  private(set) var schedule: [Move] = []
  /// The different ways in which a message was handled in each situation.
  private var handlers: [Situation: [Precedent]] = [:]
  /// The steps that were seen to send a request before the previous one was answered.
  private let overtaking: Set<SpecStep.Outline>

  /// The most steps with which one is compared to choose its assignments.
  private static let similarMaximum = 40

  init?(_ states: [BehaviorState], dialect: SourceDialect, mayContinue: () -> Bool) {
    let nodes = states.first?.servers.compactMap(SpecNode.init) ?? []
    guard nodes.count == states.first?.servers.count else { return nil }
    servers = nodes.map(\.id).sorted()
    beginning = Run(nodes: Dictionary(nodes.map { ($0.id, $0) }) { first, _ in first })
    let printed = PrintedSteps(states, dialect: dialect).steps
    overtaking = Set(printed.filter(\.overtakes).map(\.step.outline))
    let byOutline = Dictionary(grouping: printed.map(\.step), by: \.outline)
    for one in printed {
      guard mayContinue() else { return nil }
      let step = one.step
      let conditions = step.messageConditions
      // A message of another type or age is handled by another part of the action.
      let similar = byOutline[step.outline, default: []].lazy
        .filter { $0.messageConditions.prefix(3) == conditions.prefix(3) }.prefix(Self.similarMaximum)
      guard let precedent = Precedent(step, into: one.state, similar: Array(similar)) else { continue }
      schedule.append(
        Move(
          id: one.state.number, precedent: precedent, server: step.before.id, peer: step.peer,
          origin: one.origin))
      let situation = Situation(kind: step.kind, conditions: conditions)
      if !handlers[situation, default: []].contains(where: { $0.printed.repeats(step) }) {
        handlers[situation, default: []].append(precedent)
      }
    }
  }

  /// Nil if `mayContinue` returns false, because thousands of steps can take longer than the budget.
  func run(_ moves: [Move], mayContinue: () -> Bool) -> Run? {
    var run = beginning
    for (count, move) in moves.enumerated() {
      guard count % 32 < 31 || mayContinue() else { return nil }
      take(move, &run)
    }
    return run
  }

  private func take(_ move: Move, _ run: inout Run) {
    let printed = move.precedent.printed
    guard let type = printed.message?.body.type else {
      _ = take(move, printed.kind, nil, &run)
      return
    }
    let flights = run.network.all.filter { message, _ in
      message.destination.value == move.server
        && (printed.onlyAdoptsTerm || message.source == move.peer && message.body.type == type)
    }
    for flight in flights.filter({ $0.origin == move.origin }) + flights.filter({ $0.origin != move.origin })
    {
      var move = move
      var trial = run
      move.peer = flight.message.source
      move.origin = flight.origin
      // Before it handles a message, a server may have to adopt its term, step down, truncate and append.
      for _ in 0...4 {
        if take(move, printed.kind, flight.message, &trial) {
          run = trial
          return
        }
        guard printed.kind == .receive, take(move, .read, flight.message, &trial) else { break }
      }
    }
  }

  private func take(_ move: Move, _ kind: SpecStep.Outline.Kind, _ message: Message?, _ run: inout Run)
    -> Bool
  {
    guard let node = run.nodes[move.server] else { return false }
    let beginning = SpecStep(
      kind: kind, before: node, after: node, others: servers.filter { $0 != node.id }, message: message,
      peer: move.peer)
    let conditions = beginning.messageConditions
    let isAlike = move.precedent.printed.kind == kind && move.precedent.messageConditions == conditions
    let others = message == nil ? [] : handlers[Situation(kind: kind, conditions: conditions)] ?? []
    for precedent in (isAlike ? [move.precedent] : []) + others {
      guard let step = precedent.follow(from: beginning),
        !run.network.isOvertaken(by: step) || overtaking.contains(precedent.outline)
      else { continue }
      var move = move
      move.precedent = precedent
      run.nodes[node.id] = step.after
      run.network.apply(step, as: move.id)
      run.moves.append(move)
      run.steps.append(step)
      return true
    }
    return false
  }
}
