/// The reason why an output was not written.
///
/// The file that was there before is unchanged.
package enum OutputError: Error, Equatable {
  /// The output is an input of the command, possibly under another name.
  case isInput(path: String, input: String)
  /// The output exists and looks like a server's log, as after `-o *.log`.
  case isLog(path: String)
  /// The output exists below a folder that the command reads.
  case isInInputFolder(path: String, folder: String)
  /// The output exists and has no stamp of raft-trace, so it may be a recording, as after `-o *.csv`.
  case isForeign(path: String)
  /// The output exists and names raft-trace as its writer, but may hold a user's edits.
  case isChanged(path: String)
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
    let hint = "the output's name is probably missing"
    return switch self {
    case .isInput(let path, let input) where path == input:
      "\(ReadingError.escape(path)) is an input and would be overwritten; \(hint); \(advice)"
    case .isInput(let path, let input):
      "\(ReadingError.escape(path)) is the same file as the input \(ReadingError.escape(input)); \(advice)"
    case .isLog(let path):
      "\(ReadingError.escape(path)) looks like a server's log; \(hint); \(advice), or pass --force to replace it"
    case .isInInputFolder(let path, let folder):
      "\(ReadingError.escape(path)) is in the input directory \(ReadingError.escape(folder)); \(hint); \(advice), or pass --force to replace it"
    case .isForeign(let path):
      "\(ReadingError.escape(path)) exists and was not written by raft-trace, or is from a release that did not stamp it; \(advice), or pass --force to replace it"
    case .isChanged(let path):
      "\(ReadingError.escape(path)) may have been edited: it has no checksum of raft-trace that matches its content; \(advice), or pass --force to replace it"
    case .failed(let path, let reason): "\(ReadingError.escape(path)): cannot be written: \(reason)"
    case .closedPipe: "the output pipe was closed by its reader"
    }
  }
}
