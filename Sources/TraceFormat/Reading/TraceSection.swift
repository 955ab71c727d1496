/// The origin of the latest batch of a file that was converted from several sources.
package struct TraceSection {
  /// The number of the source within the file.
  package var source = 0
  /// What was noted after the events of the batch.
  package var notes: [ReadingNote] = []
}

/// A reader of converted traces, which record their original sources and the notes from reading those.
package protocol SectionedReader {
  var section: TraceSection { get }
  /// Whether every event so far has named its process.
  var namesProcesses: Bool { get }
}

extension SectionedReader {
  package var namesProcesses: Bool { false }
}
