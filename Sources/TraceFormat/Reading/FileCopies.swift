/// Finds files that are copies of others, as a browser or a mail program makes them: `n1 (1).log`.
struct FileCopies {
  private var pathsByLength: [Int: [String]] = [:]

  /// The earlier file with the same bytes; nil if there is none, or if the path is not a regular file.
  mutating func original(of path: String) -> String? {
    guard let status = Platform.status(of: path), status.kind == .regular, status.length > 0 else {
      return nil
    }
    if let known = pathsByLength[status.length]?.first(where: { Self.areEqual($0, path) }) { return known }
    pathsByLength[status.length, default: []].append(path)
    return nil
  }

  private static func areEqual(_ a: String, _ b: String) -> Bool {
    guard let first = try? Platform.openForReading(a) else { return false }
    defer { try? Platform.close(first) }
    guard let second = try? Platform.openForReading(b) else { return false }
    defer { try? Platform.close(second) }
    var (own, other) = ([UInt8](repeating: 0, count: 1 << 16), [UInt8](repeating: 0, count: 1 << 16))
    while true {
      guard let count = try? Platform.read(first, into: &own),
        (try? Platform.read(second, into: &other)) == count,
        own[..<count] == other[..<count]
      else { return false }
      if count == 0 { return true }
    }
  }
}
