package import TraceEvents

/// The snapshot transfers that a server's lines show, by receiver, which may be the server itself (Raft §7).
package struct SnapshotTransfers {
  package private(set) var receivers: [ServerID: (transfers: Repetition, index: LogIndex?)] = [:]

  /// Counts a snapshot; lines with the same index belong to one snapshot, and may be its chunks.
  ///
  /// - Parameter isReport: whether the line comes from the transport, which may name another index than Raft's previous line.
  mutating func note(to receiver: ServerID, upTo index: LogIndex?, isReport: Bool = false, _ stamp: Stamp) {
    var (transfers, earlier) = receivers[receiver] ?? (Repetition(stamp), nil)
    let isSame =
      index != nil && index == earlier
      || isReport && transfers.last.duration(to: stamp).isUnder(Thresholds.step)
    if transfers.count == 0 || !isSame { transfers.count += 1 }
    transfers.last = stamp
    receivers[receiver] = (transfers, index ?? earlier)
  }
}
