import ArgumentParser
import TraceFormat

/// What an output may replace, shared by all commands that write files.
struct OverwriteOptions: ParsableArguments {
  @Flag(
    help:
      "Replace the output file even if it was edited, or raft-trace did not write it. An input is never replaced."
  )
  var force = false

  /// The protection for a command that reads no file.
  var protected: ProtectedFiles { ProtectedFiles(isForced: force) }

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
      return ExistingFile(at: file)?.isOutput != true
    }
    guard others.count < files.count else { return files }
    return others.contains { ExistingFile(at: InputPath.file(holding: $0)) == .log } ? others : files
  }
}
