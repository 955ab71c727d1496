package import RaftTraceChecker

/// A fact with its sentence.
///
/// Every kind of `Fact` conforms, in the file of its topic; `FactWordsTests` fails for one that does not.
protocol WordedFact: Fact {
  func worded(_ words: StatisticsSentences) -> String
}

extension Fact {
  /// One or more complete sentences.
  package func sentence(_ words: StatisticsSentences) -> String {
    (self as? any WordedFact)?.worded(words) ?? ""
  }
}
