/// The files of a rotated log are read one behind the other, by one reader, where names and times agree on their order.
extension TraceInput {
  mutating func linkRotatedFiles() {
    let names = files.map { RotatedName($0.name) }
    let candidates = files.indices.filter { files[$0].format.joinsFile(names[$0]) }
    for log in Dictionary(grouping: candidates, by: { [names[$0].log, files[$0].format.name] }).values {
      let order = log.sorted { names[$0].place < names[$1].place }
      for (older, newer) in zip(order, order.dropFirst())
      where names[older].place.isRight(before: names[newer].place) {
        guard var reader = sources[older].reader as? TextLogReader else { continue }
        reader.seam = RotationSeam(before: sources[newer].lines)
        (sources[older].reader, sources[older].successor) = (reader, newer)
        sources[newer].awaitsPredecessor = true
      }
    }
  }

  /// Lets the successor of a file that has ended be read.
  mutating func goOn(from file: Int) {
    guard let next = sources[file].successor else { return }
    sources[next].awaitsPredecessor = false
    queue.add(next, at: RaftProgress())
    let seam = (sources[next].reader as? TextLogReader)?.seam
    guard !sources[file].isStopped,
      let reader = (sources[file].reader as? TextLogReader)?.continued(upTo: seam)
    else {
      return
    }
    (sources[next].reader, sources[next].head) = (reader, sources[file].head ?? file)
  }
}

extension InputFormat {
  /// Whether a file of this format and name may be one part of a rotated log.
  func joinsFile(_ name: RotatedName) -> Bool {
    guard let mapping, !mapping.dialect.isComplete else { return false }
    // The logs of separate test runs of a program are often named by their times, like rotated files.
    return name.keepsStem || mapping.isOfKnownSystem
  }
}
