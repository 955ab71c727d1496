import RaftTraceChecker
import TraceFormat

extension Contradiction: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    witnesses.map { words.sentences.sentence($0) }.joined(separator: ", and ") + "."
  }
}

extension DoubtfulLine: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    kind == .restart
      ? "The term or commit index was reset here, so a restart was assumed."
      : "A server voted for a peer in a term in which it had already voted, unless lines are missing."
  }
}

extension RivalClaims: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.names(leaders)) may each have been leader in term \(term)."
  }
}

extension TestFailure: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    guard let message = test.message else { return "The tester gives no reason." }
    return "The tester says “\(words.escaped(message))”."
      + (TesterMessages.meaning(of: message).map { " \($0)" } ?? "")
  }
}

extension UnloggedStep: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    guard let step else { return "\(words.name(server))'s log lacks a step." }
    return "\(words.sentences.sentence(shown, of: server)), but \(words.sentences.absence(of: step))."
  }
}
