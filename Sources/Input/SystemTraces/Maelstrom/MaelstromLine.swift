import TraceEvents
import TraceIO
import TraceReading

/// One message of Maelstrom's protocol: an object with `src`, `dest` and `body`, possibly after a log prefix.
struct MaelstromLine {
  enum Direction {
    case sent
    case received
  }

  /// Nil if the line does not say whether the message is leaving or arriving.
  let direction: Direction?
  let source: String
  let destination: String
  private let typeName: String
  /// The fields of the body, with what their names mean outside it.
  private let body: [(key: FieldKey, value: PrintedValue)]

  /// Nil unless the line holds such a message.
  init?(_ bytes: [UInt8], _ parser: RecordParser) {
    guard let (start, envelope) = Self.object(in: bytes), let source = envelope[named: "src"],
      let destination = envelope[named: "dest"], let body = envelope[named: "body"]?.members,
      let type = body[named: "type"]
    else { return nil }
    self.source = source.text
    self.destination = destination.text
    self.body = body.map { (parser.key($0.name ?? ""), $0.value) }
    typeName = type.text
    let prefix = String(decoding: bytes[..<start], as: UTF8.self).lowercased().split { !$0.isLetter }
    direction = prefix.reversed().lazy.compactMap { Self.directions[String($0)] }.first
  }

  /// The first object of a line, and its offset.
  private static func object(in bytes: [UInt8]) -> (start: Int, members: [PrintedValue.Item])? {
    guard let start = bytes.span.offset(of: "{"), let end = bytes.span.endOfBrackets(at: start) else {
      return nil
    }
    return (start, PrintedValue(bytes[start..<end]).members ?? [])
  }

  /// Whether a line has `src` or `dest` and an opening brace, but no complete object.
  static func isDamaged(_ bytes: [UInt8]) -> Bool {
    let words = Set(bytes.span.decoded.split { !$0.isLetter && $0 != "_" })
    return (words.contains("src") || words.contains("dest")) && bytes.span.offset(of: "{") != nil
      && object(in: bytes) == nil
  }

  private static let directions: [String: Direction] = [
    "send": .sent, "sent": .sent, "sending": .sent, "recv": .received, "receive": .received,
    "received": .received,
  ]

  /// The field of the body with the best name for a meaning.
  subscript(meaning: FieldMeaning) -> PrintedValue? {
    body.filter { $0.key.meaning == meaning }.min { $0.key.sense?.rank ?? 0 < $1.key.sense?.rank ?? 0 }?.value
  }

  var isInit: Bool { typeName == "init" }
  var nodeIDs: [String]? { body.first { $0.key.name == "node_ids" }?.value.items?.map(\.value.text) }
  var replyTo: PrintedValue? { self[.replyTo].flatMap { $0.isNothing ? nil : $0 } }
  var leaderCommit: Int? { (self[.leaderCommit] ?? self[.commitIndex])?.number }
  var entries: [PrintedEntry]? {
    let list = body.first { $0.key.sense?.namesEntries == true }?.value ?? self[.log]
    return list.flatMap(PrintedList.init)?.entries()
  }

  /// The type of a Raft message; nil for any other message.
  var type: MessageType? {
    guard self[.term]?.number != nil, let type = Lexicon.messageType(in: typeName, isReply: replyTo != nil)
    else { return nil }
    return self[.isPreVote]?.boolean == true ? type.asPreVote : type
  }
}

extension [PrintedValue.Item] {
  fileprivate subscript(named name: String) -> PrintedValue? {
    first { $0.key?.elementsEqual(name.utf8) == true }?.value
  }
}
