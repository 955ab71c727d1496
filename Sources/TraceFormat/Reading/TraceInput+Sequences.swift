/// Reads the rotated files of one log in sequence with one reader, if they continue each other.
extension TraceInput {
  /// The most files whose order is examined at the same time, each with up to 10 MB of memory.
  private static let examinedAtOnce = 5

  /// Prepares the readers of all server logs, and makes each file of a `FileSequence` wait for the one before it.
  mutating func linkLogFiles() {
    let texts = files.indices.filter { sources[$0].reader is TextLogReader }
    func examine(from place: Int) {
      for upcoming in texts[place...].prefix(Self.examinedAtOnce) {
        (sources[upcoming].reader as? TextLogReader)?.beginPreparing()
      }
    }
    PastedPassages.drop(from: texts.map { sources[$0].lines }, examine: examine)
    var logs: [LogFile] = []
    for (place, number) in texts.enumerated() {
      examine(from: place)
      guard let examined = (sources[number].reader as? TextLogReader)?.prepare(), files.count > 1,
        let log = files[number].format.logFile(sources[number].lines, number: number, examined: examined)
      else { continue }
      logs.append(log)
    }
    for sequence in FileSequence.sequences(among: logs) {
      let numbers = sequence.files.map(\.number)
      for (position, number) in numbers.enumerated() {
        guard var reader = sources[number].reader as? TextLogReader else { continue }
        reader.seams = FileSeams(sequence, from: position)
        sources[number].reader = reader
        guard position > 0 else { continue }
        sources[numbers[position - 1]].successor = number
        sources[number].awaitsPredecessor = true
        aliases.removeFile(files[number].name, continuing: files[numbers[0]].name)
      }
    }
  }

  /// Queues the successor of a file that has ended.
  mutating func queueSuccessor(from file: Int) {
    guard let next = sources[file].successor else { return }
    sources[next].awaitsPredecessor = false
    queue.add(next, at: RaftProgress())
    guard !sources[file].isStopped, let reader = (sources[file].reader as? TextLogReader)?.continued() else {
      return
    }
    sources[next].reader = reader
    sources[next].head = sources[file].head ?? file
  }
}

extension InputFormat {
  /// Describes a file for `FileSequence`; nil if it cannot be part of a longer log.
  ///
  /// A log that its mapping declares complete is never joined, because one of its files may be missing.
  func logFile(_ lines: LineReader, number: Int, examined: ExaminedLines) -> LogFile? {
    guard let mapping, !mapping.dialect.isComplete else { return nil }
    // The kinds of log that one server writes side by side do not continue each other.
    let kind = mapping.hasCompanionLogs ? " " + RotatedName(lines.name).kind : ""
    return LogFile(
      lines, number: number, examined: examined, format: name, isFromKnownSystem: mapping.isFromKnownSystem,
      isAboutRaft: RaftWords.occur(in:),
      server: { OwnerSurvey.onlyServer(of: lines, mapping).map { $0 + kind } })
  }
}
