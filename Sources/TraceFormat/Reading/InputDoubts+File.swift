extension InputDoubts {
  /// The doubts about a file that has been read.
  init(of number: Int, in input: TraceInput) {
    self.init()
    let (file, source) = (input.files[number], input.sources[number])
    if file.tally.unreadElectionLines.count > 0 { unread = [(file.name, file.tally.unreadElectionLines)] }
    skippedLeaderLines[file.name] = file.tally.skippedLeaderLine
    hasIgnoredDecrease = file.tally.ignoredDecreaseLine != nil
    separateScopes = input.aliases.separateScopes
    guard let mapping = file.format.mapping else {
      if !source.convertedOrder.doubts.isEmpty { placesOfLogs[number] = source.convertedOrder.doubts.places }
      return
    }
    if !mapping.isFromKnownSystem { logsOfUnknownSystems = [file.name] }
    if let errors = (source.reader as? any ErrorKeepingReader)?.loggedErrors {
      logEnds = [errors.first?.position, errors.last?.position].compactMap { $0 }
    }
    let dialect = input.options.overriding(mapping.dialect)
    // Backward steps in progress or time always count; other doubts count only if no line may be missing.
    let isWhole = dialect.coverage == .whole || dialect.isComplete && mapping.isFromKnownSystem
    let places = file.tally.orderDoubts.places.filter {
      isWhole || $0.cause == .progressGoesBack || $0.cause == .timeGoesBack
    }
    if !places.isEmpty { placesOfLogs[source.head ?? number] = places }
  }
}
