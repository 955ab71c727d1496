extension WarningKind {
  /// A server panicked.
  public static let panic = WarningKind(
    name: "Panic", category: .suspectedViolation,
    summary: "a server panicked",
    meaning: "A server's process ended with a panic or a failed assertion.",
    causes: "The message says what the server found: a disk error, a wrong setting, lost data or a bug.",
    remedy:
      "Correct what the message names, and restart the server. Copy its data directory before you change anything in it.",
    isSymptom: true,
    rule: { $0.all(ServerPanic.self) })
}
