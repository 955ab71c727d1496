/// Lines with which a test begins whose servers are other ones than those of the test before, though they have their names.
enum TestBeginning: String, CaseIterable {
  /// `go test -v`, before each test.
  case run = "=== RUN   "
  /// What the tests of MIT's course print where `-v` was not given.
  case banner = "Test ("

  /// The shape of such lines.
  var shape: String {
    switch self {
    case .run: "=== {message}"
    case .banner: "Test {message}"
    }
  }

  /// The rule that they follow.
  var rule: String {
    switch self {
    case .run: "RUN   {cluster}"
    case .banner: "({_:word}): {cluster:rest}"
    }
  }

  func isBegun(by line: [UInt8]) -> Bool { line.starts(with: rawValue.utf8) }
}
