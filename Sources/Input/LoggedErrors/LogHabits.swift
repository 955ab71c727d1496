package import MappingSyntax

/// What a program is known to log, so that the absence of such a line is evidence.
///
/// A mapping declares them under `habits`. Without them, the diagnosis infers nothing from silence.
package struct LogHabits: Sendable {
  /// Whether it logs every shutdown that it is asked for.
  package var logsShutdowns = false
  /// Whether the words of its shutdown are unknown, so that a restart may be one on request.
  package var hasUnreadShutdowns = false
  /// Whether a leader logs each follower that stops answering.
  package var logsLostFollowers = false
  /// Whether it logs when it reaches a peer again.
  package var logsReconnections = false
  /// The longest pause between two reports of a lasting failure; nil for the default.
  package var retry: Duration?

  package init() {}

  package init(_ node: MappingNode) throws(MappingError) {
    let fields = try node.fields(["logsShutdowns", "logsLostFollowers", "logsReconnections", "retrySeconds"])
    logsShutdowns = try fields["logsShutdowns"]?.boolean() ?? false
    logsLostFollowers = try fields["logsLostFollowers"]?.boolean() ?? false
    logsReconnections = try fields["logsReconnections"]?.boolean() ?? false
    guard let field = fields["retrySeconds"] else { return }
    let text = try field.text()
    guard let seconds = Int64(text), 1...86_400 ~= seconds else {
      throw field.error(found: "\"\(text)\"", expected: "a number of seconds from 1 to 86400")
    }
    retry = .seconds(seconds)
  }
}
