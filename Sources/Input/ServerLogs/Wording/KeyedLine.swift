import TraceEvents
import TraceIO

/// A structured line, split into keys and values.
struct KeyedLine {
  private static let messageKeys = [
    "msg", "message", "@message", "M", "@m", "MESSAGE", "short_message", "text", "event", "body",
    "fields.message", "log",
  ]
  static let timeKeys = [
    "ts", "time", "timestamp", "@timestamp", "t", "T", "@t", "datetime", "date", "asctime", "created",
    "timeMillis",
  ]

  /// The values as a mapping's templates see them: strings are decoded and everything else is verbatim.
  ///
  /// A nested key is listed by its path, such as `raft.term`. The enclosing object is listed too.
  private(set) var pairs: [(key: String, value: [UInt8])] = []

  init(pairs: [(key: String, value: [UInt8])]) { self.pairs = pairs }

  /// The fields of a record, without those that its message quotes; a command has one spelling.
  init(_ record: PrintedRecord) {
    for field in record.fields where !field.isWrapper && !record.objects[field.object].isQuoted {
      let isStructured = field.meaning == .command && !field.value.isQuoted
      let text =
        isStructured ? Array((field.value.commandText ?? "").utf8) : Array(field.value.unwrapped.decoded)
      pairs.append((field.key.path, text))
    }
  }

  /// Nil if the line is not one object.
  init?(object line: Span<UInt8>) {
    guard let members = PrintedValue(line.copied[...]).members else { return nil }
    add(members, path: "", depth: 0)
  }

  /// Nil unless the line consists only of two or more `key=value` pairs.
  init?(logfmt line: [UInt8]) {
    guard let items = PrintedValue(line[...]).assignments, items.count > 1,
      items.allSatisfy({ $0.key != nil })
    else { return nil }
    pairs = items.map { ($0.name ?? "", Array($0.value.decoded)) }
  }

  private mutating func add(_ members: [PrintedValue.Item], path: String, depth: Int) {
    for member in members {
      let name = path + (member.name ?? "")
      pairs.append((name, Array(member.value.decoded)))
      guard depth < Span<UInt8>.bracketDepthMaximum, let inner = member.value.members else { continue }
      add(inner, path: name + ".", depth: depth + 1)
    }
  }

  func value(of key: String) -> [UInt8]? { pairs.first { $0.key == key }?.value }

  /// The key that holds the message, if the line has one of the usual ones.
  var messageKey: String? { Self.messageKeys.first { value(of: $0) != nil } }
}
