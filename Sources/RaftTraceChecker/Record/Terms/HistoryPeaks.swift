import SafetyRules

/// The highest indices that a server has shown so far in each term, by which a search skips the states before an entry.
///
/// `minimize` keeps every state, so a scan of the term for each entry would take quadratic time.
struct HistoryPeaks: Sendable {
  /// The maxima up to a state, since its server entered that state's term.
  struct Peak: Sendable {
    fileprivate var firstOfStay = 0
    var stored = LogIndex.zero
    var committed = LogIndex.zero
  }

  /// A history of at most this length is scanned, because a store of many groups has very many of them.
  private static let scannedLength = 64

  private var peaks: [Peak] = []

  init(_ states: [RecordedState]) {
    guard states.count > Self.scannedLength else { return }
    peaks.reserveCapacity(states.count)
    var peak = Peak()
    for (index, state) in states.enumerated() {
      if state.term != states[peak.firstOfStay].term { peak = Peak(firstOfStay: index) }
      peak.stored = max(peak.stored, state.highestIndex)
      peak.committed = max(peak.committed, state.commitIndex)
      peaks.append(peak)
    }
  }

  /// The next state that may be high enough or is in another term; the end of the history if there is none.
  func index(after index: Int, where isHighEnough: (Peak) -> Bool) -> Int {
    guard !peaks.isEmpty, !isHighEnough(peaks[index]) else { return index + 1 }
    return peaks[(index + 1)...].partitioningIndex { $0.firstOfStay > index || isHighEnough($0) }
  }
}

extension RecordedState {
  /// The highest index that the state shows to be stored, committed or acknowledged.
  fileprivate var highestIndex: LogIndex {
    let acknowledged = deed == .sendsAcknowledgement ? quoted?.index : nil
    return max(log.reach, commitIndex, acknowledged ?? .zero)
  }
}
