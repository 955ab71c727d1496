import TraceCore

/// Recognizes how test frameworks other than Go's report a failure.
///
/// | framework | verdict | reason |
/// |---|---|---|
/// | pytest | `FAILED a.py::test_x - …` | the first `E   …` before it |
/// | unittest | `FAIL: test_x (…)` | the next exception |
/// | JUnit | `A > x() FAILED`, or `… <<< FAILURE!` | the next line |
/// | JUnit 4 on the console | `There was 1 failure:`, and below it `1) x(a.B)` | the next line |
/// | cargo test | `test x ... FAILED` | at or below `thread 'x' panicked at` |
/// | mocha | `1 failing`, and below it `1) …` | the next exception |
/// | GoogleTest | `[  FAILED  ] A.X (3 ms)` | below `a.cc:7: Failure` |
struct TestFrameworks: Hashable, Sendable {
  /// A failed test, or more about one that was reported before.
  struct Report: Hashable, Sendable {
    var test = ""
    var reason: String?
    var line: Int
    /// The character with which the runner showed the failure while the tests ran.
    var mark = UInt8(ascii: "F")
  }

  /// What the following lines will add to `current`.
  private enum Expectation: Hashable {
    case reason
    case exception
    /// The titles of a test's suites, down to its own, which ends in a colon.
    case title
  }

  private static let endings: [StaticString] = [
    "FAILED", "FAILURE!", "<<< ERROR!", " failing", ": Failure", " failure:", " failures:",
  ]
  private static let verdictMaximum = 20

  /// The first tests that failed without a reason; cargo gives all reasons at the end.
  private var unexplained: [String] = []
  private var expectation: Expectation?
  private var current: Report?
  /// Whether `current` has had its verdict.
  private var hasFailed = false
  /// Whether JUnit 4 has begun its list of failures.
  private var listsFailures = false

  /// Rejects most lines without allocating.
  func mayConcern(_ line: Span<UInt8>) -> Bool {
    if expectation != nil || listsFailures && line.byte(0).isDigit { return true }
    let end = line.skippingBack(from: line.count) { $0.isOne(of: " \r") }
    if line.matches("FAIL") || line.matches("ERROR: test") || line.matches("E  ") { return true }
    if line.matches("thread '") || line.matches("test result") || line.matches("[  FAILED") { return true }
    for ending in Self.endings where line.matches(ending, at: end - ending.utf8CodeUnitCount) { return true }
    return false
  }

  /// Takes in a line without its indentation, and returns the failure that it reports or completes.
  mutating func consider(_ text: Substring, line: Int) -> Report? {
    if text.hasPrefix("There w"), text.hasSuffix(" failure:") || text.hasSuffix(" failures:") {
      listsFailures = true
    }
    let listed = listsFailures ? Self.listedTest(in: text) : nil
    if let test = listed.map({ (name: $0, next: Expectation.reason) }) ?? Self.testAwaitingReason(in: text) {
      current = Report(test: String(test.name), line: line)
      if listed != nil || text.hasPrefix("ERROR:") { current?.mark = UInt8(ascii: "E") }
      expectation = test.next
      hasFailed = true
      return current
    }
    if let test = Self.testAfterReason(in: text) {
      let isSame = current.map { $0.test.isEmpty || $0.test == test.name || test.name.isEmpty } ?? false
      let noted = isSame && !hasFailed ? current : nil
      // A summary only repeats the verdicts before it.
      guard !test.name.isEmpty || noted != nil else { return nil }
      let name = test.name.isEmpty ? noted?.test ?? "" : String(test.name)
      current = Report(
        test: name, reason: noted?.reason ?? test.reason.map(String.init), line: noted?.line ?? line)
      expectation = nil
      hasFailed = true
      if current?.reason == nil, unexplained.count < Self.verdictMaximum { unexplained.append(name) }
      return current
    }
    if noteReason(in: text, line: line) { return hasFailed ? current : nil }
    return fulfill(with: text, line: line) && hasFailed ? current : nil
  }

  /// The method in `1) x(a.B)`, or the class if it failed as a whole.
  private static func listedTest(in text: Substring) -> Substring? {
    let rest = text.drop(while: \.isNumber)
    guard rest.startIndex > text.startIndex, rest.hasPrefix(") ") else { return nil }
    let name = rest.dropFirst(2)
    return name[..<(name.lastIndex(of: "(") ?? name.endIndex)]
  }

  /// A verdict that its reason follows.
  private static func testAwaitingReason(in text: Substring) -> (name: Substring, next: Expectation)? {
    let words = text.split(separator: " ")
    guard words.count > 1 else { return nil }
    if words[0] == "FAIL:" || words[0] == "ERROR:", words.count > 2, words[1].hasPrefix("test"),
      words[2].hasPrefix("(")
    {
      return (words[1], .exception)
    }
    if words[1] == ">", words.last == "FAILED" {
      return (text.dropLast(" FAILED".count), .reason)
    }
    if words[words.count - 2] == "<<<", text.contains("Time elapsed"), !text.contains("Tests run:") {
      return (words[words[0].hasPrefix("[") ? 1 : 0], .reason)
    }
    guard words.count == 2, words[1] == "failing", let count = Int(words[0]), count > 0 else { return nil }
    return ("", .title)
  }

  /// A verdict that may follow its reason; the name is empty in a summary.
  private static func testAfterReason(in text: Substring) -> (name: Substring, reason: Substring?)? {
    // With `--nocapture`, the test's output separates cargo's verdict from the name.
    if text == "FAILED" { return ("", nil) }
    let words = text.split(separator: " ")
    guard words.count > 1 else { return nil }
    if words[0] == "FAILED", let path = words[1].firstRange(of: "::") {
      let dash = text[path.upperBound...].firstRange(of: " - ")
      return (
        text[path.upperBound..<(dash?.lowerBound ?? text.endIndex)], dash.map { text[$0.upperBound...] }
      )
    }
    if text.hasPrefix("test result: FAILED") { return ("", nil) }
    if words.count == 4, words[0] == "test", words[2] == "...", words[3] == "FAILED" {
      return (words[1], nil)
    }
    return text.hasPrefix("[  FAILED  ] ") && text.hasSuffix(" ms)") && words.count > 3
      ? (words[3], nil) : nil
  }

  /// Takes in a line that states or announces a reason, and returns whether it is one.
  private mutating func noteReason(in text: Substring, line: Int) -> Bool {
    if text.hasPrefix("thread '"), let panic = text.firstRange(of: " panicked at ") {
      let thread = String(text.dropFirst("thread '".count).prefix { $0 != "'" })
      hasFailed = unexplained.contains(thread)
      let rest = text[panic.upperBound...]
      // Before Rust 1.73, the message is quoted on the same line.
      let quoted = rest.first == "'" ? rest.lastIndex(of: "'").map { rest[..<$0].dropFirst() } : nil
      current = Report(test: thread, reason: quoted.map(String.init), line: line)
      expectation = quoted == nil ? .reason : nil
      return true
    }
    let isAssertion = text.hasPrefix("E  ")
    guard isAssertion || text.hasSuffix(": Failure") else { return false }
    // Further lines only explain the first.
    guard current == nil || hasFailed else { return true }
    let reason = isAssertion ? String(text.dropFirst().drop { $0 == " " }) : nil
    current = Report(reason: reason, line: line)
    hasFailed = false
    expectation = isAssertion ? nil : .reason
    return true
  }

  /// Returns whether the line is the expected reason.
  private mutating func fulfill(with text: Substring, line: Int) -> Bool {
    switch expectation {
    case nil: return false
    case .title:
      guard text.hasSuffix(":") else { return false }
      let title = text.hasPrefix("1) ") ? text.dropFirst(3) : text
      current?.test = String(title.dropLast())
      expectation = .exception
      return false
    case .exception:
      let type = text.prefix { $0 != ":" && $0 != " " }
      guard type.hasSuffix("Error") || type.hasSuffix("Exception") else { return false }
    case .reason: break
    }
    current?.reason = String(text)
    current?.line = line
    expectation = nil
    return true
  }
}
