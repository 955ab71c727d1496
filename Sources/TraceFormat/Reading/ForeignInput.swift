/// A kind of file that users pass by mistake, and that is neither a trace nor a log.
struct ForeignInput {
  /// The kind, with its article.
  let name: String
  /// What the user should do; nil for the default advice, which is to pass the servers' logs.
  var advice: String?

  private init(_ name: String, _ advice: String? = nil) {
    self.name = name
    self.advice = advice
  }

  /// Recognizes the kind from the first bytes of a file and their lines; nil if it may be a log.
  init?(_ prefix: [UInt8], lines: [ArraySlice<UInt8>]) {
    let first = lines.prefix(200)
    guard let kind = Self.binary(prefix) ?? Self.text(first.map(Self.trimmed), hasTimes: Self.areTimed(first))
    else {
      return nil
    }
    self = kind
  }

  private static let copyText = "copy the log's text into a file"
  private static let extract = "extract the archive first"
  private static let signatures: [(offset: Int, bytes: [UInt8], kind: ForeignInput)] = [
    (0, [0x89] + "PNG".utf8, ForeignInput("a PNG image", copyText)),
    (0, [0xff, 0xd8, 0xff], ForeignInput("a JPEG image", copyText)),
    (0, Array("GIF8".utf8), ForeignInput("a GIF image", copyText)),
    (8, Array("WEBPVP8".utf8), ForeignInput("a WebP image", copyText)),
    (0, Array("%PDF-".utf8), ForeignInput("a PDF document", copyText)),
    (0, Array("{\\rtf".utf8), ForeignInput("an RTF document", "save it as plain text")),
    (0, [0xd0, 0xcf, 0x11, 0xe0], ForeignInput("an Office document", copyText)),
    (0, [0x7f] + "ELF".utf8, ForeignInput("an executable or a core dump (ELF)")),
    (0, [0xcf, 0xfa, 0xed, 0xfe], ForeignInput("an executable (Mach-O)")),
    (0, [0xca, 0xfe, 0xba, 0xbe], ForeignInput("a Java class or an executable")),
    (0, "MZ".utf8 + [0x90, 0], ForeignInput("a Windows executable")),
    (0, "PK".utf8 + [3, 4], ForeignInput("a ZIP archive", extract)),
    (0, "7z".utf8 + [0xbc, 0xaf], ForeignInput("a 7-Zip archive", extract)),
    (0, "Rar!".utf8 + [0x1a], ForeignInput("a RAR archive", extract)),
    (0, Array("SQLite format 3".utf8), ForeignInput("an SQLite database")),
    (
      16, [0xed, 0xda, 0x0c, 0xed],
      ForeignInput("a BoltDB database", "pass the servers' logs, or etcd's member/wal directory")
    ),
    (
      0, Array("LPKSHHRH".utf8),
      ForeignInput("a binary journal of systemd", "export it with `journalctl --file FILE -o json`")
    ),
    (0, [0xd4, 0xc3, 0xb2, 0xa1], ForeignInput("a packet capture")),
    (0, [0x0a, 0x0d, 0x0d, 0x0a], ForeignInput("a packet capture")),
  ]

  private static func binary(_ prefix: [UInt8]) -> ForeignInput? {
    if let known = signatures.first(where: { prefix.dropFirst($0.offset).starts(with: $0.bytes) }) {
      return known.kind
    }
    let sample = prefix.prefix(4096)
    // Text has at most 5% control characters, not counting white space and the escapes of color codes.
    let controls = sample.count { $0 < 0x20 && !(0x09...0x0d).contains($0) && $0 != 0x1b }
    return controls * 20 > sample.count ? ForeignInput("binary data") : nil
  }

  private static func text(_ lines: [String], hasTimes: Bool) -> ForeignInput? {
    let lines = lines.filter { !$0.isEmpty }
    guard let first = lines.first?.lowercased() else { return ForeignInput("only blank lines") }
    func any(_ starts: String...) -> Bool {
      lines.contains { line in starts.contains { line.hasPrefix($0) } }
    }
    if ["<!doctype html", "<html", "<head", "<body"].contains(where: { first.hasPrefix($0) }) {
      return ForeignInput(
        "an HTML page", "download the raw log; a link that requires a login returns such a page")
    }
    if first.hasPrefix("<?xml") || first.hasPrefix("<svg") { return ForeignInput("an XML document") }
    if first.hasPrefix("strict digraph diskgraph") {
      return ForeignInput(
        "a state graph of TLC",
        "the graph holds many behaviors, so pass TLC's output or the file of `-dumpTrace json`, which hold one"
      )
    }
    if first.hasPrefix("digraph ") || first.hasPrefix("strict digraph ") {
      return ForeignInput(
        "a Graphviz graph", "pass the trace or the model checker's output that it was drawn from")
    }
    if any("# HELP ", "# TYPE ") || lines.count > 1 && lines.allSatisfy(isMetric) {
      return ForeignInput(
        "Prometheus metrics", "metrics do not show individual elections, so pass the servers' logs")
    }
    if isDocument(lines) {
      return ForeignInput("a JSON document of another kind", "`raft-trace formats` lists the known formats")
    }
    guard !hasTimes else { return nil }
    let withLog = "pass it together with the log lines before it"
    if lines.contains(where: { $0.hasPrefix("goroutine ") && $0.hasSuffix("]:") }) {
      return ForeignInput("a Go stack trace", withLog)
    }
    if lines.count(where: { $0.hasPrefix("at ") && $0.hasSuffix(")") }) > 1 {
      return ForeignInput("a Java stack trace", withLog)
    }
    if any("Traceback (most recent call last)") { return ForeignInput("a Python traceback", withLog) }
    if any("mapping:"), any("rules:") {
      return ForeignInput("a mapping", "pass it with --mapping, together with the logs")
    }
    if first.hasPrefix("----"), first.split(separator: " ").contains("module") {
      return ForeignInput("a TLA+ specification", "run TLC on it, and pass TLC's output")
    }
    if first.hasPrefix("#!") || any("#include ") || any("package ") && any("import ", "func ") {
      return ForeignInput("source code", "pass the program's output")
    }
    let content = lines.filter { !$0.hasPrefix("#") && !$0.hasPrefix(";") }
    guard content.count > 1, content.count(where: isSetting) * 10 >= content.count * 9 else { return nil }
    return ForeignInput("a configuration file")
  }

  /// Whether the lines look like one JSON document rather than one record per line.
  private static func isDocument(_ lines: [String]) -> Bool {
    if lines.count == 1 {
      return lines[0].hasPrefix("[{\"") || lines[0].hasPrefix("{\"") && !hasMessage(lines[0])
    }
    return ["{", "[", "[{"].contains(lines[0])
  }

  /// Whether a JSON object may be a log record or an event.
  private static func hasMessage(_ line: String) -> Bool {
    let keys: Set<Substring> = [
      "msg", "message", "@message", "level", "event", "server", "client", "process",
    ]
    return line.split(separator: "\"").contains { keys.contains($0) }
  }

  /// `name{labels} 12`, where the name has an underscore.
  private static func isMetric(_ line: String) -> Bool {
    let name = line.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
    let rest = line.dropFirst(name.count)
    let value = rest.first == "{" ? rest.drop { $0 != "}" }.dropFirst() : rest
    return name.contains("_") && value.first == " " && Double(value.dropFirst()) != nil
  }

  /// A line of YAML, TOML, INI or HCL: a key with a short value, a section, an item of a list or a bracket.
  private static func isSetting(_ line: String) -> Bool {
    let words = line.split(separator: " ", maxSplits: 3)
    if words.count == 1, line.hasPrefix("[") || ["}", "]", "---"].contains(line) { return true }
    if words.count <= 3, line.hasPrefix("- ") || line.hasSuffix("{") { return true }
    guard let mark = line.firstIndex(where: { $0 == ":" || $0 == "=" }) else { return false }
    return line[..<mark].split(separator: " ").count == 1
      && line[mark...].split(separator: " ", maxSplits: 2).count <= 2
  }

  /// Whether at least a fifth of the lines have a timestamp, as those of a log do.
  private static func areTimed(_ lines: ArraySlice<ArraySlice<UInt8>>) -> Bool {
    lines.count(where: \.hasTimestamp) * 5 >= lines.count
  }

  private static func trimmed(_ line: ArraySlice<UInt8>) -> String {
    var bytes = line.drop { $0 <= UInt8(ascii: " ") }.prefix(1000)
    while let last = bytes.last, last <= UInt8(ascii: " ") { bytes.removeLast() }
    return String(decoding: bytes, as: UTF8.self)
  }
}
