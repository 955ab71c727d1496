import ArgumentParser
import RaftTraceChecker
import TraceFormat

/// The exit statuses of the command line; a contract with scripts.
enum ExitStatus: Int32 {
  case conforms = 0
  case violates = 1
  /// The check was inconclusive or, with `--strict`, left a requested property undecided.
  case undecided = 2
  /// The input of `minimize` has no violation, or not the requested one.
  case nothingToMinimize = 3
  case usage = 64
  case malformedInput = 65
  case missingInput = 66
  case internalError = 70
  /// The output file cannot be created or written.
  case cannotWrite = 73
  /// The output pipe was closed; a shell reports the same status for SIGPIPE.
  case closedPipe = 141

  var code: ExitCode { ExitCode(rawValue) }

  init(_ error: ReadingError) {
    switch error.category {
    case .malformed: self = .malformedInput
    case .unavailable: self = .missingInput
    }
  }

  init(_ error: OutputError) {
    switch error {
    case .isInput, .isLog, .isInInputFolder, .isForeign, .isChanged: self = .usage
    case .failed: self = .cannotWrite
    case .closedPipe: self = .closedPipe
    }
  }

  /// The status of a check: a proven violation outweighs lines that could not be read.
  init(_ report: CheckReport, hasBadInput: Bool, isStrict: Bool) {
    switch report.verdict {
    case .violates: self = .violates
    case _ where hasBadInput: self = .malformedInput
    case .inconclusive: self = .undecided
    case .conforms: self = isStrict && !report.decidesAll ? .undecided : .conforms
    }
  }
}
