import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import TraceFormat

@testable import TraceScenes

/// A model's run as a trace with outages and cut links, and the model's true state at each of its lines.
struct SimulatedRecording {
  /// The cluster at one line.
  struct Truth {
    /// The states around the line's step; they are equal at its last line.
    var before: ClusterState
    var after: ClusterState
    var down: Set<Int> = []
    var isolated: Int?
  }

  /// The number of steps after which another server is isolated, or none.
  private static let cutInterval = 40

  let symbols = TraceSymbols()
  private(set) var events: [TraceEvent] = []
  /// One for each event.
  private(set) var truths: [Truth] = []
  private(set) var dialect = BehaviorTrace.dialect
  let ids: [ServerID]
  /// The changes of links.
  private(set) var items: [TraceItem] = []

  init(_ steps: [ModelStep], of model: RaftModel, hasMessages: Bool, seed: UInt64) {
    var trace = BehaviorTrace(of: model, symbols: symbols)
    let initial = steps[0].before
    trace.begin(initial)
    ids = trace.events.map(\.server)
    truths = trace.events.map { _ in Truth(before: initial, after: initial) }
    var random = SeededRandom(seed: seed)
    var isolated: Int?
    for (number, step) in steps.enumerated() {
      if number % Self.cutInterval == Self.cutInterval / 2 {
        isolated = isolated == nil && ids.count > 2 ? Int.random(in: ids.indices, using: &random) : nil
      }
      trace.record(step)
      while truths.count < trace.events.count {
        let isLast = truths.count + 1 == trace.events.count
        truths.append(Truth(before: isLast ? step.after : step.before, after: step.after, isolated: isolated))
      }
    }
    events = trace.events
    prolongCrashes()
    if !hasMessages { hideMessages() }
    numberLines()
    cutLinks()
  }

  /// The number of a drawn server in the model.
  func number(of server: ServerID) -> Int { ids.firstIndex(of: server) ?? -1 }

  func truth(at line: SourcePosition) -> Truth { truths[min(Int(line.line) / 2, truths.count) - 1] }

  /// The scene that the pictures draw; nil if the run has none.
  func scene(_ result: CheckResult) -> Scene? {
    EventSelection(of: events, dialect: dialect, checkedAs: result, extent: .story).beats
  }

  /// The model restarts a server at once, so its crash moves back to the end of the server's previous step.
  private mutating func prolongCrashes() {
    for place in events.indices where events[place].kind == .crash {
      let server = events[place].server
      guard let previous = events[..<place].lastIndex(where: { $0.server == server }) else { continue }
      events.insert(events.remove(at: place), at: previous + 1)
      truths.remove(at: place)
      truths.insert(truths[previous], at: previous + 1)
      for line in (previous + 1)...place { truths[line].down.insert(number(of: server)) }
    }
  }

  private mutating func hideMessages() {
    dialect = SourceDialect()
    dialect.isOrdered = true
    for place in events.indices where events[place].kind.message != nil { events[place].kind = .observed }
  }

  /// Events have even lines, so that a directive can follow each.
  private mutating func numberLines() {
    for place in events.indices { events[place].position.line = UInt32(2 * place + 2) }
  }

  private mutating func cutLinks() {
    for place in events.indices.dropFirst() where truths[place].isolated != truths[place - 1].isolated {
      guard let server = truths[place].isolated ?? truths[place - 1].isolated else { continue }
      let links = ids.filter { $0 != ids[server] }.flatMap {
        [TestNotes.Link(from: $0, to: ids[server]), TestNotes.Link(from: ids[server], to: $0)]
      }
      let isCut = truths[place].isolated != nil
      let previous = events[place - 1].position
      items += links.map { .note(.test(.link($0, isCut: isCut, after: previous))) }
    }
  }
}
