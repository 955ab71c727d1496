import ArgumentParser
import TraceFormat

/// The output format of `minimize`: a trace format, or excerpts of the input files.
enum ResultFormat: Equatable, ExpressibleByArgument {
  case trace(OutputFormat)
  case logs

  /// The value of `--output-format` that selects excerpts.
  static let logsName = "logs"

  init?(argument: String) {
    if argument == Self.logsName {
      self = .logs
    } else if let format = OutputFormat(rawValue: argument) {
      self = .trace(format)
    } else {
      return nil
    }
  }

  var defaultValueDescription: String {
    switch self {
    case .trace(let format): format.rawValue
    case .logs: Self.logsName
    }
  }

  static var allValueStrings: [String] { OutputFormat.allCases.map(\.rawValue) + [logsName] }

  static var defaultCompletionKind: CompletionKind { .list(allValueStrings) }

  /// Whether the output is a trace in a format that `check` can read.
  var isReadable: Bool {
    switch self {
    case .trace(.native), .trace(.itf), .trace(.tlcJSON), .trace(.shiViz): true
    case .trace(.perfetto), .logs: false
    }
  }
}
