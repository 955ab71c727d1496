import TraceEvents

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
    case time, place, container, program, process, stream
    /// A host in some collectors, and a file or an output in others.
    case sender
    /// The labels that separate clusters, from the widest to the narrowest.
    case account, cluster, environment, logGroup, namespace, project
    /// Says whether the next entry continues this one.
    case partial
    /// An object that holds the actual entry.
    case body
    /// An object that holds the actual entry only if its own keys show that.
    case nested
    /// An object of labels.
    case labels
    /// Labels as `key:value`, in an array or separated by commas.
    case tags
    /// An object whose labels do not describe the program.
    case unrelated
    /// A key that only collectors add.
    case marker
    /// A key of a program's own JSON logger.
    case logger
    /// A Raft term, which only a program's own record has.
    case term

    static let scopes: [Role] = [.account, .cluster, .environment, .logGroup, .namespace, .project]
  }

  let role: Role
  /// The position in `names`; among fields with the same role, the lowest rank wins.
  let rank: Int

  var isText: Bool { role == .collectedText || role == .rawText || role == .message }

  /// Whether the field names the source of a line or its cluster.
  var isName: Bool { role == .place || role == .container || Role.scopes.contains(role) }

  /// The keys of the collectors that Documentation/Inputs.md lists.
  private static let names: [(Role, [String])] = [
    (.collectedText, ["MESSAGE", "textPayload", "textpayload", "_raw"]),
    (.collectedText, ["body.stringValue", "LogMessage", "LogEntry", "SyslogMessage"]),
    (.rawText, ["line", "log"]),
    (.message, ["message", "@message", "short_message", "body", "content", "_msg"]),

    (.time, ["tsNs", "tsns", "timeUnixNano", "observedTimeUnixNano", "__REALTIME_TIMESTAMP"]),
    (.time, ["@timestamp", "timestamp", "time", "_time", "date", "datetime"]),
    (.time, ["TimeGenerated", "generated_at", "received_at", "_messagetime"]),

    (.place, ["pod_name", "pod", "podname", "podName", "PodName", "k8s_pod_name", "kubernetes_pod_name"]),
    (
      .place,
      ["_HOSTNAME", "hostname", "HostName", "host", "host_name", "Computer", "source_name", "_sourcehost"]
    ),
    (.place, ["logStreamName", "logstreamname", "@logStream", "@logstream", "logStream"]),
    (.place, ["instance", "instance_id", "service.instance.id", "service_instance_id"]),
    (.place, ["node_name", "nodename", "nodeName", "node", "server"]),
    (.container, ["CONTAINER_NAME", "container_name", "_container_name", "containerName", "ContainerName"]),
    (
      .container,
      ["k8s_container_name", "kubernetes_container_name", "kube_container_name", "container", "tag"]
    ),
    (.program, ["SYSLOG_IDENTIFIER", "syslog_identifier", "unit", "filename", "file.path"]),
    (.program, ["program", "ProcessName", "appname", "ident"]),
    (.sender, ["source", "file"]),
    (.process, ["_PID"]),
    (.stream, ["stream", "iostream", "LogSource"]),

    (.account, ["project_id", "cloud.project.id", "account_id", "account.id"]),
    (.cluster, ["cluster_name", "k8s_cluster_name", "kube_cluster_name", "clusterName", "cluster"]),
    (.environment, ["deployment_environment", "environment", "env"]),
    (.logGroup, ["@log", "logGroupName", "logGroup", "log_group"]),
    (
      .namespace, ["namespace_name", "pod_namespace", "PodNamespace", "kube_namespace", "k8s_namespace_name"]
    ),
    (.namespace, ["kubernetes_namespace_name", "kubernetes.namespace", "k8s.namespace", "namespace"]),
    (.project, ["com.docker.compose.project", "com_docker_compose_project", "compose_project"]),
    (.project, ["com.docker.stack.namespace", "com_docker_stack_namespace"]),

    (.partial, ["CONTAINER_PARTIAL_MESSAGE", "_LINE_BREAK", "logtag", "_p"]),
    (.body, ["_source", "jsonPayload"]),
    (.nested, ["result", "attributes", "map"]),
    (.labels, ["labels", "fields"]),
    (.tags, ["tags", "ddtags"]),
    (.unrelated, ["data_stream", "node_labels", "annotations", "pod_annotations"]),
    (.marker, ["kubernetes", "ingestionTime", "@ptr", "__CURSOR", "_index", "source_type"]),
    (.marker, ["gl2_source_input", "gl2_message_id", "_container_id", "display_received_at", "ddsource"]),
    (.logger, ["msg", "level", "@level", "lvl", "logger", "logger_name", "@module"]),
    (.term, ["term", "Term", "currentTerm", "current_term"]),
  ]

  private static let table = ByteKeyTable(
    names.flatMap { role, keys in keys.map { ($0, role) } }.enumerated().map {
      ($1.0, ExportField(role: $1.1, rank: $0))
    })

  /// The field of a key, or of the longest known ending of a dotted key such as `kubernetes.pod.name`.
  static func named(_ bytes: Span<UInt8>, _ range: Range<Int>) -> ExportField? {
    if let field = table.value(bytes, range) { return field }
    var start = range.lowerBound
    for dot in range where bytes[dot].is(".") {
      if table.value(bytes, start..<dot)?.role == .unrelated { return nil }
      start = dot + 1
      guard let field = table.value(bytes, start..<range.upperBound) else { continue }
      // `error.message` is not the line, and `event.source` is not its sender.
      let isPartOfRecord = bytes.matches("_source.", at: range.lowerBound)
      return (field.isText || field.role == .sender) && !isPartOfRecord ? nil : field
    }
    // A key such as `pod.name` has the role of the part before `.name`.
    guard start > range.lowerBound, range.upperBound - start == 4, bytes.matches("name", at: start) else {
      return nil
    }
    return named(bytes, range.lowerBound..<start - 1).flatMap { $0.isName ? $0 : nil }
  }

  /// The field of a column, whose title may be capitalized or end in a zone, as in `TimeGenerated [UTC]`.
  static func titled(_ title: [UInt8]) -> ExportField? {
    let title = title.prefix { !$0.is("[") }.dropLast(title.last?.is("]") == true ? 1 : 0)
    let lowercase = title.map { $0.isLetter ? $0 | 0x20 : $0.is(" ") ? UInt8(ascii: "_") : $0 }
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

  /// Keeps a value unless a better one is known.
  mutating func take(_ field: ExportField, _ bytes: [UInt8]) {
    if field.role == .tags { return takeTags(bytes) }
    guard wants(field), field.isText || Self.isUsable(bytes, as: field.role) else { return }
    values[field.role.rawValue] = Value(rank: field.rank, bytes: bytes)
  }

  /// Keeps the values of another record that are better than its own, optionally without the text.
  mutating func take(_ other: EntryFields, withText: Bool) {
    for role in ExportField.Role.allCases {
      guard let value = other.values[role.rawValue],
        case let field = ExportField(role: role, rank: value.rank),
        withText || !field.isText, wants(field)
      else { continue }
      values[role.rawValue] = value
    }
  }

  private mutating func takeTags(_ tags: [UInt8]) {
    for tag in tags.split(separator: UInt8(ascii: ",")) {
      guard let colon = tag.firstIndex(of: UInt8(ascii: ":")),
        let field = ExportField.named(tags.span, tag.startIndex..<colon), field.isName
      else { continue }
      take(field, Array(tag[(colon + 1)...]))
    }
  }

  private static func isUsable(_ bytes: [UInt8], as role: ExportField.Role) -> Bool {
    // Kibana writes `-` for a missing value.
    guard !bytes.isEmpty, bytes != [UInt8(ascii: "-")] else { return false }
    if role == .time { return Timestamp.read(bytes.span) != nil }
    // An output, or a place in the program's code such as `raft.go:741`, differs between the lines of one server.
    return role != .sender
      || !bytes.contains(UInt8(ascii: ":")) && bytes != standardError && bytes != standardOutput
  }

  var text: [UInt8]? { self[.collectedText] ?? self[.rawText] ?? self[.message] }

  var timestamp: Timestamp? { self[.time].flatMap { Timestamp.read($0.span) } }

  var origin: LineOrigin {
    var origin = LineOrigin()
    origin.source = source
    origin.time = timestamp?.nanoseconds
    origin.isDelimited = true
    return origin
  }

  func entry(_ text: [UInt8], number: Int) -> CollectedEntry {
    let isPartial = self[.partial].map { Self.partialValues.contains($0) } ?? false
    return CollectedEntry(
      text: text, number: number, origin: origin, isFromStandardError: self[.stream] == Self.standardError,
      isPartial: isPartial)
  }

  private static let partialValues = ["true", "line-max", "P"].map { Array($0.utf8) }
  private static let standardOutput = Array("stdout".utf8)
  private static let standardError = Array("stderr".utf8)

  /// The pod or host names the server; its containers are kept apart as programs.
  private var source: LineSource? {
    let name = self[.place] ?? self[.container] ?? self[.sender] ?? []
    let program =
      if self[.place] != nil {
        self[.container] ?? self[.program] ?? self[.sender] ?? []
      } else {
        self[self[.container] == nil ? .program : .sender] ?? []
      }
    let scope = Array(ExportField.Role.scopes.compactMap { self[$0] }.joined(separator: [UInt8(ascii: "/")]))
    guard !name.isEmpty || !program.isEmpty || !scope.isEmpty else { return nil }
    return LineSource(
      name: name, kind: .collector, program: program, process: self[.process] ?? [], scope: scope)
  }
}
