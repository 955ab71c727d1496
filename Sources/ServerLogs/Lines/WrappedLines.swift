/// Takes a program's own lines out of the JSON objects that a log collector made of them.
///
/// | collector | the line |
/// |---|---|
/// | Docker's files (`json-file`) | `{"log":"…\n","stream":"stderr","time":"…"}` |
/// | `journalctl -o json` | `{"_PID":"4711","MESSAGE":"…"}` |
/// | `logcli -o jsonl` (Loki) | `{"labels":{"pod":"etcd-0"},"line":"…","timestamp":"…"}` |
/// | elasticdump | `{"_index":"logs","_source":{"message":"…"}}` |
struct WrappedLines {
  private var values = LineValues(keys: texts + places + programs + ["_PID"])
  private static let texts = ["log", "MESSAGE", "line", "_source.message"]
  private static let places = [
    "_HOSTNAME", "labels.pod", "labels.host", "labels.instance", "kubernetes.pod_name", "container_name",
    "attrs.tag", "_source.kubernetes.pod.name", "_source.kubernetes.pod_name", "_source.host.name",
    "_source.host.hostname",
  ]
  private static let programs = ["CONTAINER_NAME", "SYSLOG_IDENTIFIER"]

  /// The program's line, without its newline; nil where the line is no such object.
  mutating func contents(of line: Span<UInt8>) -> [UInt8]? {
    guard Self.mayWrap(line), (try? values.scan(json: line)) != nil else { return nil }
    for slot in Self.texts.indices {
      guard var text = values.withValue(slot, in: line, { $0.withUnsafeBufferPointer { Array($0) } }) else {
        continue
      }
      while text.last == UInt8(ascii: "\n") || text.last == UInt8(ascii: "\r") { text.removeLast() }
      return text
    }
    return nil
  }

  /// The container, or the host, the program and its process, that the object names which was read last.
  func source(of line: Span<UInt8>) -> LineSource? {
    func first(_ slots: Range<Int>) -> [UInt8] {
      for slot in slots {
        if let value = values.withValue(slot, in: line, { $0.withUnsafeBufferPointer { Array($0) } }) {
          return value
        }
      }
      return []
    }
    let texts = Self.texts.count
    let programs = texts + Self.places.count..<texts + Self.places.count + Self.programs.count
    let source = LineSource(
      name: first(texts..<programs.lowerBound), kind: .collector, program: first(programs),
      process: first(programs.upperBound..<programs.upperBound + 1))
    return source.name.isEmpty && source.program.isEmpty ? nil : source
  }

  /// Tells most other lines by their first bytes: the journal's own fields are in capitals or begin with `_`.
  private static func mayWrap(_ line: Span<UInt8>) -> Bool {
    guard line.count > 8, line[0] == UInt8(ascii: "{"), line[1] == UInt8(ascii: "\"") else { return false }
    if line[2] == UInt8(ascii: "_") { return true }
    if line[2] >= UInt8(ascii: "A"), line[2] <= UInt8(ascii: "Z") { return true }
    if LineEnvelope.has("{\"labels\":", line, at: 0) { return true }
    guard line[2] == UInt8(ascii: "l"), line[3] == UInt8(ascii: "o"), line[4] == UInt8(ascii: "g"),
      line[5] == UInt8(ascii: "\"")
    else { return false }
    // Of a program's own line, `log` may be an object: `{"log":{"level":"info"},…}`.
    var value = 6
    while value < line.count, line[value] == UInt8(ascii: ":") || line[value] == UInt8(ascii: " ") {
      value += 1
    }
    return value < line.count && line[value] == UInt8(ascii: "\"")
  }
}
