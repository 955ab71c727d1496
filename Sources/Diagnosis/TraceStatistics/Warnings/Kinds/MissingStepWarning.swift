extension WarningKind {
  /// A log lacks a step that Raft requires.
  ///
  /// Only `check` raises it, so it has no rule.
  public static let missingStep = WarningKind(
    name: "MissingStep", category: .suspectedViolation,
    summary: "a log lacks a step that Raft requires",
    meaning:
      "A line is possible only after a step that this program always logs, and the log has no line for that step.",
    causes:
      "Either lines were filtered out or lost, or the server violated Raft. If the logs are whole, --complete makes this a violation.",
    remedy:
      "Get the unfiltered log, including its rotated files, and check it with --complete. Do not use --complete if the log level changed while the server ran. The option has no effect on a file with lines that cannot be parsed or assigned to a server.",
    title: { warning, words in
      let servers = warning.servers
      return
        "the \(servers.count == 1 ? "log of" : "logs of") \(words.few(servers)) \(servers.count == 1 ? "lacks" : "lack") a step that Raft requires"
    })
}
