import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// `minimize --spec`, which lets TLC shorten a counterexample.
extension Minimize {
  func shorten(specification path: String) throws {
    let collector = StateCollector()
    let input = try self.input.resolved(output: overwrite.output(counterexample), collector: collector)
    if Redaction.isActive, to == .tlc {
      throw ValidationError(
        "--redact cannot be combined with --output-format tlc, which has the specification's own values.")
    }
    do {
      let model = try TLCModel(
        specification: path, configuration: specification.config, jar: specification.jar)
      try ProtectedFiles(inputs: [model.specification, model.configuration, model.jar], isForced: true)
        .requireUnprotected(counterexample)
      try shorten(input, collector, in: model)
    } catch let error as TLCError {
      throw Console.fail(error.sentences, ExitStatus(error))
    }
  }

  /// Ends the command if a string in TLC's text has a secret; a bare word is a constant of the specification.
  private static func requireNoSecret(in text: String, from file: String) throws {
    for line in text.utf8.split(separator: UInt8(ascii: "\n")).map(Array.init) {
      let hasSecret = SecretMask.ranges(in: line).contains { secret in
        !line[..<secret.lowerBound].count { $0 == UInt8(ascii: "\"") }.isMultiple(of: 2)
      }
      guard hasSecret else { continue }
      throw Console.fail(
        "\(ReadingError.escape(file)): nothing was written, because a state has a secret in \(ReadingError.quote(line.span)), and TLC needs its exact value; --output-format native masks it",
        .undecided)
    }
  }

  private func shorten(_ input: CommandInput, _ collector: StateCollector, in model: TLCModel) throws {
    let work = MinimizationBudget(seconds: maxSeconds, candidates: maxCandidates)
    let symbols = TraceSymbols()
    var source = try input.open(symbols: symbols)
    let original = RecordedTrace.read(&source).whole
    Console.say(errorsOf: source, continued: true)
    let group = original.check(symbols: symbols).chosenBehavior
    guard source.files.count == 1, let group,
      let behavior = original.recording.behaviors[group], behavior.checker == "TLC",
      case let states = collector[group],
      !states.isEmpty
    else {
      throw Console.fail(
        "--spec needs one file with a counterexample as TLC wrote it: its output, or the file of -dumpTrace",
        .usage)
    }
    // Candidates are read with the user's mapping, but not collected.
    var options = input.options
    options.table = try InputOptions.formatTable(mappings: self.input.mapping)
    options.format = options.table["tlc"]
    let shortening = try work.run { progress in
      try TLCShortening(states, of: behavior, in: model, options: options, progress: progress)
    }
    let seconds = work.elapsed
    if let error = shortening.error { Console.say("raft-trace: \(error.sentences)") }
    if to == .tlc { try Self.requireNoSecret(in: shortening.text, from: source.files[0].name) }

    let result = try ResultTrace(shortening, options: options)
    let name = traceFile ?? ResultTrace.nameWithoutFile
    var bytes = Array("\(shortening.text)\(OutputStamp.ofTLCText)\n".utf8)
    if case .trace(let format) = to { bytes = Redaction.report(try result.bytes(format)) }
    try OutputFile.write([(counterexample, bytes)], protecting: input.protected)
    var checked =
      to == .tlc
      ? try TraceChecker.check(
        sources: [ByteSource(bytes: bytes, name: name)], options: CheckOptions(reading: options))
      : try result.checked(as: Redaction.path(name))
    // TLC's text has no place for the conjunct.
    if to == .tlc {
      checked.report.recording.behaviors[TraceSymbols.defaultGroup]?.failure = shortening.failure
    }
    let before = TraceSize(of: original, symbols, steps: states.count - 1)
    guard
      let report = ShorteningReport(
        shortening, checked, before: before, after: result.size, ending: work.ending,
        choice: BehaviorAccount.choice(of: group, among: original.recording.behaviors))
    else { throw Console.fail("the result cannot be read back; this is a bug in raft-trace", .internalError) }
    try Console.write(
      json
        ? report.json
        : report.text(file: traceFile, seconds: seconds, options: colour.textOptions(on: reportStream)),
      to: reportStream)
  }
}

extension ExitStatus {
  fileprivate init(_ error: TLCError) {
    self =
      switch error {
      case .noJava, .noCompiler, .noJar, .missingFile, .incompatibleJar, .missingModule: .missingInput
      case .invalidModel, .noSharedVariable, .departs, .gap, .excluded: .malformedInput
      case .notConfigured, .holds, .noException: .nothingToMinimize
      case .unsupported, .stopped: .undecided
      case .ended: .internalError
      case .noFolder: .cannotWrite
      }
  }
}
