/// The lines about elections that were dropped or not understood.
///
/// Any of them may show a second leader or a second vote, so the rest of the input cannot be said to conform.
package struct UnreadElectionLines: Hashable, Sendable {
  package enum Cause: Hashable, Sendable {
    /// Nothing says which server logged the line.
    case noServer
    /// The line shows a new leader, and no line shows its term.
    case noTerm
    case truncated
    /// The line or its wrapper is malformed.
    case unparsed
    /// The message is known, but the text around it is not.
    case unknownFormat
    /// The line is in one of two overlapping copies of a log, and the other copy was read for that period.
    case onlyInCopy
    /// A converted trace records that its input had such lines.
    case lostInConversion
    /// A printed state is malformed or too long.
    case unreadState
    /// A printed log may be compacted, and nothing shows where it begins.
    case unplacedLog
    /// The log or the commit index of a printed state has a value that is not understood.
    case unreadField(key: String)
    /// A printed state has no field that is known to be its server or its term.
    case missingField(noun: String)
    /// None of the first printed states has a field that the user has stated.
    case absentField(key: String)
    /// The roles are numbers, and the logs do not show which of them is the leader's.
    case numberedRoles
    /// Two copies of an entry differ in a field that may or may not belong to the command.
    case disputedField(key: String)
    /// The line shows a violation if the commit index counts from this number, and none if it counts from the other.
    case openNumbering(firstIndex: Int)
    /// The line names no server, and repeats the win of a term.
    case mergedServers
    /// The servers start again empty, and nothing shows that another test begins.
    case unmarkedRun
    /// A server loses its state while the tester may be running several tests at once.
    case parallelTests
    /// The line may be of another test, and the runner does not say where its tests begin and end.
    case mixedTests
    /// A tester reports a violation of safety.
    case reportedDamage
    /// The line is likely a vote, and none was checked.
    case uncheckedVote
    /// The line likely appends, truncates, commits or applies, and no such step was checked.
    case uncheckedLogStep
  }

  package private(set) var count = 0
  /// The line with the lowest number, and why it was not read.
  package private(set) var firstLine = 0
  package private(set) var firstCause = Cause.unparsed

  package init() {}

  package mutating func add(_ cause: Cause, line: Int) {
    if count == 0 || line < firstLine {
      firstLine = line
      firstCause = cause
    }
    count += 1
  }

  package mutating func add(_ other: UnreadElectionLines) {
    guard other.count > 0 else { return }
    add(other.firstCause, line: other.firstLine)
    count += other.count - 1
  }
}
