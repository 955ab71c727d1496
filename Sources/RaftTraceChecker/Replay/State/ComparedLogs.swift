/// A vote request, with the end of its receiver's log at that line.
struct ComparedLogs {
  var candidate: CandidateLog
  var voter: LogEnd
  var position: SourcePosition
}
