import TraceFormat

/// The lines that each line of a trace needs in order to be a step of a run.
///
/// `StepSupports` gives the steps of other servers. If messages are recorded, a reaction also needs its message, a receipt its
/// sending, and a decision the replies that it counts.
final class LineSupports {
  private struct Requirements {
    var steps: [Int] = []
    /// The support for a commit that a state or a request shows beside something else.
    ///
    /// These lines are kept without their own needs, which would lead through every earlier commit of the term.
    var quorumInPassing: [Int] = []
  }

  let steps: StepSupports
  private let trace: RecordedTrace
  private let symbols: TraceSymbols
  private let states: OriginalStates
  private let sendings: [Int?]
  private let requests: [Int: Int]
  private let placesByPosition: [SourcePosition: [Int]]
  private let placesByOperation: [ClientRequest?: [Int]]
  private var known: [Int: Requirements] = [:]

  /// The most lines of a server between a message and its reaction.
  private static let handlerLengthMaximum = 256
  /// The same between a reply and the decision that counts it.
  private static let countLengthMaximum = 2048

  init(_ trace: RecordedTrace, in group: GroupID, _ states: OriginalStates, _ symbols: TraceSymbols) {
    self.trace = trace
    self.symbols = symbols
    self.states = states
    steps = trace.supports(in: group, symbols)
    sendings = MessageSendings(trace).sendings
    requests = MessageSendings.requests(in: trace)
    placesByPosition = Dictionary(grouping: trace.lines.indices) { trace.lines[$0].event.position }
    let ofClients = trace.lines.indices.filter { trace.lines[$0].event.kind.operation != nil }
    placesByOperation = Dictionary(grouping: ofClients) { trace.lines[$0].event.clientRequest }
  }

  /// The events of a line; a line that is cited for another server gives all of them.
  func places(of line: StepSupports.Line) -> [Int] {
    let all = placesByPosition[line.position] ?? []
    let own = all.filter { symbols.canonical(event($0).server) == symbols.canonical(line.server) }
    return own.isEmpty ? all : own
  }

  /// These lines, and all that they need in turn.
  func closure(of places: some Sequence<Int>) -> Set<Int> {
    var kept = Set(places)
    var open = Array(kept)
    while let place = open.popLast() { open += lookUp(place).steps.filter { kept.insert($0).inserted } }
    return kept.union(kept.flatMap { lookUp($0).quorumInPassing })
  }

  func needs(of place: Int) -> [Int] { lookUp(place).steps + lookUp(place).quorumInPassing }

  /// The leader's commit that a follower learns of at a line.
  ///
  /// It is not among the needs, because its copies would each need the commit before it. A summary can show it instead.
  func learnedCommit(at place: Int) -> Int? {
    guard states.isChange[place] else { return nil }
    return basis(of: place).learnedCommit.flatMap { places(of: $0).last }
  }

  private func event(_ place: Int) -> TraceEvent { trace.lines[place].event }

  private func basis(of place: Int) -> StepSupports.Basis {
    steps.basis(of: StepSupports.Line(symbols.canonical(event(place).server), at: event(place).position))
  }

  private func lookUp(_ place: Int) -> Requirements {
    if let needs = known[place] { return needs }
    let needs = event(place).summarizes == nil ? findRequirements(of: place) : Requirements()
    known[place] = needs
    return needs
  }

  private func findRequirements(of place: Int) -> Requirements {
    let event = event(place)
    let sameLine = event.isUnseen ? [] : places(of: event.line)
    if event.kind.operation != nil {
      return Requirements(steps: sameLine + (placesByOperation[event.clientRequest] ?? []))
    }
    guard event.isStep else { return Requirements(steps: sameLine) }
    var basis = basis(of: place)
    if basis.wonTerm == nil { basis.commit = basis.commit ?? unstatedCommit(at: place) }
    let replies = countedReplies(at: place, basis)
    let quorum = replies.isEmpty ? basis.quorum.flatMap(places) : replies
    let messages =
      sendings[place].asList + handler(of: place, basis) + acknowledgement(beforeTransferAt: place).asList
    // The election that a request ends has no bearing on the answer, and would lead through every earlier term.
    let actsInRole = !event.isPartOfAnswer || basis.commit != nil
    let premises = (basis.premises + (actsInRole ? basis.originOfRole.asList : [])).flatMap(places)
    let dialect = trace.dialects[trace.lines[place].input]
    let needsEachSending = dialect.isComplete && dialect.isOrdered && dialect.showsMessages
    guard basis.commit != nil, event.kind.name != .committed, !needsEachSending else {
      return Requirements(steps: sameLine + messages + premises + quorum)
    }
    let election = premises.filter { self.basis(of: $0).wonTerm != nil }
    return Requirements(steps: sameLine + messages + election, quorumInPassing: quorum)
  }

  /// The message to which a line reacts, and the changes since it arrived.
  private func handler(of place: Int, _ basis: StepSupports.Basis) -> [Int] {
    let recent = states.histories.lines(before: place).suffix(Self.handlerLengthMaximum)
    let isReaction = basis.isReaction && states.isChange[place] && event(place).message == nil
    let latest = isReaction ? recent.last { event($0).isReceipt || event($0).beginsAnew } : nil
    guard let receipt = requests[place] ?? latest, event(receipt).isReceipt else { return [] }
    let since = recent.drop { $0 <= receipt }.prefix { !event($0).isReceipt }
    return [receipt] + since.filter { states.isChange[$0] && event($0).kind.name != .applied }
  }

  /// The first vote or sufficient acknowledgement that has arrived from each server.
  private func countedReplies(at place: Int, _ basis: StepSupports.Basis) -> [Int] {
    guard let term = basis.wonTerm ?? basis.commit?.term else { return [] }
    var senders: Set<ServerID> = []
    return (states.histories.lines(before: place).suffix(Self.countLengthMaximum) + [place]).filter {
      receipt in
      guard case .messageReceived(let reply) = event(receipt).kind, reply.body.isPositive == true,
        reply.term.agrees(with: .known(term))
      else { return false }
      let counts = basis.commit.map { acknowledgedIndex(at: receipt) >= $0.index }
      return counts ?? (reply.body.type == .requestVoteResponse) && senders.insert(reply.source).inserted
    }
  }

  /// The commit that a leader's line passes on, applies or states, if no earlier state has it for a summary to repeat.
  private func unstatedCommit(at place: Int) -> LogPosition? {
    let line = event(place)
    let sent = line.kind.name == .messageSent ? line.message?.body.commit : nil
    guard let term = states[place].state.ledTerm,
      let index = line.shownCommit ?? line.committedEntry?.index ?? sent
    else { return nil }
    let recent = states.histories.lines(before: place).suffix(Self.handlerLengthMaximum)
    let stated = recent.reversed().lazy.compactMap { self.event($0).shownCommit }.first
    return index > stated ?? index ? LogPosition(term: term, index: index) : nil
  }

  /// A leader hands over only to a server that has caught up (dissertation §3.10).
  private func acknowledgement(beforeTransferAt place: Int) -> Int? {
    guard case .messageSent(let order) = event(place).kind, order.body.type == .timeoutNow else { return nil }
    return states.histories.lines(before: place).suffix(Self.countLengthMaximum).last { receipt in
      guard case .messageReceived(let reply) = event(receipt).kind else { return false }
      return .known(reply.source) == order.destination && reply.body.isPositive == true
    }
  }

  private func acknowledgedIndex(at receipt: Int) -> LogIndex {
    let request = sendings[receipt].flatMap { requests[$0] }.flatMap { event($0).message }
    return event(receipt).message?.body.reachedIndex ?? request?.body.reachedIndex ?? .zero
  }
}

extension TraceEvent {
  var isEnd: Bool { kind == .stop || kind == .crash }

  /// Whether its server acts, or shows its state; otherwise it is a name, or a fault of the network or the machine.
  var isStep: Bool {
    ![.serverNamed, .messageDropped, .messageDuplicated, .stop, .crash].contains(kind.name)
  }

  /// Whether a request arrives or a response leaves, as they do in any role.
  fileprivate var isPartOfAnswer: Bool {
    switch kind {
    case .messageReceived(let message): !message.body.isResponse
    case .messageSent(let message): message.body.isResponse
    default: false
    }
  }

  fileprivate var beginsAnew: Bool { isStart || summarizes != nil }
  fileprivate var clientRequest: ClientRequest? { kind.operation.map { ClientRequest($0, in: self) } }
}
