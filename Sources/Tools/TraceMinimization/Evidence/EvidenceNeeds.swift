import TraceFormat

/// The dependencies between the lines of a trace.
///
/// - A line needs the start of its incarnation, and every start between two kept lines of a server stays
///   (`Documentation/TraceFormat.md`). A restart may lose volatile and unpersisted state, so without it the lines could conflict.
/// - A receipt needs its sending, if the trace has it.
/// - In a recording of messages, a response needs its request.
/// - A restart without the earlier state needs the line that shows a survivor, because it would otherwise begin a new lifetime.
/// - A line needs one that gives its server's name, if the trace has it.
struct EvidenceNeeds {
  /// For each line, the number of its history: the lines of one server, in the order in which they happened.
  private(set) var slots: [Int] = []
  /// For each history, its starts in order.
  private var starts: [[Int]] = []
  /// For a receipt, the line of its sending; for a response, the receipt of its request; for a restart
  /// without the earlier state, the line that shows a survivor.
  private var causes: [Int?]
  /// For each server, the lines that give its name.
  private var namings: [ServerID: [Int]] = [:]
  /// The server of each line.
  private let servers: [ServerID]
  private let isStart: [Bool]

  var slotCount: Int { starts.count }

  /// - Parameter keepsSurvivors: false if a check of the rest decides whether a restart still needs its survivor.
  init(_ trace: RecordedTrace, symbols: TraceSymbols, keepsSurvivors: Bool = true) {
    servers = trace.lines.map(\.event.server)
    isStart = trace.lines.map(\.event.isStart)
    causes = MessageSendings(trace).sendings
    if trace.isMessageRecording { Self.addRequests(of: trace, to: &causes) }
    for survivor in symbols.run.lifetimes.survivors where keepsSurvivors {
      let restart = trace.lines.firstIndex {
        $0.event.position == survivor.restart.position && $0.event.isStart
      }
      guard let restart,
        let line = trace.lines.firstIndex(where: { $0.event.position == survivor.line.position })
      else { continue }
      causes[restart] = line
    }
    var numbers: [HistoryKey: Int] = [:]
    slots.reserveCapacity(trace.lines.count)
    for (place, line) in trace.lines.enumerated() {
      let event = line.event
      let key = HistoryKey(event, input: line.input)
      let number = numbers[key] ?? starts.count
      if number == starts.count {
        numbers[key] = number
        starts.append([])
      }
      slots.append(number)
      if event.isStart { starts[number].append(place) }
      if case .serverNamed(let name) = event.kind, symbols[name] == symbols.displayName(event.server) {
        namings[event.server, default: []].append(place)
      }
    }
  }

  /// Makes each response depend on the receipt of its request; without `rpc` numbers, on the peer's latest.
  private static func addRequests(of trace: RecordedTrace, to causes: inout [Int?]) {
    struct Call: Hashable {
      var ends: [ServerID?]
      var rpc: UInt64?
    }
    var requests: [Call: Int] = [:]
    for (place, line) in trace.lines.enumerated() {
      switch line.event.kind {
      case .messageReceived(let message) where !message.body.isResponse:
        requests[Call(ends: [message.source, line.event.server], rpc: line.event.rpc)] = place
      case .messageSent(let message) where message.body.isResponse:
        causes[place] =
          requests[Call(ends: [message.destination.value, line.event.server], rpc: line.event.rpc)]
      default: break
      }
    }
  }

  /// These lines and all that they need, in rising order.
  func closure(of places: some Sequence<Int>) -> [Int] {
    var kept = Set(places)
    var size = -1
    while kept.count != size {
      size = kept.count
      for place in Array(kept) { if let cause = causes[place] { kept.insert(cause) } }
      addStarts(to: &kept)
      addNamings(to: &kept)
    }
    return kept.sorted()
  }

  private func addStarts(to kept: inout Set<Int>) {
    for (slot, range) in ranges(of: kept) {
      let first = starts[slot].partitioningIndex { $0 > range.lowerBound } - 1
      for start in starts[slot][max(0, first)...] where start <= range.upperBound { kept.insert(start) }
    }
  }

  /// Adds for each server the naming line that is nearest to one of its kept lines.
  private func addNamings(to kept: inout Set<Int>) {
    let named = Set(kept.lazy.map { servers[$0] })
    for server in named {
      guard let all = namings[server], !all.contains(where: kept.contains) else { continue }
      let own = kept.filter { servers[$0] == server }
      let nearest = all.min { (distance($0, own), $0) < (distance($1, own), $1) }
      if let nearest { kept.insert(nearest) }
    }
  }

  /// The least distance from a naming line to a kept line, with penalties for a restart or another history.
  private func distance(_ naming: Int, _ own: Set<Int>) -> Int {
    own.reduce(Int.max) { least, place in
      let between = min(naming, place)...max(naming, place)
      let isOther = slots[naming] != slots[place]
      let restarts = starts[slots[place]].count { between.contains($0) && $0 != between.lowerBound }
      return min(least, between.count + (isOther ? 1 << 40 : restarts << 32))
    }
  }

  /// The first and the last line that is kept of each history, by its number.
  private func ranges(of kept: Set<Int>) -> [Int: ClosedRange<Int>] {
    var ranges: [Int: ClosedRange<Int>] = [:]
    for place in kept {
      let range = ranges[slots[place]] ?? place...place
      ranges[slots[place]] = min(range.lowerBound, place)...max(range.upperBound, place)
    }
    return ranges
  }

  /// The candidate subsets after removing some lines and everything that depends on them.
  ///
  /// A start can go only with all later lines of its server, or with its own incarnation and all earlier lines.
  func leavings(of kept: [Int], without removed: Set<Int>) -> [[Int]] {
    var later = removed
    var earlier = removed
    for place in removed where isStart[place] {
      let own = kept.filter { slots[$0] == slots[place] }
      let next = starts[slots[place]].first { $0 > place } ?? .max
      earlier.formUnion(own.filter { $0 < next })
      later.formUnion(own.filter { $0 > place })
    }
    let candidates = earlier == later ? [earlier] : [later, earlier]
    return candidates.map { drop($0, from: kept) }
  }

  /// Removes lines, and those that depend on them.
  private func drop(_ removed: Set<Int>, from kept: [Int]) -> [Int] {
    var result = kept.filter { !removed.contains($0) }
    let before = Set(kept)
    while true {
      let present = Set(result)
      let dropped = result.filter { place in
        if let cause = causes[place], !present.contains(cause) { return true }
        return namings[servers[place]].map { names in
          names.contains(where: before.contains) && !names.contains(where: present.contains)
        } ?? false
      }
      if dropped.isEmpty { return result }
      let gone = Set(dropped)
      // A start that lacks its survivor takes the later lines of its server with it.
      let lostStarts = dropped.filter { isStart[$0] }
      result.removeAll { place in
        gone.contains(place) || lostStarts.contains { slots[$0] == slots[place] && $0 < place }
      }
    }
  }
}
