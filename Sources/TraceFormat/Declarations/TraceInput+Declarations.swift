/// Applies `--every-step` and `--voters` to the events of any format.
extension TraceInput {
  /// Appends the next events, once the first lines have shown what the declarations mean.
  mutating func readDeclared(into events: inout [TraceEvent]) -> Batch? {
    if declarations?.isDecided == false { surveyBeginning() }
    var batch = declarations?.next(into: &events)
    if batch == nil {
      let start = events.count
      batch = readCompared(into: &events)
      declarations?.consider(events[start...])
    }
    return batch.map { declared($0) }
  }

  /// Applies the promise to a growing input, which cannot wait to see all its voters.
  mutating func promised(_ batch: Batch, ofGrowing events: ArraySlice<TraceEvent>) -> Batch {
    declarations?.consider(events)
    if declarations?.isDecided == false, !events.isEmpty { declarations?.decide(declaresVoters: false) }
    return declared(batch)
  }

  /// A file's dialect with what the promise adds to `--complete`.
  func promised(_ dialect: SourceDialect, of file: Int) -> SourceDialect {
    guard options.declaresEveryStep else { return dialect }
    var dialect = dialect
    let isWhole = dialect.coverage == .whole && files[file].errorCount == 0
    let isPrintedSteps = printsSteps(file) || dialect.isGuess && files[file].format.keepsOrigins
    if isWhole, isPrintedSteps || printsStates(file, dialect), !hasUnreadSteps { dialect.isComplete = true }
    if dialect.isComplete, dialect.needs.grants(.exactMessages), declarations?.showsMessages == true {
      dialect.showsMessages = true
    }
    // A message from a killed process may still arrive, but its send event was skipped.
    let hasEachCause = files[file].tally.linesOfOtherProcesses == 0
    if declarations?.isInterleaved == true, hasEachCause, !hasSeveralSources { dialect.isOrdered = true }
    return options.overriding(dialect)
  }

  /// What keeps `--every-step` from taking its full effect, whether or not it was given.
  var limitsOfPromise: [TraceItem] {
    var items: [TraceItem] = []
    if options.contradictsPromise { items.append(.declaration(denied: .everyStep)) }
    if hasSeveralSources { items.append(.declaration(denied: .order)) }
    if hasUnreadSteps { items.append(.note(.unreadSteps)) }
    return items
  }

  private mutating func surveyBeginning() {
    var isOwnRun = kind != .model
    while declarations?.isFull == false {
      var events: [TraceEvent] = []
      guard let batch = readCompared(into: &events) else { break }
      let isKnownSystem = files[batch.file].format.mapping?.isFromKnownSystem == true
      if isKnownSystem || batch.dialect.needs.denies(.fixedVoters) { isOwnRun = false }
      declarations?.hold(events, in: batch)
    }
    // Operators change the voters of a deployed system, and its logs have several names for a server.
    declarations?.decide(declaresVoters: isOwnRun)
    // Only a test sees every step.
    if options.declaresEveryStep, isOwnRun, !declaresKind { kind = .test }
  }

  private mutating func declared(_ batch: Batch) -> Batch {
    var batch = batch
    batch.dialect = promised(batch.dialect, of: batch.file)
    if let items = declarations?.takeItems() { batch.items += items }
    return batch
  }

  /// Whether a file is a log in which a program's author prints steps, and not whole states.
  private func printsSteps(_ file: Int) -> Bool {
    guard let mapping = files[file].format.mapping else { return false }
    let isOfOperators = mapping.isFromKnownSystem || mapping.dialect.needs.denies(.regularLines)
    return !isOfOperators && !files[file].format.isOfPrintedStates
  }

  /// Whether a file has printed states, or their conversion; a conversion of other prints records that it comes from logs.
  private func printsStates(_ file: Int, _ dialect: SourceDialect) -> Bool {
    let format = files[file].format
    let isConverted = format.keepsOrigins && dialect.defaults == .ofPrints && !hasServerLogs
    return format.isOfPrintedStates || isConverted
  }

  private var hasUnreadSteps: Bool {
    files.indices.contains { file in
      let unreadCount = files[file].tally.unreadSteps.count + files[file].tally.unreadElectionLines.count
      return unreadCount > 0 && printsSteps(file)
    }
  }

  var filesOfServers: [Int] {
    files.indices.filter { !files[$0].format.isTesterOutput && !files[$0].format.isClientHistory }
  }

  private var hasSeveralSources: Bool {
    let ofServers = filesOfServers
    let joinsSources = ofServers.contains {
      !sources[$0].sections.isEmpty || sources[$0].lines.unwrapping.hasSeveralSources
    }
    return ofServers.count > 1 || joinsSources || told.contains(.declaration(denied: .order))
  }
}
