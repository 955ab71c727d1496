import Testing

@testable import TraceFormat

@Suite struct RefusalTests {
  private static func refusal(_ bytes: [UInt8]) -> String {
    Refusal(bytes, ownMappings: []).error(file: "x").description
  }

  @Test(
    "A refusal names the kind of input, and does not suggest a draft for it",
    arguments: [
      ("%PDF-1.7\n", "a PDF document"), ("\u{7f}ELF\u{2}\u{1}", "an executable"),
      ("\0\u{1}\u{2}abc", "binary data"),
      ("<!DOCTYPE html>\n<title>raft leader</title>", "an HTML page"),
      (
        "goroutine 1 [running]:\ngo.etcd.io/raft/v3.(*raft).Step(0x1)\n\t/src/raft.go:12 +0x1d",
        "a Go stack trace"
      ),
      ("# HELP etcd_server_has_leader x\netcd_server_has_leader 1", "Prometheus metrics"),
      ("raft_term{node=\"a b\"} 4\nraft_leader 1", "Prometheus metrics"),
      ("# etcd\nname: n1\nelection-timeout: 1000\npeers:\n  - a", "a configuration file"),
      ("[raft]\nelection_timeout = 3", "a configuration file"),
      ("{\n  \"leader\": 3\n}", "a JSON document"),
      (#"[{"Endpoint":"a","Status":{"raftTerm":2}}]"#, "a JSON document"),
      ("mapping: x\nrules:\n  - line: y", "pass it with --mapping"),
      ("Dear all, see below", "text without any line about Raft"),
      (#"{"client":1,"f":"put","invoke":1,"done":2}"#, "a client history, but without a valid \"ok\""),
      (#"{"server":"n1","event":"rolechange"}"#, "a native trace, but with an unknown event"),
      ("18:05:01 info is starting a new election at term 4", "resembles a message of "),
    ])
  func kinds(text: String, expected: String) {
    let message = Self.refusal(Array(text.utf8))
    #expect(message.contains(expected) && !message.contains("--draft"), "\(message)")
  }

  @Test(
    "The results of a runner that hid the prints get the option that shows them",
    arguments: [
      ("collected 1 item\n\ntest_a.py .     [100%]\n\n=== 1 passed in 0.03s ===", "pytest -s"),
      ("test_a.py::test_leader PASSED   [ 50%]\r\n", "pytest -s"),
      (
        "running 1 test\ntest leader ... ok\n\ntest result: ok. 1 passed; 0 failed",
        "cargo test -- --nocapture"
      ),
      ("ok  \texample.com/raft\t0.012s", "go test -v"),
      ("?   \texample.com/cmd\t[no test files]\nok  \texample.com/raft\t(cached)", "go test -v"),
    ])
  func hiddenPrints(text: String, command: String) {
    let message = Self.refusal(Array(text.utf8))
    #expect(message.contains("hides what a passing test prints, so run `\(command)"), "\(message)")
  }

  @Test(
    "A runner that hid nothing gets only the advice to print",
    arguments: ["PASS\nok  \texample.com/raft\t0.012s", "test_a.py .\n\n=== 1 passed in 0.03s ==="])
  func shownPrints(text: String) {
    let message = Self.refusal(Array(text.utf8))
    #expect(message.contains("if the program is your own, add the print"), "\(message)")
  }

  @Test("For a log without Raft's words, a draft is only the second suggestion, and has a condition")
  func otherWords() {
    let message = Self.refusal(Array("2031-03-22 18:05:01 INFO listening on port 80".utf8))
    #expect(message.contains("a log without any line about Raft"), "\(message)")
    #expect(message.contains("or lower; if the program uses words of its own, draft a mapping"), "\(message)")
  }

  @Test("A draft is suggested for an unknown log about Raft")
  func draft() {
    let message = Self.refusal(Array("18:05:01 listening\n18:05:02 n1 bumps its term to 3\n".utf8))
    #expect(message.contains("bumps its term") && message.contains("--draft"), "\(message)")
  }
}
