/// Puts the spans of each server of one cluster in order, and divides them into epochs where its state does not continue.
///
/// A span is the lines of one server in one file between two starts. `ResetJudge` decides at each span whether the state continues,
/// and `GroupDecision` joins the epochs of all servers into the lifetimes of clusters. `RecreatedClusterTests` tests it.
struct EpochDivision {
  /// The epochs of one server are adjacent and in order.
  private(set) var epochs: [ServerEpoch] = []

  private let spans: [ServerSpan]
  private let symbols: TraceSymbols
  private let hasForcedRecovery: Bool
  private var judge: ResetJudge

  private typealias ServerSpans = (server: ServerID, spans: [Int])

  /// - Parameter numbers: the spans of the cluster, in the order of their creation.
  init(_ numbers: [Int], of spans: [ServerSpan], _ symbols: TraceSymbols) {
    self.spans = spans
    self.symbols = symbols
    hasForcedRecovery = numbers.contains { spans[$0].beginning.isForced }
    judge = ResetJudge(symbols: symbols)
    let byServer = Dictionary(grouping: numbers) { symbols.canonical(spans[$0].key.server) }
    let byName = byServer.sorted { NaturalOrder.isBefore(symbols[$0.key], symbols[$1.key]) }
    let servers = byName.map { (server: $0.key, spans: inOrder($0.value)) }
    let spansByServer = servers.map(\.spans)
    judge.repeatedTerm = mayRepeatRun(spansByServer) ? Term(.max) : repeatedFirstTerm(spansByServer)
    for (server, own) in servers { divide(own, of: server, otherStarts: nil) }

    // The resets of some servers put the plain restarts of the others in doubt.
    if hidesBlankStarts(among: numbers) {
      divideAgain(servers, otherStarts: .possible)
      for i in epochs.indices {
        epochs[i].mayHideBlankStart = epochs[i].spans.first(where: \.hasRun)?.beginning == .silent
      }
    } else if epochs.contains(where: { $0.reset?.isForced == true }) {
      divideAgain(servers, otherStarts: .restart)
    }
  }

  /// Whether no start is logged as blank, although a lower term or two leaders of one term suggest that one was.
  private func hidesBlankStarts(among numbers: [Int]) -> Bool {
    let logsBlankStarts = numbers.contains { [.blank, .restored].contains(spans[$0].beginning) }
    guard !logsBlankStarts else { return false }
    return epochs.contains { $0.reset == .lowerTerm } || Self.isContested(epochs, symbols)
  }

  /// - Parameter otherStarts: the reset at each restart of the servers that have shown none.
  private mutating func divideAgain(_ servers: [ServerSpans], otherStarts: ServerEpoch.Reset) {
    let withReset = Set(epochs.filter { $0.reset != nil }.map(\.server))
    epochs = []
    for (server, own) in servers {
      divide(own, of: server, otherStarts: withReset.contains(server) ? nil : otherStarts)
    }
  }

  /// Whether guessed lines may be of several runs in a row: all servers start again, and then repeat a term's election.
  private func mayRepeatRun(_ spansByServer: [[Int]]) -> Bool {
    guard spansByServer.joined().allSatisfy({ !spans[$0].dialect.needs.grants(.oneRun) }) else {
      return false
    }
    let processes = spansByServer.map { own in own.map { spans[$0] }.filter(\.hasRun) }
    guard processes.allSatisfy({ $0.count > 1 }) else { return false }
    let reached = processes.map { $0[0].highestTerm }.filter { $0 > .zero }.min() ?? .zero
    return processes.flatMap { $0.dropFirst() }.compactMap(\.firstCandidacy).contains { $0 <= reached }
  }

  /// The term of a trace's first campaign, if all servers start again without passing it, and one campaigns in it again.
  private func repeatedFirstTerm(_ spansByServer: [[Int]]) -> Term? {
    guard spansByServer.count > 1 else { return nil }
    let areAllRestarted = spansByServer.allSatisfy { $0.count > 1 && spans[$0[0]].isFromOwnTrace }
    guard areAllRestarted, let first = spansByServer.compactMap({ spans[$0[0]].firstCandidacy }).min() else {
      return nil
    }
    let restarts = spansByServer.map { own in
      own.dropFirst().map { spans[$0] }.filter { $0.beginning == .silent && $0.firstTerm.mayBeAtMost(first) }
    }
    guard !restarts.contains(where: \.isEmpty) else { return nil }
    let repeatsCampaign = restarts.joined().contains { $0.firstCandidacy == first }
    return repeatsCampaign ? first : nil
  }

  /// Whether the logs of a deployed system show two leaders of one term, which two lifetimes would explain.
  static func isContested(_ epochs: [ServerEpoch], _ symbols: TraceSymbols) -> Bool {
    guard epochs.contains(where: \.spans[0].isFromDeployment) else { return false }
    var leaders: [Term: ServerID] = [:]
    return epochs.lazy.flatMap(\.spans).flatMap(\.elections.keys).contains { election in
      guard let term = election.term, election.voter == nil else { return false }
      let leader = symbols.canonical(election.leader)
      return leaders.updateValue(leader, forKey: term).isKnownToDiffer(from: leader)
    }
  }

  /// Orders a server's files by its own timestamps, or else by its terms; dumps of its disk come last.
  private func inOrder(_ numbers: [Int]) -> [Int] {
    let logged = numbers.filter { !spans[$0].isDurable }
    let dumps = numbers.filter { spans[$0].isDurable }
    let files = Dictionary(grouping: logged) { spans[$0].key.file }.values.sorted { $0[0] < $1[0] }
    guard files.count > 1 else { return logged + dumps }
    let isTimed = files.allSatisfy { firstTime(of: $0) != nil }
    var ranks: [Int: Int64] = [:]
    for file in files {
      var rank = isTimed ? firstTime(of: file) ?? .min : rankByTerm(of: file)
      for span in file {
        // The spans of one file keep their order, even if its clock goes back.
        if isTimed, let time = spans[span].first.time { rank = max(rank, time) }
        ranks[span] = rank
      }
    }
    return files.flatMap { $0 }.sorted { ranks[$0, default: 0] < ranks[$1, default: 0] } + dumps
  }

  private func firstTime(of file: [Int]) -> Int64? {
    file.lazy.compactMap { spans[$0].first.time ?? spans[$0].last.time }.first
  }

  /// A file that begins with a blank start comes first, and the others follow by their first terms.
  private func rankByTerm(of file: [Int]) -> Int64 {
    if spans[file[0]].beginning == .blank { return -1 }
    let firstTerm = file.lazy.compactMap { spans[$0].firstTerm }.first ?? .zero
    return Int64(clamping: firstTerm.rawValue)
  }

  /// The number of first spans in which a new server runs a cluster of its own and then starts as a member of this one.
  private func spansOfJoining(_ own: [Int]) -> Int {
    let alone = own.prefix { spans[$0].peers.isEmpty && !spans[$0].beginning.isForced }
    return alone.firstIndex { spans[$0].isAdded }.map { $0 + 2 } ?? 0
  }

  /// - Parameter otherStarts: the reset at each restart that shows none; nil if such a restart continues the epoch.
  private mutating func divide(_ own: [Int], of server: ServerID, otherStarts: ServerEpoch.Reset?) {
    var state = ResetJudge.State()
    // These starts would otherwise be taken for those that follow the recovery.
    let joining = hasForcedRecovery ? spansOfJoining(own) : 0
    for (i, number) in own.enumerated() {
      let span = spans[number]
      if i < joining { state = ResetJudge.State() }
      let previous = i > 0 ? spans[own[i - 1]] : nil
      var reset = judge.reset(at: span, after: previous, state)
      if reset == nil, state.hasRun, span.mayHide(otherStarts) { reset = otherStarts }
      if i == 0 {
        epochs.append(ServerEpoch(of: server, reset: reset, previous: nil))
      } else if let reset, !state.hasRun {
        // The epoch has had nothing to lose, so it goes on; a forced recovery remains its reason.
        if epochs[epochs.count - 1].reset?.isForced != true { epochs[epochs.count - 1].reset = reset }
      } else if let reset, !isCopy(span) {
        beginEpoch(of: server, at: reset)
        state = ResetJudge.State()
      }
      epochs[epochs.count - 1].append(span, number: number)
      state.advance(past: span)
    }
  }

  /// Ends the server's current epoch, and begins its next.
  private mutating func beginEpoch(of server: ServerID, at reset: ServerEpoch.Reset) {
    let previous = epochs.count - 1
    epochs[previous].isLast = false
    var epoch = ServerEpoch(of: server, reset: reset, previous: previous)
    epoch.generation = epochs[previous].generation + (reset == .restart ? 0 : 1)
    epochs.append(epoch)
  }

  /// Whether another file has the line that begins the current epoch too.
  private func isCopy(_ span: ServerSpan) -> Bool {
    epochs[epochs.count - 1].spans.contains { other in
      guard other.key.file != span.key.file else { return false }
      return other.beginning == span.beginning && other.first.time == span.first.time
    }
  }
}

extension ServerSpan {
  /// Whether it begins with a restart at which such a reset would not show.
  fileprivate func mayHide(_ reset: ServerEpoch.Reset?) -> Bool {
    guard !isDurable else { return false }
    switch beginning {
    case .silent: return true
    case .recovered: return reset == .restart
    default: return false
    }
  }

  /// Whether a program's author has recorded it to have the program checked.
  var isFromOwnTrace: Bool { !isAmongServerLogs && !dialect.needs.denies(.oneCluster) }

  /// Whether it is from the log of a deployed system.
  var isFromDeployment: Bool { isAmongServerLogs && dialect.needs.denies(.oneCluster) }
}

extension SourceDialect {
  /// Whether printed states are declared to show every step, so that their reader has given each run its own group.
  ///
  /// The reader of a server's log does not do that.
  package var declaresOneRun: Bool { !needs.grants(.oneRun) && coverage == .whole }
}
