/// The arrows of a diagram by horizontal strips, so that a label is compared only with those near it.
struct ArrowStrips {
  private static let height = 1000.0

  private var strips: [Int: [SpaceTimeLayout.Line]] = [:]

  init(_ lines: [SpaceTimeLayout.Line]) {
    for line in lines where line.start.y < line.end.y {
      for strip in Self.strips(of: line.start.y...line.end.y) { strips[strip, default: []].append(line) }
    }
  }

  /// Whether any arrow passes through a rectangle.
  func cross(_ xs: ClosedRange<Double>, _ ys: ClosedRange<Double>) -> Bool {
    Self.strips(of: ys).contains { strips[$0, default: []].contains { $0.crosses(xs, ys) } }
  }

  private static func strips(of ys: ClosedRange<Double>) -> ClosedRange<Int> {
    Int(ys.lowerBound / height)...Int(ys.upperBound / height)
  }
}

extension SpaceTimeLayout.Line {
  /// Whether the arrow, which never leads upward, passes through a rectangle.
  fileprivate func crosses(_ xs: ClosedRange<Double>, _ ys: ClosedRange<Double>) -> Bool {
    guard start.y < ys.upperBound, end.y > ys.lowerBound, start.y < end.y else { return false }
    func x(at y: Double) -> Double { start.x + (end.x - start.x) * (y - start.y) / (end.y - start.y) }
    let a = x(at: max(start.y, ys.lowerBound))
    let b = x(at: min(end.y, ys.upperBound))
    return xs.overlaps(min(a, b)...max(a, b))
  }
}
