/// Growing files and pipes read as one trace, without waiting for any of them.
///
/// It feeds whole lines to the readers of a `TraceInput`, which treats a reader that has used them up as ended until more come.
package struct FollowedInput {
  @Indirect private var input: TraceInput
  @Indirect private var paths: FollowedPaths
  private var logs: [FollowedLog] = []
  private var notices: [FollowingNotice] = []
  /// The logs that were reported to have no known format yet.
  private var waiting: Set<String> = []
  /// The files whose last line was half written when `stop()` was called.
  private var cutLines: Set<Int> = []
  /// The files that may have had unread lines at that time.
  private var unfinished: Set<Int> = []
  /// The recorder's trace among the logs.
  private var recorded: String?
  /// Why a log was not opened that is of another run than the others.
  package private(set) var mixture: ReadingError?
  private let options: ReadingOptions
  private let symbols: TraceSymbols

  /// Files may appear at any time, so the extra sources of converted traces are numbered from here on.
  private static let fileMaximum = 1 << 24

  /// - Throws: why a path cannot be opened.
  package init(paths: [String], options: ReadingOptions, symbols: TraceSymbols) throws(ReadingError) {
    self.paths = FollowedPaths(paths, options: options)
    self.options = options
    self.symbols = symbols
    // One bad line must not end the watch.
    var tolerant = options
    tolerant.skipsBadLines = true
    input = TraceInput(fileMaximum: Self.fileMaximum, options: tolerant, symbols: symbols)
    logs = try self.paths.newLogs(besides: [])
  }

  /// Whether no more input can arrive: all pipes are closed, and no file is watched.
  package var hasEnded: Bool { logs.allSatisfy(\.hasEnded) && !paths.hasFolders }

  /// The number of places at which lines may be lost.
  package var gapCount: Int { logs.reduce(0) { $0 + $1.gapCount } }

  /// Appends the next events, all of one file and without their lifetimes; nil if no source has a complete line now.
  ///
  /// A source that had nothing is not read again until `poll()`.
  package mutating func read(into events: inout [TraceEvent]) -> TraceInput.Batch? {
    for log in logs where !log.isIdle && !log.hasEnded && needsLines(log) { refill(log) }
    guard var batch = input.readAtOnce(into: &events) else { return nil }
    // A batch would repeat the doubts at every pause of its reader, so only `doubts` reports them.
    batch.items.removeAll { if case .note(.doubts) = $0 { true } else { false } }
    if batch.endsInGap { takeErrors() }
    return batch
  }

  /// Whether everything that had arrived at the last `poll()` was read.
  package var isDrained: Bool { logs.allSatisfy { ($0.isIdle || $0.hasEnded) && needsLines($0) } }

  /// Lets the next `read` try all sources again.
  package mutating func poll() {
    for log in logs { log.isIdle = false }
  }

  /// Starts to follow the files that have appeared in the folders.
  package mutating func scanFolders() {
    guard paths.hasFolders else { return }
    logs += (try? paths.newLogs(besides: logs)) ?? []
  }

  /// Sleeps until a pipe has more, a signal arrives or the time is up.
  package func wait(milliseconds: Int) {
    let pipes = logs.filter { !$0.hasEnded }.compactMap(\.lines.source.signalingDescriptor)
    Platform.waitForInput(pipes, milliseconds: milliseconds)
  }

  /// Ends all sources, so that `read` returns only what the readers still hold; half-written lines are left out.
  package mutating func stop() {
    for log in logs where !log.hasEnded {
      if let file = log.opened?.file {
        if log.lines.hasPartialLine { cutLines.insert(file) }
        if !log.isIdle { unfinished.insert(file) }
      }
      end(log)
    }
  }

  /// What happened since the last call.
  package mutating func takeNotices() -> [FollowingNotice] {
    defer { notices = [] }
    return notices
  }

  /// Makes positions cite the files that hold their lines now.
  package func locateRotatedFiles() {
    for log in logs { log.locateRotatedFiles(in: symbols) }
  }

  /// The format and the line counts of each file so far; gaps are not counted as lines.
  package var files: [TraceInput.File] {
    logs.compactMap { log in
      guard let number = log.opened?.file else { return nil }
      var file = input.files[number]
      file.errorCount -= log.gapCount
      file.tally.badLines = max(file.tally.badLines - log.gapCount, 0)
      file.tally.lines = log.lines.count
      if cutLines.contains(number) { file.tally.cutLines += 1 }
      if unfinished.contains(number) || log.fault != nil { file.wasReadToEnd = false }
      return file
    }
  }

  /// What limits the verdict so far.
  package var doubts: TraceItem {
    let all = input.files.indices.reduce(into: InputDoubts()) { $0.add(InputDoubts(of: $1, in: input)) }
    return .note(.doubts(all))
  }

  /// Why explicitly named files yielded no events.
  package var refusals: [ReadingError] {
    logs.filter { $0.opened == nil && !$0.isInFolder }.compactMap(\.fault)
  }

  /// The files of folders that are in no format that can be followed.
  package var skippedFiles: [String] {
    logs.filter { $0.opened == nil && $0.isInFolder && $0.fault != nil }.map(\.name)
  }

  /// False if a check of the finished files would have refused one, or stopped at an error.
  package var wasReadToEnd: Bool {
    refusals.isEmpty && input.wasReadToEnd && logs.allSatisfy { $0.opened == nil || $0.fault == nil }
      && (options.skipsBadLines || files.allSatisfy { $0.errorCount == 0 || $0.format.isLog })
  }

  private func needsLines(_ log: FollowedLog) -> Bool {
    log.opened.map { input.sources[$0.file].hasEnded } ?? true
  }

  /// Reads the next piece of a log whose reader has used up its lines.
  private mutating func refill(_ log: FollowedLog) {
    let piece: LiveLines.Piece
    let number = log.lines.count + 1
    do throws(ReadingError) {
      piece = try log.lines.next()
    } catch {
      fail(log, error)
      return
    }
    switch piece {
    case .lines(let bytes):
      log.take(bytes, from: number)
      if log.head.count >= LineReader.probeLength, !detectFormat(of: log) { log.dropHead() }
    case .rotation(let rotation, let cutsLine):
      notices.append(.rotated(log.name, rotation, cutsLine: cutsLine))
      log.noteRotation()
      if rotation.mayLoseLines || cutsLine { noteGap(in: log) }
    case .longLine:
      notices.append(.longLine(log.name))
      noteGap(in: log)
    case .nothingYet:
      log.isIdle = true
      guard detectFormat(of: log) else { return noteWaiting(log) }
      log.isIdle = false
    case .end: return end(log)
    }
    resume(log)
  }

  private mutating func resume(_ log: FollowedLog) {
    if let file = log.opened?.file { input.resume(file) }
  }

  private mutating func noteGap(in log: FollowedLog) {
    _ = detectFormat(of: log)
    log.noteGap()
  }

  private mutating func noteWaiting(_ log: FollowedLog) {
    guard log.opened == nil, !log.hasEnded, !log.isInFolder, waiting.insert(log.name).inserted else { return }
    notices.append(.waiting(log.name))
  }

  private mutating func fail(_ log: FollowedLog, _ error: ReadingError) {
    log.fault = error
    if !log.isInFolder || log.opened != nil { notices.append(.error(error)) }
    end(log)
  }

  private mutating func end(_ log: FollowedLog) {
    log.hasEnded = true
    log.hasNewHead = !log.head.isEmpty
    _ = detectFormat(of: log)
    if log.opened == nil, log.fault == nil { log.fault = refusal(of: log) }
    log.opened?.reader.isGrowing = false
    resume(log)
  }

  private func refusal(of log: FollowedLog) -> ReadingError {
    do throws(ReadingError) {
      _ = try options.table.guess(log.head, file: log.name)
    } catch  where !log.head.isEmpty || log.lines.count == 0 {
      return error
    } catch {}
    return ReadingError(
      file: log.name, kind: .unknownFormat(found: "no line in a known format", expected: "a trace or a log"))
  }

  /// Opens a reader if the waiting lines show a format; returns whether it did.
  private mutating func detectFormat(of log: FollowedLog) -> Bool {
    guard log.hasNewHead, log.fault == nil else { return false }
    log.hasNewHead = false
    let content = ByteSource(bytes: log.head, name: log.name)
    // `ByteSource` decompresses and decodes, so different first bytes mean that the data is not plain text.
    if case let start = content.prefix(4), !log.head.starts(with: start) {
      let reason =
        "compressed or UTF-16 data cannot be followed while it is written; convert it to plain text first"
      fail(log, ReadingError(file: log.name, kind: .unreadable(reason: reason)))
      return false
    }
    let probe = options.table.lines(of: content, as: options.format)
    guard let format = options.format ?? format(of: probe) else { return false }
    guard format.canBeFollowed, !probe.needsWholeInput else {
      let subject = format.canBeFollowed ? "this kind of export" : "the format \(format.name)"
      let reason = "\(subject) cannot be followed; check the finished file without --follow"
      fail(log, ReadingError(file: log.name, kind: .unreadable(reason: reason)))
      return false
    }
    guard admits(probe, as: format) else { return false }
    input.open(log.open(as: format, like: probe, file: input.files.count), format, like: probe)
    // The file is not read until it is resumed.
    input.sources[input.files.count - 1].hasEnded = true
    notices.append(.opened(log.name, format: format.name))
    return true
  }

  /// Whether a log can be of the same run as the open ones; a recorder's trace has all servers of its run.
  private mutating func admits(_ probe: LineReader, as format: InputFormat) -> Bool {
    guard !format.isClientHistory else { return true }
    let isRecorded = RecorderHeader(of: probe) != nil
    let other = input.files.first { !$0.format.isClientHistory }?.name
    if let other, isRecorded || recorded != nil {
      mixture =
        mixture ?? ReadingError(separateRuns: recorded ?? probe.name, recorded == nil ? other : probe.name)
      return false
    }
    if isRecorded { recorded = probe.name }
    return true
  }

  /// The detected format, unless a mapping that is already in use fits the first lines equally well.
  private func format(of probe: LineReader) -> InputFormat? {
    let head = probe.prefix(LineReader.probeLength)
    let guess = try? options.table.guess(head, file: probe.name)
    if let guess, guess.mapping == nil { return guess }
    let fit = guess?.fit(head) ?? 0
    let inUse = input.files.lazy.map(\.format).first { format in
      format.name == guess?.name || format.mapping?.hasLines(in: head) == true && format.fit(head) >= fit
    }
    return inUse ?? guess
  }

  /// Turns the errors of lines into notices, except those that only stand for a gap.
  private mutating func takeErrors() {
    for log in logs {
      guard let file = log.opened?.file else { continue }
      if input.sources[file].isStopped { log.hasEnded = true }
      input.files[file].errors.removeAll { $0.kind == FollowedLog.gapKind }
      let errors = input.files[file].errors.dropFirst(log.reportedErrorCount)
      guard !errors.isEmpty else { continue }
      log.reportedErrorCount += errors.count
      log.locateRotatedFiles(in: symbols)
      notices += errors.map { .error(located($0)) }
    }
  }

  private func located(_ error: ReadingError) -> ReadingError {
    guard let line = error.line else { return error }
    let place = symbols.located(SourcePosition(file: symbols.file(error.file), line: UInt32(clamping: line)))
    return ReadingError(
      file: symbols[place.file], line: Int(place.line), column: error.column, kind: error.kind)
  }
}

extension InputFormat {
  /// Whether the format's reader can pause between two lines.
  fileprivate var canBeFollowed: Bool {
    switch self {
    case .native, .maelstrom, .tester, .printedStates, .mapped, .etcdRaft, .ccf, .speculaRaft, .clients,
      .jepsen:
      true
    case .shiViz, .tlc, .tlcJSON, .tlcModule, .itf, .fizzBee, .ovsdbFile, .etcdWAL, .etcdWALDump,
      .etcdSnapshot:
      false
    }
  }
}
