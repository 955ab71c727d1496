extension WarningKind {
  /// A test failed.
  ///
  /// Only `check` raises it, so it has no rule.
  public static let testFailed = WarningKind(
    name: "TestFailed", category: .failedTest,
    summary: "a test failed")
}
