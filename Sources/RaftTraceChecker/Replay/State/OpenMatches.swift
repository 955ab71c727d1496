/// What a process has added to `ClaimedMatches` that its later lines must complete.
struct OpenMatches {
  /// The terms in which a claim that it has sent, or an excess that it has received, waits for a line with its log.
  var termOfClaim: Term?
  var termOfExcess: Term?
  var sentRequests = RecentRequests()
}
