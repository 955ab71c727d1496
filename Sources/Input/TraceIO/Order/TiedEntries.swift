import TraceEvents

/// Orders the entries of a search result that share the collector's timestamp.
///
/// A database that sorts with the newest first may keep or reverse such entries, but it treats all instants alike. The program's
/// own timestamps, its terms and well-known messages show which it did.
struct TiedEntries {
  enum Outcome { case determined, guessed }

  private let entries: [CollectedEntry]
  private let times: [Int64]

  init(_ entries: [CollectedEntry], times: [Int64]) {
    self.entries = entries
    self.times = times
  }

  /// Reorders each run of indices whose entries have the same time.
  func order(_ indices: inout [Int]) -> Outcome {
    let ties = instants(in: indices)
    guard ties.count < indices.count else { return .determined }
    var ownTimes = TimeSteps()
    var phases = TimeSteps()
    var pairCount = 0
    for tie in ties where tie.count > 1 {
      var latest: [LineSource?: Int64?] = [:]
      addPhases(of: indices[tie], to: &phases)
      for index in indices[tie] {
        let time = ownTime(of: index)
        guard let before = latest.updateValue(time, forKey: entries[index].origin.source) else { continue }
        pairCount += 1
        ownTimes.add(from: before, to: time)
      }
    }
    // The program's times decide if over a quarter of the pairs differ; fewer may be dates in messages.
    let areFiner = (ownTimes.rises + ownTimes.falls) * 4 > pairCount
    let votes = areFiner ? ownTimes : termSteps(in: ties.lazy.map { [indices] in indices[$0] })
    let isForward = votes.rises == votes.falls ? phases.rises >= phases.falls : votes.rises > votes.falls
    for tie in ties where tie.count > 1 {
      if !isForward { indices[tie].reverse() }
      guard areFiner, ownTimes.isMixed else { continue }
      let keyed = indices[tie].compactMap { index in ownTime(of: index).map { (index: index, time: $0) } }
      if keyed.count == tie.count {
        indices.replaceSubrange(tie, with: keyed.sorted { $0.time < $1.time }.map(\.index))
      }
    }
    return pairCount > ownTimes.rises + ownTimes.falls ? .guessed : .determined
  }

  /// Counts the pairs of well-known messages in an instant as rising if they are in order, and else as falling.
  private func addPhases(of instant: ArraySlice<Int>, to steps: inout TimeSteps) {
    func has(_ phrase: [UInt8], _ index: Int) -> Bool {
      let text = entries[index].text
      return text.span.contains(phrase: phrase)
    }
    for (earlier, later) in LoggedPhrases.orderedPairs {
      guard let first = instant.firstIndex(where: { has(earlier, $0) }) else { continue }
      let source = entries[instant[first]].origin.source
      let second = instant.firstIndex { entries[$0].origin.source == source && has(later, $0) }
      steps.add(from: Int64(first), to: second.map { Int64($0) })
    }
  }

  /// How the terms in a source's lines change within instants, without the old terms that a line may mention.
  private func termSteps(in instants: some Sequence<ArraySlice<Int>>) -> TimeSteps {
    var steps = TimeSteps()
    var reached: [LineSource?: Int64] = [:]
    for instant in instants {
      var seen: [LineSource?: (latest: Int64, highest: Int64)] = [:]
      for index in instant {
        let source = entries[index].origin.source
        guard let term = entries[index].mentionedTerm, term >= reached[source] ?? 0 else { continue }
        steps.add(from: seen[source]?.latest, to: term)
        seen[source] = (term, max(term, seen[source]?.highest ?? 0))
      }
      for (source, terms) in seen { reached[source] = terms.highest }
    }
    return steps
  }

  /// The ranges of neighbours with the same time.
  private func instants(in indices: [Int]) -> [Range<Int>] {
    var runs: [Range<Int>] = []
    var start = 0
    for end in indices.indices.map({ $0 + 1 })
    where end == indices.count || times[indices[start]] != times[indices[end]] {
      runs.append(start..<end)
      start = end
    }
    return runs
  }

  private func ownTime(of index: Int) -> Int64? {
    let text = entries[index].text
    return Timestamp.first(in: text.span)?.nanoseconds
  }
}

extension CollectedEntry {
  /// The first number that closely follows the word "term" or "currentTerm".
  var mentionedTerm: Int64? {
    let bytes = self.text
    let text = bytes.span
    for i in text.indices where text[i] | 0x20 == UInt8(ascii: "t") && text.matches("erm", at: i + 1) {
      guard !text.byte(i - 1).isLetter || text.matches("current", at: i - 7) else { continue }
      let start = text.extracting(first: i + 7).skipping(from: i + 4) { !$0.isDigit }
      if let term = text.decimal(start..<text.skipping(from: start, while: \.isDigit)) { return term }
    }
    return nil
  }
}
