package import TraceCore

/// Puts the spans of each server of one cluster in order, and divides them into epochs where its state does not continue.
struct EpochDivision {
  /// The epochs of one server are adjacent and in order.
  private(set) var epochs: [ServerEpoch] = []

  private let spans: [ServerSpan]
  private let symbols: TraceSymbols
  private let hasForcedRecovery: Bool
  /// A start without state may begin another run, unless its process begins above this term.
  private var repeatedTerm: Term?

  /// What a server is known to have had so far in its current epoch.
  private struct State {
    var hasRun = false
    var highestTerm = Term.zero
    var durableTerm = Term.zero
    var commit = LogIndex.zero
    var endTime = Int64.min

    mutating func advance(past span: ServerSpan) {
      // A process that only started blank has nothing to lose, unless its steps may be missing.
      let hasStayedBlank = span.dialect.isReadAsWritten && span.beginning == .blank && !span.hasSteps
      hasRun = hasRun || span.hasRun && !hasStayedBlank
      highestTerm = max(highestTerm, span.highestTerm)
      durableTerm = max(durableTerm, span.highestLedTerm, span.recoveredTerm ?? .zero)
      if span.recoveredIndex != nil, let index = span.commit?.index {
        commit = min(index, span.recoveredIndex ?? index)
      }
      endTime = max(endTime, span.last.time ?? .min)
    }
  }

  /// - Parameter numbers: the spans of the cluster, in the order of their creation.
  init(_ numbers: [Int], of spans: [ServerSpan], _ symbols: TraceSymbols) {
    self.spans = spans
    self.symbols = symbols
    hasForcedRecovery = numbers.contains { spans[$0].beginning.isForced }
    let byServer = Dictionary(grouping: numbers) { symbols.canonical(spans[$0].key.server) }
    let servers = byServer.sorted { NaturalOrder.isBefore(symbols[$0.key], symbols[$1.key]) }.map {
      (server: $0.key, spans: inOrder($0.value))
    }
    repeatedTerm = mayRepeatRun(servers.map(\.spans)) ? Term(.max) : repeatedFirstTerm(servers.map(\.spans))
    for (server, own) in servers { divide(own, of: server, otherStarts: nil) }
    let resets = epochs.compactMap(\.reset)
    let logsBlankStarts = numbers.contains { [.blank, .restored].contains(spans[$0].beginning) }
    let hidesBlankStarts =
      !logsBlankStarts && (resets.contains(.lowerTerm) || Self.isContested(epochs, symbols))
    let otherStarts: ServerEpoch.Reset? =
      hidesBlankStarts ? .possible : resets.contains(where: \.isForced) ? .restart : nil
    guard let otherStarts else { return }
    let withReset = Set(epochs.filter { $0.reset != nil }.map(\.server))
    epochs = []
    for (server, own) in servers {
      divide(own, of: server, otherStarts: withReset.contains(server) ? nil : otherStarts)
    }
    for i in epochs.indices where hidesBlankStarts {
      epochs[i].mayHideBlankStart = epochs[i].spans.first(where: \.hasRun)?.beginning == .silent
    }
  }

  /// Whether guessed lines may be of several runs in a row: all servers start again, and then repeat a term's election.
  private func mayRepeatRun(_ spansByServer: [[Int]]) -> Bool {
    guard spansByServer.joined().allSatisfy({ spans[$0].dialect.isFromPrints }) else { return false }
    let processes = spansByServer.map { own in own.map { spans[$0] }.filter(\.hasRun) }
    guard processes.allSatisfy({ $0.count > 1 }) else { return false }
    let reached = processes.map { $0[0].highestTerm }.filter { $0 > .zero }.min() ?? .zero
    return processes.flatMap { $0.dropFirst() }.compactMap(\.firstCandidacy).contains { $0 <= reached }
  }

  /// The term of a trace's first campaign, if all servers start again without passing it, and one campaigns in it again.
  private func repeatedFirstTerm(_ spansByServer: [[Int]]) -> Term? {
    guard spansByServer.count > 1,
      spansByServer.allSatisfy({ $0.count > 1 && spans[$0[0]].isFromOwnTrace(symbols) }),
      let first = spansByServer.compactMap({ spans[$0[0]].firstCandidacy }).min()
    else { return nil }
    let restarts = spansByServer.map { own in
      own.dropFirst().map { spans[$0] }.filter { $0.beginning == .silent && $0.firstTerm ?? .zero <= first }
    }
    let repeatsCampaign = restarts.joined().contains { $0.firstCandidacy == first }
    return repeatsCampaign && !restarts.contains(where: \.isEmpty) ? first : nil
  }

  /// Whether the logs of a deployed system show two leaders of one term, which two lifetimes would explain.
  static func isContested(_ epochs: [ServerEpoch], _ symbols: TraceSymbols) -> Bool {
    guard symbols.hasServerLogs, epochs.contains(where: { $0.spans[0].dialect.isFromDeployedSystem }) else {
      return false
    }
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
    let files = Dictionary(grouping: logged) { spans[$0].key.file }.values.sorted { $0[0] < $1[0] }
    guard files.count > 1 else { return logged + numbers.filter { spans[$0].isDurable } }
    var ranks: [Int: Int64] = [:]
    let isTimed = files.allSatisfy { $0.contains { spans[$0].first.time ?? spans[$0].last.time != nil } }
    for own in files {
      let firstTerm = own.lazy.compactMap { spans[$0].firstTerm }.first ?? .zero
      var rank = spans[own[0]].beginning == .blank ? -1 : Int64(clamping: firstTerm.rawValue)
      if isTimed { rank = own.lazy.compactMap { spans[$0].first.time ?? spans[$0].last.time }.first ?? .min }
      for span in own {
        if isTimed { rank = max(rank, spans[span].first.time ?? .min) }
        ranks[span] = rank
      }
    }
    return files.flatMap { $0 }.sorted { ranks[$0] ?? 0 < ranks[$1] ?? 0 }
      + numbers.filter { spans[$0].isDurable }
  }

  /// The number of first spans in which a new server runs a cluster of its own and then starts as a member of this one.
  private func spansOfJoining(_ own: [Int]) -> Int {
    let alone = own.prefix { spans[$0].peers.isEmpty && !spans[$0].beginning.isForced }
    return alone.firstIndex { spans[$0].isAdded }.map { $0 + 2 } ?? 0
  }

  /// - Parameter otherStarts: the reset at each restart that shows none; nil if such a restart continues the epoch.
  private mutating func divide(_ own: [Int], of server: ServerID, otherStarts: ServerEpoch.Reset?) {
    var state = State()
    // These starts would otherwise be taken for those that follow the recovery.
    let joining = hasForcedRecovery ? spansOfJoining(own) : 0
    for (i, number) in own.enumerated() {
      let span = spans[number]
      if i < joining { state = State() }
      var reset = reset(at: span, after: i > 0 ? spans[own[i - 1]] : nil, state)
      if reset == nil, state.hasRun, !span.isDurable,
        span.beginning == .silent || span.beginning == .recovered && otherStarts == .restart
      {
        reset = otherStarts
      }
      if i == 0 {
        epochs.append(ServerEpoch(of: server, reset: reset, previous: nil))
      } else if reset != nil, !state.hasRun {
        epochs[epochs.count - 1].reset =
          epochs[epochs.count - 1].reset.flatMap { $0.isForced ? $0 : nil } ?? reset
      } else if reset != nil, !isCopy(span) {
        epochs[epochs.count - 1].isLast = false
        epochs.append(ServerEpoch(of: server, reset: reset, previous: epochs.count - 1))
        epochs[epochs.count - 1].generation =
          epochs[epochs.count - 2].generation + (reset == .restart ? 0 : 1)
        state = State()
      }
      epochs[epochs.count - 1].append(span, number: number)
      state.advance(past: span)
    }
  }

  /// Whether another file has the line that begins the current epoch too.
  private func isCopy(_ span: ServerSpan) -> Bool {
    epochs[epochs.count - 1].spans.contains {
      $0.beginning == span.beginning && $0.key.file != span.key.file && $0.first.time == span.first.time
    }
  }

  /// Whether another part of a start's file goes on after the start, so that its terms are not known to precede it.
  private func surrounds(_ selection: ServerSpan, start: ServerSpan) -> Bool {
    guard selection.key.file != start.key.file, selection.beginning == .unseen,
      let end = selection.last.time, let time = start.first.time
    else { return false }
    return end > time && symbols[selection.key.file] == symbols[start.key.file]
  }

  private func reset(at span: ServerSpan, after previous: ServerSpan?, _ state: State) -> ServerEpoch.Reset? {
    guard !span.isDurable else { return nil }
    switch span.beginning {
    case .forcedCluster: return .forcedCluster
    case .forcedMembership: return .forcedMembership
    case .groupReused: return nil
    case .restored where span.isFromOwnTrace(symbols): return nil
    case .blank, .restored:
      guard state.hasRun else { return span.beginning == .restored ? .restored : nil }
      if let previous, surrounds(previous, start: span) { return nil }
      // A server that restarts in term 1 after being in term 1 has lost nothing.
      guard state.highestTerm > span.recoveredTerm ?? .zero || state.highestTerm == .zero else { return nil }
      return span.beginning == .blank ? .blank : .restored
    case .silent, .unseen, .recovered: break
    }
    guard let previous, state.hasRun else { return nil }
    let isSameFile = previous.key.file == span.key.file
    // Files that cover the same period show the same terms again.
    guard isSameFile || span.first.time.map({ $0 > state.endTime && state.endTime > .min }) == true else {
      return nil
    }
    let isLower = span.firstTerm.map { $0 < state.highestTerm } ?? false
    let repeatsRun = repeatedTerm.map { span.firstTerm ?? .zero <= $0 } ?? false
    if span.beginning == .silent { return isLower || repeatsRun ? .lowerTerm : nil }
    guard symbols.hasServerLogs, span.dialect.isFromDeployedSystem else { return nil }
    if span.beginning == .unseen { return isLower && !isSameFile ? .lowerTerm : nil }
    let hasLostTerm = span.firstTerm.map { $0 < state.durableTerm } ?? false
    return hasLostTerm || span.recoveredIndex.map({ $0 < state.commit }) == true ? .rollback : nil
  }
}

extension ServerSpan {
  /// Whether a program's author has recorded it to have the program checked.
  func isFromOwnTrace(_ symbols: TraceSymbols) -> Bool {
    !symbols.hasServerLogs && !dialect.isFromDeployedSystem
  }
}

extension SourceDialect {
  /// Whether printed states are declared to show every step, and so one run.
  package func declaresOneRun(_ symbols: TraceSymbols) -> Bool {
    isFromPrints && coverage == .whole && !symbols.hasServerLogs
  }

  /// Whether operators set up, replace and restore the source's servers, which a test of an implementation does not.
  package var isFromDeployedSystem: Bool { mixesClusters || reusesIdentities }
}
