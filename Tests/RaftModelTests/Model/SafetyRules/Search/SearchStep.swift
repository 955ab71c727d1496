/// What a server may try in the search, whatever its role is.
enum SearchStep {
  case enter(term: Int)
  /// All servers enter the term at once.
  case enterTogether(term: Int)
  /// A campaign is a vote for oneself, and nil withdraws a vote.
  case vote(for: Int?)
  case takeOffice
  /// This is also a restart; what a faulty restart loses are further steps.
  case stepDown
  /// The server may have made the entry up, or copied it.
  case append(term: Int)
  case remove(from: Int)
  case commit(through: Int)
}
