import TraceEvents
import TraceIO

/// Finds what a test runner other than Go's prints between two tests, often without a newline after it.
///
/// | runner | before the program's first line |
/// |---|---|
/// | pytest -sv | `a.py::test_x ` |
/// | unittest -v | `test_x (a.B.test_x) ... ` |
/// | cargo test | `test a::x ... ` |
/// | pytest -s, unittest, JUnit 4, cargo test -q | a mark for each earlier test, such as `.` or `F` |
/// | GoogleTest | the line `[ RUN      ] A.X` |
/// | TAP, as of node --test | the line `ok 1 - x`, or `# Subtest: x` |
/// | Gradle | the line `A > x() STANDARD_ERROR` |
/// | captured output of pytest and cargo test | the line `___ test_x ___` or `---- a::x stdout ----` |
struct RunnerPrefixes: Hashable, Sendable {
  struct Prefix {
    /// The test that begins; nil if the line only shows that one has ended.
    var test: String?
    /// A character for each test that has ended.
    var marks: [UInt8] = []
    /// The offset of the program's own text.
    var end: Int
  }

  private static let nameLengthMaximum = 300
  private static let openingMaximum = 256
  private static let results: [StaticString] = ["ok", "FAILED", "ignored"]

  /// Whether a runner has introduced itself, so that a dot is likely its mark.
  private var hasBanner = false
  /// Whether cargo has announced several tests, and has not named one before running it.
  private(set) var mayRunThreads = false
  /// How the program's lines begin, which tells the mark in `snode=1` from the letter in `server=1`.
  private var openings: Set<UInt32> = []
  private var latestOpening: UInt32 = 0

  mutating func prefix(of line: Span<UInt8>) -> Prefix? {
    noteBanner(line)
    let found = heading(in: line) ?? afterPath(in: line) ?? marks(in: line, from: 0)
    let opening = Self.opening(of: line, at: found?.end ?? 0)
    if opening != latestOpening, openings.count < Self.openingMaximum { openings.insert(opening) }
    latestOpening = opening
    return found
  }

  private mutating func noteBanner(_ line: Span<UInt8>) {
    if line.matches("running "), line.byte(8).isDigit, Self.ends(line, with: " tests") {
      hasBanner = true
      mayRunThreads = true
    }
    let isOfPytest = line.matches("==") && line.contains(phrase: Array(" test session starts ".utf8))
    if isOfPytest || line.matches("JUnit version ") { hasBanner = true }
  }

  private mutating func heading(in line: Span<UInt8>) -> Prefix? {
    if line.matches("test") {
      return line.matches("test ") ? cargoHeading(in: line) : Self.unittestHeading(in: line)
    }
    if line.matches("# Subtest: ") { return Self.wholeLine(line, naming: 11..<line.count) }
    let isResultOfTAP = line.matches("ok ") && line.byte(3).isDigit || line.matches("not ok ")
    if isResultOfTAP { return Prefix(end: 0) }
    if line.matches("[ RUN      ] ") { return Self.wholeLine(line, naming: 13..<line.count) }
    if line.matches("---- "), line.count > 17, Self.ends(line, with: " stdout ----") {
      mayRunThreads = false
      return Self.wholeLine(line, naming: 5..<line.count - 12)
    }
    if line.matches("_"), Self.ends(line, with: "_") {
      let start = line.skipping(from: 0) { $0.is("_") }
      let end = line.skippingBack(from: line.count) { $0.is("_") }
      guard line.byte(start).is(" "), line.byte(start + 1).isLetter, start + 2 < end else { return nil }
      return Self.wholeLine(line, naming: start + 1..<end - 1)
    }
    let isOfGradle = Self.ends(line, with: " STANDARD_ERROR") || Self.ends(line, with: " STANDARD_OUT")
    guard isOfGradle else { return nil }
    return Self.wholeLine(line, naming: 0..<line.skippingBack(from: line.count) { !$0.is(" ") } - 1)
  }

  private mutating func cargoHeading(in line: Span<UInt8>) -> Prefix? {
    let nameEnd = line.skipping(from: 5) { $0.isWordByte || $0.is(":") }
    let dots = line.matches(" - should panic", at: nameEnd) ? nameEnd + 15 : nameEnd
    guard nameEnd > 5, line.matches(" ...", at: dots) else { return nil }
    let end = min(dots + 5, line.count)
    // With several threads, this line follows the test's output.
    for result in Self.results where line.matches(result, at: end) { return Prefix(end: 0) }
    mayRunThreads = false
    return Prefix(test: Self.name(in: line, 5..<nameEnd), end: end)
  }

  private static func unittestHeading(in line: Span<UInt8>) -> Prefix? {
    let nameEnd = line.skipping(from: 0, while: \.isWordByte)
    guard nameEnd > 4, line.matches(" (", at: nameEnd) else { return nil }
    let pathEnd = line.skipping(from: nameEnd + 2) { $0.isWordByte || $0.is(".") }
    // The first line of a docstring follows below the name.
    guard line.matches(") ...", at: pathEnd) || pathEnd + 1 == line.count else { return nil }
    return Prefix(test: name(in: line, 0..<nameEnd), end: min(pathEnd + 6, line.count))
  }

  /// pytest prints a test's file before its name or its mark.
  private func afterPath(in line: Span<UInt8>) -> Prefix? {
    let pathEnd = line.skipping(from: 0) { $0.isWordByte || $0.isOne(of: "./\\-") }
    guard line.matches(".py", at: pathEnd - 3) else { return nil }
    if line.matches("::", at: pathEnd) {
      var end = line.skipping(from: pathEnd) { $0.isWordByte || $0.is(":") }
      if line.byte(end).is("[") {
        end = line.offset(ofPhrase: Array("] ".utf8), from: end).map { $0 + 1 } ?? line.count
      }
      return Prefix(test: Self.name(in: line, pathEnd + 2..<end), end: min(end + 1, line.count))
    }
    let namesTest = line.extracting(first: pathEnd).contains(phrase: Array("test".utf8))
    guard hasBanner, namesTest, pathEnd == line.count || line.byte(pathEnd).is(" ") else { return nil }
    let start = min(pathEnd + 1, line.count)
    return marks(in: line, from: start) ?? Prefix(end: start)
  }

  private func marks(in line: Span<UInt8>, from start: Int) -> Prefix? {
    let longest = line.skipping(from: start) { $0.isOne(of: ".FEsxX") }
    guard longest > start else { return nil }
    func prefix(upTo end: Int) -> Prefix { Prefix(marks: line.extracting(start..<end).copied, end: end) }

    let hasPercentage = line.byte(longest).is(" ") && Self.ends(line, with: "%]")
    if longest == line.count || hasPercentage {
      let isLoneDot = line.count == 1 && line.matches(".")
      return hasBanner || isLoneDot ? Prefix(marks: prefix(upTo: longest).marks, end: line.count) : nil
    }
    if openings.contains(Self.opening(of: line, at: start)) { return nil }
    for end in (start + 1...longest).reversed() where openings.contains(Self.opening(of: line, at: end)) {
      // `E0105` is a header of glog, `s1` a server, and `... ` an ellipsis.
      let isClear = line.byte(end).isLetter || line.byte(end).isOne(of: "[{") || line.byte(end - 1).is(".")
      if hasBanner || isClear, !line.byte(end).is(" ") { return prefix(upTo: end) }
    }
    let afterDots = line.skippingBack(from: longest) { !$0.is(".") }
    guard hasBanner, afterDots > start, !line.byte(afterDots).isOne(of: " /") else { return nil }
    return prefix(upTo: afterDots)
  }

  /// Four bytes, in which all digits are alike.
  private static func opening(of line: Span<UInt8>, at start: Int) -> UInt32 {
    var opening: UInt32 = 0
    for offset in start..<start + 4 {
      let byte = line.byte(offset)
      opening = opening << 8 | UInt32(byte.isDigit ? UInt8(ascii: "0") : byte)
    }
    return opening
  }

  private static func ends(_ line: Span<UInt8>, with ending: StaticString) -> Bool {
    line.matches(ending, at: line.count - ending.utf8CodeUnitCount)
  }

  private static func wholeLine(_ line: Span<UInt8>, naming range: Range<Int>) -> Prefix {
    Prefix(test: name(in: line, range), end: line.count)
  }

  private static func name(in line: Span<UInt8>, _ range: Range<Int>) -> String {
    line.extracting(range).extracting(first: nameLengthMaximum).decoded
  }
}
