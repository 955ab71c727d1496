import Glibc
import TraceFormat

/// A folder on the command line stands for the files in it, which are one trace.
enum InputFolder {
  /// The paths with folders replaced by their files, in the natural order of their names.
  ///
  /// Files that no format recognizes, as notes beside the logs, are passed over and named on standard error.
  ///
  /// - Parameter table: the formats; nil where the format is named, and every file is of it.
  static func expand(_ paths: [String], table: @autoclosure () throws -> FormatTable?) throws -> [String] {
    // A user's mapping may come from a pipe, which can be read once: without a folder it is left alone.
    guard paths.contains(where: { $0 != "-" && isFolder($0) }) else { return paths }
    let table = try table()
    return try paths.flatMap { $0 != "-" && isFolder($0) ? try files(in: $0, table) : [$0] }
  }

  private static func files(in folder: String, _ table: FormatTable?) throws -> [String] {
    let prefix = folder.hasSuffix("/") ? folder : folder + "/"
    let names =
      Folder.names(in: folder).filter { !$0.hasPrefix(".") && !isFolder(prefix + $0) } + etcdFiles(in: prefix)
    let paths = names.map { prefix + $0 }
    let traces = table?.traces(among: paths) ?? paths
    let others = names.filter { !traces.contains(prefix + $0) }.map { ReadingError.escape($0) }
    guard !traces.isEmpty else {
      throw Console.fail("\(ReadingError.escape(folder)): no file in it is a trace", .missingInput)
    }
    if !others.isEmpty {
      Console.say(
        "raft-trace: \(ReadingError.escape(folder)): no format recognizes \(others.joined(separator: ", "))")
    }
    return traces
  }

  /// The segments of the write-ahead log and the snapshots, where etcd keeps them below its data directory.
  private static func etcdFiles(in prefix: String) -> [String] {
    ["wal", "snap"].flatMap { kind in
      ["", "member/"].filter { isFolder(prefix + $0 + "wal") }.map { "\($0)\(kind)/" }.flatMap { folder in
        Folder.names(in: prefix + folder).filter { $0.hasSuffix(".\(kind)") }.sorted().map { folder + $0 }
      }
    }
  }

  private static func isFolder(_ path: String) -> Bool {
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
  }
}
