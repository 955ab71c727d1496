/// One server in one group, drawn as a process with one thread for its role and one for its messages.
struct PerfettoServer {
  /// The raw value is the thread's ID, and the name of the case is its label.
  enum Thread: Int, CaseIterable {
    case role = 1
    case messages = 2
  }

  /// A time in which role and term stay the same.
  struct Period {
    var name: String
    /// Only a lower bound if the term may have risen during the period.
    var term: ShownNumber<Term>
    var begin: Int64
  }

  let process: Int
  /// Whether given periods replace the roles that its events show.
  let hasGivenPeriods: Bool
  var state = ShownState()
  var log = CarriedLog()
  /// The latest values of the counters.
  var counters: (term: Term?, commitIndex: LogIndex?)
  var period: Period?
  /// The latest time that was drawn, in nanoseconds.
  var latest: Int64
  /// Where the next message may begin: drawn messages must not overlap.
  var messagesEnd = Int64.min
}
