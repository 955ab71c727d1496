/// Whose lines the lines of one source are, as far as they have told.
struct SourceOwner {
  /// What names the server that its lines do not name.
  var source: LineSource?
  var subject = FileSubject()
  /// The server that the source is the log of, where a line was taken for its before one named it.
  var serverOfFile: ServerID?
  /// Whether a process has begun since, which may be of a server of another identity.
  var hasNewProcess = false
  var waiting = WaitingLines()
  /// The server that stands for the running process, where no line has named that.
  var unnamedProcess: ServerID?
  /// That of the latest line, by the name that it had then.
  var latest: LineOwner?
  var numbering = LineNumbering()
}
