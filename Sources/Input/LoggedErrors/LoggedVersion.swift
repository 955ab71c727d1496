import TraceEvents

/// The version with which a process announces itself.
package struct LoggedVersion: Sendable {
  /// The major, minor and patch number.
  package let numbers: [Int]
  package let line: ErrorGroup.Line

  package var text: String { numbers.map(String.init).joined(separator: ".") }

  /// Finds the first word of three numbers, which may begin with a v; an address has four.
  package init?(in message: some Collection<UInt8>, at line: ErrorGroup.Line) {
    let dot = UInt8(ascii: ".")
    let words = message.split { !$0.isLetter && !$0.isDigit && $0 != dot }
    let candidates = words.lazy.filter { $0.contains(dot) }.map { word in
      let numbers = word.dropFirst(word.first == UInt8(ascii: "v") ? 1 : 0).split(separator: dot)
      return numbers.map { Int(String(decoding: $0, as: UTF8.self)) }
    }
    guard let found = candidates.first(where: { $0.count == 3 && !$0.contains(nil) }) else { return nil }
    numbers = found.compactMap { $0 }
    self.line = line
  }
}
