import ArgumentParser

extension ParsableArguments {
  /// Rejects the value of an option if it is given and lies outside a range.
  func require(_ option: String, _ value: Int?, in range: ClosedRange<Int>, unit: String? = nil) throws {
    guard let value, !range.contains(value) else { return }
    let unit = unit.map { " " + $0 } ?? ""
    throw ValidationError("\(option) must be between \(range.lowerBound) and \(range.upperBound)\(unit).")
  }
}
