import TraceEvents

/// How the lines of an unknown program show their server and its term, as samples of its logs suggest.
package struct LogStyle {
  /// Enough for the servers of one cluster and their replacements.
  package static let serverCountMaximum = 15

  /// The ways in which the logs write the server of a line.
  var forms: Set<ServerMention.Form> = [.labelled]
  /// The most common name prefix, which is also added to bare numbers: `S` if `1` means `S1`.
  var prefix = ""
  /// Whether words such as `us` and `eu` in `us-node-1` tell servers apart, and are not the names of threads.
  var hasQualifiedNames = false
  /// The beginning of the names that a stated pattern has as fixed text.
  var statedPrefix = ""
  /// Whether the number directly after the server is its term.
  var tagsTerm = false
  /// Whether `t=3` is a time, and not a term.
  var countsTime = false
  /// Whether the lines about elections name a Raft group.
  var namesGroups = false
  /// Whether that group is the word directly after the server.
  var tagsGroup = false
  /// Whether the requests that are printed without field names have the order of Figure 2.
  var dumpsRequests = false
  /// Whether the program has pre-votes, but no line of its own for granting one.
  var hidesPreVotes = false
  /// Whether the program has a line such as `became leader`.
  var announcesLeaders = false

  /// The place of the server that logged a line; nil if the line does not name it.
  func server(in line: GuessedLine, _ phrase: Phrase) -> Int? {
    ServerMention.all(in: line, phrase).first { forms.contains($0.form) }?.place
  }

  /// The canonical spelling of a server that lines call `1`, `S1` or `node1`.
  func name(_ value: String) -> String {
    if !statedPrefix.isEmpty { return value.hasPrefix(statedPrefix) ? value : statedPrefix + value }
    if let name = ServerName(value), name.isUsual, name.isOnlyLabel || !hasQualifiedNames {
      return prefix + name.number
    }
    return value.utf8.count <= 3 && value.utf8.allSatisfy(\.isDigit) ? prefix + value : value
  }
}
