import TraceEvents
import TraceIO
import TraceReading

/// Reads the path in `error-graph.json`: an array of links, each with the state that it leads to.
struct FizzBeeGraph: FizzBeePath {
  private(set) var failure: CheckedBehavior.Failure?
  private let document: StateDocument
  private let file: FileID
  /// Positioned before the next element.
  private var scanner = JSONScanner()
  private var threads: [FizzBeeThread] = []
  private var stateCount: UInt32 = 0

  init(_ document: StateDocument, file: FileID) throws(ReadingError) {
    self.document = document
    self.file = file
    do throws(JSONError) {
      try scanner.enterArray(document.bytes.span)
    } catch {
      throw document.reading(error)
    }
  }

  mutating func next(_: inout ReadingTally) throws(ReadingError) -> FizzBeeLink? {
    let document = document
    let bytes = document.bytes.span
    let start: Int
    var element: Element
    do throws(JSONError) {
      guard try scanner.nextElement(bytes) else {
        try scanner.end(bytes)
        return nil
      }
      _ = try scanner.kind(bytes)
      start = scanner.position
      element = try Element(&scanner, bytes)
    } catch {
      throw document.reading(error)
    }
    let line = document.line(at: start)
    guard let node = element.node else {
      throw ReadingError(
        file: document.name, line: line,
        kind: .malformed(found: "a link without \"Node\"", expected: "the state that it leads to"))
    }
    stateCount += 1
    var link = FizzBeeLink(
      name: element.name, state: node.state,
      position: SourcePosition(file: file, line: UInt32(clamping: line), state: stateCount),
      isAction: element.type == "action",
      thread: FizzBeeThread.moved(from: threads, to: node.threads))
    if node.failsInvariant { failure = .init(.invariant) }
    link.findFunction(in: threads, labels: element.labels)
    link.crossesCall = !element.labels.isEmpty || !element.messages.isEmpty
    link.calls = element.messages.flatMap { $0.calls(in: node.state) }
    link.slot = element.slot
    threads = node.threads
    return link
  }

  /// The relevant members of an element.
  private struct Element {
    var node: FizzBeeNode?
    var name = ""
    var type = ""
    var slot: Int64?
    var messages: [FizzMessage] = []
    var labels: [String] = []

    init(_ scanner: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError) {
      try scanner.enterObject(bytes)
      while let key = try scanner.nextKey(bytes) {
        switch key.text(in: bytes) {
        case "Node": node = try FizzBeeNode(&scanner, bytes)
        case "Name": name = try scanner.string(bytes).text(in: bytes)
        case "Type": type = try scanner.string(bytes).text(in: bytes)
        case "ReqId": slot = try SpecValue.scan(&scanner, bytes).integer
        case "Labels": labels = try SpecValue.scan(&scanner, bytes).elements?.compactMap(\.name) ?? []
        case "Messages":
          messages = try SpecValue.scan(&scanner, bytes).elements?.map { FizzMessage(json: $0) } ?? []
        default: try scanner.skipValue(bytes)
        }
      }
    }
  }
}
