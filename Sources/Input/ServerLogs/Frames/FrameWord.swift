import TraceEvents
import TraceIO

/// A word at the start of a line of text, where a logger writes its frame.
struct FrameWord {
  private static let countMaximum = 40

  let range: Range<Int>
  /// The timestamp that the word is, or holds in brackets; it may contain spaces.
  let time: Timestamp?
  /// Whether the word looks like part of a logger's frame, so that a message may begin after it.
  ///
  /// A plain word continues a sentence: "Server 2 became leader at term 3" is not etcd's "2 became leader at term 3".
  let isPartOfFrame: Bool

  /// Splits the start of a line at blanks, and after `]`, `|` and `>`.
  static func all(in line: [UInt8]) -> [FrameWord] {
    var words: [FrameWord] = []
    var start = 0
    while words.count < countMaximum {
      while start < line.count, line[start] <= UInt8(ascii: " ") { start += 1 }
      guard start < line.count else { break }
      let time = timestamp(in: line, at: start)
      var end = time?.end ?? start
      while end < line.count, line[end] > UInt8(ascii: " ") {
        end += 1
        if "]|>".utf8.contains(line[end - 1]) { break }
      }
      let endsColumn =
        end + 1 < line.count && (line[end] == UInt8(ascii: "\t") || line[end + 1] == UInt8(ascii: " "))
      let isPartOfFrame = time != nil || endsColumn || looksLikeFrame(line[start..<end])
      words.append(FrameWord(range: start..<end, time: time, isPartOfFrame: isPartOfFrame))
      start = end
    }
    return words
  }

  /// The word without the punctuation around it.
  func core(in line: [UInt8]) -> String {
    var word = line[range].drop { !LineEnvelope.isPartOfWord($0) }
    while let last = word.last, !LineEnvelope.isPartOfWord(last) { word.removeLast() }
    return String(decoding: word, as: UTF8.self)
  }

  /// A timestamp at the start of a word, after a bracket, or after glog's letter for the level.
  private static func timestamp(in line: [UInt8], at start: Int) -> Timestamp? {
    if let time = Timestamp.read(line.span, at: start) {
      // A bare number is a time only at the start of a line, and the ID of a server may begin with digits.
      let isNumber = line.span.endOfDigits(from: start) == time.end
      let continues = time.end < line.count && LineEnvelope.isPartOfWord(line[time.end])
      return isNumber && start > 0 || continues ? nil : time
    }
    return "[(<IWEFD".utf8.contains(line[start]) ? Timestamp.read(line.span, at: start + 1) : nil
  }

  private static func looksLikeFrame(_ word: ArraySlice<UInt8>) -> Bool {
    guard !word.contains(UInt8(ascii: "'")) else { return false }
    guard word.allSatisfy(\.isLetter) else { return true }
    let text = String(decoding: word, as: UTF8.self).lowercased()
    return word.count == 1 && word[word.startIndex] < UInt8(ascii: "a") || LogLevel(named: word.span) != nil
      || text.hasPrefix("raft") || text.hasSuffix("raft")
  }
}
