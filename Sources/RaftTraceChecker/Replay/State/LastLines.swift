/// The lines that showed each part of a process's state last.
struct LastLines {
  var term: Witness?
  var vote: Witness?
  var role: Witness?
  var voteRequest: Witness?
  var configuration: Witness?
  var start: Witness?
  @Indirect var logEnd: Cited<LogEnd>?

  /// The line that showed the end of the log, or else the start.
  var log: Witness? { logEnd.map { $0.witness(.logEnd($0.value)) } ?? start }
}
