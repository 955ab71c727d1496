/// The lines of a growing input, which are handed to its reader as they arrive.
///
/// While the reader `isGrowing`, it returns nil when it has used up the lines, and goes on after more were appended.
package final class AppendedLines: EntryReader {
  private var entries: [CollectedEntry] = []

  package init() {}

  /// Adds lines, the first of which has this number; only the last line of the input may lack its newline.
  package func append(_ lines: [UInt8], from number: Int) {
    entries.append(
      CollectedEntry(text: lines, number: number, isTerminated: lines.last == 0x0a, spansLines: true))
  }

  /// Adds an error that the reader throws once, as for a line that cannot be read.
  package func append(_ fault: ReadingError, at number: Int) {
    entries.append(CollectedEntry(number: number, fault: fault))
  }

  func next() -> CollectedEntry? { entries.isEmpty ? nil : entries.removeFirst() }
}

extension LineReader {
  /// Reads lines as they are appended, and removes the wrappers that `probe` found in the first lines.
  package convenience init(growing lines: AppendedLines, like probe: LineReader) {
    self.init(ByteSource(bytes: [], name: probe.name), bufferLength: 1)
    isGrowing = true
    insertStage { _ in lines }
    unwrap(like: probe.unwrapping)
  }

  /// Whether more lines may be appended, so that nil from `next()` is a pause and not the end.
  package var isGrowing: Bool {
    get { unwrapping.isGrowing }
    set { unwrapping.isGrowing = newValue }
  }

  /// Whether the input is an export that can only be read as a whole, such as a JSON document or a list with the newest line first.
  package var needsWholeInput: Bool {
    !unwrapping.wrappers.allSatisfy(\.isPerLine) || unwrapping.isReversed || unwrapping.renumbers
  }
}
