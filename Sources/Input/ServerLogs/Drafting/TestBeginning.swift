/// A line that begins a test, whose servers are distinct from the previous test's even if they have the same names.
enum TestBeginning: String, CaseIterable {
  /// `go test -v`, before each test.
  case run = "=== RUN   "
  /// What the tests of MIT's Raft lab print without `-v`.
  case banner = "Test ("

  /// The line format for the mapping's `lines` section.
  var shape: String {
    switch self {
    case .run: "=== {message}"
    case .banner: "Test {message}"
    }
  }

  /// The template of the rule that matches such lines.
  var rule: String {
    switch self {
    case .run: "RUN   {cluster}"
    case .banner: "({_:word}): {cluster:rest}"
    }
  }

  func isBegun(by line: [UInt8]) -> Bool { line.starts(with: rawValue.utf8) }
}
