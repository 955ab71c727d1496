/// What reading found out about an input that limits the conclusions which a check may draw.
package struct InputDoubts: Hashable, Sendable {
  package struct UnreadLines: Hashable, Sendable {
    package let file: String
    package let lines: UnreadElectionLines

    package init(file: String, lines: UnreadElectionLines) {
      self.file = file
      self.lines = lines
    }
  }

  /// The files with election lines that were dropped or not understood.
  package var unread: [UnreadLines] = []
  /// The labels of the clusters in the input that are checked separately, if there are several.
  package var separateScopes: [String] = []
  /// The positions in server logs at which the order is in doubt, by the number of each log's first file.
  package var placesOfLogs: [Int: [OrderDoubts.Place]] = [:]
  /// The first and the last line of each server log, which show its period even if they are no events.
  package var logEnds: [SourcePosition] = []

  /// Whether a program's prints show no vote for another server; nil until all of them are read.
  package var lacksVotes: Bool?

  package init() {}

  package var places: [OrderDoubts.Place] { placesOfLogs.sorted { $0.key < $1.key }.flatMap(\.value) }

  /// Adds the doubts about other files, and replaces those about a file that has grown.
  package mutating func add(_ other: InputDoubts) {
    if let lacksVotes = other.lacksVotes {
      self.lacksVotes = lacksVotes
      unread.removeAll { [.uncheckedVote, .uncheckedLogStep].contains($0.lines.firstCause) }
    }
    for entry in other.unread {
      unread.removeAll { $0.file == entry.file }
      unread.append(entry)
    }
    if !other.separateScopes.isEmpty { separateScopes = other.separateScopes }
    logEnds += other.logEnds
    placesOfLogs.merge(other.placesOfLogs) { $1 }
  }
}
