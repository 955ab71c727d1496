package import RaftTraceChecker
import TraceFormat
import TraceWording

/// One state of a model checker's behavior, with the words for the step that led to it.
package struct DrawnStep: Sendable {
  package let state: BehaviorState
  /// The action, as in `RequestVote(n2)`; nil if its name says nothing.
  package let action: String?
  package let effect: String
  /// The module and line of the action.
  let definition: String?
  /// The event that stands for the step, at the server on whose lane it is drawn.
  package let event: TraceEvent
  /// Whether the step restarts that server.
  package let isRestart: Bool

  /// - Parameters:
  ///   - actor: the server that takes the step, if the check has found it.
  ///   - lane: the server for a step that names none.
  init(
    _ state: BehaviorState, actor: ServerID?, otherwise lane: ServerID, group: GroupID,
    _ words: BehaviorSentences,
    _ symbols: TraceSymbols
  ) {
    let main = state.events.filter { $0.server == actor ?? $0.server }.max { $0.kind.weight < $1.kind.weight }
    let names =
      (state.action?.arguments ?? []) + state.differences.compactMap(\.owner)
      + (state.action?.name.split(separator: " ").dropFirst().map(String.init) ?? [])
    let named = names.lazy.compactMap { name in state.servers.first { symbols[$0.id] == name } }.first
    let server = actor ?? main?.server ?? named?.id ?? lane
    self.state = state
    action = words.label(of: state)
    effect = words.effect(of: state)
    definition = words.action(of: state).flatMap(BehaviorSentences.definition)
    event = TraceEvent(group: group, server: server, position: state.position, kind: main?.kind ?? .observed)
    isRestart = main?.kind == .start && state.events.contains { $0.kind == .crash }
  }

  /// The action and its effect.
  package var sentence: String { action.map { "\($0): \(effect)" } ?? effect }

  /// The events of the messages between different servers.
  package var messages: [TraceEvent] {
    state.events.filter { event in event.kind.message.map { $0.destination != .known($0.source) } ?? false }
  }

  /// The messages before the step's effect, and those after it.
  ///
  /// A call of FizzBee is sent, handled and answered within one step, so its events keep their order.
  func split(_ ends: [TraceEvent]) -> (earlier: [TraceEvent], later: [TraceEvent]) {
    guard ends.contains(where: { $0.rpc != nil }) else {
      return (ends.filter { $0.arrivingMessage != nil }, ends.filter { $0.departingMessage != nil })
    }
    let before = state.events.prefix { $0.server != event.server || $0.kind != event.kind }
    let count = ends.count { before.contains($0) || $0.kind == event.kind && $0.arrivingMessage != nil }
    return (Array(ends.prefix(count)), Array(ends.dropFirst(count)))
  }

  /// Whether one of the step's events passes a filter.
  package func passes(_ filter: EventFilter, _ symbols: TraceSymbols) -> Bool {
    ([event] + state.events).contains { event in
      var located = event
      located.position = symbols.located(event.position)
      let term = state[event.server]?.observation.currentTerm.value ?? state.globalTerm
      return filter.admits(located, term: Observed(term))
    }
  }

  /// A server's variables in this state, which owe nothing to earlier states.
  package func view(of server: ServerID) -> ShownState {
    var view = ShownState()
    guard var values = state[server]?.observation else { return view }
    values.currentTerm = values.currentTerm.or(Observed(state.globalTerm))
    // These would imply a role or a removal that the state does not have.
    values.leader = .unknown
    values.configuration = .unknown
    values.moment = .after
    var start = event
    var dialect = SourceDialect()
    start.server = server
    start.kind = .start
    start.observation = values
    dialect.isComplete = true
    var log = CarriedLog()
    view.follow(start, with: &log, dialect: dialect, symbols: nil)
    return view
  }

  package func log(of server: ServerID) -> ShownLog {
    guard let own = state[server], let entries = own.log else { return ShownLog() }
    let compacted = entries.first?.index.previous ?? own.observation.lastLogIndex.value
    return ShownLog(entries: entries, snapshotIndex: compacted ?? .zero)
  }
}

extension EventKind {
  /// How well an event characterizes a step that has several.
  fileprivate var weight: Int {
    switch self {
    case .start, .stop: 6
    case .roleChanged(.leader): 5
    case .roleChanged(.candidate): 4
    case .voteDecided, .entriesAppended, .logTruncated, .committed: 3
    case .observed: 0
    default: message == nil ? 2 : 1
    }
  }
}
