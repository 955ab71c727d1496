import TraceFormat

/// What container runtimes, the journal and log viewers make of logs.
extension InputForm {
  static let collectorForms =
    containerLogForms + journalForms + lokiForms + cloudForms + csvForms + eventListForms

  private typealias Record = @Sendable (CollectedLine) -> [LogText.Line]

  private static let containerLogForms = [
    perServer("Docker's json-file") { $0.record([docker($0, $0.text + "\n")]) },
    perServer("Docker's json-file with partial lines") { line in
      line.record(
        line.pieces.flatMap {
          [docker(line, $0.text + ($0.isLast ? "\n" : "")), docker(line, "ok\n", "stdout")]
        }
        .filter { !line.text.hasPrefix("{") || !$0.contains(#""stream":"stdout""#) })
    },
    perServer("CRI") { $0.record(["\($0.isoWithNanoseconds) stderr F \($0.text)"]) },
    perServer("CRI with partial lines between those of stdout") { line in
      line.record(
        line.pieces.flatMap {
          ["\(line.iso) stderr \($0.isLast ? "F" : "P") \($0.text)", "\(line.iso) stdout F"]
        })
    },
    perServer("kubectl logs --timestamps") { $0.record(["\($0.isoWithNanoseconds) \($0.text)"]) },
    merged("kubectl logs --prefix") { "[pod/\($0.pod)/main] \($0.text)" },
    merged("kubectl logs --prefix --timestamps") {
      "[pod/\($0.pod)/main] \($0.isoWithNanoseconds) \($0.text)"
    },
    merged("docker compose logs") { "\($0.pod)  | \($0.text)" },
    merged("docker compose logs --timestamps") { "\($0.pod) | \($0.isoWithNanoseconds) \($0.text)" },
    merged("Fluent Bit") {
      #"{"date":\#($0.milliseconds / 1000)\#($0.clock.suffix(4)),"stream":"stderr","log":\#($0.json),"kubernetes":{"host":"w1","pod_name":"\#($0.pod)"}}"#
    },
  ]

  private static let journalForms = [
    journal("short") { "Jan 05 \($0.clock.prefix(8))" },
    journal("short-precise") { "Jan 05 \($0.clock)000" },
    journal("short-iso") { "2026-01-05T\($0.clock.prefix(8))+0000" },
    journal("short-iso-precise") { "2026-01-05T\($0.clock)000+00:00" },
    journal("short-full") { "Mon 2026-01-05 \($0.clock.prefix(8)) UTC" },
    journal("short-monotonic") { "[   \($0.clock.suffix(6))000]" },
    journal("short-unix") { "\($0.milliseconds / 1000)\($0.clock.suffix(4))000" },
    merged("journalctl -r", newestFirst: true) { "Jan 05 \($0.clock)000 \($0.pod) db[4711]: \($0.text)" },
    merged("journalctl -o json") { "{\(journalMembers($0, $0.json).joined())}" },
    merged("journalctl -r -o json with colour codes as bytes", newestFirst: true) {
      "{\(journalMembers($0, "\(Array("\u{1b}[32m\($0.text)\u{1b}[0m".utf8))").joined())}"
    },
    export("journalctl -o json-pretty") {
      $0.record(["{"] + journalMembers($0, $0.json).map { "\t\($0)" } + ["}"], cited: 3)
    },
    export("journalctl -o verbose") {
      $0.record(
        [
          "Mon 2026-01-05 \($0.clock)000 UTC [s=1f;i=\($0.tick)]", "    _PID=4711",
          "    MESSAGE=\($0.text)",
          "    _HOSTNAME=\($0.pod)",
        ], cited: 2)
    },
    export("journalctl -o export", excluding: [.terminal, .paste, .lineEnds]) {
      $0.record(
        [
          "__CURSOR=s=1f;i=\($0.tick)", "__REALTIME_TIMESTAMP=\($0.milliseconds)000", "MESSAGE=\($0.text)",
          "_HOSTNAME=\($0.pod)", "",
        ], cited: 2)
    },
  ]

  private static let lokiForms = [
    merged("logcli", newestFirst: true) { #"\#($0.iso) {app="db", pod="\#($0.pod)"}   \#($0.text)"# },
    merged("logcli -o jsonl", newestFirst: true) {
      #"{"labels":{"pod":"\#($0.pod)"},"line":\#($0.json),"timestamp":"\#($0.iso)"}"#
    },
    merged("logcli -o jsonl of CRI files") {
      #"{"labels":{"pod":"\#($0.pod)"},"line":\#(CollectedLine.json("\($0.iso) stderr F \($0.text)")),"timestamp":"\#($0.iso)"}"#
    },
    loki("Loki's response", streamsPerPod: 1),
    loki("Loki's response with several streams per pod", streamsPerPod: 3),
    onOneLine(loki("Loki's response", streamsPerPod: 1)),
    list("Grafana's JSON", "[", "]", newestFirst: true) {
      [#"{"line":\#($0.json),"timestamp":"\#($0.milliseconds)000000","fields":{"pod":"\#($0.pod)"}}"#]
    },
  ]

  private static let cloudForms = [
    cloudWatch, onOneLine(cloudWatch),
    list("CloudWatch Logs Insights", #"{"results":["#, #"],"status":"Complete"}"#, newestFirst: true) {
      [
        #"[{"field":"@message","value":\#($0.json)},"#,
        #"{"field":"@timestamp","value":"2026-01-05 \#($0.clock)"},{"field":"@logStream","value":"\#($0.pod)"}]"#,
      ]
    },
    list("Elasticsearch's hits", #"{"took":3,"hits":{"total":{"value":9},"hits":["#, "]}}", newestFirst: true)
    {
      [hit($0)]
    },
    export("JSON below comments", before: ["// exported on Monday", "/* from", "staging */"]) {
      $0.record([#"{"hits":{"hits":[\#(hit($0))]}}"#])
    },
    InputForm(
      "an unsorted dump of Elasticsearch", .collector,
      logs: { logs in
        let shuffled = CollectedLine.merging(logs).sorted { $0.tick * 37 % 101 < $1.tick * 37 % 101 }
        return [LogText(name: "export", lines: shuffled.flatMap { $0.record([hit($0)]) })]
      }),
  ]

  private static let csvForms = [
    export("Kibana's CSV", before: [#""@timestamp",message,"kubernetes.pod.name""#], newestFirst: true) {
      $0.record([#""Jan 5, 2026 @ \#($0.clock)",\#($0.csv),\#($0.pod)"#])
    },
    export("Grafana's CSV for Excel", before: ["sep=;", #""Line";"labels";"Time""#], newestFirst: true) {
      $0.record([#"\#($0.csv);"{""pod"":""\#($0.pod)""}";2026-01-05 \#($0.clock)"#])
    },
    export(
      "CSV below a title", before: ["Log,,", "# Exported: 2026-01-06 08:00:00", ",,", "time ,message ,pod "]
    ) {
      $0.record(["\($0.milliseconds),\($0.csv),\($0.pod)"])
    },
    export("CSV with a space after each comma", before: [#"time, "message", pod"#]) {
      $0.record(["\($0.milliseconds), \($0.csv), \($0.pod)"])
    },
    export("CloudWatch's CSV with quoted newlines", before: ["timestamp,message,logStreamName"]) {
      $0.record(["\($0.milliseconds),\($0.csv.dropLast())", "\",\($0.pod)"])
    },
  ]

  private static let eventListForms = [
    eventList("a JSON array of events") { [$0.text] },
    onOneLine(eventList("a JSON array of events") { [$0.text] }),
    eventList("an indented JSON array of events") {
      ["  {", "    \($0.text.dropFirst().dropLast())", "  }"]
    },
  ]

  private static let cloudWatch = list("CloudWatch's events", #"{"events": ["#, #"], "nextToken": "f/1"}"#) {
    [#"{"message": \#($0.json),"#, #""logStreamName": "\#($0.pod)", "timestamp": \#($0.milliseconds)}"#]
  }

  private static func docker(_ line: CollectedLine, _ text: String, _ stream: String = "stderr") -> String {
    #"{"log":\#(CollectedLine.json(text)),"stream":"\#(stream)","time":"\#(line.iso)"}"#
  }

  private static func journal(_ mode: String, time: @escaping @Sendable (CollectedLine) -> String)
    -> InputForm
  {
    export("journalctl -o \(mode)", before: ["-- Boot 5c1d0e --"]) {
      $0.record(["\(time($0)) \($0.pod) \($0.origin == nil ? "systemd[1]" : "db[4711]"): \($0.text)"])
    }
  }

  private static func journalMembers(_ line: CollectedLine, _ message: String) -> [String] {
    [
      #""__REALTIME_TIMESTAMP" : "\#(line.milliseconds)000","#, #""_PID" : "4711","#,
      #""MESSAGE" : \#(message),"#,
      #""_HOSTNAME" : "\#(line.pod)""#,
    ]
  }

  private static func hit(_ line: CollectedLine) -> String {
    #"{"_index":"logs","_source":{"@timestamp":"\#(line.iso)","message":\#(line.json),"host":{"name":"w1"},"#
      + #""kubernetes":{"pod":{"name":"\#(line.pod)"}}}}"#
  }

  /// One file for each server.
  private static func perServer(_ name: String, _ record: @escaping Record) -> InputForm {
    InputForm(
      name, .collector,
      logs: { $0.map { LogText(name: $0.name, lines: CollectedLine.all(of: $0).flatMap(record)) } })
  }

  /// One file for all pods.
  private static func export(
    _ name: String, before: [String] = [], newestFirst: Bool = false, excluding stages: [Stage] = [],
    _ record: @escaping Record
  ) -> InputForm {
    InputForm(
      name, .collector, excluding: stages,
      logs: { logs in
        let lines = CollectedLine.merging(logs)
        let records = (newestFirst ? lines.reversed() : lines).flatMap(record)
        return [LogText(name: "export", lines: records).surrounded(by: before)]
      })
  }

  private static func merged(
    _ name: String, newestFirst: Bool = false, _ line: @escaping @Sendable (CollectedLine) -> String
  ) -> InputForm {
    export(name, newestFirst: newestFirst) { $0.record([line($0)]) }
  }

  /// A JSON document whose records begin with the line that is cited.
  private static func list(
    _ name: String, _ opening: String, _ closing: String, newestFirst: Bool = false,
    _ record: @escaping @Sendable (CollectedLine) -> [String]
  ) -> InputForm {
    InputForm(
      name, .collector,
      logs: { logs in
        let lines = CollectedLine.merging(logs)
        let records = elements(newestFirst ? lines.reversed() : lines, record)
        return [LogText(name: "export", lines: records).surrounded(by: [opening], and: [closing])]
      })
  }

  private static func eventList(_ name: String, _ record: @escaping @Sendable (CollectedLine) -> [String])
    -> InputForm
  {
    InputForm(
      name, .collector, kinds: [.etcd, .native], excluding: [.frame],
      logs: { logs in
        logs.map {
          LogText(name: $0.name, lines: elements(CollectedLine.all(of: $0), record)).surrounded(
            by: ["["], and: ["]"])
        }
      })
  }

  private static func loki(_ name: String, streamsPerPod: Int) -> InputForm {
    InputForm(
      name, .collector,
      logs: { logs in
        let lines = CollectedLine.merging(logs).reversed()
        var text = [LogText.Line(#"{"status":"success","data":{"resultType":"streams","result":["#)]
        for pod in Set(lines.map(\.pod)).sorted() {
          for stream in 0..<streamsPerPod {
            text.append(
              LogText.Line(
                #"\#(text.count > 1 ? "," : ""){"stream":{"level":"\#(stream)","pod":"\#(pod)"},"values":["#))
            text += elements(lines.filter { $0.pod == pod && $0.tick / 2 % streamsPerPod == stream }) {
              [#"["\#($0.milliseconds)000000",\#($0.json)]"#]
            }
            text.append(LogText.Line("]}"))
          }
        }
        return [
          LogText(name: "export", lines: text + [LogText.Line(#"],"stats":{"summary":{"bytes":1}}}}"#)])
        ]
      })
  }

  private static func elements(_ lines: [CollectedLine], _ record: (CollectedLine) -> [String]) -> [LogText
    .Line]
  {
    lines.enumerated().flatMap { index, line in
      var record = line.record(record(line))
      if index < lines.count - 1 { record[record.count - 1].text += "," }
      return record
    }
  }

  private static func onOneLine(_ form: InputForm) -> InputForm {
    guard case .text(let change) = form.change else { preconditionFailure("\(form) does not rewrite lines") }
    return InputForm(
      "\(form) on one line", .collector, kinds: form.kinds, excluding: form.excludedStages, citesLines: false,
      logs: {
        change($0).map { LogText(name: $0.name, lines: [LogText.Line($0.lines.map(\.text).joined())]) }
      })
  }
}
