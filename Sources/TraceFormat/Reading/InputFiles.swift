/// The files that a list of paths stands for: folders are replaced by the traces in them, and duplicates are dropped.
public struct InputFiles: Sendable {
  /// A file that is not read, and why.
  public enum Omission: Equatable, Sendable {
    /// Files of a folder that no format recognizes, such as notes beside the logs.
    case unrecognized(names: [String], folder: String)
    case namedTwice(String)
    /// A file with the same content as an earlier one, such as `n1 (1).log`.
    case copy(String, of: String)
  }

  /// The files to read, in the order given; those of a folder are in the natural order of their names.
  public private(set) var paths: [String] = []
  public private(set) var omissions: [Omission] = []

  /// - Throws: `unreadable` for a folder that holds no trace.
  public init(_ paths: [String], options: ReadingOptions = ReadingOptions()) throws(ReadingError) {
    var expanded: [String] = []
    for path in paths {
      expanded += path != "-" && Platform.isFolder(path) ? try traces(in: path, options) : [path]
    }
    var seen: Set<String> = []
    var copies = FileCopies()
    for path in expanded {
      if !seen.insert(path).inserted {
        omissions.append(.namedTwice(path))
      } else if !path.hasSuffix(".snap"), let original = copies.original(of: path) {
        // Two etcd servers may have written the same snapshot; its folder says whose it is.
        omissions.append(.copy(path, of: original))
      } else {
        self.paths.append(path)
      }
    }
  }

  /// Opens every file.
  public func open() throws(ReadingError) -> [ByteSource] {
    try paths.map { (path) throws(ReadingError) in try ByteSource(path: path) }
  }

  private mutating func traces(in folder: String, _ options: ReadingOptions) throws(ReadingError) -> [String]
  {
    let prefix = folder.hasSuffix("/") ? folder : folder + "/"
    let names =
      Folder.names(in: folder).filter { !$0.hasPrefix(".") && !Platform.isFolder(prefix + $0) }
      + Self.etcdFiles(in: prefix)
    let all = names.map { prefix + $0 }
    let traces = options.format == nil ? options.table.traces(among: all) : all
    guard !traces.isEmpty else {
      throw ReadingError(
        file: folder, kind: .unreadable(reason: "the directory contains no file in a known format"))
    }
    let known = Set(traces)
    let others = names.filter { !known.contains(prefix + $0) }
    if !others.isEmpty { omissions.append(.unrecognized(names: others, folder: folder)) }
    return traces
  }

  /// The segments of the write-ahead log and the snapshots, where etcd keeps them below its data directory.
  private static func etcdFiles(in prefix: String) -> [String] {
    ["wal", "snap"].flatMap { kind in
      ["", "member/"].filter { Platform.isFolder(prefix + $0 + "wal") }.map { "\($0)\(kind)/" }.flatMap {
        folder in
        Folder.names(in: prefix + folder).filter { $0.hasSuffix(".\(kind)") }.sorted().map { folder + $0 }
      }
    }
  }
}

extension InputFiles.Omission: CustomStringConvertible {
  public var description: String {
    switch self {
    case .unrecognized(let names, let folder):
      "\(ReadingError.escape(folder)): skipped files in no known format: \(names.map { ReadingError.escape($0) }.joined(separator: ", "))"
    case .namedTwice(let path): "\(ReadingError.escape(path)) was given twice; it is read only once"
    case .copy(let path, let original):
      "\(ReadingError.escape(path)) is a copy of \(ReadingError.escape(original)) and is skipped"
    }
  }
}
