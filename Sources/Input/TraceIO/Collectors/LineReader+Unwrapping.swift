package import TraceEvents

/// The stage between a file's text and format detection, which removes what collectors have added.
extension LineReader {
  /// The most wrappers that are removed from one file.
  private static let wrapperMaximum = 6

  /// Makes the program's own lines those of this reader, oldest first; has an effect only once, before the first line is read.
  package func unwrap(_ detector: WrapperDetector) {
    guard mayUnwrap else { return }
    mayUnwrap = false
    while unwrapping.wrappers.count < Self.wrapperMaximum,
      let wrapper = detector.wrapper(of: prefix(Self.probeLength), isOutermost: unwrapping.wrappers.isEmpty)
    {
      remove(wrapper)
    }
  }

  /// Reads a file again with the same lines and numbers as before.
  package func unwrap(like earlier: Unwrapping) {
    mayUnwrap = false
    unwrapping.removesColours = earlier.removesColours
    for wrapper in earlier.wrappers { remove(wrapper) }
    if earlier.renumbers { for stage in earlier.orderStages { stage(self) } }
  }

  /// Whether any wrapper is being removed.
  package var isUnwrapped: Bool { !unwrapping.wrappers.isEmpty }

  /// The program's own lines in a text that begins with a JSON record of a collector; any other text is returned as it is.
  package static func unwrappingRecords(in text: [UInt8]) -> [UInt8] {
    guard let records = JSONLines(sample: WrapperDetector.firstLines(of: text, count: 1)),
      records.threshold == .certain
    else { return text }
    let lines = LineReader(text: text)
    lines.insertStage { LineEntries($0, unwrap: records.unwrap) }
    return lines.prefix(text.count + 1)
  }

  /// Blanks the lines of sources that do not write a trace, such as other pods and the service manager.
  ///
  /// - Parameters:
  ///   - known: the sources that write it.
  ///   - belongsToTrace: whether a line of another source shows that it does so too.
  package func keepSources(_ known: Set<LineSource?>, belongsToTrace: @escaping ([UInt8]) -> Bool) {
    var kept = known
    let unwrapping = unwrapping
    var places = Set(kept.compactMap { $0?.place })
    if places.count > 1 { unwrapping.hasSeveralSources = true }
    insertStage { lines in
      LineEntries(lines) { entry in
        guard !kept.contains(entry.origin.source) else { return }
        guard belongsToTrace(entry.text + [0x0a]) else {
          let text = entry.text
          let number = entry.number
          unwrapping.unread.consider(text.span, .unknownFormat, line: unwrapping.line(of: number))
          return entry.text = []
        }
        guard kept.count < Self.keptSourceMaximum else { return }
        kept.insert(entry.origin.source)
        if let place = entry.origin.source?.place { places.insert(place) }
        if places.count > 1 { unwrapping.hasSeveralSources = true }
      }
    }
  }

  private static let keptSourceMaximum = 1000

  private func remove(_ wrapper: Wrapper) {
    unwrapping.wrappers.append(wrapper)
    insertStage { wrapper.entries(of: $0, unwrapping: unwrapping) }
  }
}
