/// A term that a server has been in, and the line that shows it.
struct EnteredTerm {
  var term: Term
  var witness: Witness
  var isFromEarlierProcess = false
  /// Whether the line carries the term, and does not only consent to a request of that term.
  var isShown = true
}
