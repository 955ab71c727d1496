import TraceEvents

/// What is known so far about the server behind one source.
struct SourceOwner {
  /// The source, which supplies a name for the server if its lines do not.
  var source: LineSource?
  var subject = FileSubject()
  /// The provisional server that received the source's lines before any line named one.
  var serverOfFile: ServerID?
  /// Whether a process has started since `serverOfFile` was set; it may have another identity.
  var hasNewProcess = false
  var waiting = WaitingLines()
  /// The placeholder server for the running process, if no line has named it.
  var unnamedProcess: ServerID?
  /// The latest line's owner, under the name that it had then.
  var latest: LineOwner?
  var numbering = LineNumbering()

  /// The only server that the source has shown.
  var server: ServerID? { subject.isSeveral ? nil : subject.server ?? serverOfFile }
}
