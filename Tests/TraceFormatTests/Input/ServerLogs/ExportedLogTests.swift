import Testing
import TraceFormat

@Suite("Logs that a viewer exported as one JSON document")
struct ExportedLogTests {
  /// Two leaders of a term, in the logs of two pods.
  private static let entries = [
    ("etcd-0", "7f31c05de2a84b16 became leader at term 2"),
    ("etcd-1", "9b20d7714c5e0f38 became leader at term 2"),
  ]

  /// A line of JSON within a string.
  private static func line(_ message: String) -> String {
    #"{\"level\":\"info\",\"ts\":\"2031-05-06T07:08:01.250Z\",\"msg\":\"\#(message)\"}"#
  }

  private static let documents: [String: String] = [
    "Grafana": "["
      + entries.map { "{\"line\":\"\(line($1))\",\"timestamp\":\"1\",\"fields\":{\"pod\":\"\($0)\"}}" }
      .joined(separator: ",") + "]",
    "Google Cloud": "[\n"
      + entries.map {
        "  {\n    \"insertId\": \"a\",\n    \"textPayload\": \"\(line($1))\",\n    \"resource\": {\"labels\": {\"pod_name\": \"\($0)\"}}\n  }"
      }.joined(separator: ",\n") + "\n]\n",
    "Elasticsearch": "{\"took\":3,\"hits\":{\"total\":{\"value\":2},\"hits\":["
      + entries.map {
        "{\"_index\":\"logs\",\"_source\":{\"message\":\"\(line($1))\",\"kubernetes\":{\"pod\":{\"name\":\"\($0)\"}}}}"
      }.joined(separator: ",") + "]}}",
    "CloudWatch": "{\n\"events\": ["
      + entries.map { "{\"timestamp\":1,\"message\":\"\(line($1))\",\"logStreamName\":\"\($0)\"}" }
      .joined(separator: ",\n") + "]}",
    "Loki": "{\"status\":\"success\",\"data\":{\"resultType\":\"streams\",\"result\":["
      + entries.map { "{\"stream\":{\"pod\":\"\($0)\"},\"values\":[[\"1\",\"\(line($1))\"]]}" }
      .joined(separator: ",") + "]}}",
  ]

  private func read(_ document: String) throws -> (
    events: [TraceEvent], input: TraceInput, symbols: TraceSymbols
  ) {
    let symbols = TraceSymbols()
    var input = try TraceInput(
      sources: [ByteSource(bytes: Array(document.utf8), name: "export.json")], table: FormatTable(),
      symbols: symbols)
    var events: [TraceEvent] = []
    var all: [TraceEvent] = []
    while input.read(into: &events) != nil {
      all += events
      events.removeAll()
    }
    return (all, input, symbols)
  }

  @Test("Each entry is a line", arguments: documents.keys.sorted())
  func entries(name: String) throws {
    let (events, input, symbols) = try read(try #require(Self.documents[name]))
    #expect(input.files.map(\.format.name) == ["etcd"])
    #expect(events.map(\.kind) == [.roleChanged(.leader), .roleChanged(.leader)])
    #expect(events.map { symbols[$0.server] } == ["7f31c05de2a84b16", "9b20d7714c5e0f38"])
  }

  @Test("An entry is cited by the line of its text, and by its position if it shares that line")
  func numbers() throws {
    #expect(try read(Self.documents["Google Cloud"] ?? "").events.map(\.position.line) == [4, 9])
    #expect(try read(Self.documents["CloudWatch"] ?? "").events.map(\.position.line) == [2, 3])
    let (events, _, symbols) = try read(Self.documents["Loki"] ?? "")
    #expect(events.map { symbols.describe($0.position) } == ["export.json:1#1", "export.json:1#2"])
    #expect(symbols.describe(symbols.located(events[1].position)) == "export.json:1#2")
  }

  @Test("Entries before the truncation of a document are read, and the fault is reported")
  func cut() throws {
    let document = try #require(Self.documents["Google Cloud"])
    let (events, input, _) = try read(String(document.dropLast(40)))
    #expect(events.count == 1)
    #expect(input.files[0].errors.count == 1)
  }

  @Test("A program's own JSON lines are no such document, also where one has a list of errors")
  func ownLines() throws {
    let line =
      "{\"level\":\"info\",\"ts\":\"2031-05-06T07:08:01.250Z\",\"msg\":\"7f31c05de2a84b16 became leader at term 2\",\"errors\":[{\"message\":\"none\"}]}"
    #expect(try read(line + "\n" + line + "\n").events.map(\.position.line) == [1, 2])
  }
}
