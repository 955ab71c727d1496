/// The reason why an output was not written.
///
/// The file that was there before is unchanged.
package enum OutputError: Error, Equatable {
  /// The output is an input of the command, possibly under another name.
  case isInput(path: String, input: String)
  /// The output exists in a folder that the command reads.
  case isInInputFolder(path: String, folder: String)
  case failed(path: String, reason: String)
  /// The process that read the output has ended.
  case closedPipe

  package init(_ failure: Platform.Failure, path: String) {
    self = failure.isClosedPipe ? .closedPipe : .failed(path: path, reason: failure.reason)
  }
}

extension OutputError: CustomStringConvertible {
  package var description: String {
    let advice = "nothing was written; choose another output"
    return switch self {
    case .isInput(let path, let input) where path == input:
      "\(ReadingError.escape(path)) is an input and would be overwritten; \(advice)"
    case .isInput(let path, let input):
      "\(ReadingError.escape(path)) is the same file as the input \(ReadingError.escape(input)); \(advice)"
    case .isInInputFolder(let path, let folder):
      "\(ReadingError.escape(path)) is in the input directory \(ReadingError.escape(folder)); \(advice)"
    case .failed(let path, let reason): "\(ReadingError.escape(path)): cannot be written: \(reason)"
    case .closedPipe: "the output pipe was closed by its reader"
    }
  }
}
