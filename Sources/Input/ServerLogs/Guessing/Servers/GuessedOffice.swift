/// Which term a server last led, and which of its wins have no term, so that they cannot be checked.
///
/// `GuessedServer` keeps one for each process. Tested by `GuessingLogReaderTests`.
struct GuessedOffice {
  /// The last term that the server led.
  var term: UInt64 = 0
  /// Whether the server became leader in a line without a term, and no line has shown the term since.
  var lacksTerm = false
  /// The first such line whose term no later line has supplied.
  private(set) var lineWithoutTerm: Int?
  /// The line in which the server last became leader.
  private var line = 0

  /// Only the line to be reported survives a restart.
  var restarted: GuessedOffice {
    var next = GuessedOffice()
    next.lineWithoutTerm = lineWithoutTerm
    return next
  }

  /// Begins an office, or supplies the term of the present one.
  mutating func begin(term led: UInt64?, at number: Int) {
    let replacesWinWithoutTerm = lacksTerm && lineWithoutTerm == line
    if replacesWinWithoutTerm { lineWithoutTerm = nil }
    line = number
    lacksTerm = led == nil
    if let led {
      term = led
    } else if lineWithoutTerm == nil {
      lineWithoutTerm = number
    }
  }
}
