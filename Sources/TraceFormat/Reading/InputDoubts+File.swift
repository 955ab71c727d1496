extension InputDoubts {
  /// The doubts about a file that has been read.
  ///
  /// - Parameter isForConversion: whether a later check may trust a guess that this reading does not.
  init(of number: Int, in input: TraceInput, isForConversion: Bool = false) {
    self.init()
    let file = input.files[number]
    let source = input.sources[number]
    if file.tally.unreadElectionLines.count > 0 {
      unread = [UnreadLines(file: file.name, lines: file.tally.unreadElectionLines)]
    }
    separateScopes = input.aliases.separateScopes
    if file.format.isPrinted {
      considerPrints(file, in: input, trustsGuess: isForConversion || input.options.trustsGuess)
    }
    guard let mapping = file.format.mapping else {
      if !source.convertedOrder.doubts.isEmpty { placesOfLogs[number] = source.convertedOrder.doubts.places }
      return
    }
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

extension InputDoubts {
  /// What a converted trace stores of the doubts.
  var storedItems: [TraceItem] {
    let notes = unread.filter { $0.lines.firstCause != .lostInConversion }.map {
      TraceItem.note(.unreadElection(location: "\($0.file):\($0.lines.firstLine)"))
    }
    return notes + (lacksVotes == true ? [.declaration(denied: .everyVote)] : [])
  }

  /// Withholds CONFORMS over what a program's prints show and the reader did not check.
  fileprivate mutating func considerPrints(_ file: TraceInput.File, in input: TraceInput, trustsGuess: Bool) {
    let givesVerdict = trustsGuess || file.format.mapping?.dialect.isGuess != true
    if givesVerdict, let line = file.tally.tests.lineOfDamage {
      note(.reportedDamage, at: line, of: file.name)
    }
    guard input.sources.allSatisfy(\.hasEnded), input.files.allSatisfy(\.format.isPrinted) else { return }
    let tallies = input.files.map { (name: $0.name, tally: $0.tally) }
    let states = tallies.compactMap(\.tally.printedStates)
    let hasVotesInStates = states.contains(where: \.hasVotes)
    lacksVotes = !hasVotesInStates && StepSample.best(.vote, in: tallies)?.sample.isChecked != true
    // The author of a mapping has seen the draft's question about each unread line.
    guard givesVerdict, !input.options.table.isOwn(file.format),
      StepSample.best(.leader, in: tallies)?.sample.isChecked == true,
      tallies.allSatisfy({ $0.tally.unreadElectionLines.count == 0 })
    else { return }
    for (kind, cause) in [
      (StepSample.Kind.vote, UnreadElectionLines.Cause.uncheckedVote), (.apply, .uncheckedLogStep),
    ] {
      let best = StepSample.best(kind, in: tallies)
      guard best?.sample.isChecked != true else { continue }
      for (name, tally) in tallies where file.format.name != LogMapping.statedLinesName {
        if let line = tally.unreadRecords.firstLine(of: kind) { note(cause, at: line, of: name) }
      }
      guard let (name, sample) = best else { continue }
      // The user has said which lines count, and a mere likeness does not overrule that.
      guard sample.isGuessed || file.format.name != LogMapping.statedLinesName else { continue }
      note(cause, at: sample.line, of: name)
    }
    if file.format.name != LogMapping.statedLinesName { considerUnreadRecords(in: input) }
  }

  /// Withholds CONFORMS over unread records that no checked line stands in for.
  private mutating func considerUnreadRecords(in input: TraceInput) {
    for (file, source) in zip(input.files, input.sources) {
      if let vote = file.tally.unreadRecords.kinds.first(where: \.showSecondVote) {
        note(.uncheckedVote, at: vote.firstLine, of: file.name)
      }
      if let line = (source.reader as? GuessingLogReader)?.lineOfUncheckedChange {
        note(.uncheckedLogStep, at: line, of: file.name)
      }
    }
  }

  private mutating func note(_ cause: UnreadElectionLines.Cause, at line: Int, of file: String) {
    var lines = UnreadElectionLines()
    lines.add(cause, line: line)
    if unread.isEmpty { unread = [UnreadLines(file: file, lines: lines)] }
  }
}
