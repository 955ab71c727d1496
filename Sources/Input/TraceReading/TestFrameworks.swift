import TraceEvents
import TraceIO

/// Recognizes how test frameworks other than Go's report a failure.
///
/// | framework | verdict | reason |
/// |---|---|---|
/// | pytest | `FAILED a.py::test_x - …`, or `ERROR` | the first `E   …` below `___ test_x ___` |
/// | unittest | `FAIL: test_x (…)` | the next exception |
/// | JUnit | `A > x() FAILED`, or `… <<< FAILURE!` | the next line |
/// | JUnit 4 on the console | `There was 1 failure:`, and below it `1) x(a.B)` | the next line |
/// | cargo test | `test x ... FAILED` | at or below `thread 'x' panicked at` |
/// | mocha | `1 failing`, and below it `1) …` | the next exception |
/// | TAP, as of node --test | `not ok 1 - x` | at or below `error:` |
/// | GoogleTest | `[  FAILED  ] A.X (3 ms)` | below `a.cc:7: Failure` |
struct TestFrameworks: Hashable, Sendable {
  /// A failed test, or more about one that was reported before.
  struct Report: Hashable, Sendable {
    var test = ""
    /// The name with its file or class; nil for cargo, which has only one spelling.
    var qualifiedName: String?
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
    /// The details of a failure in TAP, which show whether it only repeats that of a subtest.
    case details
  }

  private static let endings: [StaticString] = [
    "FAILED", "FAILURE!", "<<< ERROR!", " failing", ": Failure", " failure:", " failures:",
  ]

  private let failureMaximum: Int
  /// The test in pytest's latest heading, until its reason is found.
  private var section: String?
  /// The reasons below those headings, which precede all verdicts.
  private var sectionReasons: [Report] = []
  private var hasSections = false
  /// The first tests that failed without a reason; cargo gives all reasons at the end.
  private var unexplained: [String] = []
  private var expectation: Expectation?
  private var current: Report?
  /// Whether `current` has had its verdict.
  private var hasFailed = false
  /// Whether JUnit 4 has begun its list of failures.
  private var listsFailures = false
  /// Whether mocha has begun its list.
  private var listsTitles = false

  init(failureMaximum: Int) { self.failureMaximum = failureMaximum }

  /// Rejects most lines without allocating.
  func mayConcern(_ line: Span<UInt8>) -> Bool {
    if expectation != nil || listsFailures && line.byte(0).isDigit { return true }
    if line.matches("not ok ", at: line.skipping(from: 0) { $0.is(" ") }) { return true }
    if listsTitles, line.matches("  "), line.byte(2).isDigit { return true }
    if line.matches("_") || line.matches("ERROR "), isOfPytest(line) { return true }
    let end = line.skippingBack(from: line.count) { $0.isOne(of: " \r") }
    if line.matches("FAIL") || line.matches("ERROR: test") || line.matches("E  ") { return true }
    if line.matches("thread '") || line.matches("test result") || line.matches("[  FAILED") { return true }
    for ending in Self.endings where line.matches(ending, at: end - ending.utf8CodeUnitCount) { return true }
    return false
  }

  private func isOfPytest(_ line: Span<UInt8>) -> Bool {
    let name = line.skipping(from: "ERROR ".utf8.count) { $0.isWordByte || $0.isOne(of: "./-") }
    return line.matches("_") || line.matches(".py::", at: name - 3)
  }

  /// Takes in a line without its indentation, and returns the failure that it reports or completes.
  mutating func consider(_ text: Substring, line: Int) -> Report? {
    if text.hasPrefix("There w"), text.hasSuffix(" failure:") || text.hasSuffix(" failures:") {
      listsFailures = true
    }
    if text.hasPrefix("not ok "), !text.contains(" # TODO"), let dash = text.firstRange(of: " - ") {
      let name = String(text[dash.upperBound...])
      current = Report(test: name, qualifiedName: name, line: line)
      expectation = .details
      hasFailed = true
      return nil
    }
    if noteSection(in: text, line: line) { return nil }
    if let report = pytestVerdict(in: text, line: line) { return report }
    let listed = listsFailures ? Self.listedTest(in: text) : nil
    if listsTitles, expectation != .title, Self.listedTest(in: text) != nil {
      current = Report(line: line)
      expectation = .title
    }
    if let test = listed.map({ (name: $0, next: Expectation.reason) }) ?? Self.testAwaitingReason(in: text) {
      current = Report(test: String(test.name), line: line)
      if test.next == .title {
        listsTitles = true
      } else {
        current?.qualifiedName = Self.qualify(test.name, in: text)
      }
      if listed != nil || text.hasPrefix("ERROR:") { current?.mark = UInt8(ascii: "E") }
      expectation = test.next
      hasFailed = true
      return current
    }
    if let test = Self.testAfterReason(in: text) {
      let isSame = current.map { $0.test.isEmpty || $0.test == test || test.isEmpty } ?? false
      let noted = isSame && !hasFailed ? current : nil
      // A summary only repeats the verdicts before it.
      guard !test.isEmpty || noted != nil else { return nil }
      let name = test.isEmpty ? noted?.test ?? "" : String(test)
      current = Report(test: name, reason: noted?.reason, line: noted?.line ?? line)
      if text.hasPrefix("[") { current?.qualifiedName = name.hasSuffix(",") ? String(name.dropLast()) : name }
      expectation = nil
      hasFailed = true
      if current?.reason == nil, unexplained.count < failureMaximum { unexplained.append(name) }
      return current
    }
    if noteReason(in: text, line: line) { return hasFailed ? current : nil }
    return fulfill(with: text, line: line) && hasFailed ? current : nil
  }

  /// Takes in a heading of pytest, or the first reason below one; returns whether the line is either.
  private mutating func noteSection(in text: Substring, line: Int) -> Bool {
    if text.hasPrefix("_"), text.hasSuffix("_"), let first = text.firstIndex(of: " "),
      let last = text.lastIndex(of: " "), first < last, text[first...].dropFirst().first?.isLetter == true
    {
      let title = text[first..<last].dropFirst()
      let fixture = title.hasPrefix("ERROR at ") ? title.firstRange(of: " of ") : nil
      section = String(fixture.map { title[$0.upperBound...] } ?? title)
      hasSections = true
      return true
    }
    guard hasSections, text.hasPrefix("E  ") else { return false }
    if let test = section.take(), sectionReasons.count < failureMaximum {
      sectionReasons.append(
        Report(test: test, reason: String(text.dropFirst().drop { $0 == " " }), line: line))
    }
    return true
  }

  /// A line of pytest's short summary, whose reason is cut to the terminal's width.
  private mutating func pytestVerdict(in text: Substring, line: Int) -> Report? {
    guard text.hasPrefix("FAILED ") || text.hasPrefix("ERROR ") else { return nil }
    let rest = text.drop { $0 != " " }.dropFirst()
    let word = rest.prefix { $0 != " " }
    guard let path = word.firstRange(of: "::") else { return nil }
    // Parameters may contain a dash.
    let nameEnd =
      word.contains("[") ? rest.firstRange(of: "] - ")?.lowerBound ?? rest.endIndex : word.endIndex
    let dash = rest[nameEnd...].firstRange(of: " - ")
    let name = rest[..<(dash?.lowerBound ?? rest.endIndex)]
    let test = name[path.upperBound...]
    let function = test.prefix { $0 != "[" }
    let title = String(function.replacing("::", with: ".") + test[function.endIndex...])
    let inSection = sectionReasons.firstIndex { $0.test == title }.map { sectionReasons.remove(at: $0) }
    let noted = inSection ?? (hasFailed || current?.test != "" ? nil : current)
    current = Report(
      test: String(test), qualifiedName: String(name),
      reason: noted?.reason ?? dash.map { String(rest[$0.upperBound...]) }, line: noted?.line ?? line,
      mark: text.utf8.first ?? 0)
    expectation = nil
    hasFailed = true
    return current
  }

  /// A method with the class that follows it in parentheses, as in `x(a.B)` or `test_x (a.B.test_x)`.
  private static func qualify(_ name: Substring, in text: Substring) -> String {
    let method = name.prefix { $0 != "(" }
    let rest = text[method.endIndex...].drop { $0 == " " }
    let owner = rest.first == "(" ? rest.dropFirst().prefix { $0 != ")" } : ""
    guard !owner.isEmpty, !method.contains("."), !method.contains(" > ") else { return String(name) }
    return owner.hasSuffix(".\(method)") ? String(owner) : "\(owner).\(method)"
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
  private static func testAfterReason(in text: Substring) -> Substring? {
    // With `--nocapture`, the test's output separates cargo's verdict from the name.
    if text == "FAILED" { return "" }
    let words = text.split(separator: " ")
    guard words.count > 1 else { return nil }
    if text.hasPrefix("test result: FAILED") { return "" }
    if words.count == 4, words[0] == "test", words[2] == "...", words[3] == "FAILED" {
      return words[1]
    }
    return text.hasPrefix("[  FAILED  ] ") && text.hasSuffix(" ms)") && words.count > 3
      ? words[3] : nil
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
      let isNumbered = Self.listedTest(in: text) != nil
      let title = isNumbered ? text.drop { $0 != " " }.dropFirst() : text
      let suites = current?.qualifiedName.map { $0 + " " } ?? ""
      current?.qualifiedName = suites + (text.hasSuffix(":") ? title.dropLast() : title)
      guard text.hasSuffix(":") else { return false }
      current?.test = String(title.dropLast())
      expectation = .exception
      return false
    case .exception:
      let type = text.prefix { $0 != ":" && $0 != " " }
      guard type.hasSuffix("Error") || type.hasSuffix("Exception") else { return false }
    case .details:
      if text == "..." || text == "failureType: 'subtestsFailed'" { expectation = nil }
      if text == "error: |-" { expectation = .reason }
      guard text.hasPrefix("error: '") || text.hasPrefix("error: \"") else { return text == "..." }
      current?.reason = String(text.dropFirst("error: '".count).dropLast())
      current?.line = line
      expectation = nil
      return true
    case .reason: break
    }
    current?.reason = String(text)
    current?.line = line
    expectation = nil
    return true
  }
}
