/// A line of an unknown log, split into its timestamp and the pieces of its message.
///
/// The keys of a JSON or logfmt line are appended to the message as `key=value`, so that all lines are read alike.
struct GuessedLine {
  let pieces: [MessagePiece]
  /// Whether the line has a time, or a counter in its place.
  private(set) var hasTimestamp = false
  private(set) var time: Timestamp?

  /// The longest line whose keys are read.
  private static let keyedLengthMaximum = 16 << 10

  init(_ line: Span<UInt8>) {
    var text = Self.withoutColours(line.extracting(first: Self.keyedLengthMaximum))
    if let keyed = Self.keys(of: text) {
      pieces = Self.pieces(of: keyed)
      time = keyed.time
      hasTimestamp = time != nil
    } else {
      if let timestamp = HeaderTemplate.timestamp(of: text) {
        (hasTimestamp, time) = (true, timestamp.time)
        text.removeSubrange(timestamp.range)
      }
      pieces = Self.pieces(of: text)
    }
  }

  private static func withoutColours(_ line: Span<UInt8>) -> [UInt8] {
    var text = line.copied
    var start = 0
    while let escape = text[start...].firstIndex(of: .escape) {
      text.removeSubrange(escape..<text.endOfColour(from: escape))
      start = escape
    }
    return text
  }

  private static func keys(of text: [UInt8]) -> KeyedLine? {
    if text.first == UInt8(ascii: "{") { return KeyedLine(json: text.span) }
    return KeyedLine(logfmt: text)
  }

  private static func pieces(of message: [UInt8]) -> [MessagePiece] {
    let text = message.drop { $0 == UInt8(ascii: " ") }.prefix(MessageForm.lengthMaximum)
    // A number at the limit may be incomplete.
    let isCut = text.endIndex < message.endIndex
    return MessageSplitter.pieces(of: Array(text)).dropLast(isCut ? 1 : 0)
  }

  private static func pieces(of line: KeyedLine) -> [MessagePiece] {
    let messageKey = line.messageKey
    var pieces = messageKey.flatMap(line.value).map(Self.pieces) ?? []
    for (key, value) in line.raftPairs(except: messageKey) {
      let word = value.value ?? ""
      // A false flag denies the message only if it is the answer to a vote request.
      if word == "false", !key.lowercased().contains("grant") { continue }
      if word.count > 1, Role(word: word) != nil {
        let isFormer = Phrase(text: key).has(["from", "old", "prev", "previous"])
        if !isFormer { pieces.append(.text(", role=\(word)")) }
      } else if word == "true" || word == "false" {
        pieces.append(.text(", \(key)=\(word)"))
      } else {
        pieces += [.text(", \(key)="), CommandText.labels.contains(key) ? .command(word) : value]
      }
    }
    return pieces
  }
}
