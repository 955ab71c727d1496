/// Decides from a collector's timestamps in which order the entries of an export were written.
///
/// Only entries of the same source are compared. A few steps back in time are left as they are, because a clock may have been set back.
struct EntryOrder {
  enum Arrangement {
    case oldestFirst, newestFirst
    /// Unsorted, or with the lines of one source spread over several streams.
    case scattered
  }

  /// How often something rises, stays and falls from one entry to the next.
  private struct Steps {
    var rises = 0
    var equals = 0
    var falls = 0

    mutating func add(from earlier: Int64?, to later: Int64?) {
      guard let earlier, let later else { return }
      if later > earlier { rises += 1 } else if later < earlier { falls += 1 } else { equals += 1 }
    }

    var hasDirection: Bool { rises + falls > 0 }
    var isMixed: Bool { min(rises, falls) >= 2 && min(rises, falls) * 3 > max(rises, falls) }
    /// Whether more steps go against the direction than a clock that is set back now and then explains.
    var isUnsorted: Bool { min(rises, falls) >= 2 && min(rises, falls) * 10 > max(rises, falls) }
  }

  private let isSearchResult: Bool
  private var withinStreams = Steps()
  private var betweenStreams = Steps()
  private var overall = Steps()

  /// - Parameter isSearchResult: whether a database chose the order; otherwise it is the program's own, or its exact reverse.
  init(of entries: [LogEntry], isSearchResult: Bool) {
    self.isSearchResult = isSearchResult
    var latest: [LineSource?: (time: Int64, stream: Int32)] = [:]
    var latestTime: Int64?
    for entry in entries {
      guard let time = entry.origin.time else { continue }
      overall.add(from: latestTime, to: time)
      latestTime = time
      guard let before = latest.updateValue((time, entry.stream), forKey: entry.origin.source) else {
        continue
      }
      if before.stream == entry.stream {
        withinStreams.add(from: before.time, to: time)
      } else {
        betweenStreams.add(from: before.time, to: time)
      }
    }
  }

  var arrangement: Arrangement {
    guard isSearchResult else {
      let steps = withinStreams.hasDirection ? withinStreams : overall
      let isFalling = steps.falls > 2 * steps.rises && (steps.falls >= 2 || steps.equals > 0)
      return isFalling ? .newestFirst : .oldestFirst
    }
    let stepsBack = isFalling ? betweenStreams.rises : betweenStreams.falls
    if withinStreams.isUnsorted || stepsBack > 0 { return .scattered }
    return isFalling ? .newestFirst : .oldestFirst
  }

  /// Whether some entries of a search result go against the direction of the others and are left there.
  var leavesSteps: Bool {
    isSearchResult && arrangement != .scattered && min(withinStreams.rises, withinStreams.falls) > 0
  }

  private var isFalling: Bool {
    let steps = withinStreams.hasDirection ? withinStreams : betweenStreams
    return steps.falls > steps.rises
  }

  /// The indices of the entries, oldest first, and whether equal timestamps leave the order of a source's entries open.
  func restored(_ entries: [LogEntry]) -> (indices: [Int], hasTies: Bool) {
    var indices = Array(entries.indices)
    if !isSearchResult || isFalling { indices.reverse() }
    guard isSearchResult else { return (indices, false) }
    var times: [Int64] = []
    for entry in entries { times.append(entry.origin.time ?? times.last ?? .min) }
    if arrangement == .scattered { indices.sort { times[$0] < times[$1] } }
    let hasTies = Self.orderTies(&indices, times: times, entries)
    return (indices, hasTies)
  }

  /// Orders the entries of each instant by the program's own timestamps, terms or messages; true if that is a guess.
  ///
  /// A database that sorts with the newest first may keep or reverse such entries, but it treats all instants alike.
  private static func orderTies(_ indices: inout [Int], times: [Int64], _ entries: [LogEntry]) -> Bool {
    let ties = runs(in: indices) { times[$0] == times[$1] }
    guard ties.count < indices.count else { return false }
    var (ownTimes, phases, pairCount) = (Steps(), Steps(), 0)
    for tie in ties where tie.count > 1 {
      var latest: [LineSource?: Int64?] = [:]
      addPhases(of: indices[tie], entries, to: &phases)
      for index in indices[tie] {
        let time = ownTime(of: entries[index])
        guard let before = latest.updateValue(time, forKey: entries[index].origin.source) else { continue }
        pairCount += 1
        ownTimes.add(from: before, to: time)
      }
    }
    // A few differences may come from dates in the messages.
    let areFiner = (ownTimes.rises + ownTimes.falls) * 4 > pairCount
    let votes = areFiner ? ownTimes : termSteps(in: ties.lazy.map { [indices] in indices[$0] }, entries)
    let isForward = votes.rises == votes.falls ? phases.rises >= phases.falls : votes.rises > votes.falls
    for tie in ties where tie.count > 1 {
      if !isForward { indices[tie].reverse() }
      guard areFiner, ownTimes.isMixed else { continue }
      let keyed = indices[tie].compactMap { index in
        ownTime(of: entries[index]).map { (index: index, time: $0) }
      }
      if keyed.count == tie.count {
        indices.replaceSubrange(tie, with: keyed.sorted { $0.time < $1.time }.map(\.index))
      }
    }
    return pairCount > ownTimes.rises + ownTimes.falls
  }

  /// Messages that libraries log in this order within one step, often without a term.
  private static let phases = [
    ("initial configuration", "entering follower state"), ("election won", "entering leader state"),
    ("became candidate", "became leader"), (#""format""#, #""event""#),
  ].map { (Array($0.utf8), Array($1.utf8)) }

  /// Counts the pairs of such messages in an instant as rising if they are in order, and else as falling.
  private static func addPhases(of instant: ArraySlice<Int>, _ entries: [LogEntry], to steps: inout Steps) {
    func has(_ phrase: [UInt8], _ index: Int) -> Bool {
      let text = entries[index].text
      return text.span.contains(phrase: phrase)
    }
    for (earlier, later) in phases {
      guard let first = instant.firstIndex(where: { has(earlier, $0) }) else {
        continue
      }
      let source = entries[instant[first]].origin.source
      let second = instant.firstIndex {
        entries[$0].origin.source == source && has(later, $0)
      }
      steps.add(from: Int64(first), to: second.map { Int64($0) })
    }
  }

  /// How the terms in a source's lines change within instants, without the old terms that a line may mention.
  private static func termSteps(in instants: some Sequence<ArraySlice<Int>>, _ entries: [LogEntry]) -> Steps {
    var steps = Steps()
    var reached: [LineSource?: Int64] = [:]
    for instant in instants {
      var seen: [LineSource?: (latest: Int64, highest: Int64)] = [:]
      for index in instant {
        let source = entries[index].origin.source
        guard let term = term(of: entries[index]), term >= reached[source] ?? 0 else { continue }
        steps.add(from: seen[source]?.latest, to: term)
        seen[source] = (term, max(term, seen[source]?.highest ?? 0))
      }
      for (source, terms) in seen { reached[source] = terms.highest }
    }
    return steps
  }

  /// The ranges of neighbours that belong together.
  private static func runs(in indices: [Int], _ belongTogether: (Int, Int) -> Bool) -> [Range<Int>] {
    var (runs, start): ([Range<Int>], Int) = ([], 0)
    for end in indices.indices.map({ $0 + 1 })
    where end == indices.count || !belongTogether(indices[start], indices[end]) {
      runs.append(start..<end)
      start = end
    }
    return runs
  }

  private static func ownTime(of entry: LogEntry) -> Int64? {
    Timestamp.first(in: entry.text.span)?.nanoseconds
  }

  /// The first number that closely follows the word "term" or "currentTerm".
  private static func term(of entry: LogEntry) -> Int64? {
    let text = entry.text.span
    for i in text.indices where text[i] | 0x20 == UInt8(ascii: "t") && text.matches("erm", at: i + 1) {
      guard !text.byte(i - 1).isASCIILetter || text.matches("current", at: i - 7) else { continue }
      let start = text.extracting(first: i + 7).skipping(from: i + 4) { !$0.isDecimalDigit }
      if let term = text.decimal(start..<text.skipping(from: start, while: \.isDecimalDigit)) { return term }
    }
    return nil
  }
}
