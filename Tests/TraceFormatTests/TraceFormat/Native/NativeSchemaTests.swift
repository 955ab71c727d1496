import RaftTraceTestSupport
import Testing

@testable import TraceFormat

@Suite("Native format: the document and its JSON Schema")
struct NativeSchemaTests {
  private let schema: JSONSchema

  init() throws {
    schema = try JSONSchema(try PackageFile.text("Documentation/trace-format.schema.json"))
  }

  @Test("Every written line is as the schema wants it", arguments: TestScale.sample(20...UInt64(23)))
  func writtenLinesHold(seed: UInt64) throws {
    let (text, _) = NativeReading.random(seed: seed, count: 200, symbols: TraceSymbols())
    for line in String(decoding: text, as: UTF8.self).split(separator: "\n") {
      #expect(schema.accepts(try JSONValue(String(line))), "\(line)")
    }
  }

  @Test("The header of every dialect is as the schema wants it")
  func headers() throws {
    var dialect = SourceDialect()
    for divergence in [nil] + Divergence.allCases.map({ Optional($0) }) {
      if let divergence { dialect.divergences[divergence] = true }
      dialect.isOrdered = divergence != nil
      dialect.showsMessages.toggle()
      var json = JSONWriter()
      NativeHeader(dialect: dialect, producer: "a test").write(to: &json)
      let header = String(decoding: json.bytes, as: UTF8.self)
      #expect(schema.accepts(try JSONValue(header)), "\(header)")
    }
  }

  @Test(
    "The schema and the reader allow the same keys in each directive",
    arguments: TestScale.sample(NativeDirective.Kind.allCases))
  func directiveKeysAgree(kind: NativeDirective.Kind) throws {
    let members = [
      #""source":1"#, #""dialect":{}"#, #""server":"a""#, #""other":"b""#, #""name":"n""#, #""file":"f""#,
      #""reason":"r""#, #""at":"f:1""#, #""state":"reliable""#, #""group":"g""#, #""count":3"#,
      #""servers":["a"]"#, #""granted":["voters"]"#, #""denied":["order"]"#,
      kind == .link ? #""server":"a","other":"b","state":"up""# : #""state":"up""#,
    ]
    let bare = #"{"directive":"\#(kind.rawValue)"}"#
    var accepted = NativeReading.complaint(bare) == nil ? 1 : 0
    #expect(schema.accepts(try JSONValue(bare)) == (accepted == 1))
    for (i, first) in members.enumerated() {
      for chosen in [[first]] + members[(i + 1)...].map({ [first, $0] }) {
        // The last member repeats keys of others.
        if chosen.count > 1, chosen[1] == members.last,
          ["server", "other", "state"].contains(where: first.contains)
        {
          continue
        }
        let line = #"{"directive":"\#(kind.rawValue)",\#(chosen.joined(separator: ","))}"#
        let isRead = NativeReading.complaint(line) == nil
        #expect(schema.accepts(try JSONValue(line)) == isRead, "\(line)")
        if isRead { accepted += 1 }
      }
    }
    #expect(accepted > 0)
  }

  @Test("The validator does not ignore a keyword that it does not know")
  func unknownKeyword() async {
    await #expect(processExitsWith: .failure) {
      _ = try JSONSchema(#"{"type":"object","minProperties":1}"#).accepts(.object([:]))
    }
  }

  @Test(
    "The schema and the reader refuse the same lines",
    arguments: TestScale.sample(NativeWrongLines.againstTheSchema, quick: 4))
  func wrongLinesDoNotHold(line: String) throws {
    #expect(!schema.accepts(try JSONValue(line)))
    #expect(NativeReading.complaint(line) != nil)
  }

  @Test(
    "The reader also takes quoted numbers and other letter case, which the schema does not",
    arguments: [
      #"{"event":"Start","server":"n1"}"#, #"{"event":"start","server":"n1","after":{"currentTerm":"1"}}"#,
      #"{"event":"start","server":"n1","after":{"role":"Leader"}}"#,
      #"{"event":"start","server":"n1","clock":{"n1":"3"}}"#,
    ])
  func lenient(line: String) throws {
    #expect(!schema.accepts(try JSONValue(line)))
    #expect(NativeReading.complaint(line) == nil)
  }

  @Test(
    "The schema and the reader allow the same keys in each event",
    arguments: TestScale.sample(EventName.allCases, quick: 3))
  func keysAgree(name: EventName) throws {
    let values = NativeWrongLines.valuesOfEventKeys
    for key in values.keys.sorted() {
      let required = NativeWrongLines.requiredKeys(name).filter { $0 != key }
      let members = (required + [key]).map { #""\#($0)":\#(values[$0] ?? "")"# }
      let line = #"{"event":"\#(name.rawValue)","server":"n1",\#(members.joined(separator: ","))}"#
      let complaint = NativeReading.complaint(line)
      #expect(schema.accepts(try JSONValue(line)) == (complaint == nil), "\(line) \(complaint ?? "")")
    }
    for key in NativeWrongLines.requiredKeys(name) {
      let rest = NativeWrongLines.requiredKeys(name).filter { $0 != key }
      let members = rest.map { #","\#($0)":\#(values[$0] ?? "")"# }.joined()
      let line = #"{"event":"\#(name.rawValue)","server":"n1"\#(members)}"#
      #expect(!schema.accepts(try JSONValue(line)))
      #expect(NativeReading.complaint(line)?.contains("\"\(key)\"") == true, "\(line)")
    }
  }

  @Test(
    "The schema and the reader allow the same keys in each message",
    arguments: TestScale.sample(MessageType.allCases, quick: 2))
  func messageKeysAgree(type: MessageType) throws {
    for (key, value) in NativeWrongLines.valuesOfMessageKeys {
      let index =
        type == .installSnapshotRequest && key != "lastIncludedIndex" ? #""lastIncludedIndex":1,"# : ""
      let message = #"{"type":"\#(type.rawValue)","from":"n1",\#(index)"\#(key)":\#(value)}"#
      let line = #"{"event":"messageSent","server":"n1","message":\#(message)}"#
      let complaint = NativeReading.complaint(line)
      #expect(schema.accepts(try JSONValue(line)) == (complaint == nil), "\(line) \(complaint ?? "")")
    }
  }

  @Test(
    "The schema accepts every mutilated line that the reader accepts",
    arguments: TestScale.sample(30...UInt64(33)))
  func readerIsNotLaxer(seed: UInt64) throws {
    var random = ReadingRandom(seed: seed)
    let (text, _) = NativeReading.random(seed: seed, count: 60, symbols: TraceSymbols())
    var accepted = 0
    for line in text.split(separator: UInt8(ascii: "\n")).dropFirst() {
      for _ in 0..<12 {
        let mutated = random.mutated(Array(line))
        let reading = NativeReading(mutated)
        guard reading.errors.isEmpty, reading.events.count == 1 else { continue }
        accepted += 1
        let text = restoringLetterCase(of: mutated, from: Array(line))
        #expect(schema.accepts(try JSONValue(text)), "\(text)")
      }
    }
    #expect(accepted > 20)
  }

  /// The reader takes the words of a vocabulary in any letter case, which a schema's `enum` cannot say.
  private func restoringLetterCase(of mutated: [UInt8], from original: [UInt8]) -> String {
    let words = String(decoding: original, as: UTF8.self).split(separator: "\"")
    let parts = String(decoding: mutated, as: UTF8.self).split(
      separator: "\"", omittingEmptySubsequences: false)
    let restored = parts.indices.map { i in
      let isValue = i > 0 && parts[i - 1] == ":"
      let word = words.first { $0.lowercased() == parts[i].lowercased() }
      return isValue ? word ?? parts[i] : parts[i]
    }
    return restored.joined(separator: "\"")
  }

  @Test("A word in another letter case is read as the schema's word")
  func letterCase() {
    let line = #"{"event":"troubleReported","server":"n1","trouble":"transferFailed"}"#
    let reading = NativeReading(line.replacing("transferFailed", with: "transferfailed"))
    #expect(reading.errors == [])
    #expect(reading.events.map(\.kind) == [.reported(Diagnostic(.trouble(.transferFailed)))])
  }

  @Test("The examples in the document are read without complaint and are canonical")
  func examples() throws {
    let document = try PackageFile.text("Documentation/Contributing/ReadingRules.md")
    let header = try PackageFile.text("Documentation/TraceFormat/header.ndjson")
    let blocks = document.components(between: "```json\n", and: "```") + [header]
    #expect(blocks.count == 2)
    for block in blocks {
      for line in block.split(separator: "\n") {
        #expect(schema.accepts(try JSONValue(String(line))), "\(line)")
      }
      let reading = NativeReading(block)
      #expect(reading.errors == [])
      var writer = NativeTraceWriter(
        symbols: reading.symbols, dialect: reading.dialect, producer: reading.producer,
        fileName: NativeReading.name)
      writer.write(reading.events)
      #expect(String(decoding: writer.takeBytes(), as: UTF8.self) == block)
    }
  }

  @Test(
    "The document names every event, message and key",
    arguments: TestScale.sample(NativeWrongLines.allNames, quick: 4))
  func documentIsComplete(name: String) throws {
    #expect(try PackageFile.text("Documentation/TraceFormat.md").contains("`\(name)`"))
  }
}

extension String {
  fileprivate func components(between opening: String, and closing: String) -> [String] {
    var components: [String] = []
    var rest = self[...]
    while let start = rest.firstRange(of: opening),
      let end = rest[start.upperBound...].firstRange(of: closing)
    {
      components.append(String(rest[start.upperBound..<end.lowerBound]))
      rest = rest[end.upperBound...]
    }
    return components
  }
}
