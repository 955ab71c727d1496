/// The file at a path, followed through rotations by renaming and by truncation.
final class GrowingFile: LiveSource {
  private typealias Identity = Platform.Status.Identity

  private let path: String
  private var file: OpenFile
  /// How far the current file has been read.
  private var mark = OpenFile.Mark()
  /// Whether only zeros were read so far: a writer that keeps its offset leaves a hole in a truncated file.
  private var isInHole = true
  /// After a truncation, the copy from which the rest of the old content is read.
  private var copy: OpenFile?
  /// The rotated files that existed before `file` was opened.
  private var olderFiles: Set<Identity>
  /// Where each earlier file ended, oldest first, and its identity if it still existed then.
  private var earlier: [(identity: Identity?, end: OpenFile.Mark)] = []
  private var rotationCount = 0

  /// The number of earlier files whose present names are looked up.
  private static let earlierMaximum = 64

  init(path: String) throws(ReadingError) {
    self.path = path
    olderFiles = Set(Self.rotatedFiles(of: path).map(\.identity))
    file = try OpenFile(path)
  }

  func read() throws(ReadingError) -> LiveChunk {
    // The writer has left the old file once it writes to the new one, so check this before the last read.
    let status = Platform.status(of: path)
    let isReplaced = status.map { $0.identity != file.identity && $0.length > 0 } ?? false
    guard let bytes = try (copy ?? file).bytes(after: mark, count: Self.chunkLength) else {
      // The file was truncated. Read the rest from a copy if there is one, as logrotate's copytruncate makes.
      copy = copy == nil ? findCopy() : nil
      return copy == nil ? rotate(.truncated, from: nil) : .bytes([])
    }
    mark.advance(past: bytes)
    if !bytes.isEmpty { return .bytes(withoutHole(bytes)) }
    if let copy = copy.take() { return rotate(.truncated, from: copy.identity) }
    return isReplaced ? try openSuccessor() : .nothingYet
  }

  var presentNames: [String] {
    guard rotationCount > 0 else { return [path] }
    return earlierPaths.enumerated().map { $1 ?? "\(path) (before rotation \($0 + 1))" } + [path]
  }

  /// The present path of each earlier file, oldest first; nil if it was deleted or compressed.
  private var earlierPaths: [String?] {
    let files = Self.rotatedFiles(of: path)
    let recent = earlier.map { identity, end in
      // A new file may reuse a deleted file's inode.
      files.first { $0.identity == identity && (try? OpenFile($0.path))?.has(end) == true }?.path
    }
    return Array(repeating: nil, count: rotationCount - recent.count) + recent
  }

  func hasRead(_ other: OpenFile) -> Bool {
    // A new file may reuse a deleted file's inode.
    other.identity == file.identity
      || earlier.contains { $0.identity == other.identity && $0.end.offset > 0 && other.has($0.end) }
  }

  func mayBeCopied(to other: OpenFile) -> Bool {
    guard Self.isRotated(other.path, from: path) else { return false }
    let head = other.head
    return ([mark] + earlier.map(\.end)).contains {
      $0.head.starts(with: head) || $0.offset > 0 && other.has($0)
    }
  }

  private func openSuccessor() throws(ReadingError) -> LiveChunk {
    guard Platform.status(of: path) != nil else { return .nothingYet }
    let old = file.identity
    file = try OpenFile(path)
    let added = Set(Self.rotatedFiles(of: path).map(\.identity)).subtracting(olderFiles)
    return rotate(added == [old] ? .renamed : .replaced, from: old)
  }

  private func rotate(_ rotation: Rotation, from identity: Identity?) -> LiveChunk {
    earlier = earlier.suffix(Self.earlierMaximum - 1) + [(identity, mark)]
    rotationCount += 1
    olderFiles = Set(Self.rotatedFiles(of: path).map(\.identity)).subtracting([file.identity])
    mark = OpenFile.Mark()
    isInHole = true
    return .rotation(rotation)
  }

  private func findCopy() -> OpenFile? {
    Self.rotatedFiles(of: path).lazy.compactMap { try? OpenFile($0.path) }.first { $0.has(self.mark) }
  }

  private func withoutHole(_ bytes: [UInt8]) -> [UInt8] {
    guard isInHole else { return bytes }
    let rest = bytes.drop { $0 == 0 }
    isInHole = rest.isEmpty
    return Array(rest)
  }

  /// Whether a path names a file that rotation made of a log, such as `n1.log.1` or `n1.log.old`.
  private static func isRotated(_ path: String, from log: String) -> Bool {
    let suffix = path.hasPrefix(log) ? path.dropFirst(log.count) : ""
    return path != log && (RotatedName(path).log == log || suffix.first.map(".-_~".contains) == true)
  }

  /// The uncompressed files that rotation made of a log.
  private static func rotatedFiles(of log: String) -> [(path: String, identity: Identity)] {
    Folder.paths(beside: log).compactMap { path in
      guard isRotated(path, from: log), ![".gz", ".zst", ".xz", ".bz2"].contains(where: path.hasSuffix),
        let status = Platform.status(of: path), status.kind == .regular
      else { return nil }
      return (path, status.identity)
    }
  }
}
