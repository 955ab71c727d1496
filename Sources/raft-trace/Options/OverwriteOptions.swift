import ArgumentParser
import TraceFormat

/// What an output may replace, shared by all commands that write files.
struct OverwriteOptions: ParsableArguments {
  @Flag(
    help:
      "Replace the output file even if it looks like a server's log or lies below an input directory. An input is never replaced."
  )
  var force = false

  /// The protection for a command that reads no file.
  var protected: ProtectedFiles { ProtectedFiles(isForced: force) }

  /// Refuses to replace a file that raft-trace did not write, unless it is empty.
  func requireEarlierOutput(at path: String) throws {
    guard !force, !OutputFile.isRedirection(path), Platform.status(of: path)?.length != 0 else { return }
    guard let existing = ExistingFile(at: path), existing != .earlierOutput else { return }
    throw Console.fail(
      "\(ReadingError.escape(path)) exists and was not written by raft-trace; nothing was written; choose another name with -o, or pass --force to replace it",
      .usage)
  }

  func output(_ path: String?) -> PlannedOutput? { path.map { PlannedOutput(path: $0, isForced: force) } }
}

/// The file or folder that a command is going to write.
struct PlannedOutput {
  let path: String
  let isForced: Bool

  /// The files of an input folder without those that an earlier run of the command wrote there.
  ///
  /// If the folder has no other log, those files cannot be derived from it, so they are kept as input.
  func inputs(among files: [String]) -> [String] {
    guard let target = Platform.absolutePath(of: path) else { return files }
    let others = files.filter { file in
      guard let place = Platform.absolutePath(of: file), place == target || place.hasPrefix(target + "/")
      else {
        return true
      }
      return ExistingFile(at: file) != .earlierOutput
    }
    guard others.count < files.count else { return files }
    return others.contains { ExistingFile(at: InputPath.file(holding: $0)) == .log } ? others : files
  }
}
