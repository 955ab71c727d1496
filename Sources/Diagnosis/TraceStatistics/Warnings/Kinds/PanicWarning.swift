extension WarningKind {
  /// A server panicked.
  public static let panic = WarningKind(
    name: "Panic", category: .suspectedViolation,
    summary: "a server panicked",
    isSymptom: true,
    rule: { $0.all(ServerPanic.self) })
}
