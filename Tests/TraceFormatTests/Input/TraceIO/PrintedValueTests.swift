import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("One grammar reads what each language prints")
struct PrintedValueTests {
  indirect enum Tree: Equatable {
    case number(Int)
    case text(String)
    case nothing
    case list([Tree])
    case object([String], [Tree])
  }

  /// How a language prints a value.
  struct Notation: Sendable, CustomTestStringConvertible {
    let testDescription: String
    var quote = "\""
    var nothing = "null"
    var key: @Sendable (String) -> String
    var separator = ", "
    var object = (open: "{", close: "}")
    var isPretty = false

    func text(of tree: Tree, indent: String = "") -> String {
      let inner = indent + "    "
      func enclose(_ parts: [String], _ open: String, _ close: String) -> String {
        guard isPretty, !parts.isEmpty else { return open + parts.joined(separator: separator) + close }
        return open + "\n" + parts.map { inner + $0 + ",\n" }.joined() + indent + close
      }
      switch tree {
      case .number(let number): return "\(number)"
      case .nothing: return nothing
      case .text(let text):
        guard !quote.isEmpty else { return text }
        return quote + text.replacing("\\", with: "\\\\").replacing(quote, with: "\\" + quote) + quote
      case .list(let items): return enclose(items.map { text(of: $0, indent: inner) }, "[", "]")
      case .object(let keys, let values):
        return enclose(
          zip(keys, values).map { key($0) + text(of: $1, indent: inner) }, object.open, object.close)
      }
    }
  }

  private static let notations = [
    Notation(testDescription: "JSON", key: { "\"\($0)\":" }, separator: ","),
    Notation(testDescription: "Go", quote: "", nothing: "<nil>", key: { "\($0):" }, separator: " "),
    Notation(
      testDescription: "Go with types", nothing: "nil", key: { "\($0):" }, object: ("&raft.Node{", "}")),
    Notation(testDescription: "Rust", nothing: "None", key: { "\($0): " }, object: ("Node { ", " }")),
    Notation(
      testDescription: "Rust, pretty", nothing: "None", key: { "\($0): " }, object: ("Node {", "}"),
      isPretty: true),
    Notation(testDescription: "Java record", quote: "", key: { "\($0)=" }, object: ("Node[", "]")),
    Notation(testDescription: "Java class", quote: "'", key: { "\($0)=" }, object: ("Node{", "}")),
    Notation(testDescription: "Python dictionary", quote: "'", nothing: "None", key: { "'\($0)': " }),
    Notation(
      testDescription: "Python dataclass", quote: "'", nothing: "None", key: { "\($0)=" },
      object: ("Node(", ")")),
    Notation(testDescription: "Node", quote: "'", key: { "\($0): " }, object: ("{ ", " }")),
    Notation(testDescription: "Ruby", nothing: "nil", key: { ":\($0)=>" }),
    Notation(testDescription: "EDN", nothing: "nil", key: { ":\($0) " }, separator: " "),
  ]

  private func tree(_ random: inout SeededRandom, depth: Int, isQuoted: Bool) -> Tree {
    let words = ["x", "Bob's", "é"]
    let texts = words + ["a, b", "}{", "]", "k: v", "k=v", "say \"no\"", "back\\slash", " spaced "]
    switch Int.random(in: (depth == 0 ? 4 : 0)..<(depth < 4 ? 5 : 3), using: &random) {
    case 0: return .number(Int.random(in: -1...2000, using: &random))
    case 1: return .text(random.element(of: isQuoted ? texts : words))
    case 2: return .nothing
    case 3:
      return .list(
        (0..<Int.random(in: 0...3, using: &random)).map { _ in
          tree(&random, depth: depth + 1, isQuoted: isQuoted)
        })
    default:
      let keys = Array(
        ["term", "votedFor", "log", "commit_index", "Id"].shuffled(using: &random).prefix(
          Int.random(in: 1...4, using: &random)))
      return .object(keys, keys.map { _ in tree(&random, depth: depth + 1, isQuoted: isQuoted) })
    }
  }

  private func parsed(_ value: PrintedValue) -> Tree {
    if let members = value.members {
      return .object(members.map { $0.name ?? "" }, members.map { parsed($0.value) })
    }
    if let items = value.items { return .list(items.map { parsed($0.value) }) }
    return value.isNothing ? .nothing : value.number.map(Tree.number) ?? .text(value.text)
  }

  @Test(arguments: notations)
  func `A printed value is read back`(notation: Notation) {
    for seed in TestScale.seeds(quick: 100, full: 3000) {
      var random = SeededRandom(seed: seed)
      let original = tree(&random, depth: 0, isQuoted: !notation.quote.isEmpty)
      let text = notation.text(of: original)
      #expect(parsed(PrintedValue(text: text)) == original, "seed \(seed): \(text)")
    }
  }

  @Test func `A line of logfmt is read back`() {
    let notation = Notation(testDescription: "logfmt", key: { "\($0)=" }, separator: " ")
    for seed in TestScale.seeds(quick: 100, full: 3000) {
      var random = SeededRandom(seed: seed)
      let original = tree(&random, depth: 0, isQuoted: true)
      let line = String(notation.text(of: original).dropFirst().dropLast()) + " synced"
      let items = PrintedValue(text: line).assignments ?? []
      #expect(items.last?.key == nil && items.last?.value.text == "synced", "seed \(seed): \(line)")
      let fields = items.dropLast()
      #expect(
        Tree.object(fields.map { $0.name ?? "" }, fields.map { parsed($0.value) }) == original,
        "seed \(seed): \(line)")
    }
  }

  @Test(
    arguments: [
      "", "DEBUG:root:", "    raft_test.go:42: ",
      "2026-01-05T10:00:01.1Z  INFO raft{peer=9}:tick: node::state: ",
      "I0105 10:00:01.100 1 raft.go:7] ", "10:00:01 [main] INFO  c.e.RaftNode - ", "[n1 (3/5] ",
    ],
    [
      "node=n1 term=2 wait=Infinity", "{'node': 'n1', 'term': 2, 'wait': Infinity}",
      "Node(node='n1', term=2)", "&{node:n1 term:2}",
    ])
  func `Fields are found after any prefix`(prefix: String, record: String) {
    let found = RecordParser().record(in: PrintedValue(text: prefix + record))
    #expect(found[.server]?.value.text == "n1" && found[.term]?.value.number == 2)
  }

  @Test(arguments: [
    ("3", 3), ("-1", -1), ("\"3\"", 3), ("Some(3)", 3), ("Optional[3]", 3), ("Term(3)", 3), ("3.0", 3),
    ("3n", 3),
    ("1,001", nil), ("3.5", nil), ("None", nil), ("Infinity", nil), ("99999999999999999999", nil),
    ("Pair(1, 2)", nil),
  ])
  func `A number is whole or absent`(text: String, number: Int?) {
    #expect(PrintedValue(text: text).number == number)
  }

  @Test(arguments: [
    ("[]", 0), ("None", 0), ("[1 1 2]", 3), ("1:a;2:b", 2), ("\"[{1 Bob's} {1 two}]\"", 2),
    ("{1: 1, 2: 1}", 2),
    ("[0x2d91e4a100a0 0x2d91e4a110a0]", 2), ("deque([(1, 'a')])", 1), ("\"3 entries\"", nil),
    ("0xc000123456", nil),
    ("[1, 1, ... 20 more items]", nil), ("[Array]", nil), ("[{1 a} {1 b]", nil), ("Log { size: 3 }", nil),
  ])
  func `The parser of a log can fail`(text: String, count: Int?) {
    #expect(PrintedList(PrintedValue(text: text))?.entries()?.count == count)
  }

  @Test(arguments: [
    "0x2d91e4a100a0", "Entry@1b6d3586", "<Entry object at 0x7f3a2b1c>", "{ op: [Object] }",
    "{1 0xc000123456}",
  ])
  func `A reference is no command`(text: String) { #expect(PrintedValue(text: text).canonicalText == nil) }

  @Test func `A command is the same however it was printed`() {
    let spellings = [
      #"{"k":"é","v":[1,2]}"#, #"{'v': (1, 2), 'k': '\xe9'}"#, #"{ k: "\u{e9}", v: Some([1, 2]) }"#,
    ]
    #expect(Set(spellings.map { PrintedValue(text: $0).canonicalText }) == ["{k: é, v: [1, 2]}"])
  }

  @Test func `Nesting beyond the limit is unreadable`() {
    func nested(_ depth: Int) -> PrintedValue {
      PrintedValue(text: String(repeating: "{a:", count: depth) + "1" + String(repeating: "}", count: depth))
    }
    #expect(nested(60).canonicalText != nil && nested(100_000).canonicalText == nil)
    #expect(RecordParser().record(in: nested(100)).isOpen)
  }
}
