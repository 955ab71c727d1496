import TraceCore

/// The line that shows two lifetimes of a cluster running at the same time.
struct SplitEvidence: ServerFact {
  var server: ServerID
  /// Whether the line rejects a message of the other lifetime; otherwise only its time suggests the split.
  var isCertain: Bool
  var lines: [SourcePosition]

  func sentence(_ words: any Wording) -> String {
    isCertain
      ? "\(words.name(server)) rejected a message of the other cluster."
      : "\(words.name(server)) was probably still running in the earlier cluster after the new one had elected a leader."
  }
}
