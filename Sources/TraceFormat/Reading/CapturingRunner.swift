/// A test runner that discards what a passing test prints, unless it is told not to.
package enum CapturingRunner: String, CaseIterable {
  case pytest
  case cargo = "cargo test"
  case go = "go test ./..."

  /// Recognizes a runner by its report; nil if the lines show none, or show that it hid nothing.
  init?(reporting lines: [ArraySlice<UInt8>]) {
    let texts = lines.map { String(decoding: $0, as: UTF8.self) }
    guard let runner = Self.allCases.first(where: { $0.mayHaveHiddenPrints(in: texts) }) else { return nil }
    self = runner
  }

  /// The command that shows the prints of one test after another.
  package var command: String {
    switch self {
    case .pytest: "pytest -s -v"
    case .cargo: "cargo test -- --nocapture --test-threads=1"
    case .go: "go test -v ./..."
    }
  }

  private func mayHaveHiddenPrints(in lines: [String]) -> Bool {
    switch self {
    case .pytest:
      // pytest shows its progress as a percentage only while it captures.
      return lines.contains { $0.utf8.contains(UInt8(ascii: "%")) && $0.contains(#/ \[[ \d]{3}%\]\s*$/#) }
    case .cargo:
      return lines.contains { $0.hasPrefix("test result: ") }
    case .go:
      // With -v, or without a list of packages, a line PASS precedes the package's line.
      let hasPassedPackage = lines.contains {
        $0.hasPrefix("ok ") && $0.contains(#/^ok\s+\S+\s+(?:[\d.]+s|\(cached\))/#)
      }
      return hasPassedPackage && !lines.contains { $0.hasPrefix("PASS") }
    }
  }
}
