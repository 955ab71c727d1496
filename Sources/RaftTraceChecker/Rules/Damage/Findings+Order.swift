extension [Findings] {
  /// The violations by property, except that a leader without a committed entry precedes the servers that it makes overwrite it.
  ///
  /// A report takes its name from the first damage, which must not depend on whether the lines also show that later one.
  var violationsInOrder: [Finding] {
    var ordered = self
    if let effect = firstIndex(where: { $0.property == .committedNeverOverwritten }),
      let cause = firstIndex(where: { $0.property == .leaderCompleteness }), effect < cause
    {
      ordered.insert(ordered.remove(at: effect), at: cause)
    }
    return ordered.flatMap(\.violations)
  }
}
