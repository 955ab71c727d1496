/// The version with which a process announces itself.
package struct LoggedVersion: Sendable {
  /// The major, minor and patch number.
  package let numbers: [Int]
  package let line: ErrorGroup.Line

  package var text: String { numbers.map(String.init).joined(separator: ".") }

  /// Finds the first word of three numbers, which may begin with a v; an address has four.
  package init?(in message: some Collection<UInt8>, at line: ErrorGroup.Line) {
    let words = String(decoding: message, as: UTF8.self).split { !$0.isLetter && !$0.isNumber && $0 != "." }
    let candidates = words.lazy.map {
      $0.dropFirst($0.first == "v" ? 1 : 0).split(separator: ".").map { Int($0) }
    }
    guard let found = candidates.first(where: { $0.count == 3 && !$0.contains(nil) }) else { return nil }
    numbers = found.compactMap { $0 }
    self.line = line
  }
}
