/// A heartbeat that a follower accepted although no message had brought it the previous entry.
///
/// Some followers acknowledge a heartbeat unchecked and take nothing from it, so this alone proves nothing.
struct UnfoundedMatch {
  var group: GroupID
  var previous: LogPosition
  var request: Witness
  var response: Witness
  /// The index up to which other requests had matched.
  var matched: LogIndex
  /// Whether the response can answer no other request, and no later request has brought the entry.
  var isStanding: Bool

  /// The acceptance as the wrong step, with a line that shows its effect on an index.
  func finding(for index: LogIndex, effect: Witness? = nil) -> PendingRefutation {
    let refutation = Finding(
      group: group, step: response, values: Values.lacksPrevious(previous),
      causes: [request, effect].compactMap(\.self))
    return PendingRefutation(refutation: refutation).violating(
      .acknowledgedBehindOther(response.server, index, previous: previous, own: nil))
  }
}
