/// Relates the findings of the two layers about the same line.
extension CheckReport {
  /// The refutation of the line that a violation blames (`firstUnexplained`), if there is one; a refutation is its own.
  public func refutation(of violation: Finding) -> Finding? {
    if violation.isRefutation { return violation }
    return conformance?.refutations.first {
      $0.position == violation.firstUnexplained && $0.group == violation.group
    }
  }

  /// The refutations whose lines no property violation blames.
  public var ownRefutations: [Finding] {
    (conformance?.refutations ?? []).filter { refutation in
      !violations.contains { $0.firstUnexplained == refutation.position && $0.group == refutation.group }
    }
  }

  /// The first violation of each property that has a later line in the refuted line's file, with that line.
  ///
  /// A property that blames the refuted line itself is not a consequence. Lines of other files have no proven
  /// order, so they are not counted as later.
  public func consequences(of refutation: Finding) -> [(position: SourcePosition, violation: Finding)] {
    let others = violations.filter { $0.group == refutation.group }
    var reported = Set(others.filter { $0.firstUnexplained == refutation.position }.map(\.property))
    var consequences: [(position: SourcePosition, violation: Finding)] = []
    for violation in others where !reported.contains(violation.property) {
      guard let position = violation.completion(in: refutation.position.file, lineOrder),
        lineOrder.rank(position).line > lineOrder.rank(refutation.position).line
      else { continue }
      reported.insert(violation.property)
      consequences.append((position, violation))
    }
    return consequences.sorted { lineOrder.rank($0.position).line < lineOrder.rank($1.position).line }
  }
}

extension Finding {
  /// Its last line in a file, before which the violation was not visible.
  fileprivate func completion(in file: FileID, _ order: LineOrder) -> SourcePosition? {
    witnesses.map(\.position).filter { $0.file == file }.max { order.rank($0).line < order.rank($1).line }
  }
}
