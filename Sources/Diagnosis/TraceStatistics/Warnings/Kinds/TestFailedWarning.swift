extension WarningKind {
  /// A test failed.
  ///
  /// Only `check` raises it, so it has no rule.
  public static let testFailed = WarningKind(
    name: "TestFailed", category: .failedTest,
    summary: "a test failed",
    meaning:
      "The input is the output of a test run, such as that of MIT's Raft lab, and the tester reports a failure.",
    causes: "The tester's message names a symptom. The servers' lines before it usually show the cause.",
    remedy:
      "Print the server and its term at each change of role, vote and applied entry, and check the output of a failing run. Documentation/Guides/DebugARaftLab.md shows how.",
    title: { warning, words in
      let name = (warning.facts[0] as? TestFailure)?.test.name ?? ""
      return name.isEmpty ? nil : "\(name.hasPrefix("Test") ? "" : "test ")\(words.escaped(name)) failed"
    }, outcome: { warning, words in warning.title(words) })
}
