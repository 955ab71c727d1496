/// A line that a stall may cite, with its server and the term that the server has reached there.
struct SeenLine {
  /// With the time of the server's clock.
  let position: SourcePosition
  let group: GroupID
  let server: ServerID
  let term: Term

  init(_ event: borrowing TraceEvent, in term: Term) {
    var position = event.position
    position.time = event.time.value
    self.position = position
    group = event.group
    server = event.server
    self.term = term
  }

  var isTimed: Bool { position.time != nil }

  var witness: Witness { Witness(position: position, server: server, statement: .inTerm(term)) }

  private var stamp: Stamp { Stamp(position: position, time: Observed(position.time)) }

  /// The time until a later line of the same server; nil without timestamps or if the clock went back.
  func duration(to later: SeenLine) -> Duration? { stamp.duration(to: later.stamp) }

  /// The limits of that time, which allow for timestamps without fractions of a second.
  func bounds(to later: SeenLine) -> (least: Duration?, most: Duration?) { stamp.bounds(to: later.stamp) }
}
