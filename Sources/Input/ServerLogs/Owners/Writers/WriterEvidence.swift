/// What one line shows about the program that wrote it.
struct WriterEvidence {
  var hasFormat = false
  /// Whether the line matches a rule, or a format with a time; other formats fit the lines of many programs.
  var isRecognized = false
  var showsRaft = false
  var beginsProcess = false
  /// Whether the line shows a process that failed as it started.
  var isFailedStart = false
  var isStop = false
  /// Whether a process may log it just before its start.
  var mayPrecedeStart = false
  var namesServer = false
}
