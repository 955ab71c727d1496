import RaftTraceChecker
import TraceFormat

/// Bytes from the fuzzer, which are passed to the parser that their beginning suggests.
///
/// A line `==== next file` separates files. The first file may be a mapping, through which the others are read.
struct FuzzInput {
  static let separator = Array("==== next file\n".utf8)
  private static let fileCountMaximum = 4

  private let files: [[UInt8]]
  /// Selects the options, so that the input needs no header and can be given to `raft-trace` as it is.
  private let length: Int

  init(_ bytes: [UInt8]) {
    files = bytes.split(separator: Self.separator, maxSplits: Self.fileCountMaximum - 1).map(Array.init)
    length = bytes.count
  }

  /// Reads the input; an error is a correct result, and is only described.
  func read() {
    guard let first = files.first else { return }
    do {
      if first.starts(with: "POST ".utf8) {
        try readRequest(head: first, body: files.dropFirst().first ?? [])
      } else if first.starts(with: "mapping:".utf8) || first.starts(with: "states:".utf8) {
        try check(files.dropFirst(), table: table(with: first))
      } else {
        if length.isMultiple(of: 7) { try draftMapping() }
        try check(files[...], table: FormatTable())
      }
    } catch {
      _ = "\(error)"
    }
  }

  private func readRequest(head: [UInt8], body: [UInt8]) throws {
    _ = try HTTPRequest(head: head[...]).bodyLength()
    try FormFields(parsing: String(decoding: body, as: UTF8.self)).finish()
  }

  private func table(with mapping: [UInt8]) throws -> FormatTable {
    switch try MappingFile(yaml: mapping, file: "mapping.yaml") {
    case .log(let mapping): FormatTable(mappings: [mapping])
    case .states(let mapping): FormatTable(states: mapping)
    }
  }

  private func draftMapping() throws {
    _ = try MappingDraft(fileCount: files.count) { [files] in
      LineReader(ByteSource(bytes: files[$0], name: "n\($0 + 1).log"))
    }
  }

  private func check(_ files: ArraySlice<[UInt8]>, table: FormatTable) throws {
    guard !files.isEmpty else { return }
    var options = ReadingOptions(table: table, skipsBadLines: !length.isMultiple(of: 4))
    options.assumesWholeLogs = length.isMultiple(of: 3)
    // Archives and folders are opened by their paths.
    let stored = files.enumerated().map { StoredFile("n\($0 + 1).log", $1) }
    guard let folder = try? ScratchFolder(stored) else { fatalError("cannot write to the temporary folder") }
    defer { withExtendedLifetime(folder) {} }
    let paths = length.isMultiple(of: 5) ? [folder.path] : stored.map { "\(folder.path)/\($0.path)" }
    let result = try TraceChecker.check(paths: paths, options: CheckOptions(reading: options))
    _ = (result.violations, result.servers, result.readErrors.map(\.description))
  }
}
