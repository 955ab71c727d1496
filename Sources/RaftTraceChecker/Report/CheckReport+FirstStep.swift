extension CheckReport {
  /// The event that no step of Raft explains, if a report leads with it.
  ///
  /// Messages show only some steps, so a property may find an earlier wrong step than the replay does.
  package var leadingRefutation: Finding? {
    if let harmfulStep, conformance?.refutations.contains(harmfulStep) == true { return harmfulStep }
    guard let first = conformance?.refutations.first, leadingLayer != .facts || violations.isEmpty else {
      return nil
    }
    guard leadingLayer == nil, (conformance?.checkedMessages).isKnownAbove(0),
      let line = violations.first?.firstUnexplained,
      line.file == first.position.file
    else { return first }
    return line < first.position ? nil : first
  }
}
