/// Decides after which steps of a path a state is drawn; the steps between two cuts are merged.
struct StateCuts {
  /// The places of the steps after which a state is worth drawing, the most important first.
  let ranked: [Int]

  init(_ path: StatePath) {
    let steps = path.steps
    var cuts: [(place: Int, rank: Int)] = []
    var shown = path.initial
    for (i, step) in steps.enumerated() {
      let next = steps[(i + 1)...].prefix(50).first {
        !Self.isSame($0.servers, step.servers) || $0.step.mark != nil
      }
      guard let rank = Self.rank(of: step, since: shown, before: next, isLast: i == steps.count - 1) else {
        continue
      }
      cuts.append((i, rank))
      shown = step.servers
    }
    // Among equals, every second cut goes first, so that the remaining ones are spread over the trace.
    var counts: [Int: Int] = [:]
    let keys = cuts.map { cut in
      counts[cut.rank, default: 0] += 1
      return (cut.rank, (counts[cut.rank, default: 1] - 1).trailingZeroBitCount, cut.place)
    }
    ranked = keys.sorted { $0 > $1 }.map(\.2)
  }

  private static func isSame(_ a: [StateSketch.Server], _ b: [StateSketch.Server]) -> Bool {
    a.elementsEqual(b) { $0.hasSameValues(as: $1) }
  }

  /// How much the state after a step matters; nil if the step is always merged with the next one.
  private static func rank(
    of step: StatePath.Step, since shown: [StateSketch.Server], before next: StatePath.Step?, isLast: Bool
  ) -> Int? {
    if isLast { return 200 }
    if !step.violated.isEmpty { return 100 }
    guard !isSame(step.servers, shown) else { return nil }
    if let mark = step.step.mark { return mark.part == .cause ? 90 : 80 }
    guard let next else { return step.step.importance.rawValue }
    // A reader compares the state after the cause or the violation with the one before it.
    if next.step.mark?.part == .cause || !next.violated.isEmpty { return 70 }
    guard let row = step.row else { return nil }
    let (before, now, later) = (shown[row], step.servers[row], next.servers[row])
    let isOverwritten = [StateColumn.role, .term].contains {
      now.hasChanged($0, since: before) && later.text($0) != now.text($0)
    }
    let isRoutine = step.step.importance <= .campaign && next.row == step.row && !isOverwritten
    return isRoutine || step.step.importance == .minor ? nil : step.step.importance.rawValue
  }
}
