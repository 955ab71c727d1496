import TraceCore

/// How far the state machine of a running process has come.
struct ApplyOrder {
  /// The latest line at which it applied an entry or a snapshot.
  var last: (index: LogIndex, witness: Witness)?
  /// The latest such line that cannot be the killed process's.
  var own: (index: LogIndex, witness: Witness)?
  /// A snapshot that ends before `own`, until the next entry shows whether the state machine went back.
  var outdatedSnapshot: (index: LogIndex, witness: Witness)?
  /// The latest request that brought a snapshot which the state machine had passed.
  var outdatedRequest: (index: LogIndex, witness: Witness)?
  /// The entry that was next before a snapshot, as long as nothing after that snapshot is applied.
  var overtaken: LogIndex?
  /// The committed entries that the killed process had not applied yet, and may still apply after the next start.
  var strays: ClosedRange<LogIndex>?
  /// Whether a step back was already reported.
  var hasGoneBack = false

  /// The order of the next process.
  func afterRestart(commit: LogIndex) -> ApplyOrder {
    let next = (last?.index ?? .zero).next
    return ApplyOrder(strays: next <= commit ? next...commit : nil)
  }

  mutating func advance(to index: LogIndex, _ witness: Witness, isOwn: Bool) {
    (last, outdatedSnapshot) = ((index, witness), nil)
    if isOwn { own = last }
  }

  /// Whether an index may have been applied by the killed process, which goes on in order.
  mutating func takeStray(_ index: LogIndex) -> Bool {
    guard let range = strays, index == range.lowerBound else { return false }
    strays = index < range.upperBound ? index.next...range.upperBound : nil
    return true
  }
}

/// The order in which one process applies entries and snapshots.
///
/// Raft §5.3, §7 and Figure 2 (All Servers). An index below an earlier one is a violation. A service may skip no-op entries, so a
/// gap is only a suspect. An index that is repeated at once, an entry that a snapshot has overtaken, and an outdated
/// snapshot that no entry follows are deviations.
extension MessageReplay {
  mutating func checkOrder(of snapshot: Snapshot, _ line: Line) {
    let (s, index) = (line.slot, snapshot.lastIncludedIndex)
    let witness = line.event.witness(.installedSnapshot(snapshot))
    servers[s].hasOwnLogLines = true
    guard let last = servers[s].applied.order.own, index < last.index else {
      let order = servers[s].applied.order
      servers[s].applied.order.overtaken = order.overtaken ?? (order.own?.index ?? .zero).next
      return servers[s].applied.order.advance(
        to: index, witness, isOwn: servers[s].applied.order.strays?.contains(index) != true)
    }
    servers[s].applied.order.outdatedSnapshot = (index, witness)
    let miss = NearMiss(of: .appliedInOrder, expected: .index(last.index), found: .index(index))
    deviations.add(miss.harmless(), at: line.event) {
      Refutation(of: line.event, witness.statement, [miss], causes: [last.witness])
    }
  }

  mutating func checkOrder(of entry: LogEntry, _ witness: Witness, _ line: Line) {
    let (s, index) = (line.slot, entry.index)
    let order = servers[s].applied.order
    let isOwn = !servers[s].applied.order.takeStray(index)
    // A handler may record a snapshot while the state machine is still working on the entries before it.
    let isOvertaken = index == order.overtaken && index <= order.own?.index ?? .zero
    if isOwn { servers[s].applied.order.overtaken = isOvertaken ? index.next : nil }
    servers[s].applied.order.advance(to: index, witness, isOwn: isOwn && !isOvertaken)
    func step(after earlier: (index: LogIndex, witness: Witness)?) -> Refutation {
      let miss = NearMiss(
        of: .appliedInOrder, expected: .index((earlier?.index ?? .zero).next), found: .index(index))
      return Refutation(of: line.event, witness.statement, [miss], causes: earlier.map { [$0.witness] } ?? [])
    }
    // A restarted service may begin from its own snapshot.
    if order.last != nil || servers[s].restart == nil, index != (order.last?.index ?? .zero).next {
      suspects[.appliedInOrder] = step(after: order.last)
    }
    guard isOwn, let last = order.own else { return }
    tested(.appliedInOrder)
    guard index <= last.index, !order.hasGoneBack else { return }
    let refutation = step(after: last)
    guard !isOvertaken, index < last.index || order.outdatedSnapshot != nil else {
      return deviations.add(refutation.nearMisses[0].harmless(), at: line.event) { refutation }
    }
    servers[s].applied.order.hasGoneBack = true
    var finding = MessageFinding(refutation: refutation, term: servers[s].following.term)
    finding.index = index
    let request = order.outdatedRequest.flatMap { $0.index.next == index ? $0.witness : nil }
    finding.refutation.add(trigger: order.outdatedSnapshot?.witness ?? request)
    record(finding, line)
  }
}
