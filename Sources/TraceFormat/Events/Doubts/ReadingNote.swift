/// Something that happened while a file was read, which affects a verdict but is not an event.
package enum ReadingNote: Equatable, Sendable {
  /// A line could not be read. The location is `file:line`.
  case gap(location: String?)
  /// A restart was assumed because a server's term or commit index was reset.
  case assumedStart(location: String?)
  /// Part of the input was not read, for this reason.
  case unread(reason: String)
  /// Lines about elections were not read. The location is that of the first.
  case unreadElection(location: String?)
}
