import RaftTraceChecker
import TraceFormat

/// A run of the servers a, b and c, which can be recorded in several forms.
///
/// Steps are separated by semicolons. Each has a server and its changes: `C2`, `L2` or `F2` for its role and term, `>a` for
/// its vote, `=112` for the terms of its log, `+` for one more entry, `!2` for its commit index, and `R` for a restart. A star
/// marks the wrong step.
struct SketchedRun {
  enum Form: CaseIterable {
    case printedStates
    case printedByServer
    case changes
    case changesByServer
    case changesWithEnds
  }

  private struct Server {
    var role = "follower"
    var term = 0
    var vote = "null"
    var log: [Int] = []
    var commit = 0

    var summary: String {
      #""after":{"currentTerm":\#(term),"votedFor":\#(vote),"role":"\#(role)","commitIndex":\#(commit),"#
        + #""lastLogIndex":\#(log.count),"lastLogTerm":\#(log.last ?? 0),"snapshotIndex":0}"#
    }

    mutating func apply(_ word: Substring, as name: String) {
      let value = word.dropFirst()
      switch word.first {
      case ">": vote = value.isEmpty ? "null" : "\"\(value)\""
      case "=": log = value.compactMap(\.wholeNumberValue)
      case "+": log.append(term)
      case "!": commit = Int(value) ?? 0
      case "R":
        role = "follower"
        commit = 0
      default:
        role = ["C": "candidate", "L": "leader"][word.prefix(1)] ?? "follower"
        if Int(value) != term { vote = role == "follower" ? "null" : "\"\(name)\"" }
        term = Int(value) ?? 0
      }
    }
  }

  private var files: [String: [String]] = [:]
  /// The lines of the wrong step, as `file:line`.
  private(set) var wrongLines: Set<String> = []

  init(_ sketch: String, as form: Form) {
    var servers: [String: Server] = [:]
    for step in "a R; b R; c R; \(sketch)".split(separator: ";") {
      let words = step.split { $0.isWhitespace || $0 == "*" }
      let name = String(words[0])
      let before = servers[name] ?? Server()
      var after = before
      for word in words.dropFirst() { after.apply(word, as: name) }
      servers[name] = after
      let file = [.printedByServer, .changesByServer].contains(form) ? "\(name).jsonl" : "run.jsonl"
      for line in Self.lines(of: name, from: before, to: after, restarts: words.contains("R"), form) {
        files[file, default: []].append(line)
        if step.contains("*") { wrongLines.insert("\(file):\(files[file, default: []].count)") }
      }
    }
  }

  func check(isComplete: Bool = false, isOrdered: Bool = false, voters: String? = nil) throws -> CheckResult {
    var reading = ReadingOptions()
    reading.assumesWholeLogs = isComplete
    reading.voters = voters.flatMap(DeclaredVoters.init)
    if isOrdered { _ = reading.overrideDialect("isOrdered", with: "true") }
    let sources = files.sorted { $0.key < $1.key }.map { name, lines in
      ByteSource(bytes: Array((lines.joined(separator: "\n") + "\n").utf8), name: name)
    }
    let result = try TraceChecker.check(sources: sources, options: CheckOptions(reading: reading))
    if let error = result.readErrors.first { throw error }
    return result
  }

  private static func lines(of name: String, from old: Server, to new: Server, restarts: Bool, _ form: Form)
    -> [String]
  {
    guard form != .printedStates, form != .printedByServer else {
      let state =
        #""term":\#(new.term),"role":"\#(new.role)","votedFor":\#(new.vote),"log":\#(new.log),"commit":\#(new.commit)"#
      return [#"{"node":"\#(name)",\#(state)\#(restarts ? #","event":"restart""# : "")}"#]
    }
    let events =
      restarts
      ? [#""start",\#(new.summary)"#] : events(from: old, to: new, showsEnds: form == .changesWithEnds)
    return events.map { #"{"server":"\#(name)","event":\#($0)}"# }
  }

  private static func events(from old: Server, to new: Server, showsEnds: Bool) -> [String] {
    var events: [String] = []
    if new.role != old.role || new.term != old.term {
      events.append(#""roleChanged","role":"\#(new.role)","after":{"currentTerm":\#(new.term)}"#)
    }
    if new.role == "follower", new.vote != "null", new.vote != old.vote || new.term != old.term {
      events.append(#""voteGranted","candidate":\#(new.vote),"term":\#(new.term)"#)
    }
    let common = zip(old.log, new.log).prefix { $0 == $1 }.count
    if common < old.log.count { events.append(#""logTruncated","index":\#(common + 1)"#) }
    let entries = new.log.indices[common...].map { #"{"index":\#($0 + 1),"term":\#(new.log[$0])}"# }
    if !entries.isEmpty {
      events.append(#""entriesAppended","entries":[\#(entries.joined(separator: ","))]"#)
    }
    if new.commit != old.commit { events.append(#""committed","index":\#(new.commit)"#) }
    return showsEnds ? events + [#""observed",\#(new.summary)"#] : events
  }
}
