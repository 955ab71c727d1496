import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Standard output and standard error, written with checked system calls.
///
/// Swift's `print` ignores write errors, so a closed pipe or a full disk would go unnoticed.
enum Console {
  /// Writes results to standard output, or to another standard stream.
  static func write(_ text: String, to descriptor: CInt = Platform.standardOutput) throws(OutputError) {
    do {
      try Platform.write(Redaction.report(Array(text.utf8)), to: descriptor)
    } catch {
      throw OutputError(
        error, path: descriptor == Platform.standardError ? "standard error" : "standard output")
    }
  }

  /// Writes a line that is not a result: a warning, an error, progress.
  static func say(_ text: String) {
    // An error quotes its line when it is read, and a later line may name a secret in it.
    let masked = String(decoding: SecretMask.maskedByValue(Array(text.utf8)), as: UTF8.self)
    ProgressMeter.interrupting { try? write(masked + "\n", to: Platform.standardError) }
  }

  /// Says why a check is inconclusive, for commands that print no report.
  static func say(ifInconclusive result: CheckResult) {
    if let reason = InconclusiveReason(result) { say("raft-trace: \(reason.sentences)") }
  }

  /// Reports an error and returns the status to exit with.
  static func fail(_ text: String, _ status: ExitStatus) -> ExitCode {
    say("raft-trace: \(text)")
    return status.code
  }

  /// Whether a person reads the stream: it is a terminal that is not dumb.
  static func isTerminal(_ descriptor: CInt) -> Bool {
    Platform.isTerminal(descriptor) && Platform.environment("TERM") != "dumb"
  }

  /// The width of the terminal in columns; 80 if there is none.
  static var width: Int { Platform.terminalWidth(Platform.standardOutput) ?? 80 }
}

/// Reports errors that occurred while reading the input.
extension Console {
  /// Reports the files and lines that could not be read; `continued` is whether bad lines were skipped.
  static func say(errorsOf files: [TraceInput.File], refusals: [ReadingError], continued: Bool) {
    for refusal in refusals { say("raft-trace: \(refusal); continuing with the other files") }
    for file in files { say(errorsOf: file, continued: continued) }
  }

  static func say(errorsOf trace: TraceInput, continued: Bool) {
    say(errorsOf: trace.files, refusals: trace.refusals, continued: continued)
  }

  private static func say(errorsOf file: TraceInput.File, continued: Bool) {
    for error in file.errors { say("raft-trace: \(error)") }
    let more = file.errorCount - file.errors.count
    if more > 0 {
      say(
        "raft-trace: \(ReadingError.escape(file.name)): \(more) more \(more == 1 ? "line" : "lines") could not be parsed"
      )
    }
    // A reader of states goes on after one that is not Raft's, and only a syntax error has a column.
    if file.format.hasStates, file.errors.allSatisfy({ $0.column == nil }) { return }
    if !file.wasReadToEnd, !continued, file.errors.allSatisfy(\.linesBehindAreReadable) {
      say("raft-trace: reading stopped at that line; --keep-going skips it and continues")
    }
  }
}

extension InputFormat {
  fileprivate var hasStates: Bool {
    switch self {
    case .tlc, .tlcJSON, .tlcModule, .itf, .fizzBee: true
    default: false
    }
  }
}
