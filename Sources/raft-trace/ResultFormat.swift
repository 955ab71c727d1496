import ArgumentParser
import TraceFormat

/// The output format of `minimize`: a trace format, excerpts of the input files, or a behavior as TLC prints it.
enum ResultFormat: Equatable, ExpressibleByArgument {
  case trace(OutputFormat)
  case logs
  case tlc

  /// The value of `--output-format` that selects excerpts.
  static let logsName = "logs"
  static let tlcName = "tlc"

  init?(argument: String) {
    if argument == Self.logsName {
      self = .logs
    } else if argument == Self.tlcName {
      self = .tlc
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
    case .tlc: Self.tlcName
    }
  }

  static var allValueStrings: [String] { OutputFormat.allCases.map(\.rawValue) + [logsName, tlcName] }

  static var defaultCompletionKind: CompletionKind { .list(allValueStrings) }

  /// Whether the output is a trace in a format that `check` can read.
  var isReadable: Bool {
    switch self {
    case .trace(.native), .trace(.itf), .trace(.tlcJSON), .trace(.shiViz), .tlc: true
    case .trace(.perfetto), .logs: false
    }
  }
}
