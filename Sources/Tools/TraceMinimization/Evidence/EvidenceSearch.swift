import TraceFormat

/// Finds the fewest lines that show a violation, if any line but a start may be removed.
///
/// The checker concludes nothing from what an incomplete source omits, so every subset that is closed under `EvidenceNeeds` is
/// sound.
struct EvidenceSearch {
  private let needs: EvidenceNeeds
  /// What a removal takes with it; this must not depend on lines that an excerpt lacks, or a second search would go further.
  private let dependents: EvidenceNeeds
  private let target: ViolationTarget
  private var oracle: EvidenceOracle
  private let placesOfPosition: [SourcePosition: [Int]]

  /// The most lines that `grown` adds by bisection; after that, it keeps all lines that are still undecided.
  private static let growthMaximum = 48

  init(_ oracle: EvidenceOracle, symbols: TraceSymbols, target: ViolationTarget) {
    self.oracle = oracle
    self.target = target
    needs = EvidenceNeeds(oracle.trace, symbols: symbols)
    dependents = EvidenceNeeds(oracle.trace, symbols: symbols, keepsSurvivors: oracle.storyLines.isEmpty)
    placesOfPosition = Dictionary(grouping: oracle.trace.lines.indices) {
      oracle.trace.lines[$0].event.position
    }
  }

  /// - Parameter report: what the check of the whole trace says.
  /// - Returns: the kept lines' indices, the oracle with its call count, and whether each line is needed.
  mutating func run(_ report: CheckReport) -> (places: [Int], oracle: EvidenceOracle, isOneMinimal: Bool) {
    var (best, report) = untilViolation(report)
    var isOneMinimal = false
    while true {
      let size = best.count
      best = guess(from: report, in: best) ?? grown(from: report, in: best)
      (best, isOneMinimal) = reduced(best)
      if best.count == size || oracle.isStopped { return (best, oracle, isOneMinimal) }
      oracle.pass = "again"
      guard let next = oracle.evidence(best) else { return (best, oracle, isOneMinimal) }
      report = next
    }
  }

  /// A recording of messages up to the last line of its first violation, which makes every later check cheaper.
  private mutating func untilViolation(_ whole: CheckReport) -> (places: [Int], report: CheckReport) {
    let all = Array(oracle.trace.lines.indices)
    guard oracle.trace.isMessageRecording, let end = seeds(in: whole, all, atMost: 1).first?.last,
      end + 1 < all.count,
      case let prefix = needs.closure(of: 0...end), let report = oracle.evidence(prefix)
    else { return (all, whole) }
    return (prefix, report)
  }

  /// The smallest of the `seeds` that shows the violation by itself; nil if none does.
  private mutating func guess(from report: CheckReport, in kept: [Int]) -> [Int]? {
    oracle.pass = "witnesses"
    let candidates = seeds(in: report, kept).sorted { $0.count < $1.count }
    for candidate in candidates where candidate.count < kept.count {
      if oracle.isEvidence(candidate) { return candidate }
    }
    return nil
  }

  /// The most instances of the violation whose cited lines are tried.
  private static let instanceMaximum = 256
  /// The same limit after the caller has stopped the search.
  private static let namedMaximum = 4

  /// The first of a few `seeds` that shows the violation by itself, and the oracle's call count.
  mutating func named(by report: CheckReport) -> (places: [Int]?, calls: Int) {
    let all = Array(oracle.trace.lines.indices)
    for candidate in seeds(in: report, all, atMost: Self.namedMaximum) where candidate.count < all.count {
      if oracle.isEvidence(candidate) { return (candidate, oracle.calls) }
    }
    return (nil, oracle.calls)
  }

  /// For each instance of the target, the lines that the report cites and the lines that these depend on.
  private func seeds(
    in report: CheckReport, _ kept: [Int], atMost maximum: Int = instanceMaximum
  ) -> [[Int]] {
    let present = kept.count == oracle.trace.lines.count ? nil : Set(kept)
    return target.witnesses(in: report).prefix(maximum).map { witnesses in
      let places = (witnesses.map(\.position) + oracle.storyLines).flatMap { placesOfPosition[$0] ?? [] }
      return needs.closure(of: places.filter { present?.contains($0) ?? true })
    }.uniqued
  }

  /// Adds the missing lines to those that the report names, each found by bisection.
  ///
  /// The other lines are sorted by likely relevance. The shortest prefix that completes the evidence ends with a needed line.
  /// That line is added, and the search continues in the rest of the prefix.
  private mutating func grown(from report: CheckReport, in kept: [Int]) -> [Int] {
    oracle.pass = "growth"
    guard var base = seeds(in: report, kept).first else { return kept }
    var rest = others(in: kept, near: base)
    for _ in 0..<Self.growthMaximum {
      guard let length = shortest(of: rest, with: base) else { return needs.closure(of: base + rest) }
      if length == 0 { return base }
      base = needs.closure(of: base + [rest[length - 1]])
      rest.removeSubrange((length - 1)...)
    }
    return needs.closure(of: base + rest)
  }

  /// The length of the shortest prefix that completes the evidence; nil if the search was stopped.
  private mutating func shortest(of rest: [Int], with base: [Int]) -> Int? {
    if oracle.isEvidence(base) { return 0 }
    var (low, high) = (0, min(16, rest.count))
    while high < rest.count, !oracle.isEvidence(needs.closure(of: base + rest[..<high])) {
      (low, high) = (high, min(rest.count, high * 4))
    }
    high = (min(low + 1, high)..<high).partitioningIndex {
      oracle.isEvidence(needs.closure(of: base + rest[..<$0]))
    }
    return oracle.isStopped ? nil : high
  }

  /// The lines outside the base: those of the same histories first, each part ordered by distance from it.
  private func others(in kept: [Int], near base: [Int]) -> [Int] {
    let (slots, present) = (Set(base.map { needs.slots[$0] }), Set(base))
    let own = kept.filter { !present.contains($0) && slots.contains(needs.slots[$0]) }
    let foreign = kept.filter { !slots.contains(needs.slots[$0]) }
    return byNearness(own, base) + byNearness(foreign, base)
  }

  private func byNearness(_ places: [Int], _ base: [Int]) -> [Int] {
    let ranked = places.map { place in
      let next = base.partitioningIndex { $0 > place }
      let after = next < base.count ? base[next] - place : .max
      return (min(after, next > 0 ? place - base[next - 1] : .max), place)
    }
    return ranked.sorted { $0 < $1 }.map { $0.1 }
  }

  /// Removes ever smaller chunks of lines, and finally single lines, until no line can be removed.
  private mutating func reduced(_ start: [Int]) -> (places: [Int], isOneMinimal: Bool) {
    var kept = start
    var size = kept.count > 8 ? kept.count / 2 : 1
    while true {
      oracle.pass = size > 1 ? "chunks" : "one by one"
      let (reduced, hasShrunk) = withoutChunks(of: size, kept)
      kept = reduced
      if oracle.isStopped { return (kept, false) }
      if size == 1 && !hasShrunk { return (kept, true) }
      size = max(1, min(size, kept.count) / 2)
    }
  }

  /// One round over the chunks, from the last to the first.
  private mutating func withoutChunks(of size: Int, _ start: [Int]) -> (places: [Int], hasShrunk: Bool) {
    var (kept, hasShrunk) = (start, false)
    var end = kept.count
    while end > 0 {
      let chunk = Set(kept[max(0, end - size)..<end])
      let first = kept[max(0, end - size)]
      for left in dependents.leavings(of: kept, without: chunk) where left.count < kept.count {
        guard oracle.isEvidence(left) else { continue }
        (kept, hasShrunk) = (left, true)
        break
      }
      end = kept.partitioningIndex { $0 >= first }
    }
    return (kept, hasShrunk)
  }
}
