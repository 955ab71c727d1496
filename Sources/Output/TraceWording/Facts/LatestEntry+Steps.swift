import RaftTraceChecker
import TraceFormat

extension LatestEntry {
  /// The entry, the followers that acknowledged it, and the others.
  func steps(_ words: StatisticsSentences) -> [RunStory.Step] {
    let who = words.name(leader)
    let places = LinePlaces(words.sentences.symbols)
    let origin = entryTerm.map { $0 == term ? "" : " (term \($0))" } ?? ""
    let announced = commit.map { ", and its leaderCommit reached \($0)" } ?? ""
    let entry = RunStory.Step(
      line: line,
      sentence:
        "The requests of the last leader, \(who) in term \(term), go up to entry \(index)\(origin)\(announced)."
    )
    let parts = [
      followers.filter { $0.answer == .acknowledged }, followers.filter { $0.answer != .acknowledged },
    ]
    return [entry]
      + parts.filter { !$0.isEmpty }.map { part in
        let sentences = part.map(\.answer).uniqued.map { answer in
          sentence(answer, of: words.names(part.filter { $0.answer == answer }.map(\.server)), to: who)
        }
        let others = Numerals.list(part.dropFirst().map { places.location($0.line, isNamed: true) }, "and")
        return RunStory.Step(
          line: part[0].line,
          sentence: sentences.joined(separator: " ") + (part.count > 1 ? " See also \(others)." : ""), rank: 1
        )
      }
  }

  private func sentence(_ answer: Answer, of names: String, to leader: String) -> String {
    switch answer {
    case .acknowledged: "\(names) acknowledged entry \(index)."
    case .accepted(let reach?): "\(names) last acknowledged only entry \(reach)."
    case .accepted(nil): "\(names) last accepted a request, but the reply does not show which."
    case .rejected(let previous?): "\(names) last rejected prevLogIndex \(previous)."
    case .rejected(nil): "\(names) last rejected a request."
    case .none: "No reply from \(names) reached \(leader) while it led."
    }
  }
}
