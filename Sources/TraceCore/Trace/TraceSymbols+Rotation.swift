/// The files of a rotated log are one for events: their lines are counted on under the name of the oldest.
extension TraceSymbols {
  /// A file in which a log goes on.
  package struct Sequel {
    package let file: FileID
    /// How many lines of the log stand before it.
    package let offset: UInt32

    package init(file: FileID, offset: UInt32) {
      self.file = file
      self.offset = offset
    }
  }

  package func note(_ sequel: Sequel, of log: FileID) {
    guard
      sequels[path(of: log)]?.contains(where: { $0.offset == sequel.offset && $0.file == sequel.file })
        != true
    else { return }
    sequels[path(of: log), default: []].append(sequel)
    sequels[path(of: log)]?.sort { $0.offset < $1.offset }
  }

  /// Replaces the files of a log, ordered by offset, after a rotation has renamed them.
  package func setSequels(_ files: [Sequel], of log: FileID) { sequels[path(of: log)] = files }

  /// Whether the file's events have positions in an older file of its log.
  public func isSequel(_ file: FileID) -> Bool { sequels.values.joined().contains { $0.file == file } }

  /// The file and line at which a person finds a position, with the context lines that stand in the same file.
  public func located(_ position: SourcePosition) -> SourcePosition {
    if let entry = locatedEntry(position) { return entry }
    guard !sequels.isEmpty,
      let sequel = sequels[path(of: position.file)]?.last(where: { $0.offset < position.line })
    else { return position }
    var place = SourcePosition(file: sequel.file, line: position.line - sequel.offset, state: position.state)
    for line in position.context.numbers where line > sequel.offset {
      place.context.add(UInt32(line) - sequel.offset)
    }
    return place
  }

  /// The positions of the context lines that stand in an older file than the line itself.
  public func earlierContext(of position: SourcePosition) -> [SourcePosition] {
    position.context.numbers.map { SourcePosition(file: position.file, line: UInt32($0)) }
      .filter { located($0).file != located(position).file }
  }
}
