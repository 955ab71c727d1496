import TraceFormat

/// Files that can be read twice: what comes from standard input or a pipe is first copied to a temporary file.
final class RereadableFiles {
  /// The name of each file in a report.
  let names: [String]
  /// The descriptors of the copies, by the number of the file.
  private var copies: [Int: CInt] = [:]

  init(_ paths: [String]) throws {
    names = paths.map(InputPath.name(of:))
    for (number, path) in paths.enumerated() where InputPath.isPipe(path) {
      try copy(path, as: number)
    }
  }

  deinit { for descriptor in copies.values { try? Platform.close(descriptor) } }

  /// Opens a file at its start.
  ///
  /// An earlier source of the same file must not be read any more.
  func source(_ file: Int) throws(ReadingError) -> ByteSource {
    guard let copy = copies[file] else { return try ByteSource(path: names[file]) }
    do {
      return ByteSource(
        descriptor: try Platform.rewoundCopy(of: copy), name: names[file], closesDescriptor: true)
    } catch {
      throw ReadingError(error, file: names[file])
    }
  }

  func sources() throws(ReadingError) -> [ByteSource] {
    try names.indices.map { (file) throws(ReadingError) in try source(file) }
  }

  /// Copies all bytes to a file without a name, which disappears with the process.
  private func copy(_ path: String, as number: Int) throws {
    let folder = Platform.environment("TMPDIR") ?? "/tmp"
    func writing<Result>(_ call: () throws(Platform.Failure) -> Result) throws -> Result {
      do { return try call() } catch { throw OutputError(error, path: folder) }
    }
    let source = try InputPath.open(path)
    let target = try writing { () throws(Platform.Failure) in try Platform.createUnnamed(in: folder) }
    copies[number] = target
    var buffer = [UInt8](repeating: 0, count: 1 << 20)
    while true {
      let count = try source.read(into: &buffer, from: 0)
      if count == 0 { return }
      try writing { () throws(Platform.Failure) in try Platform.write(Array(buffer[..<count]), to: target) }
    }
  }
}
