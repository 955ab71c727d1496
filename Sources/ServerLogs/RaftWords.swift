/// Words that hardly any line on Raft is without, in whatever log.
package enum RaftWords {
  private static let words = ["raft", "leader", "election", "candidate", "vote"].map { Array($0.utf8) }

  /// The first lines of a log that have such a word, up to so many bytes; a log that cannot be read ends there.
  package static func lines(of log: LineReader, lengthMaximum: Int) -> [UInt8] {
    var found: [UInt8] = []
    while found.count < lengthMaximum, let line = try? log.next() {
      log.withBytes(of: line) { bytes in
        if occur(in: bytes) {
          found += bytes.withUnsafeBufferPointer { Array($0) }
          found.append(UInt8(ascii: "\n"))
        }
      }
    }
    return found
  }

  /// Whether one of the words is in the text, in capitals or not.
  package static func occur(in text: Span<UInt8>) -> Bool {
    for i in text.indices {
      let letter = text[i] | 0x20
      for word in words where letter == word[0] && has(word, text, at: i) { return true }
    }
    return false
  }

  private static func has(_ word: [UInt8], _ text: Span<UInt8>, at start: Int) -> Bool {
    guard start + word.count <= text.count else { return false }
    for i in 1..<word.count where text[start + i] | 0x20 != word[i] { return false }
    return true
  }
}
