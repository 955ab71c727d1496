import Testing

@testable import TraceFormat
@testable import TraceIO

/// One record of each collector, in which `LINE` stands for the program's line and `TIME` for the collector's timestamp.
@Suite struct ExportShapeTests {
  private static let line = "2026-01-05T10:00:01.100Z [INFO]  raft: election won: term=2 tally=2"

  private static func read(_ export: String) throws -> [(text: String, origin: LineOrigin)] {
    let text = export.replacing("LINE", with: line).replacing("TIME", with: "2026-01-05T10:00:02Z")
    let lines = LineReader(ByteSource(bytes: Array((text + "\n").utf8)))
    lines.unwrap(WrapperDetector { _, claimants in claimants == .all })
    var entries: [(String, LineOrigin)] = []
    while let line = try lines.next() {
      entries.append((lines.withBytes(of: line) { $0.decoded }, lines.origin))
    }
    return entries
  }

  private static func place(_ origin: LineOrigin) -> String {
    String(decoding: (origin.source?.scope ?? []) + " ".utf8 + (origin.source?.name ?? []), as: UTF8.self)
  }

  private static let shapes: [(collector: String, export: String, place: String)] = [
    (
      "Splunk", #"{"preview":false,"result":{"_raw":"LINE","_time":"TIME","host":"h1","source":"/n1.log"}}"#,
      " h1"
    ),
    ("Splunk rows", #"{"fields":["_time","host","_raw"],"rows":[["TIME","h1","LINE"]]}"#, " h1"),
    ("Splunk CSV", "_raw,_time,host\nLINE,2026-01-05T11:00:02.000+0100,h1", " h1"),
    (
      "Datadog",
      #"""
      {"data":[{"id":"a","type":"log","attributes":{"attributes":{"level":"info"},"host":"w1","message":"LINE",\#
      "tags":["env:prod","kube_namespace:db","pod_name:v-1","zone:a"],"timestamp":"TIME"}}],"meta":{}}
      """#, "prod/db v-1"
    ),
    ("Datadog CSV", "Date,Host,Service,Content\nTIME,h1,vault,LINE", " h1"),
    (
      "Fluent Bit",
      #"{"date":1767607202.0,"log":"LINE","kubernetes":{"pod_name":"v-1","namespace_name":"db","host":"w1"}}"#,
      "db v-1"
    ),
    ("Fluentd", #"{"time":"TIME","container_name":"v-1","source":"stderr","log":"LINE"}"#, " v-1"),
    (
      "Vector",
      #"""
      {"file":"/0.log","kubernetes":{"node_labels":{"env":"a"},"pod_name":"v-1","pod_namespace":"db"},\#
      "message":"LINE","source_type":"kubernetes_logs","timestamp":"TIME"}
      """#, "db v-1"
    ),
    (
      "Filebeat",
      #"""
      {"@timestamp":"TIME","data_stream":{"namespace":"default"},"log":{"offset":7},"message":"LINE",\#
      "host":{"name":"w1"},"kubernetes":{"namespace":"db","pod":{"name":"v-1"},"node":{"name":"w1"}},\#
      "orchestrator":{"cluster":{"name":"east"}},"cloud":{"account":{"id":"7"},"region":"r"}}
      """#, "7/east/db v-1"
    ),
    (
      "OpenTelemetry",
      #"""
      {"resourceLogs":[{"resource":{"attributes":[{"key":"k8s.pod.name","value":{"stringValue":"v-1"}},\#
      {"key":"k8s.namespace.name","value":{"stringValue":"db"}}]},"scopeLogs":[{"scope":{},"logRecords":[]},\#
      {"scope":{},"logRecords":[{"timeUnixNano":"0","observedTimeUnixNano":"1767607202000000000",\#
      "body":{"stringValue":"LINE"},"attributes":[{"key":"n","value":{"intValue":"1"}}]}]}]}]}
      """#, "db v-1"
    ),
    (
      "Graylog",
      #"""
      {"messages":[{"message":{"level":6,"source":"h1","message":"LINE","gl2_source_input":"a",\#
      "timestamp":"TIME"},"index":"graylog_0"}]}
      """#, " h1"
    ),
    ("CloudWatch text", "EVENTS\t37717724456\t1767607203000\tv-1\tLINE\t1767607202000", " v-1"),
    ("Graylog CSV", "timestamp,source,message\nTIME,h1,LINE", " h1"),
    (
      "GELF",
      #"{"version":"1.1","host":"h1","short_message":"LINE","timestamp":1767607202,"level":3,"_container_id":"a"}"#,
      " h1"
    ),
    (
      "Azure",
      #"""
      {"tables":[{"name":"PrimaryResult","columns":[{"name":"TimeGenerated","type":"datetime"},{"name":"Computer"},\#
      {"name":"PodName"},{"name":"PodNamespace"},{"name":"LogMessage"}],"rows":[["TIME","w1","v-1","db","LINE"]]}]}
      """#, "db v-1"
    ),
    (
      "Azure CSV",
      "TimeGenerated [UTC],PodName,PodNamespace,LogMessage\n\"1/5/2026, 10:00:02.000 AM\",v-1,db,LINE",
      "db v-1"
    ),
    (
      "Azure CSV of the older table",
      "TimeGenerated [UTC],PodName,PodNamespace,LogEntry\n\"1/5/2026, 10:00:02.000 AM\",v-1,db,LINE",
      "db v-1"
    ),
    (
      "Google Cloud",
      #"""
      [{"textPayload":"LINE","timestamp":"TIME","resource":{"labels":{"project_id":"p","location":"z",\#
      "cluster_name":"east","namespace_name":"db","pod_name":"v-1"}}}]
      """#, "p/east/db v-1"
    ),
    (
      "Loki",
      #"""
      {"data":{"result":[{"stream":{"compose_project":"db","container":"v-1","source":"docker"},\#
      "values":[["1767607202000000000","LINE"]]}]}}
      """#, "db v-1"
    ),
    (
      "CloudWatch subscription",
      #"{"logGroup":"db","logStream":"v-1","logEvents":[{"id":"1","timestamp":1767607202000,"message":"LINE"}]}"#,
      "db v-1"
    ),
    (
      "Papertrail",
      #"""
      {"events":[{"received_at":"TIME","display_received_at":"Jan 05 10:00:02","source_name":"a","hostname":"h1",\#
      "program":"vault","message":"LINE"}]}
      """#, " h1"
    ),
  ]

  @Test(arguments: shapes)
  func `A record yields the line, its server, its scope and its time`(
    collector: String, export: String, place: String
  ) throws {
    let entries = try Self.read(export)
    #expect(entries.map(\.text) == [Self.line])
    #expect(entries.map { Self.place($0.origin) } == [place])
    #expect(entries.map(\.origin.time) == [1_767_607_202_000_000_000])
  }

  @Test func `stern's records name the pod, also if the line is parsed JSON`() throws {
    let plain = try Self.read(
      #"{"message":"no time","nodeName":"w1","namespace":"db","podName":"v-1","containerName":"vault"}"#)
    #expect(plain.map { "\(Self.place($0.origin)): \($0.text)" } == ["db v-1: no time"])
    let parsed = try Self.read(
      #"{"pod": "v-1", "container": "etcd", "message": {"level": "info", "msg": "a"}}"#)
    #expect(parsed.map { "\(Self.place($0.origin)): \($0.text)" } == [#" v-1: {"level":"info","msg":"a"}"#])
  }

  @Test(arguments: [
    #"{"level":"info","msg":"done","result":{"message":"ok"},"host":"h1"}"#,
    #"{"event":"messageSent","server":"a","message":{"type":"RequestVoteRequest","term":1}}"#,
    #"{"msg":"a","attributes":{"line":"7"},"source":"raft.go:7"}"#,
  ])
  func `A program's own JSON with the same keys stays as it is`(line: String) throws {
    #expect(try Self.read(line + "\n" + line).map(\.text) == [line, line])
  }

  @Test func `The dates of a CSV export are all read with the day first if one shows that`() throws {
    let entries = try Self.read(
      "time,message\n13/11/2026 00:00:01,c\n12/11/2026 23:59:59,b\n12/11/2026 23:59:58,a")
    #expect(entries.map(\.text) == ["a", "b", "c"])
  }
}
