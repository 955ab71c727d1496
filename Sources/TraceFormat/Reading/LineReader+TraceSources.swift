extension LineReader {
  /// The most sources whose first lines are examined.
  private static let examinedSourceMaximum = 64

  /// If a pod or process of an export writes a trace in one of these formats, hides the lines of the sources that do not.
  func keepSources(ofTraceAmong formats: [InputFormat]) {
    let texts = textsOfSources()
    let fits = formats.map { format in texts.map { format.fit($0.text) } }
    guard let best = formats.indices.max(by: { fits[$0].max() ?? 0 < fits[$1].max() ?? 0 }) else { return }
    let known = texts.indices.filter { fits[best][$0] > 0 }.map { texts[$0].source }
    guard !known.isEmpty else { return }
    keepSources(Set(known)) { formats[best].fit($0) > 0 }
  }

  /// Does the same for a trace that begins only after the lines that `keepSources(ofTraceAmong:)` examines.
  func keepSources(ofLateTrace format: InputFormat) {
    guard isUnwrapped, format.mapping == nil, !format.isPrinted, format.fit(prefix(Self.probeLength)) == 0
    else { return }
    keepSources([nil]) { format.fit($0) > 0 }
  }

  /// The first lines of each source, in the order of the sources' appearance.
  private func textsOfSources() -> [(source: LineSource?, text: [UInt8])] {
    var texts: [(source: LineSource?, text: [UInt8])] = []
    preview().forEachLine { line, origin in
      let index = texts.firstIndex { $0.source == origin.source } ?? texts.count
      guard index < Self.examinedSourceMaximum, !line.isEmpty else { return true }
      if index == texts.count { texts.append((origin.source, [])) }
      texts[index].text += line.copied + [0x0a]
      return true
    }
    return texts
  }
}
