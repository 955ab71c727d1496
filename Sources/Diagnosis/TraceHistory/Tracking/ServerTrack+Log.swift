import TraceEvents

/// Tracks the end of the log and the commit index.
extension ServerTrack {
  mutating func cut(from index: LogIndex, _ stamp: Stamp) {
    guard cuts.count < Self.cutMaximum else {
      leftOut += 1
      return
    }
    let end = current?.lastIndex.flatMap { $0 >= index ? $0 : nil }
    // Only a follower truncates its log, so a server last seen in another role has since followed a leader of an unknown term.
    let term = [.leader, .candidate, .preCandidate].contains(self.role) ? nil : segments.certainTerm
    cuts.append(
      Truncation(
        server: server, term: term, first: index, last: end,
        wasCommitted: max(commit ?? .zero, earlierCommit) >= index, lines: [stamp.position]))
    earlierCommit = min(earlierCommit, index.previous)
  }

  mutating func endLog(at end: LogEnd, _ stamp: Stamp) {
    guard end.index.isKnown || end.term.isKnown else { return }
    let isSame = !end.index.isKnown || end.index == lastLog.index
    lastLog = LogEnd(
      index: end.index.or(lastLog.index), term: end.term.or(isSame ? lastLog.term : .unknown))
    lastLogAt = stamp
    segments[segments.count - 1].lastIndex = lastLog.index.value
    segments[segments.count - 1].lastIndexAt = stamp
  }

  /// - Parameter isAdvance: whether the line reports that the index has just risen, and not only its value.
  mutating func reach(
    commit index: LogIndex, _ entryTerm: Term?, isAdvance: Bool = false, _ stamp: Stamp
  ) {
    segments[segments.count - 1].hold(index, stamp)
    if let commit, index <= commit { return }
    // An incomplete log may show the commit index long after it rose.
    let wasKnown = isAdvance || commit != nil && isComplete
    commit = index
    noteProgress(stamp)
    let i = segments.count - 1
    guard leads else { return }
    noteLeading(stamp)
    work.showsCommits = true
    if segments[i].firstCommit == nil, segments[i].begin != stamp,
      entryTerm.map({ $0 == segments[i].term }) ?? wasKnown
    {
      segments[i].firstCommit = stamp
    }
    if isAdvance { work.commit(through: index, stamp) }
  }
}
