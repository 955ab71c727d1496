import Testing

@testable import TraceFormat

@Suite("The output of the lab's tester says which test failed, why, and where")
struct TesterOutputTests {
  private func read(_ text: String) -> TesterOutput {
    var tests = TesterOutput()
    for (number, line) in zip(1..., text.split(separator: "\n")) {
      tests.consider(Array(line.utf8).span, line: number)
    }
    return tests
  }

  @Test(
    "Each version of the tester, with and without -v",
    arguments: [
      (
        "Test (2A): x ...\n--- FAIL: TestX (4.10s)\n    config.go:400: term 4 has 2 (>1) leaders\nFAIL",
        "TestX 3 term 4 has 2 (>1) leaders"
      ),
      (
        "=== RUN   TestX\nTest (2B): x ...\n    config.go:6: one(7) failed to reach agreement\n--- FAIL: TestX (2s)",
        "TestX 3 one(7) failed to reach agreement"
      ),
      (
        "Test (3A): x (reliable network)...\nFatal: expected one leader, got none\n        /a/raft_test.go:30\n--- FAIL: TestX (4s)",
        "TestX 2 expected one leader, got none"
      ),
      (
        "Test (2C): Figure 8 ...\n2026/01/02 03:04:05 apply error: commit index=9 server=0 5 != server=1 6\nexit status 1",
        "2C: Figure 8 2 apply error: commit index=9 server=0 5 != server=1 6"
      ),
      (
        "Test (2D): x ...\npanic: runtime error: index out of range [-1]\ngoroutine 7 [running]:",
        "2D: x 2 panic: runtime error: index out of range [-1]"
      ),
      (
        "Test (2B): x ...\nWARNING: DATA RACE\n  ... Passed --   1.0  3\n--- FAIL: TestX (1s)\n    testing.go:9: race detected",
        "TestX 2 WARNING: DATA RACE"
      ),
    ])
  func failure(_ text: String, _ expected: String) {
    let tests = read(text)
    #expect(tests.isLabOutput && tests.passedCount == 0 && tests.failedCount == 1)
    #expect(tests.failures.map { "\($0.test) \($0.line) \($0.message ?? "")" } == [expected])
  }

  @Test("A test is counted once, and only the first failures are kept")
  func counts() {
    let pass = "=== RUN   TestA\nTest (3A): a ...\n  ... Passed --  1.0\n--- PASS: TestA (1s)\n"
    let fail = "Test (3A): b ...\nFatal: no\n--- FAIL: TestB (1s)\n"
    let tests = read(String(repeating: pass + fail, count: 30))
    #expect(tests.passedCount == 30 && tests.failedCount == 30 && tests.failures.count == 20)
  }
}
