extension [Witness] {
  /// Whether the lines show a commit index without the step that raised it, as when a log is truncated below it.
  package var showsOnlyCommitIndex: Bool {
    let showsIndex = contains { if case .commitIs = $0.statement { true } else { false } }
    let showsStep = contains { if case .committed = $0.statement { true } else { false } }
    return showsIndex && !showsStep
  }
}
