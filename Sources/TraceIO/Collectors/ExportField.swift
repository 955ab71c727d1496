/// What a key, column or label of an export means.
///
/// One table serves JSON, CSV, Loki's labels and the journal's fields. If several fields have the same role, the first in the table wins.
struct ExportField {
  enum Role: Int, CaseIterable {
    /// The program's line, under a key that only collectors use.
    case collectedText
    /// The program's line, under a key that a program's own JSON may have too.
    case rawText
    /// The program's line, or only the message of a program's own JSON.
    case message
    case time, place, container, program, namespace, process, stream
    /// Says whether the next entry continues this one.
    case partial
    /// An object that holds the actual entry.
    case body
    /// An object of labels.
    case labels
    /// A key that only collectors add.
    case marker
    /// A key of a program's own JSON logger.
    case logger
  }

  let role: Role
  /// Lower is better.
  let rank: Int

  var isText: Bool { role == .collectedText || role == .rawText || role == .message }

  private static let names: [(Role, [String])] = [
    (.collectedText, ["MESSAGE", "textPayload", "textpayload", "_raw"]),
    (.rawText, ["line", "log"]),
    (.message, ["message", "@message", "body", "content"]),
    (
      .time,
      [
        "tsNs", "tsns", "__REALTIME_TIMESTAMP", "@timestamp", "timestamp", "time", "_time", "date",
        "datetime",
      ]
    ),
    (
      .place,
      [
        "pod_name", "pod", "pod.name", "podname", "k8s_pod_name", "kubernetes_pod_name", "_HOSTNAME",
        "hostname",
        "host", "host.name", "logStreamName", "logstreamname", "@logStream", "@logstream", "logStream",
        "instance",
        "instance_id", "node_name", "nodename", "node", "server",
      ]
    ),
    (.container, ["CONTAINER_NAME", "container_name", "container", "container.name", "tag"]),
    (.program, ["SYSLOG_IDENTIFIER", "syslog_identifier", "unit", "filename"]),
    (.namespace, ["namespace_name", "namespace"]),
    (.process, ["_PID"]),
    (.stream, ["stream"]),
    (.partial, ["CONTAINER_PARTIAL_MESSAGE", "_LINE_BREAK", "logtag", "_p"]),
    (.body, ["_source", "jsonPayload"]),
    (.labels, ["labels", "fields"]),
    (.marker, ["kubernetes", "ingestionTime", "@ptr", "__CURSOR", "_index"]),
    (.logger, ["msg", "level", "@level", "lvl", "logger", "logger_name", "@module"]),
  ]

  private static let table = ByteKeyTable(
    names.flatMap { role, keys in keys.map { ($0, role) } }.enumerated().map {
      ($1.0, ExportField(role: $1.1, rank: $0))
    })

  /// The field of a key, or of the longest known ending of a dotted key such as `kubernetes.pod.name`.
  static func named(_ bytes: Span<UInt8>, _ range: Range<Int>) -> ExportField? {
    if let field = table.value(bytes, range) { return field }
    for dot in range where bytes[dot].is(".") {
      guard let field = table.value(bytes, dot + 1..<range.upperBound) else { continue }
      // `error.message` is not the line.
      return field.isText && !bytes.matches("_source.", at: range.lowerBound) ? nil : field
    }
    return nil
  }

  /// The field of a column, whose title may be capitalized.
  static func titled(_ title: [UInt8]) -> ExportField? {
    let lowercase = title.map { $0.isASCIILetter ? $0 | 0x20 : $0.is(" ") ? UInt8(ascii: "_") : $0 }
    return named(title.span, 0..<title.count) ?? named(lowercase.span, 0..<lowercase.count)
  }
}

/// The best value of each role among the fields of one record.
struct EntryFields {
  private struct Value {
    let rank: Int
    let bytes: [UInt8]
  }

  private var values = [Value?](repeating: nil, count: ExportField.Role.allCases.count)

  subscript(role: ExportField.Role) -> [UInt8]? { values[role.rawValue]?.bytes }

  /// Whether a value of the field would replace the one that its role has.
  func wants(_ field: ExportField) -> Bool { field.rank < values[field.role.rawValue]?.rank ?? .max }

  /// Keeps a value unless a better one is known; Kibana writes `-` for a missing one.
  mutating func take(_ field: ExportField, _ bytes: [UInt8]) {
    guard wants(field), field.isText || !(bytes.isEmpty || bytes == [UInt8(ascii: "-")]) else { return }
    values[field.role.rawValue] = Value(rank: field.rank, bytes: bytes)
  }

  var text: [UInt8]? { self[.collectedText] ?? self[.rawText] ?? self[.message] }

  var origin: LineOrigin {
    var origin = LineOrigin()
    origin.source = source
    origin.time = self[.time].flatMap { Timestamp.read($0.span)?.nanoseconds }
    origin.isDelimited = true
    return origin
  }

  /// The entry with this text.
  func entry(_ text: [UInt8], number: Int) -> LogEntry {
    let isPartial = self[.partial].map { Self.partialValues.contains($0) } ?? false
    return LogEntry(
      text: text, number: number, origin: origin, isOfStandardError: self[.stream] == Self.standardError,
      isPartial: isPartial)
  }

  private static let partialValues = ["true", "line-max", "P"].map { Array($0.utf8) }
  private static let standardError = Array("stderr".utf8)

  /// The pod or host names the server; its containers and namespaces are kept apart as programs.
  private var source: LineSource? {
    let name = self[.place] ?? self[.container] ?? []
    var program = (self[.place] == nil ? nil : self[.container]) ?? self[.program] ?? []
    if self[.place] == nil, self[.container] != nil { program = [] }
    if let namespace = self[.namespace] {
      program = namespace + (program.isEmpty ? [] : [UInt8(ascii: "/")] + program)
    }
    guard !name.isEmpty || !program.isEmpty else { return nil }
    return LineSource(
      name: name, kind: .collector, program: program, process: self[.process] ?? [],
      scope: self[.namespace] ?? [])
  }
}
