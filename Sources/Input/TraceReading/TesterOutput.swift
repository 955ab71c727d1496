import TraceEvents
import TraceIO

/// Follows the output of `go test` and of the tester of MIT's Raft lab (6.5840, formerly 6.824).
///
/// | line | meaning |
/// |---|---|
/// | `=== RUN   TestX`, or without `-v` `Test (3A): … ...` | a test begins |
/// | `  ... Passed --`, `--- PASS: TestX` | it passed |
/// | `Fatal: …`, `… apply error: …`, `panic: …` | it failed with this message |
/// | `--- FAIL: TestX`, before or after `    config.go:400: …` | it failed with that message |
///
/// `RunnerPrefixes` adds where the tests of other frameworks begin, and `TestFrameworks` the failures that they report.
package struct TesterOutput: Hashable, Sendable {
  package enum LineKind {
    case tester
    /// A line of the program under test, which may follow a runner's prefix.
    case other
  }

  /// What a line says about the end of one test and the beginning of the next.
  package enum Boundary: Hashable, Sendable {
    case test
    case subtest
    /// A mark such as a dot, from a runner that names no test.
    case progress
    /// A test has ended.
    case result

    package var beginsTest: Bool { self == .test || self == .subtest }
  }

  package struct Failure: Hashable, Sendable {
    /// The test's function, or else its description; empty if neither is printed.
    package var test: String
    /// The name of the Raft group that holds the test's events.
    package var group: String
    /// The line of the message, or else of the verdict.
    package var line: Int
    package var message: String?
    /// The name with its file or class, from a runner that has several spellings of it; it is never shown.
    package var qualifiedName: String?

    /// The name by which a trace of the test is found; nil if only a description is printed, or nothing.
    package var name: String? { qualifiedName ?? (test.isEmpty || test.contains(" ") ? nil : test) }

    /// The test without Go's subtests.
    package var function: String { String(test.prefix { $0 != "/" }) }
  }

  /// Phrases that identify the lab's tester in an excerpt without its banners.
  private static let labPhrases = [
    "(>1) leaders", "failed to reach agreement", "apply error: ", "apply out of order", "expected one leader",
  ]
  /// Phrases with which it reports a violation of safety.
  private static let damagePhrases = [
    "(>1) leaders", "apply error: ", "apply out of order", "committed values do not match",
    "committed but no majority",
  ]
  package static let defaultFailureMaximum = 20
  private static let lengthMaximum = 300
  private static let subtestMaximum = 1000

  /// Whether the output is that of the lab's tester.
  package private(set) var isLabOutput = false
  package private(set) var passedCount = 0
  package private(set) var failedCount = 0
  /// The first failures.
  package private(set) var failures: [Failure] = []
  /// Whether `failures` are known to be those of the trace that is read with this output.
  package private(set) var isPaired = false
  /// Whether `passedCount` has all tests that passed, which is known only of Go.
  package private(set) var countsPasses = true
  /// Whether the tester printed the latest line.
  package private(set) var latestIsFromTester = false
  /// Nil unless the latest line lies between two tests.
  package private(set) var latestBoundary: Boundary?
  /// The offset of the program's own text in the latest line.
  package private(set) var programStart = 0
  /// Whether a line has named a test that begins.
  package private(set) var namesTests = false
  package private(set) var currentName = ""
  /// The group of the current test, if a reader gives it another name than the test's.
  package var currentGroup = ""

  /// The line of the first failure that is a violation of safety.
  package var lineOfDamage: Int? {
    failures.first { failure in Self.damagePhrases.contains { failure.message?.contains($0) == true } }?.line
  }

  /// Whether the runner has summed up its tests, and prints nothing between those that pass, as `go test` without `-v`.
  package var hidesBoundaries: Bool { hasSummary && !namesTests && !showsProgress }

  /// Whether the runner hides the boundaries, or would have if its tests had not panicked or timed out.
  package var mayHideBoundaries: Bool { (hasSummary || hasFailedPackage) && !namesTests && !showsProgress }

  /// Whether the lines of several tests may alternate.
  package var mayRunInParallel: Bool { resumedCount > 1 || prefixes?.mayRunThreads == true && !showsProgress }

  private struct MarkedFailure: Hashable {
    let mark: UInt8
    let group: String
  }

  private enum Stage: Hashable {
    case idle
    /// `=== RUN` was printed, so banners belong to this test.
    case announced
    case running
    case passed
    /// A failure is recorded, and `--- FAIL` may still name its test.
    case failed
    /// `--- FAIL` was printed; without `-v` the message follows it.
    case concluded(lacksMessage: Bool)
  }

  private var stage = Stage.idle
  /// Whether a test has begun or is expected; until then, only the beginning of a test is looked for.
  package private(set) var isActive: Bool
  /// The latest message of the running test, which becomes the failure message if `--- FAIL` follows.
  private var note: Failure?
  private var earlierNote: Failure?
  /// The failure that each earlier subtest of the running test would be; Go gives their verdicts at its end.
  private var subtests: [String: Failure] = [:]
  /// The test of the latest `--- FAIL`.
  private var latestVerdict = ""
  private var hasPausedTests = false
  /// The paused tests that have gone on since the latest result.
  private var resumedCount = 0
  private var hasSummary = false
  private var hasFailedPackage = false
  private var showsProgress = false
  /// The groups of the first tests whose marks show a failure; their names follow at the end.
  private var markedFailures: [MarkedFailure] = []
  private let failureMaximum: Int
  private var frameworks: TestFrameworks
  private var prefixes: RunnerPrefixes?

  /// - Parameter expectsTests: whether to look for failures before any test has begun, which costs time on every line.
  package init(expectsTests: Bool = false, failureMaximum: Int = defaultFailureMaximum) {
    self.failureMaximum = failureMaximum
    frameworks = TestFrameworks(failureMaximum: failureMaximum)
    isActive = expectsTests
    prefixes = expectsTests ? RunnerPrefixes() : nil
  }

  /// - Parameter wasIndented: whether blanks were removed from the beginning of the line.
  @discardableResult
  package mutating func consider(_ bytes: Span<UInt8>, line: Int, wasIndented: Bool = false) -> LineKind {
    latestBoundary = nil
    programStart = 0
    var kind = kind(of: bytes, line: line, wasIndented: wasIndented)
    if kind == .other, let prefix = prefixes?.prefix(of: bytes) { take(prefix) }
    if kind == .other, isActive, Self.isSummary(bytes) { hasSummary = true }
    if kind == .other, isActive, bytes.matches("FAIL\t") { hasFailedPackage = true }
    if kind == .other, isActive, frameworks.mayConcern(bytes), considerFrameworks(bytes, line: line) {
      kind = .tester
    }
    if latestBoundary == .result, resumedCount == 1 { resumedCount = 0 }
    latestIsFromTester = kind != .other
    return kind
  }

  /// The offset after the prefix of `t.Logf`, if the program under test may have printed the latest line through it.
  ///
  /// The lab's tester describes what it expected in such lines, and without `-v` no line says where a test begins.
  package func startOfLoggedMessage(in bytes: Span<UInt8>) -> Int? {
    guard stage == .announced, !isLabOutput, bytes.byte(0).isOne(of: " \t") else { return nil }
    let place = bytes.skipping(from: 0) { $0.isOne(of: " \t") }
    let end = bytes.skipping(from: place) { !$0.is(" ") }
    return bytes.byte(end - 1).is(":") && bytes.byte(end - 2).isDigit && end + 1 < bytes.count ? end + 1 : nil
  }

  /// Takes back the message of a line, because the program under test printed it through `t.Logf`.
  package mutating func withdrawMessage(at line: Int) {
    if note?.line == line { note = earlierNote }
    guard stage == .concluded(lacksMessage: false), failures.last?.line == line else { return }
    changeLatest { $0.message = nil }
    stage = .concluded(lacksMessage: true)
  }

  private mutating func take(_ prefix: RunnerPrefixes.Prefix) {
    programStart = prefix.end
    if let test = prefix.test { return begin(test[...], .idle) }
    // Go prints no marks, so one within its test is the program's.
    guard stage != .announced else { return }
    latestBoundary = prefix.marks.isEmpty ? .result : .progress
    if !prefix.marks.isEmpty { showsProgress = true }
    for mark in prefix.marks {
      let isFailure = mark.isOne(of: "FE") && markedFailures.count < failureMaximum
      if isFailure { markedFailures.append(MarkedFailure(mark: mark, group: currentGroup)) }
      currentGroup = ""
    }
  }

  /// Whether the line is the last of `go test`, or Maven's count of several tests.
  private static func isSummary(_ bytes: Span<UInt8>) -> Bool {
    let isVerdict = bytes.count == 4 && (bytes.matches("PASS") || bytes.matches("FAIL"))
    let count = bytes.matches("[INFO] ") ? 7 : 0
    let countsSeveral = bytes.matches("Tests run: ", at: count) && !bytes.matches("1,", at: count + 11)
    return isVerdict || bytes.matches("ok  \t") || countsSeveral
  }

  /// Returns whether the line reports a failure, or its reason.
  private mutating func considerFrameworks(_ bytes: Span<UInt8>, line: Int) -> Bool {
    let text = bytes.extracting(first: Self.lengthMaximum).decoded.trimmed
    guard !text.isEmpty, let report = frameworks.consider(text, line: line) else { return false }
    var found = Failure(
      test: Redaction.quotation(report.test), group: report.test, line: report.line,
      message: report.reason.map(Redaction.quotation), qualifiedName: report.qualifiedName)
    countsPasses = false
    func isSame(_ other: Failure) -> Bool {
      other.test == found.test && other.qualifiedName == found.qualifiedName
    }
    if let place = failures.lastIndex(where: { $0.message == nil && ($0.test.isEmpty || isSame($0)) }) {
      if !failures[place].test.isEmpty { found.group = failures[place].group }
      failures[place] = found
    } else if !failures.contains(where: isSame) {
      if report.test == currentName {
        found.group = currentGroup
      } else if let place = markedFailures.firstIndex(where: { $0.mark == report.mark }) {
        let group = markedFailures.remove(at: place).group
        if !namesTests || !group.isEmpty { found.group = group }
      }
      record(found)
    }
    return true
  }

  /// Records a failure that only the total of a runner shows.
  package mutating func noteFailure(of test: String, message: String?, line: Int) {
    record(
      Failure(
        test: Redaction.quotation(test), group: "", line: line, message: message.map(Redaction.quotation)))
  }

  /// Records that a Go program has ended without the verdicts of its tests.
  ///
  /// - Parameter function: the only test function on the stacks that it printed.
  package mutating func noteCrash(_ message: String, line: Int, in function: String?) {
    var found = failure(message[...], line: line)
    // Go gives the verdicts of subtests later, so the latest one may have ended.
    let isRunning = [.announced, .running].contains(stage) && !hasPausedTests
    found.test = function ?? (isRunning ? found.function : "")
    let isPanic = message.hasPrefix("panic: ") || message.hasPrefix("fatal error: ")
    if case .concluded = stage, message.contains(" [recovered") {
      changeLatest {
        $0.line = line
        $0.message = found.message
      }
    } else if stage != .failed || isPanic {
      record(found)
    }
    stage = .idle
    hasPausedTests = false
  }

  /// Replaces the failures with those that belong to one trace.
  package mutating func keep(_ own: [Failure]) {
    failures = own
    isPaired = true
  }

  private mutating func kind(of bytes: Span<UInt8>, line: Int, wasIndented: Bool) -> LineKind {
    guard bytes.count > 6, isActive || Self.mayBeginTest(bytes), wasIndented || Self.mayBeOfTester(bytes)
    else {
      return .other
    }
    let whole = bytes.withUnsafeBufferPointer {
      String(decoding: $0.prefix(Self.lengthMaximum), as: UTF8.self)
    }
    let text = whole.trimmed
    if considerBeginning(text) { return .tester }
    let isIndented = wasIndented || whole.first?.isWhitespace == true
    return isActive && considerOutcome(text, isIndented: isIndented, line: line) ? .tester : .other
  }

  static func mayBeginTest(_ bytes: Span<UInt8>) -> Bool { bytes.byte(0).is("=") || bytes.byte(0).is("T") }

  /// Rejects most lines without allocating.
  private static func mayBeOfTester(_ bytes: Span<UInt8>) -> Bool {
    // Every line of the tester begins with one of these bytes, unless it has "apply error" near its start.
    if bytes[0].isOne(of: " \t=-TFWwpf") { return true }
    let head = bytes.extracting(first: min(bytes.count, 60 + "apply error".utf8.count) - 1)
    return Platform.firstOffset(of: "apply error", in: head) != nil
  }

  private mutating func considerBeginning(_ text: Substring) -> Bool {
    if let name = text.after("=== RUN ")?.trimmed {
      begin(name, .announced)
      return true
    }
    if text.hasPrefix("=== PAUSE ") {
      hasPausedTests = true
      return true
    }
    if let name = (text.after("=== CONT ") ?? text.after("=== NAME "))?.trimmed {
      resume(name, afterPause: hasPausedTests && text.hasPrefix("=== CONT "))
      return true
    }
    guard text.hasPrefix("Test (") || text.hasPrefix("Test: "), let colon = text.firstRange(of: ": "),
      let dots = text.firstRange(of: "..."), colon.upperBound <= dots.lowerBound
    else { return false }
    let part = text[..<colon.lowerBound].dropFirst(4).trimmed
    // The lab's banner names a part such as `(3A)`.
    isLabOutput = isLabOutput || part.count == 4 && part.dropFirst().first?.isNumber == true
    guard stage != .announced else { return true }
    let description = text[colon.upperBound..<dots.lowerBound].trimmed
    begin(part.isEmpty ? description : "\(part.dropFirst().dropLast()): \(description)", .running)
    return true
  }

  /// Go names a test again before its next message, if another has printed in between.
  private mutating func resume(_ name: Substring, afterPause: Bool) {
    if afterPause { resumedCount += 1 }
    if afterPause { return begin(name, .announced) }
    keepSubtest()
    currentName = String(name)
    note = nil
    earlierNote = nil
  }

  private mutating func keepSubtest() {
    guard currentName.contains("/"), subtests.count < Self.subtestMaximum else { return }
    subtests[currentName] = note ?? failure(nil, line: 0)
  }

  private mutating func begin(_ name: Substring, _ stage: Stage) {
    let isSubtest = stage == .announced && name.contains("/")
    if isSubtest { keepSubtest() } else { subtests = [:] }
    latestBoundary = isSubtest ? .subtest : .test
    namesTests = true
    currentName = String(name)
    currentGroup = String(name)
    self.stage = stage
    isActive = true
    note = nil
    earlierNote = nil
  }

  private mutating func considerOutcome(_ text: Substring, isIndented: Bool, line: Int) -> Bool {
    if text.contains("... Passed --") {
      isLabOutput = true
      latestBoundary = .result
      if stage == .running {
        passedCount = passedCount + 1
        stage = .passed
      }
    } else if text.hasPrefix("--- PASS: ") {
      latestBoundary = .result
      if stage == .announced {
        passedCount = passedCount + 1
        stage = .idle
      }
    } else if let verdict = text.after("--- FAIL: ") {
      latestBoundary = .result
      let test = String(verdict.prefix { $0 != " " })
      if isIndented, test.contains("/") {
        conclude(subtest: test, line: line)
      } else {
        conclude(test, line: line)
      }
    } else if let message = text.after("Fatal: ")
      ?? text.firstRange(of: "apply error: ").map({ text[$0.lowerBound...] })
    {
      fail(message, line: line, needsTest: !Self.labPhrases.contains { message.contains($0) })
    } else if text.hasPrefix("panic: ") || text.hasPrefix("fatal error: ") {
      fail(text, line: line, needsTest: true)
    } else if text == "WARNING: DATA RACE" {
      note = note ?? failure(text, line: line)
    } else if isIndented, case let place = text.prefix(while: { $0 != " " }), place.contains(".go:"),
      place.hasSuffix(":")
    {
      // The package testify leaves this line empty, and gives the message after `Error:`.
      if place.endIndex < text.endIndex { take(text[place.endIndex...].trimmed, line: line) }
    } else if isIndented, let message = text.after("Error:  "), message.contains("\t") {
      take(message.trimmed, line: line)
    } else {
      return false
    }
    return true
  }

  private mutating func failure(_ message: Substring?, line: Int) -> Failure {
    if let message, Self.labPhrases.contains(where: { message.contains($0) }) { isLabOutput = true }
    return Failure(
      test: currentName, group: currentGroup, line: line,
      message: message.map { Redaction.quotation(String($0)) })
  }

  /// Records a message of `t.Fatalf` or `t.Logf`.
  private mutating func take(_ message: Substring, line: Int) {
    let found = failure(message, line: line)
    if stage == .concluded(lacksMessage: true) {
      changeLatest {
        $0.line = line
        $0.message = found.message
      }
      stage = .concluded(lacksMessage: false)
    } else if note?.message != "WARNING: DATA RACE" {
      earlierNote = note
      note = found
    }
  }

  private mutating func fail(_ message: Substring, line: Int, needsTest: Bool) {
    if stage == .concluded(lacksMessage: true) { return take(message, line: line) }
    guard stage != .failed, stage != .concluded(lacksMessage: false), !needsTest || !currentName.isEmpty
    else {
      return
    }
    record(failure(message, line: line))
    stage = .failed
  }

  private mutating func conclude(_ test: String, line: Int) {
    keepSubtest()
    // The race detector fails a test after the tester has passed it.
    if stage == .passed { passedCount -= 1 }
    let lacksMessage = stage != .failed && note == nil
    if stage != .failed { record(note ?? failure(nil, line: line)) }
    changeLatest { $0.test = test }
    latestVerdict = test
    stage = .concluded(lacksMessage: lacksMessage)
    note = nil
  }

  /// A test that fails through its subtest is no further failure.
  private mutating func conclude(subtest test: String, line: Int) {
    var found = subtests[test] ?? failure(nil, line: line)
    found.test = test
    if found.message == nil { found.line = line }
    if test.hasPrefix(latestVerdict + "/") {
      let hasOwnMessage = found.message != nil
      changeLatest { if hasOwnMessage || $0.message == nil { $0 = found } else { $0.test = test } }
    } else {
      record(found)
    }
    latestVerdict = test
    stage = .concluded(lacksMessage: found.message == nil)
  }

  private mutating func record(_ failure: Failure) {
    failedCount += 1
    if failedCount <= failureMaximum { failures.append(failure) }
  }

  private mutating func changeLatest(_ change: (inout Failure) -> Void) {
    if failedCount == failures.count { change(&failures[failedCount - 1]) }
  }
}

extension StringProtocol where SubSequence == Substring {
  fileprivate var trimmed: Substring {
    let rest = drop(while: \.isWhitespace)
    return rest.lastIndex { !$0.isWhitespace }.map { rest[...$0] } ?? ""
  }

  /// The rest after a prefix; nil if the text does not begin with it.
  fileprivate func after(_ prefix: String) -> Substring? { hasPrefix(prefix) ? dropFirst(prefix.count) : nil }
}
