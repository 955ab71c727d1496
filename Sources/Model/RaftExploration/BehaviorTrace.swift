package import RaftModel
package import TraceEvents

/// Converts a run of a model to a trace, with one event for each thing that a server does.
///
/// Events are derived from the states before and after each step, so a mutant's trace shows what really
/// happened. Only the sent messages come from the rules. The step is repeated on an empty network for that,
/// because sending does not change a network that is full or already has the message.
package struct BehaviorTrace {
  /// The events recorded so far; a caller may remove them.
  package var events: [TraceEvent] = []
  /// Whether events show the volatile state of leaders and candidates, and how reads are served.
  package var showsVolatileState = true

  private let model: RaftModel
  private let words: ModelWords
  private let file: FileID
  private var line: UInt32 = 1
  private var memories: [ServerMemory]

  /// State that traces show but the model lacks: the server's known leader and the number of its latest read.
  struct ServerMemory {
    var leader: ServerID?
    var read: UInt64 = 0
  }

  /// The trace is complete, each step is durable at once, and a configuration takes effect when appended.
  package static var dialect: SourceDialect {
    var dialect = SourceDialect()
    dialect.isComplete = true
    dialect.isOrdered = true
    dialect.showsMessages = true
    dialect.durability = .atOnce
    dialect.configurationUse = .onAppend
    return dialect
  }

  /// The default file name in the positions of events.
  package static let fileName = "trace"

  /// An empty trace whose first event will be line 2, as in a file with a header.
  ///
  /// - Parameter names: what the servers are called, by number; n1, n2, … if nil.
  package init(
    of model: RaftModel, symbols: TraceSymbols, fileName: String = Self.fileName, names: [String]? = nil
  ) {
    self.model = model
    words = ModelWords(symbols: symbols, serverCount: model.initialState.serverCount, names: names)
    file = symbols.file(fileName)
    memories = Array(repeating: ServerMemory(), count: model.initialState.serverCount)
  }

  /// The whole trace of a behavior.
  package init(
    _ behavior: Behavior, of model: RaftModel, symbols: TraceSymbols, fileName: String = Self.fileName
  ) {
    self.init(of: model, symbols: symbols, fileName: fileName)
    begin(behavior.initialState)
    for i in behavior.steps.indices {
      record(
        ModelStep(
          before: behavior.state(before: i), action: behavior.steps[i].action, after: behavior.steps[i].after)
      )
    }
  }

  /// Records a start event for each of `servers`, or for all servers if that is nil.
  package mutating func begin(_ state: ClusterState, servers: [ServerID]? = nil, clock: SimulatedClock? = nil)
  {
    for i in servers ?? Array(state.allServers) {
      var story = StepStory(of: i, as: state[i], memories[Int(i.rawValue)], words)
      story.emit(.start)
      add(story, clock)
    }
  }

  /// Records the events of one step.
  ///
  /// - Parameter packets: the messages that the step sends; nil to derive them from the model's rules.
  package mutating func record(_ step: ModelStep, sent packets: [Packet]? = nil, clock: SimulatedClock? = nil)
  {
    let i = step.action.server ?? step.loser
    guard let i else { return }
    var story = StepStory(of: i, as: step.before[i], memories[Int(i.rawValue)], words)
    story.describesReads = showsVolatileState
    if case .lose(let packet) = step.action {
      story.emit(.messageDropped(words.message(packet)))
    } else {
      story.emit(step, sent: packets ?? sent(in: step))
    }
    memories[Int(i.rawValue)] = story.memory
    let first = events.count
    add(story, clock)
    guard showsVolatileState, let state = story.volatileState(in: step),
      let last = events[first...].lastIndex(where: { $0.kind.name != .messageDropped })
    else { return }
    events[last].volatileState = state
  }

  /// The links in both directions between one side of a partition and the other servers.
  package func links(cutAround side: ServerSet) -> Set<TestNotes.Link> {
    var links: Set<TestNotes.Link> = []
    for i in side {
      for j in model.initialState.allServers where !side.contains(j) {
        links.insert(TestNotes.Link(from: words[i], to: words[j]))
        links.insert(TestNotes.Link(from: words[j], to: words[i]))
      }
    }
    return links
  }

  private mutating func add(_ story: StepStory, _ clock: SimulatedClock?) {
    let time = Observed(clock?.time(at: story.server))
    for (kind, observation) in story.emitted {
      line += 1
      events.append(
        TraceEvent(
          server: words[story.server], position: SourcePosition(file: file, line: line), kind: kind,
          observation: observation, time: time))
    }
  }

  /// The messages that a step sends, including those that the network already has or has no capacity for.
  private func sent(in step: ModelStep) -> [Packet] {
    var state = step.before
    state.network = Network()
    if let received = step.action.received { state.network.send(received) }
    do { try model.take(step.action, in: &state) } catch { return step.newPackets }
    return state.network.packets.filter { $0 != step.action.received }
  }
}

extension ModelStep {
  /// The sender of a message that is lost.
  fileprivate var loser: ServerID? {
    if case .lose(let packet) = action { packet.source } else { nil }
  }

  fileprivate var newPackets: [Packet] { after.network.packets.filter { !before.network.contains($0) } }
}

extension Network {
  /// The messages in flight.
  package var packets: [Packet] { (0..<count).map { self[$0] } }
}
