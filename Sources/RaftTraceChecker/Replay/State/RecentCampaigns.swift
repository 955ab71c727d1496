/// A server's latest campaigns; in the rules, a parameter `k` is the index of one.
struct RecentCampaigns {
  private static let maximum = 16

  var all: [Campaign] = []
  /// The highest term whose campaign is no longer kept.
  private(set) var forgottenTerm: Term?
  /// The first term whose votes and acknowledgements all arrive within the trace.
  var firstCountedTerm: Term?

  subscript(k: Int) -> Campaign {
    @inline(__always) _read { yield all[k] }
    @inline(__always) _modify { yield &all[k] }
  }

  func find(_ term: Term?) -> Int? { all.indices.last { all[$0].term == term } }

  /// The index of a term's campaign, which is added if needed; nil if it is too old.
  mutating func findOrAdd(_ term: Term) -> Int? {
    if let k = find(term) { return k }
    if all.count == Self.maximum, let oldest = all.indices.min(by: { all[$0].term < all[$1].term }) {
      forgottenTerm = max(forgottenTerm ?? .zero, all.remove(at: oldest).term)
    }
    if let forgottenTerm, term <= forgottenTerm { return nil }
    all.append(Campaign(term: term, isWhole: firstCountedTerm.map { term >= $0 } ?? false))
    return all.count - 1
  }

  /// The campaign of the latest term that the server has led, which is at least that of a given campaign.
  func latestLeadership(since k: Int) -> Int {
    all.indices.reduce(k) { latest, other in
      // An acknowledgement may be logged before its request.
      let hasLed = all[other].leads != nil || !all[other].acknowledgements.isEmpty
      return hasLed && all[other].term > all[latest].term ? other : latest
    }
  }
}
