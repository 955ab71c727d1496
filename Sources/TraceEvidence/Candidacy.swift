import TraceFormat

/// A server's campaign in a term.
struct Candidacy: Hashable {
  var group: Int
  var server: ServerID
  var term: Term
}
