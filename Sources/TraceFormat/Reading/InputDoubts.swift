/// What reading found out about an input that limits the conclusions which a check may draw.
package struct InputDoubts: Sendable {
  /// The files with election lines that were dropped or not understood.
  package private(set) var unread: [(file: String, lines: UnreadElectionLines)] = []
  /// The traces whose events may not be in the order in which they happened.
  package private(set) var unorderedFiles: [String] = []

  package init() {}

  /// Adds the doubts about other files, and replaces those about a file that has grown.
  package mutating func add(_ other: InputDoubts) {
    for entry in other.unread {
      unread.removeAll { $0.file == entry.file }
      unread.append(entry)
    }
    unorderedFiles += other.unorderedFiles.filter { !unorderedFiles.contains($0) }
  }

  fileprivate init(file: String, unread: UnreadElectionLines, isUnordered: Bool) {
    if unread.count > 0 { self.unread = [(file, unread)] }
    if isUnordered { unorderedFiles = [file] }
  }
}

extension TraceInput {
  /// The doubts about a file that has been read.
  func doubts(of number: Int) -> InputDoubts {
    let (file, source) = (files[number], sources[number])
    let unwrapping = source.lines.unwrapping
    let isHistory = [InputFormat.clients, .jepsen].contains { $0.name == file.format.name }
    // The reader of a log splits it where times and terms go back. A trace has no such protection.
    let isUnordered =
      file.format.mapping == nil
      && (unwrapping.isOrderUncertain || unwrapping.hasSeveralSources && (source.wasOrdered || isHistory))
    return InputDoubts(file: file.name, unread: file.tally.unreadElectionLines, isUnordered: isUnordered)
  }
}
