/// A message format, also called a shape: the messages of a log that differ only in their values.
///
/// A value's position, or `place`, is its index in `pieces`; the values of `keys` are numbered after those.
struct MessageForm {
  /// The first few distinct values at one position in one file.
  struct Values: Hashable {
    private static let countMaximum = 4

    private(set) var some: [String] = []
    private(set) var areMore = false

    /// The value, if there was exactly one.
    var only: String? { some.count == 1 && !areMore ? some[0] : nil }

    mutating func add(_ value: String) {
      if some.contains(value) { return }
      if some.count < Self.countMaximum { some.append(value) } else { areMore = true }
    }
  }

  /// The maximum number of distinct shapes that are kept for a log.
  static let countMaximum = 20_000
  /// The number of bytes of a message that are examined.
  static let lengthMaximum = 400
  /// The maximum number of values tracked per message.
  static let valueCountMaximum = 12

  /// The pieces of the first such message.
  let pieces: [MessagePiece]
  /// The keys that may concern Raft, with their first values.
  let keys: [KeyedPiece]
  let file: Int
  let line: Int
  /// The first such line's message.
  let text: String
  var count = 0
  /// The values seen, keyed by file and then by position.
  private(set) var values: [Int: [Int: Values]] = [:]
  /// The number of the first such line in each file.
  private(set) var firstLines: [Int: Int] = [:]

  init(_ pieces: [MessagePiece], keys: [KeyedPiece], file: Int, line: Int, text: String) {
    self.pieces = pieces
    self.keys = keys
    self.file = file
    self.line = line
    self.text = text
  }

  /// The shape of a single message.
  init(_ pieces: [MessagePiece]) {
    self.init(pieces, keys: [], file: 0, line: 0, text: "")
    add(pieces, [], file: 0, line: 0)
  }

  mutating func add(_ pieces: [MessagePiece], _ keys: [KeyedPiece], file: Int, line: Int) {
    count += 1
    if firstLines[file] == nil { firstLines[file] = line }
    var followed = 0
    for (place, piece) in (pieces + keys.map(\.value)).enumerated() {
      guard let value = piece.value, followed < Self.valueCountMaximum else { continue }
      followed += 1
      values[file, default: [:]][place, default: Values()].add(value)
    }
  }

  /// Whether two numbers are the old and the new value of a change: `4 -> 5`, `from 4 to 5`.
  func isChange(from first: Int, to second: Int) -> Bool {
    guard second == first + 2, second < pieces.count, pieces[first].isNumber, pieces[second].isNumber,
      case .text(let text) = pieces[first + 1]
    else { return false }
    if text == " to ", first > 0, case .text(let before) = pieces[first - 1] {
      return before.hasSuffix("from ")
    }
    return ["->", "=>", "-->", "~>", "\u{2192}"].contains(text.filter { $0 != " " })
  }

  /// Whether a number is negative, and so not a term, an index or a server: `commitIndex=-1`, but not the 2 in `1-2`.
  func isNegative(_ place: Int) -> Bool {
    guard place > 0, place < pieces.count, pieces[place].isNumber, case .text(let text) = pieces[place - 1],
      text.hasSuffix("-")
    else { return false }
    let before = text.utf8.dropLast().last
    return before.map { !$0.isWordByte && $0 != UInt8(ascii: "-") } ?? (place == 1)
  }

  /// A string that identifies the shape, regardless of its values.
  static func name(_ pieces: [MessagePiece], _ keys: [KeyedPiece]) -> String {
    var name = ""
    for piece in pieces {
      switch piece {
      case .text(let text): name += text
      case .number: name += "\u{0}n"
      case .word: name += "\u{0}w"
      case .command: name += "\u{0}c"
      case .list: name += "\u{0}l"
      }
    }
    for (key, value) in keys { name += "\u{1}\(key)\(value.isNumber ? "n" : "w")" }
    return name
  }
}
