import TraceFormat

/// A server's election or leadership in one term.
struct ServerTerm: Hashable {
  var server: ServerID
  var term: Term
}
