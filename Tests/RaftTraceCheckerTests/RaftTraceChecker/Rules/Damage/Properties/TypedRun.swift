import RaftTraceChecker
import RaftTraceTestSupport
import TraceFormat

/// A native trace without a header, from steps such as "a leads 2; a appends 1 2 x; a commits 1"; each step is one line.
struct TypedRun {
  private let steps: String

  init(_ steps: String) { self.steps = steps }

  func check(isComplete: Bool? = nil) throws -> CheckReport {
    var reading = ReadingOptions()
    if let isComplete { _ = reading.overrideDialect("isComplete", with: "\(isComplete)") }
    let text = steps.split(separator: ";").map { Self.line($0.split(whereSeparator: \.isWhitespace)) + "\n" }
      .joined()
    let source = ByteSource(bytes: Array(text.utf8), name: "t.ndjson")
    let result = try TraceChecker.check(sources: [source], options: CheckOptions(reading: reading))
    if let error = result.readErrors.first { throw error }
    return result.report
  }

  private static func line(_ words: [Substring]) -> String {
    guard words != ["gap"] else { return #"{"directive":"gap"}"# }
    let values = Array(words.dropFirst(2))
    func after(termAt place: Int) -> String {
      values.count > place ? #","after":{"currentTerm":\#(values[place])}"# : ""
    }
    let keys: String =
      switch words[1] {
      case "starts": #""start""#
      case "campaigns": #""roleChanged","role":"candidate""# + after(termAt: 0)
      case "leads": #""roleChanged","role":"leader""# + after(termAt: 0)
      case "follows": #""roleChanged","role":"follower""# + after(termAt: 0)
      case "appends":
        #""entriesAppended","entries":[{"index":\#(values[0]),"term":\#(values[1])"#
          + (values.count > 2 ? #","payload":"\#(values[2])"}]"# : "}]")
      case "stores": #""entriesAppended","entries":[{"index":\#(values[0]),"payload":"\#(values[1])"}]"#
      case "installs": #""snapshotInstalled","index":\#(values[0]),"term":\#(values[1])"#
      case "restores": #""start","after":{"snapshotIndex":\#(values[0])}"#
      case "applies":
        #""applied","index":\#(values[0])"# + (values.count > 1 ? #","term":\#(values[1])"# : "")
      case "truncates": #""logTruncated","index":\#(values[0])"#
      case "commits": #""committed","index":\#(values[0])"# + after(termAt: 1)
      case "asks":
        #""messageSent","message":{"type":"RequestVoteRequest","from":"\#(words[0])","term":\#(values[0]),"#
          + #""lastLogIndex":\#(values[1]),"lastLogTerm":\#(values[2])}"#
      case "announces":
        #""messageSent","message":{"type":"AppendEntriesRequest","from":"\#(words[0])","term":\#(values[0]),"#
          + #""leaderCommit":\#(values[1])}"#
      case "is":
        #""observed","after":{"role":"\#(values[0])","currentTerm":\#(values[1]),"log":\#(values[2]),"commitIndex":\#(values[3])}"#
      default: #""\#(words[1])""#
      }
    return #"{"server":"\#(words[0])","event":\#(keys)}"#
  }
}
