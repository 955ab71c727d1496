extension NameTable {
  /// The name as text; invalid UTF-8, which JSON cannot hold, becomes `\xNN` so that names stay distinct.
  func legible(_ number: UInt32) -> String {
    withBytes(of: number) { Self.legible($0) }
  }

  static func legible(_ name: ArraySlice<UInt8>) -> String {
    var rest = name
    var text = ""
    while let invalid = UTF8Sequence.firstInvalid(rest.span) {
      let next = rest.startIndex + invalid + 1
      text += String(decoding: rest[..<(next - 1)], as: UTF8.self) + #"\x"#
      text += String(rest[next - 1], radix: 16)
      rest = rest[next...]
    }
    return text + String(decoding: rest, as: UTF8.self)
  }
}

extension TraceSymbols {
  /// The server's identity as valid UTF-8.
  func legibleName(_ server: ServerID) -> String { serverNames.legible(server.rawValue) }

  /// The position in the form of `describe`, as valid UTF-8.
  func legibleDescription(_ position: SourcePosition, isLocated: Bool = true) -> String {
    let position = isLocated ? located(position) : position
    let state = position.state > 0 ? "#\(position.state)" : ""
    return "\(fileNames.legible(position.file.rawValue)):\(position.line)\(state)"
  }

  /// Sorts servers by name, because their numbers depend on what else was read.
  func sortedByName(_ servers: [ServerID]) -> [ServerID] {
    let names = serverNames
    return servers.sorted { a, b in
      names.withBytes(of: a.rawValue) { a in
        names.withBytes(of: b.rawValue) { b in a.lexicographicallyPrecedes(b) }
      }
    }
  }
}
