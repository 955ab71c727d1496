import RaftTraceChecker
import TraceFormat

extension PlannedChange: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let who = words.names(servers)
    let isOne = words.distinctNames(servers).count == 1
    let was = isOne ? "was" : "were"
    switch kind {
    case .addition: return "\(who) \(was) added as \(isOne ? "a voter" : "voters")."
    case .additionAsLearner: return "\(who) \(was) added as \(isOne ? "a learner" : "learners")."
    case .promotion: return "\(who) \(was) promoted from learner to voter."
    case .replacement(let old) where words.name(old) == who:
      return "\(who) was removed, and added again as a new member."
    case .replacement(let old): return "\(words.name(old)) was removed, and \(who) \(was) added in its place."
    case .upgrade(let old, let new): return "\(who) \(was) upgraded from \(old) to \(new)."
    case .downgrade(let old, let new): return "\(who) \(was) started with version \(new) in place of \(old)."
    case .newAddress(let address):
      return "\(who) started at the new address \(words.escaped(words.sentences.symbols[address]))."
    case .defragmentation: return "The \(isOne ? "database" : "databases") of \(who) \(was) defragmented."
    }
  }
}
