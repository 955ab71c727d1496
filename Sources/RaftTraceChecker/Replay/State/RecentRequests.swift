/// The last indices of a leader's latest numbered requests.
struct RecentRequests {
  private static let maximum = 128

  private var requests: [(call: Campaign.Call, term: Term, reach: LogIndex)] = []

  mutating func note(_ call: Campaign.Call, in term: Term, reach: LogIndex) {
    if requests.count == Self.maximum { requests.removeFirst(Self.maximum / 2) }
    requests.append((call, term, reach))
  }

  /// A recorder may give one number to several requests.
  func reach(of call: Campaign.Call, in term: Term) -> LogIndex? {
    requests.lazy.filter { $0.call == call && $0.term == term }.map { $0.reach }.max()
  }
}
