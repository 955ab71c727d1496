import TraceFormat

/// Finds the fewest lines that show a violation which relies on the absence of an event.
///
/// Such a violation needs the claim that the trace is complete, and the claim must stay true: a removed line could be the vote or
/// acknowledgement that justified the step. By `Documentation/TraceFormat.md`, no event of a shown kind may be missing between
/// two lines of a server. For a violated property, these removals are therefore sound:
///
/// - a prefix or a suffix of a server's lines;
/// - a whole server;
/// - all lines of one kind, at every server.
///
/// For LeaderHasQuorum this leaves the campaign with all its responses, and for CommitQuorum the leader's term with all
/// acknowledgements up to the commit.
///
/// A non-conforming event depends on the replayed state of all servers and on earlier messages. Only these can be removed: later
/// lines, servers that exchange no messages, kinds of lines that are neither steps nor causes and, in an ordered trace, a prefix.
///
/// If the sources are server logs that were declared complete, each server keeps one range of lines, or none.
///
/// If the claim that every message is logged is needed too, all kinds of messages stay, and a receipt keeps its sending. The
/// violation must also equal one of the whole trace in every number.
struct CompleteEvidenceSearch {
  private let trace: RecordedTrace
  private let target: ViolationTarget
  /// Whether the trace claims to show every message, so that a kept receipt needs its sending.
  private let keepsMessages: Bool
  private var oracle: EvidenceOracle
  /// For each line, the number of its server's history, as in `EvidenceNeeds`.
  private let slots: [Int]
  private let slotCount: Int
  private let sendings: [Int?]
  private let classes: [EvidenceClass]
  /// Whether the sources are whole logs, whose servers are replayed independently and from any line on.
  private let isFromLogs: Bool
  /// Whether the replay of a complete trace shows the violation.
  private let isReplayed: Bool
  /// The first line after a removed prefix; messages that were in flight then arrive without a sending.
  private var beginning = 0

  /// The largest result for which 1-minimality is verified.
  private static let verifiedMaximum = 2_000

  init(_ oracle: EvidenceOracle, symbols: TraceSymbols, target: ViolationTarget) {
    self.oracle = oracle
    self.target = target
    isFromLogs = !oracle.trace.dialects.contains {
      $0.isComplete || $0.isReadAsWritten && $0.coverage != .whole
    }
    isReplayed = target.layer == .conformance && !isFromLogs
    trace = oracle.trace
    let needs = EvidenceNeeds(trace, symbols: symbols)
    (slots, slotCount) = (needs.slots, needs.slotCount)
    classes = trace.lines.map { EvidenceClass($0.event.kind) }
    keepsMessages = trace.claims.contains(.showsMessages)
    sendings = keepsMessages ? MessageSendings(trace).sendings : []
  }

  /// - Parameter report: what the check of the whole trace says.
  /// - Returns: the kept lines' indices, the oracle with its call count, and whether each line is needed.
  mutating func run(_ report: CheckReport) -> (places: [Int], oracle: EvidenceOracle, isOneMinimal: Bool) {
    var kept = operations(in: report) ?? Array(trace.lines.indices)
    while true {
      let size = kept.count
      kept = withoutEnd(kept)
      if isReplayed, trace.dialects.allSatisfy(\.isOrdered) { kept = withoutBeginning(kept) }
      kept = withoutServers(kept)
      kept = withoutClasses(kept)
      if !isReplayed { kept = withoutEnds(ofServersIn: kept) }
      if oracle.isStopped { return (withNames(kept), oracle, false) }
      if kept.count == size { return (withNames(kept), oracle, needsEach(of: kept)) }
    }
  }

  /// Adds the first line that gives each server of the logs its display name.
  private func withNames(_ kept: [Int]) -> [Int] {
    guard isFromLogs else { return kept }
    var mentioned: Set<ServerID> = []
    for place in kept {
      let event = trace.lines[place].event
      mentioned.insert(event.server)
      if case .voteDecided(let vote) = event.kind { mentioned.insert(vote.candidate) }
      guard let message = event.message else { continue }
      mentioned.formUnion([message.source, message.destination.value ?? message.source])
    }
    let names = trace.lines.indices.filter { place in
      guard case .serverNamed = trace.lines[place].event.kind else { return false }
      return mentioned.remove(trace.lines[place].event.server) != nil
    }
    return Set(kept + names).sorted()
  }

  /// For a linearizability violation, the calls and returns that the report names, if they alone are evidence.
  ///
  /// Removing a read, or a write that no read observed, is sound.
  private mutating func operations(in report: CheckReport) -> [Int]? {
    guard case .property(.linearizability, _) = target else { return nil }
    oracle.pass = "witnesses"
    for positions in target.positions(in: report) {
      let requests = Set(
        trace.lines.filter { positions.contains($0.event.position) }.compactMap(\.event.clientRequest))
      let places = trace.lines.indices.filter { place in
        trace.lines[place].event.clientRequest.map(requests.contains) ?? false
      }
      if oracle.isEvidence(places) { return places }
    }
    return nil
  }

  /// Whether removing any single line loses the violation; the candidates may be unsound and are never kept.
  private mutating func needsEach(of kept: [Int]) -> Bool {
    oracle.pass = "one by one"
    guard kept.count <= Self.verifiedMaximum else { return false }
    for place in kept where oracle.isEvidence(kept.filter({ $0 != place })) { return false }
    return !oracle.isStopped
  }

  /// Whether the lines are a sound subset and show the violation.
  private mutating func isEvidence(_ places: [Int]) -> Bool {
    if keepsMessages {
      let present = Set(places)
      for place in places {
        if let sending = sendings[place], sending >= beginning, !present.contains(sending) { return false }
      }
    }
    return oracle.isEvidence(places)
  }

  /// Finds the shortest prefix that shows the violation, by bisection.
  private mutating func withoutEnd(_ kept: [Int]) -> [Int] {
    oracle.pass = "end"
    let length = kept.indices.dropFirst().partitioningIndex { isEvidence(Array(kept[..<$0])) }
    return Array(kept[..<length])
  }

  /// Keeps the last lines only, as few as suffice: by doubling, then by bisection.
  private mutating func withoutBeginning(_ kept: [Int]) -> [Int] {
    oracle.pass = "beginning"
    var (low, high) = (0, 1)
    while high < kept.count, !isEvidence(last: high, of: kept) { (low, high) = (high, high * 2) }
    guard high < kept.count else { return kept }
    high = (low + 1..<high).partitioningIndex { isEvidence(last: $0, of: kept) }
    beginning = kept[kept.count - high]
    return Array(kept.suffix(high))
  }

  private mutating func isEvidence(last count: Int, of kept: [Int]) -> Bool {
    let earlier = beginning
    beginning = kept[kept.count - count]
    defer { beginning = earlier }
    return isEvidence(Array(kept.suffix(count)))
  }

  private mutating func withoutServers(_ start: [Int]) -> [Int] {
    oracle.pass = "servers"
    var kept = start
    for slot in 0..<slotCount where !isReplayed || isIsolated(slot, in: start) {
      let left = kept.filter { slots[$0] != slot }
      if left.count < kept.count, isEvidence(left) { kept = left }
    }
    return kept
  }

  /// Whether no message passes between a server and the others of its group.
  private func isIsolated(_ slot: Int, in kept: [Int]) -> Bool {
    guard let own = kept.first(where: { slots[$0] == slot }).map({ trace.lines[$0].event }) else {
      return false
    }
    return kept.allSatisfy { place in
      let event = trace.lines[place].event
      guard event.group == own.group else { return true }
      guard let message = event.message else { return slots[place] == slot || trace.showsMessages(of: place) }
      let ends: [Observed<ServerID>] = [.known(message.source), message.destination]
      return !ends.contains(.known(own.server)) && ends.allSatisfy(\.isKnown)
        || ends.allSatisfy { $0 == .known(own.server) }
    }
  }

  private mutating func withoutClasses(_ start: [Int]) -> [Int] {
    oracle.pass = "kinds"
    var kept = start
    var tried: Set<EvidenceClass> = []
    for place in start.reversed() {
      let one = classes[place]
      guard mayGo(one), tried.insert(one).inserted else { continue }
      let left = kept.filter { classes[$0] != one }
      if left.count < kept.count, isEvidence(left) { kept = left }
    }
    return kept
  }

  /// Whether all lines of a kind may be removed together without making the claim of completeness false.
  private func mayGo(_ one: EvidenceClass) -> Bool {
    if isFromLogs { return false }
    return isReplayed ? one.isNoStep : one.isOptional && !(keepsMessages && one.isMessage)
  }

  /// Removes as many lines as possible from the end and from the beginning of each server's lines.
  private mutating func withoutEnds(ofServersIn start: [Int]) -> [Int] {
    oracle.pass = "ends"
    var kept = start
    for slot in (0..<slotCount).reversed() {
      kept = withoutMost(of: kept.filter { slots[$0] == slot }.reversed(), kept)
      kept = withoutMost(of: kept.filter { slots[$0] == slot }, kept)
    }
    return kept
  }

  /// Removes the longest possible prefix of a sequence of lines: by doubling, then by bisection.
  private mutating func withoutMost(of lines: [Int], _ kept: [Int]) -> [Int] {
    var (best, low, high) = (kept, 0, 1)
    while high <= lines.count, let left = evidence(kept, without: lines[..<high]) {
      (best, low, high) = (left, high, high * 2)
    }
    high = min(high, lines.count + 1)
    _ = (min(low + 1, high)..<high).partitioningIndex { count in
      guard let left = evidence(kept, without: lines[..<count]) else { return true }
      best = left
      return false
    }
    return best
  }

  private mutating func evidence(_ kept: [Int], without lines: ArraySlice<Int>) -> [Int]? {
    let gone = Set(lines)
    let left = kept.filter { !gone.contains($0) }
    return isEvidence(left) ? left : nil
  }
}

extension TraceEvent {
  /// The request that a client's call or answer is about.
  fileprivate var clientRequest: ClientRequest? { kind.operation.map { ClientRequest($0, in: self) } }
}
