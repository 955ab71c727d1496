/// Collects the message formats of a log that may concern Raft, and the server of each file.
struct LogSurvey {
  /// A new process logs its identity and initial state in its first lines.
  private static let firstLineCount = 40

  private(set) var shapes: [MessageForm] = []
  private(set) var lines = 0
  private(set) var linesOfOtherShape = 0
  private(set) var fileNames: [String] = []
  var owners = LineOwners()
  /// The reading that a guess would use, for logs whose servers `owners` cannot identify.
  private(set) var style = LogStyle.Survey()
  /// The number of lines that begin a test.
  private(set) var testCount = 0
  /// The index in `shapes` for each `MessageForm.name`.
  private var numbers: [String: Int] = [:]

  mutating func begin(file: String) { fileNames.append(file) }

  /// Counts a line that begins a test.
  mutating func noteTest() {
    lines += 1
    testCount += 1
    style.beginCluster()
  }

  mutating func noteOtherShape() {
    lines += 1
    linesOfOtherShape += 1
  }

  mutating func add(_ message: [UInt8], keys: KeyedLine?, messageKey: String?, line: Int) {
    lines += 1
    let pairs = keys?.raftPairs(except: messageKey) ?? []
    let isFirst = line <= Self.firstLineCount
    guard
      isFirst || RaftWords.mayShowState(message.span)
        || pairs.contains(where: { $0.key.lowercased().contains("term") })
    else { return }
    let file = fileNames.count - 1
    let pieces = MessageSplitter.pieces(of: Array(message.prefix(MessageForm.lengthMaximum)))
    owners.add(pieces, pairs, file: file)
    if file == 0 { style.add(pieces) }
    let name = MessageForm.name(pieces, pairs)
    var number = numbers[name]
    if number == nil {
      guard shapes.count < MessageForm.countMaximum, let text = String(validating: message, as: UTF8.self)
      else { return }
      number = shapes.count
      numbers[name] = shapes.count
      shapes.append(
        MessageForm(
          message.count > MessageForm.lengthMaximum ? pieces.cut : pieces, keys: pairs, file: file,
          line: line, text: text))
    }
    if let number { shapes[number].add(pieces, pairs, file: file, line: line) }
  }
}

extension [MessagePiece] {
  /// The pieces of a truncated message, ending in a wildcard for the remainder.
  fileprivate var cut: [MessagePiece] {
    var pieces = self
    if pieces.last == .list { return pieces }
    if pieces.last?.value != nil { pieces.removeLast() }
    return pieces + [.word("")]
  }
}
