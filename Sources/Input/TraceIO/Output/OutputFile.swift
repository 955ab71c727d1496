/// The one way in which raft-trace writes a file: completely or not at all, and never over a protected file.
///
/// The bytes go to a temporary file in the same folder, which `commit` renames. After an error, a signal or a full disk, the
/// temporary file is removed and the old file is intact. Standard output, devices and pipes are written directly.
package final class OutputFile {
  private let name: String
  private let descriptor: CInt
  private var ownsDescriptor = false
  /// The temporary file and the path that it replaces; nil if the output is written directly.
  private var staging: (file: TemporaryFile, target: String)?
  /// The checksum of a file that is written in parts; it omits bytes once a part has had the stamp.
  private var checksum = Checksum()

  /// Starts the output; `-` is standard output.
  package init(_ path: String, protecting inputs: ProtectedFiles) throws(OutputError) {
    try inputs.requireUnprotected(path)
    name = path == "-" ? "standard output" : path
    let existing = Platform.status(of: path)
    if let stream = Self.standardStream(path, existing) {
      descriptor = stream
      return
    }
    do throws(Platform.Failure) {
      if let existing, existing.kind != .regular || path.hasPrefix("/dev/fd/") {
        descriptor = try Platform.openForWriting(path)
      } else {
        if existing != nil { try Platform.requireWritable(path) }
        let target = Self.followingLinks(path)
        let file = TemporaryFile(in: Self.folder(of: target))
        descriptor = try Platform.create(file.path, like: existing)
        staging = (file, target)
      }
      ownsDescriptor = true
    } catch {
      throw OutputError(error, path: path)
    }
  }

  deinit { if ownsDescriptor { try? Platform.close(descriptor) } }

  /// Whether the bytes reach their reader as they are written, so that they cannot be taken back.
  package var isStream: Bool { staging == nil }

  /// Writes the next part of a trace.
  ///
  /// A stream gets no checksum, because its header has left before the checksum is known.
  package func write(_ bytes: consuming [UInt8]) throws(OutputError) {
    guard !isStream else { return try writeUnchanged(bytes) }
    let lacksStamp = checksum.omitted.isEmpty
    if lacksStamp, let offset = OutputStamp.reserve(inTrace: &bytes, isFirst: checksum.length == 0) {
      let start = checksum.length + offset
      checksum.omitted = start..<start + Checksum.digitCount
    }
    checksum.add(bytes)
    try writeUnchanged(bytes)
  }

  private func writeUnchanged(_ bytes: [UInt8]) throws(OutputError) {
    try perform { () throws(Platform.Failure) in try Platform.write(bytes, to: descriptor) }
  }

  /// Ends the writing and reports delayed errors, such as a full disk, without replacing the old file yet.
  package func close() throws(OutputError) {
    guard ownsDescriptor else { return }
    try perform { () throws(Platform.Failure) in
      if !checksum.omitted.isEmpty {
        try Platform.seek(descriptor, to: checksum.omitted.lowerBound)
        try Platform.write(checksum.digits, to: descriptor)
      }
      if staging != nil { try Platform.synchronize(descriptor) }
      ownsDescriptor = false
      try Platform.close(descriptor)
    }
  }

  /// Replaces the old file with what was written.
  package func commit() throws(OutputError) {
    try close()
    guard let staging else { return }
    try perform { () throws(Platform.Failure) in try Platform.move(staging.file.path, to: staging.target) }
  }

  /// Writes whole files, each with its stamp.
  ///
  /// No old file is replaced before all new ones are on disk.
  package static func write(
    _ files: [(path: String, bytes: [UInt8])], protecting inputs: ProtectedFiles
  ) throws(OutputError) {
    var outputs: [OutputFile] = []
    for (path, bytes) in files {
      let output = try OutputFile(path, protecting: inputs)
      try output.writeUnchanged(OutputStamp.added(to: bytes))
      try output.close()
      outputs.append(output)
    }
    for output in outputs { try output.commit() }
  }

  private func perform(_ call: () throws(Platform.Failure) -> Void) throws(OutputError) {
    do { try call() } catch { throw OutputError(error, path: name) }
  }

  /// Whether a path names a descriptor that the shell has already opened, so that writing to it replaces no file.
  package static func isRedirection(_ path: String) -> Bool {
    path.hasPrefix("/dev/fd/") || standardStream(path, Platform.status(of: path)) != nil
  }

  /// The descriptor for `-` and for paths such as `/dev/stdout`, which may be redirected to a file that must be appended to.
  static func standardStream(_ path: String, _ status: Platform.Status?) -> CInt? {
    if path == "-" { return Platform.standardOutput }
    guard let status, path.hasPrefix("/dev/") || path.hasPrefix("/proc/") else { return nil }
    return [Platform.standardOutput, Platform.standardError].first {
      Platform.status(of: $0)?.identity == status.identity
    }
  }

  /// The file that a symbolic link leads to, so that the link survives the rename.
  private static func followingLinks(_ path: String) -> String {
    var path = path
    // Linux follows at most 40 links too; the limit ends a cycle.
    for _ in 0..<40 {
      guard let target = Platform.linkTarget(of: path) else { break }
      path = target.hasPrefix("/") ? target : folder(of: path) + target
    }
    return path
  }

  /// The path up to and including its last slash.
  static func folder(of path: String) -> String {
    path.utf8.lastIndex(of: UInt8(ascii: "/")).map { String(decoding: path.utf8[...$0], as: UTF8.self) } ?? ""
  }
}
