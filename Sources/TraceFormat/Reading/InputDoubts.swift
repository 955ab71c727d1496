/// What reading found out about an input that limits the conclusions which a check may draw.
package struct InputDoubts: Sendable {
  /// The files with election lines that were dropped or not understood.
  package private(set) var unread: [(file: String, lines: UnreadElectionLines)] = []
  /// The labels of the clusters in the input that are checked separately, if there are several.
  package private(set) var separateScopes: [String] = []
  /// The positions in server logs at which the order is in doubt, by the number of each log's first file.
  private var placesOfLogs: [Int: [OrderDoubts.Place]] = [:]

  package init() {}

  package var places: [OrderDoubts.Place] { placesOfLogs.sorted { $0.key < $1.key }.flatMap(\.value) }

  /// Adds the doubts about other files, and replaces those about a file that has grown.
  package mutating func add(_ other: InputDoubts) {
    for entry in other.unread {
      unread.removeAll { $0.file == entry.file }
      unread.append(entry)
    }
    if !other.separateScopes.isEmpty { separateScopes = other.separateScopes }
    placesOfLogs.merge(other.placesOfLogs) { $1 }
  }

  /// The doubts about a file that has been read.
  init(of number: Int, in input: TraceInput) {
    let (file, source) = (input.files[number], input.sources[number])
    if file.tally.unreadElectionLines.count > 0 { unread = [(file.name, file.tally.unreadElectionLines)] }
    separateScopes = input.aliases.separateScopes
    guard let mapping = file.format.mapping else {
      if !source.convertedOrder.doubts.isEmpty { placesOfLogs[number] = source.convertedOrder.doubts.places }
      return
    }
    let dialect = input.options.overriding(mapping.dialect)
    // Backward steps in progress or time always count; other doubts count only if no line may be missing.
    let isWhole = dialect.coverage == .whole || dialect.isComplete && mapping.isOfKnownSystem
    let places = file.tally.orderDoubts.places.filter {
      isWhole || $0.cause == .progressGoesBack || $0.cause == .timeGoesBack
    }
    if !places.isEmpty { placesOfLogs[source.head ?? number] = places }
  }
}
