import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// A folder of growing files, and a check that follows some of them.
private final class Watch {
  private let folder = FileManager.default.temporaryDirectory.path + "/raft-trace-\(UUID().uuidString)/"
  private var live: LiveCheck?
  private var now = Duration.zero
  private(set) var notices: [String] = []

  /// - Parameter paths: what to follow; all files by default.
  init(_ files: [String: String], paths: [String]? = nil) throws {
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    for (name, text) in files { try append(text, to: name) }
    live = try LiveCheck(paths: (paths ?? files.keys.sorted()).map { folder + $0 }, options: CheckOptions())
  }

  deinit { try? FileManager.default.removeItem(atPath: folder) }

  func append(_ text: String, to name: String) throws {
    if !FileManager.default.fileExists(atPath: folder + name) {
      try Data().write(to: URL(filePath: folder + name))
    }
    let file = try FileHandle(forWritingTo: URL(filePath: folder + name))
    try file.seekToEnd()
    try file.write(contentsOf: Data(text.utf8))
    try file.close()
  }

  func move(_ name: String, to other: String) throws {
    try FileManager.default.moveItem(atPath: folder + name, toPath: folder + other)
  }

  func remove(_ name: String) throws { try FileManager.default.removeItem(atPath: folder + name) }

  func copy(_ name: String, to other: String) throws {
    try FileManager.default.copyItem(atPath: folder + name, toPath: folder + other)
  }

  func truncate(_ name: String, copyingTo other: String? = nil) throws {
    if let other { try copy(name, to: other) }
    let file = try FileHandle(forWritingTo: URL(filePath: folder + name))
    try file.truncate(atOffset: 0)
    try file.close()
  }

  /// Reads what has arrived and describes the new findings.
  func news(after time: Duration = .zero) -> [String] {
    now += time
    live?.scanFolders()
    live?.catchUp()
    notices += live?.takeNotices().map(\.kind) ?? []
    let folder = folder
    return live?.review(now: now) { news, result in news.map { Self.describe($0, result, folder) } } ?? []
  }

  func finish() throws -> (news: [String], result: CheckResult) {
    live?.catchUp()
    let ending = live?.finish()
    let (news, result) = try #require(ending)
    return (news.map { Self.describe($0, result, folder) }, result)
  }

  private static func describe(_ finding: Announcement, _ result: CheckResult, _ folder: String) -> String {
    func words(_ violation: Finding) -> String {
      let places = violation.witnesses.map {
        result.symbols.describe($0.position).replacing(folder, with: "")
      }
      return ([violation.name] + places).joined(separator: " ")
    }
    return switch finding {
    case .violation(let step) where step.isRefutation: "refuted: \(step.position.line)"
    case .violation(let violation), .confirmation(let violation): words(violation)
    case .suspicion(let violation, let premise):
      "unless \(premise == .survivor ? "clusterRecreated" : "other lines"): \(violation.name)"
    case .withdrawal(let violation): "withdrawn: \(violation.name)"

    case .warning(let warning): "warning: \(warning.kind.name)"
    case .leader(let index, let group):
      "leader: \(result.symbols.displayName(group.history.leaderships[index].leader))"
    case .state(let phase): "state: \(phase.state.map { "\($0)" } ?? "none")"
    case .incident(let incident, _): "incident: \(incident.cause?.name ?? "")"
    case .recovery(let incident, _): "recovery: \(incident.cause?.name ?? "")"
    case .deviation(let deviation): "deviation: \(deviation.rule.name)"
    case .limitReached(let property): "limit: \(property?.name ?? "replay")"
    }
  }
}

private let header = #"{"format":"raft-trace","version":1}"# + "\n"

private func role(_ role: String, _ server: String, _ term: Int) -> String {
  #"{"event":"roleChanged","server":"\#(server)","role":"\#(role)","after":{"currentTerm":\#(term)}}"# + "\n"
}

private func leads(_ server: String, _ term: Int) -> String { role("leader", server, term) }

private func blankStart(_ server: String) -> String {
  #"{"event":"start","server":"\#(server)","after":{"currentTerm":0,"lastLogIndex":0}}"# + "\n"
}

@Suite("A check that follows growing files")
struct LiveCheckTests {
  @Test("A violation is reported once, as soon as its last line is whole")
  func halfWrittenLine() throws {
    let watch = try Watch(["a": header + leads("n1", 2), "quiet": "", "chatty": "starting up\n"])
    let line = leads("n2", 2)
    try watch.append(String(line.dropLast(5)), to: "a")
    #expect(watch.news() == [])
    try watch.append(String(line.suffix(5)), to: "a")
    #expect(watch.news() == ["ElectionSafety a:2 a:3"])
    try watch.append(leads("n3", 2) + leads("n1", 3), to: "a")
    #expect(watch.news() == [])
    #expect(watch.notices.sorted() == ["opened", "waiting", "waiting"])
    let (news, result) = try watch.finish()
    #expect(news == [])
    #expect(result.refusals.count == 2)
  }

  @Test("After a rename, the old file is read to its end and is cited by its present name")
  func rename() throws {
    let watch = try Watch(["a.log": header + leads("n1", 1)])
    #expect(watch.news() == [])
    try watch.move("a.log", to: "a.log.1")
    try watch.append("", to: "a.log")
    #expect(watch.news() == [])
    try watch.append(leads("n1", 2), to: "a.log.1")
    try watch.append(header + leads("n2", 2), to: "a.log")
    #expect(watch.news() == ["ElectionSafety a.log.1:3 a.log:2"])
    try watch.move("a.log.1", to: "a.log.2")
    try watch.move("a.log", to: "a.log.1")
    try watch.append(leads("n3", 1), to: "a.log")
    #expect(watch.news() == ["ElectionSafety a.log.2:2 a.log:1"])
    #expect(watch.notices == ["opened", "rotated", "rotated"])
  }

  @Test("After a truncation, the rest is read from the copy, even if the file has grown past its old length")
  func copyAndTruncate() throws {
    let watch = try Watch(["a.log": header + leads("n1", 1)])
    #expect(watch.news() == [])
    try watch.append(leads("n1", 2), to: "a.log")
    try watch.truncate("a.log", copyingTo: "a.log.1")
    try watch.append(String(repeating: role("follower", "n3", 2), count: 5) + leads("n2", 2), to: "a.log")
    #expect(watch.news() == ["ElectionSafety a.log.1:3 a.log:6"])
    #expect(watch.notices == ["opened", "gap"])
    let result = try watch.finish().result
    #expect(result.wasReadToEnd && result.readErrors.isEmpty && result.files[0].tally.badLines == 0)
  }

  @Test(
    "A restart may hide in lost lines, so only a lossless rotation proves that a commit index fell",
    arguments: ["rename", "truncate", "delete", "cut line", "two renames"])
  func gap(rotation: String) throws {
    func commit(_ index: Int) -> String {
      #"{"event":"observed","server":"n1","after":{"currentTerm":1,"commitIndex":\#(index)}}"# + "\n"
    }
    let watch = try Watch(["a.log": header + commit(9) + (rotation == "cut line" ? #"{"event":"sta"# : "")])
    #expect(watch.news() == [])
    switch rotation {
    case "truncate": try watch.truncate("a.log")
    case "delete": try watch.remove("a.log")
    case "two renames":
      try watch.move("a.log", to: "a.log.2")
      try watch.append(#"{"event":"start","server":"n1"}"# + "\n", to: "a.log.1")
    default: try watch.move("a.log", to: "a.log.1")
    }
    try watch.append(commit(3), to: "a.log")
    #expect(watch.news() == (rotation == "rename" ? ["CommitMonotonic a.log.1:2 a.log:1"] : []))
    #expect(watch.notices.last == (rotation == "rename" ? "rotated" : "gap"))
  }

  @Test("Lines of a deleted file are not cited as lines of the new one")
  func deletedFile() throws {
    let watch = try Watch(["a.log": header + leads("n1", 2)])
    #expect(watch.news() == [])
    try watch.remove("a.log")
    try watch.append(leads("n2", 2), to: "a.log")
    #expect(watch.news() == ["ElectionSafety a.log (before rotation 1):2 a.log:1"])
  }

  @Test(
    "While a cluster may be in the middle of being re-created, a violation is only suspected",
    arguments: [true, false])
  func recreation(isRecreated: Bool) throws {
    let follows = #"{"event":"leaderObserved","server":"n2","leader":"n1","after":{"currentTerm":5}}"# + "\n"
    let watch = try Watch(["n1": header + leads("n1", 5), "n2": header + follows])
    let lost = #"{"event":"leaderObserved","server":"n1","leader":"n2","after":{"currentTerm":5}}"# + "\n"
    try watch.append(blankStart("n1") + lost, to: "n1")
    let suspicions = watch.news()
    #expect(suspicions.contains("unless clusterRecreated: ElectionSafety"))
    #expect(suspicions.allSatisfy { $0.hasPrefix("unless") })
    if isRecreated {
      try watch.append(blankStart("n2"), to: "n2")
      #expect(watch.news().contains("withdrawn: ElectionSafety"))
    }
    let (news, result) = try watch.finish()
    #expect(news.contains("ElectionSafety n1:2 n1:4") == !isRecreated)
    #expect((result.verdict == .violates) == !isRecreated)
  }

  @Test("A warning is reported once, and only after it has lasted")
  func warning() throws {
    let watch = try Watch([
      "a": header + leads("n1", 1) + role("follower", "n1", 2) + role("candidate", "n2", 2)
    ])
    try watch.append((3...6).map { role("candidate", "n2", $0) }.joined(), to: "a")
    #expect(watch.news() == [])
    #expect(watch.news(after: .seconds(3)).contains("warning: Leaderless"))
    try watch.append(role("candidate", "n2", 7), to: "a")
    #expect(watch.news() == [])
    #expect(watch.news(after: .seconds(3)) == [])
  }

  @Test("A folder's new files are followed, and its rotated files are not read twice")
  func folder() throws {
    let watch = try Watch(["n1.log": header + leads("n1", 2), "notes.txt": "hello\n"], paths: [""])
    #expect(watch.news() == [])
    try watch.move("n1.log", to: "n1.log.1")
    try watch.append(leads("n1", 3), to: "n1.log")
    try watch.append(header + leads("n2", 2), to: "n2.log")
    #expect(watch.news() == ["ElectionSafety n1.log.1:2 n2.log:2"])
    let result = try watch.finish().result
    #expect(result.report.events == 3 && result.wasReadToEnd)
  }

  @Test("A new log is followed although it has the identity of a rotated file that was deleted")
  func reusedIdentity() throws {
    let watch = try Watch(["a.log": header + leads("n1", 5)], paths: [""])
    #expect(watch.news() == [])
    try watch.move("a.log", to: "a.log.1")
    try watch.append(role("follower", "n1", 6), to: "a.log")
    #expect(watch.news() == [])
    try watch.truncate("a.log.1")
    try watch.move("a.log.1", to: "b.log")
    try watch.append(header + leads("n2", 5), to: "b.log")
    #expect(watch.news() == ["ElectionSafety a.log (before rotation 1):2 b.log:2"])
  }

  @Test("A copy for a rotation is not read as a second log, but a new log with a similar name is")
  func slowCopy() throws {
    let watch = try Watch(["n1.log": header + leads("n1", 1)], paths: [""])
    #expect(watch.news() == [])
    try watch.copy("n1.log", to: "n1.log.old")
    try watch.append(header, to: "n1.log.second")
    #expect(watch.news() == [])
    try watch.truncate("n1.log")
    try watch.append(leads("n2", 2), to: "n1.log.second")
    #expect(watch.news() == [])
    #expect(watch.news() == [])
    #expect(try watch.finish().result.files.map(\.tally.events) == [1, 1])
  }

  @Test("A file that was rotated before the start is cited by its present name", arguments: [false, true])
  func rotatedEarlier(isDeleted: Bool) throws {
    let watch = try Watch(
      ["a.log.1": header + leads("n1", 5), "a.log": header + leads("n3", 1)], paths: [""])
    #expect(watch.news() == [])
    if isDeleted { try watch.remove("a.log.1") } else { try watch.move("a.log.1", to: "a.log.2") }
    try watch.move("a.log", to: "a.log.1")
    try watch.append(leads("n2", 5), to: "a.log")
    let place = isDeleted ? "a.log.1 (at the start):2" : "a.log.2:2"
    #expect(watch.news() == ["ElectionSafety a.log:1 \(place)"])
  }

  @Test(
    "Files that were rotated before the start are joined if their times agree", .long,
    arguments: [true, false])
  func joining(isInOrder: Bool) throws {
    let lines = try PackageFile.text("samples/etcd-two-leaders/n3.log").split(separator: "\n").map {
      $0 + "\n"
    }
    let first = lines[..<102].joined()
    let second = lines[102...].joined()
    let files = [
      "n1.log": try PackageFile.text("samples/etcd-two-leaders/n1.log"),
      "n2.log": try PackageFile.text("samples/etcd-two-leaders/n2.log"),
      "n3.log.1": isInOrder ? first : second, "n3.log": isInOrder ? second : first,
    ]
    let (news, result) = try Watch(files, paths: [""]).finish()
    let whole = try TextFiles(files.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }).check()
    #expect(result.report.events == whole.report.events)
    #expect(result.violations.map(\.name) == whole.violations.map(\.name))
    #expect(
      news.contains { $0.hasPrefix("TermMonotonic n3.log.1:") && $0.contains(" n3.log:") } == isInOrder,
      "\(news)")
  }

  @Test("A bad line is reported, and reading continues")
  func badLine() throws {
    let watch = try Watch(["a": header + leads("n1", 2) + "{oops\n" + leads("n2", 2)])
    #expect(watch.news() == ["ElectionSafety a:2 a:4"])
    #expect(watch.notices == ["opened", "error"])
    #expect(try !watch.finish().result.wasReadToEnd)
  }

  @Test("Violations beyond those that a report keeps are announced as counted")
  func limit() throws {
    let watch = try Watch(["a": header + (1...25).map { leads("n1", $0) + leads("n2", $0) }.joined()])
    let news = watch.news()
    #expect(news.count == 21 && news.last == "limit: ElectionSafety")
    #expect(watch.news() == [])
  }

  @Test(
    "Logs that arrive in pieces give the result of the whole files, and nothing is withdrawn", .long,
    arguments: TestScale.sample(["etcd-two-leaders", "etcd-leader-killed", "nats-double-vote"]))
  func samples(sample: String) throws {
    let folder = "\(PackageFile.root)/samples/\(sample)"
    let names = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasSuffix(".log") }
      .sorted()
    var rests = try names.map { try PackageFile.text("samples/\(sample)/\($0)")[...] }
    let watch = try Watch(Dictionary(uniqueKeysWithValues: names.map { ($0, "") }))
    var news: [String] = []
    while rests.contains(where: { !$0.isEmpty }) {
      for (i, name) in names.enumerated() {
        let piece = rests[i].prefix(3001 * (i + 1))
        try watch.append(String(piece), to: name)
        rests[i] = rests[i][piece.endIndex...]
      }
      news += watch.news()
    }
    let (last, result) = try watch.finish()
    let whole = try TraceChecker.check(paths: names.map { "\(folder)/\($0)" })
    #expect(result.report.events == whole.report.events)
    #expect(result.violations.map(\.name) == whole.violations.map(\.name))
    #expect(result.diagnosis.warnings.map(\.kind) == whole.diagnosis.warnings.map(\.kind))
    let proven = (news + last).filter { $0.first?.isUppercase == true }
    #expect(proven.count == whole.violations.count, "\(news + last)")
  }
}

extension LiveCheckTests {
  @Test("Leaders, incidents and recoveries are reported once, when they have settled")
  func incidents() throws {
    func line(_ second: Int, _ level: String, _ message: String, _ fields: String = "") -> String {
      #"{"level":"\#(level)","ts":"2031-03-04T05:06:\#(second)Z","msg":"\#(message)"\#(fields)}"# + "\n"
    }
    let watch = try Watch(["n1.log": line(10, "info", "a1 became leader at term 2")])
    #expect(watch.news() == [])
    #expect(watch.news(after: .seconds(3)) == ["leader: a1", "state: none"])
    try watch.append(line(20, "warn", "alarm raised", #","alarm":"NOSPACE""#), to: "n1.log")
    #expect(watch.news() + watch.news(after: .seconds(3)) == ["incident: QuotaExceeded", "state: outage"])
    #expect(watch.news(after: .seconds(3)) == [])
    try watch.append(line(30, "warn", "alarm disarmed", #","alarm":"NOSPACE""#), to: "n1.log")
    #expect(watch.news() + watch.news(after: .seconds(3)) == ["recovery: QuotaExceeded", "state: none"])
    #expect(try watch.finish().news == [])
  }
}
