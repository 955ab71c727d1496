/// The frames and timestamps that applications' loggers put around a library's messages.
extension InputForm {
  static let frameForms: [InputForm] = [
    frame("zap's console format") {
      "\($0.time)\t\($0.level)\traft\tv3/raft.go:9\t\($0.message)\($0.object)"
    },
    frame("zap's console format with spaces") {
      "\($0.time)  \($0.level)    raft    \($0.message)\($0.object.replacing("\t", with: "    "))"
    },
    frame("klog") { "I\($0.month)\($0.day) \($0.clock)       1 logger.go:42] \($0.message)\($0.pairs)" },
    frame("logrus") {
      "time=\"\($0.time)\" level=\($0.level) msg=\($0.message.quoted)\($0.pairs) component=store"
    },
    frame("slog") { "time=\($0.date)T\($0.clock)+0000 level=INFO msg=\($0.message.quoted)\($0.pairs)" },
    frame("zerolog's console format") {
      "\($0.date) \($0.clock) UTC INF app/log.go:7 > \($0.message)\($0.pairs)"
    },
    frame("an application's JSON") {
      #"{"severity":"INFO","date":"\#($0.time)","text":\#("[INFO]  \($0.message)".quoted)\#($0.members)}"#
    },
    frame("JSON with a trimmed start") {
      #"2Z","caller":"log.go:7","msg":\#($0.message.quoted)\#($0.members)}"#
    },
    frame("logback with a comma fraction") {
      "\($0.day).\($0.month).\($0.date.prefix(4)) \($0.clock.replacing(".", with: ",")) [main] INFO  c.e.Store - \($0.message)\($0.pairs)"
    },
    frame("a prefix trimmed to the time of day") { "\($0.clock) [\($0.level)] \($0.message)\($0.pairs)" },
  ]

  private static func frame(_ name: String, _ format: @escaping @Sendable (LogRecord) -> String) -> InputForm
  {
    InputForm(
      name, .frame, kinds: [.etcd, .hashicorp],
      logs: { logs in logs.map { $0.mapLines { LogRecord($0).map(format) ?? $0 } } })
  }
}

/// The parts of a line of etcd's JSON or of hashicorp's text.
private struct LogRecord {
  let time: String
  let level: String
  let message: String
  private var fields: [(key: Substring, value: Substring)] = []

  init?(_ line: String) {
    if let match = line.wholeMatch(of: #/(\S+) \[(\w+)\] +raft: (.*)/#) {
      time = String(match.1)
      level = match.2.lowercased()
      message = String(match.3)
      return
    }
    let all = line.matches(of: #/"([\w-]+)":"([^"]*)"/#).map { (key: $0.1, value: $0.2) }
    func value(_ key: String) -> String? { all.first { $0.key == key }.map { String($0.value) } }
    guard let time = value("ts"), let level = value("level"), let message = value("msg") else { return nil }
    self.time = time
    self.level = level
    self.message = message
    fields = all.filter { !["ts", "level", "msg", "caller", "logger"].contains($0.key) }
  }

  var date: Substring { time.prefix(10) }
  var month: Substring { date.dropFirst(5).prefix(2) }
  var day: Substring { date.suffix(2) }
  var clock: Substring { time.dropFirst(11).prefix { $0.isNumber || $0 == ":" || $0 == "." } }
  var pairs: String { fields.map { " \($0.key)=\($0.value)" }.joined() }
  var members: String { fields.map { ",\"\($0.key)\":\"\($0.value)\"" }.joined() }
  var object: String { fields.isEmpty ? "" : "\t{\(members.dropFirst())}" }
}

extension String {
  fileprivate var quoted: String { "\"\(replacing("\\", with: "\\\\").replacing("\"", with: "\\\""))\"" }
}
