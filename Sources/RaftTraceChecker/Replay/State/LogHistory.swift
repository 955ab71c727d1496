/// What has happened to a server's log in any of its processes, besides the entries that it was offered.
struct LogHistory {
  /// The last entry of the latest snapshot that a leader has sent.
  @Indirect var sentSnapshot: (last: LogPosition, witness: Witness)?
  /// Whether a line other than a message shows entries or a snapshot reaching the log.
  var hasOwnLines = false
  /// Whether the log was already reported.
  var isWrong = false
}
