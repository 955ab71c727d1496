extension TraceEvent {
  /// Whether the line shows its server's term, vote, role and indices without recording the action that set them.
  ///
  /// A `Habit` may explain such a value, and the habits are known only after the last line. So `PromiseJudge` alone judges how the value
  /// follows from the one before, and the replay only takes it in.
  @inline(__always)
  func isState(in dialect: SourceDialect, _ symbols: TraceSymbols) -> Bool {
    guard name == .observed || name == .entriesAppended || name == .logTruncated else { return false }
    guard termAfter != nil, summarizes == nil, dialect.mayShowHabits else { return false }
    let showsIndex = observation.lastLogIndex.isKnown || observation.commitIndex.isKnown
    let showsState = observation.role.isKnown || name == .observed && showsIndex
    // A model's variables mean what their names say.
    return showsState && symbols.run.kind != .model
  }
}

extension SourceDialect {
  /// Whether only a run's habits say what its states mean; messages say that too, and so does the mapping of a deployed system.
  fileprivate var mayShowHabits: Bool { !showsMessages && !isFromDeployedSystem }

  /// Whether each restart has a line, and no line of a server comes after a later one; the native format requires both.
  var marksRestarts: Bool { !isFromPrints }
}
