public import TraceFormat

extension RecordedTrace {
  /// Reads an input to its end and keeps it.
  ///
  /// A recorded source has one dialect, its last. A complete source that has a line that cannot be read is therefore incomplete
  /// throughout, whereas a check in one pass has replayed the events before that line.
  ///
  /// - Returns: the whole trace, and, if a source stopped being complete, the trace up to there.
  public static func read(_ input: inout TraceInput) -> (whole: RecordedTrace, completePrefix: RecordedTrace?)
  {
    var whole = RecordedTrace()
    whole.acceptance.trustsGuess = input.trustsGuess
    var prefix = RecordedTrace?.none
    // The sources that have events, numbered in the order of their first appearance.
    var numbers: [Int: Int] = [:]
    input.forEachBatch { events, batch in
      var interrupted: [Int] = []
      for case .gap(let source, _) in batch.items { interrupted.append(source) }
      for source in (events.isEmpty ? [] : [batch.source]) + interrupted where numbers[source] == nil {
        numbers[source] = whole.dialects.count
        whole.dialects.append(batch.dialect)
      }
      if let number = numbers[batch.source] {
        if prefix == nil, whole.dialects[number].rulesOutMissingLines, !batch.dialect.rulesOutMissingLines {
          prefix = whole
        }
        whole.dialects[number] = batch.dialect
        whole.lines += events.map { Line($0, input: number) }
      }
      whole.recording.add(batch.items)
      for source in interrupted {
        if let number = numbers[source] { whole.gaps.append((before: whole.lines.count, input: number)) }
      }
    }
    prefix?.recording = whole.recording
    return (whole, prefix)
  }

  /// Writes the events with their premises, sources and gaps.
  public func write(to writer: inout NativeTraceWriter) {
    writer.write(items: premises)
    var gaps = gaps[...]
    for place in 0...lines.count {
      while gaps.first?.before == place {
        writer.write(items: [.gap(source: gaps.removeFirst().input, location: nil)])
      }
      guard place < lines.count else { break }
      let line = lines[place]
      writer.write(CollectionOfOne(line.event), ofSource: line.input, dialect: dialects[line.input])
    }
  }
}
