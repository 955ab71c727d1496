extension TraceEvent {
  /// Whether the line shows its server's term, vote, role and indices without recording the action that set them.
  ///
  /// A `Habit` may explain such a value, and the habits are known only after the last line. So `PromiseJudge` alone judges how the value
  /// follows from the one before, and the replay only takes it in.
  @inline(__always)
  func isState(in dialect: SourceDialect) -> Bool {
    guard name == .observed || name == .entriesAppended || name == .logTruncated else { return false }
    guard termAfter != nil, summarizes == nil, !dialect.needs.grants(.plainValues) else { return false }
    let showsIndex = observation.lastLogIndex.isKnown || observation.commitIndex.isKnown
    return observation.role.isKnown || name == .observed && showsIndex
  }
}
