/// A file that no longer grows, such as a compressed or rotated one.
final class FinishedFile: LiveSource {
  private let path: String
  private let source: ByteSource
  /// What identifies the file after it is renamed; nil for a member of an archive.
  private let original: (identity: Platform.Status.Identity, head: [UInt8])?

  init(path: String) throws(ReadingError) {
    self.path = path
    source = try ByteSource(path: path)
    original = (try? OpenFile(path)).map { ($0.identity, $0.head) }
  }

  func read() throws(ReadingError) -> LiveChunk {
    var bytes = [UInt8](repeating: 0, count: Self.chunkLength)
    let count = try source.read(into: &bytes, from: 0)
    return count == 0 ? .end : .bytes(Array(bytes[..<count]))
  }

  var presentNames: [String] {
    guard original != nil, !isOriginal(path) else { return [path] }
    return [Folder.paths(beside: path).first(where: isOriginal) ?? "\(path) (at the start)"]
  }

  /// A new file may reuse a deleted file's inode, so the content is compared too.
  private func isOriginal(_ candidate: String) -> Bool {
    guard let original, Platform.status(of: candidate)?.identity == original.identity else { return false }
    return (try? OpenFile(candidate))?.head.starts(with: original.head) == true
  }
}
