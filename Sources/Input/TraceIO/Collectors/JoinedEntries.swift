/// Joins the pieces into which a container runtime or the journal has split long lines.
///
/// Pieces of different sources and streams may alternate. A joined line has the number and the time of its first piece.
final class JoinedEntries: EntryReader {
  /// The most lines that may be incomplete at once.
  private static let pendingMaximum = 1000

  private let pieces: any EntryReader
  private let lengthMaximum: Int
  private let unwrapping: Unwrapping
  /// The incomplete lines, oldest first, with their lengths; the text of a line that is too long is not kept.
  private var pending: [(entry: CollectedEntry, length: Int)] = []
  private var hasEnded = false
  private var failure: ReadingError?

  init(_ pieces: any EntryReader, lengthMaximum: Int, unwrapping: Unwrapping) {
    self.pieces = pieces
    self.lengthMaximum = lengthMaximum
    self.unwrapping = unwrapping
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    while let piece = nextPiece() {
      let index = pending.firstIndex {
        $0.entry.isFromStandardError == piece.isFromStandardError
          && $0.entry.origin.source == piece.origin.source
      }
      guard piece.fault == nil, index != nil || piece.isPartial else { return piece }
      unwrapping.hasJoinedLines = true
      if let index {
        append(piece, to: index)
        if !piece.isPartial { return take(index, isTerminated: piece.isTerminated) }
      } else {
        pending.append((piece, piece.text.count))
        if pending.count > Self.pendingMaximum { return take(0, isTerminated: false) }
      }
    }
    guard hasEnded else { return nil }
    if !pending.isEmpty { return take(0, isTerminated: false) }
    if let failure { throw failure }
    return nil
  }

  private func nextPiece() -> CollectedEntry? {
    guard !hasEnded else { return nil }
    do {
      if let piece = try pieces.next() { return piece }
      if unwrapping.isGrowing { return nil }
    } catch {
      failure = error
    }
    hasEnded = true
    return nil
  }

  private func append(_ piece: CollectedEntry, to index: Int) {
    // A length greater than the text means that the text was already dropped as too long.
    let isComplete = pending[index].length == pending[index].entry.text.count
    let held = pending.reduce(piece.text.count) { $0 + $1.entry.text.count }
    pending[index].length += piece.text.count
    if isComplete, held <= lengthMaximum {
      pending[index].entry.text += piece.text
    } else {
      pending[index].entry.text = []
    }
  }

  private func take(_ index: Int, isTerminated: Bool) -> CollectedEntry {
    var (entry, length) = pending.remove(at: index)
    entry.isPartial = false
    entry.isTerminated = isTerminated
    if length > entry.text.count {
      let kind = ReadingError.Kind.lineTooLong(length: length, maximum: lengthMaximum)
      entry.fault = CollectedEntry.Fault(ReadingError(file: "", kind: kind))
    }
    return entry
  }
}
