/// Maps the numbers that a reader gave to the entries of a file back to places in the file.
package protocol EntryLocator: AnyObject {
  /// Whether any entry's number differs from the number of its line.
  var renumbers: Bool { get }

  /// The line of an entry, and its position from 1 among the entries of that line; 0 if it is the only one.
  func place(of number: UInt32) -> (line: UInt32, entry: UInt32)
}

/// Maps the line numbers in events back to the lines of the user's files.
///
/// A reader gives each entry of a log a number, which events store in `SourcePosition.line`. An entry is
/// usually a line, but one line can hold several entries. The numbers rise in the order of the log, also
/// across rotated files and after sorting. A place is where the user finds an entry: a file, a line and, in
/// `SourcePosition.state`, the entry within that line.
///
/// `located` maps a number to a place in two steps:
///
/// - `sequels` gives the file of the log, and the number within that file.
/// - `exports` gives the line, if the file was unwrapped or sorted.
extension TraceSymbols {
  /// A range of a log's numbers that maps to consecutive lines of one file, or to consecutive entries of one
  /// line.
  package struct Sequel {
    package let file: FileID
    /// The first number, and the highest that is known to belong here.
    fileprivate var first: UInt32
    fileprivate var last: UInt32
    /// How much greater a number is than its line or entry.
    fileprivate let offset: Int64
    /// The line that holds the entries; nil if the numbers count lines.
    fileprivate var sharedLine: UInt32?

    /// A file that continues a log; `offset` numbers were used by the earlier files.
    package init(file: FileID, offset: UInt32) {
      self.file = file
      self.offset = Int64(offset)
      first = offset &+ 1
      last = .max
    }

    fileprivate init(number: UInt32, at place: SourcePosition) {
      file = place.file
      sharedLine = place.state > 0 ? place.line : nil
      offset = Int64(number) - Int64(place.state > 0 ? place.state : place.line)
      first = number
      last = number
    }

    fileprivate func place(of number: UInt32, state: UInt32) -> SourcePosition {
      let own = UInt32(clamping: Int64(number) - offset)
      return SourcePosition(file: file, line: sharedLine ?? own, state: sharedLine == nil ? state : own)
    }
  }

  /// Records that a log continues in another file.
  package func note(_ sequel: Sequel, of log: FileID) {
    var list = sequels.removeValue(forKey: path(of: log)) ?? []
    list.removeAll { $0.first == sequel.first }
    list.insert(sequel, at: list.partitioningIndex { $0.first > sequel.first })
    sequels[path(of: log)] = list
  }

  /// Records the place of one number of a log, as a converted trace gives it.
  ///
  /// A converted trace gives places only for its events, so the log's ranges are rebuilt one number at a
  /// time.
  ///
  /// - Parameter lastOwnLine: the highest number that is known to be a line of the log's first file.
  package func note(_ position: SourcePosition, isAt place: SourcePosition, lastOwnLine: UInt32) {
    let name = path(of: position.file)
    let number = position.line
    // If the original log was read too, its locator already maps the number to this place.
    let known = located(position)
    if known != position,
      (path(of: known.file), known.line, known.state) == (path(of: place.file), place.line, place.state),
      exports[name] != nil || exports[path(of: place.file)] != nil
    {
      return
    }
    var place = place
    let isOwnFile = path(of: place.file) == name
    // The place has the same path as the number, so it needs the second ID to avoid being mapped again.
    if isOwnFile { place.file = locatedFile(position.file) }
    var list = sequels.removeValue(forKey: name) ?? []
    defer { sequels[name] = list }
    let next = list.partitioningIndex { $0.first > number }
    var sequel = Sequel(number: number, at: place)
    // The preceding range already maps the number to this place, so it only has to cover the number.
    if next > 0, list[next - 1].place(of: number, state: 0) == place {
      return list[next - 1].last = max(list[next - 1].last, number)
    }
    // `taken` is the highest number that is known to belong to an earlier range.
    let taken = max(next > 0 ? list[next - 1].last : 0, lastOwnLine)
    if next > 0, list[next - 1].last > number {
      // The number splits an existing range, which resumes after it.
      var rest = list[next - 1]
      rest.first = number + 1
      list.insert(rest, at: next)
    } else if !isOwnFile, sequel.sharedLine == nil, sequel.offset >= taken {
      // Extend the range back to the file's first line, because earlier lines may be cited as context.
      sequel.first = UInt32(clamping: sequel.offset + 1)
    }
    list.insert(sequel, at: next)
  }

  /// Replaces the files of a log, ordered by offset, after a rotation has renamed them.
  package func setSequels(_ files: [Sequel], of log: FileID) { sequels[path(of: log)] = files }

  /// Whether the file's events have positions in an older file of its log.
  public func isSequel(_ file: FileID) -> Bool { sequels.values.joined().contains { $0.file == file } }

  /// Records how the entries of a file that was unwrapped or sorted are found.
  package func note(_ locator: any EntryLocator, of file: FileID) { exports[path(of: file)] = locator }

  /// The locator of a file that was unwrapped or sorted.
  package func entryLocator(ofFile name: String) -> (any EntryLocator)? { exports[name] }

  /// The file and line at which a person finds a position, with the context lines that are in the same file.
  ///
  /// Locating the result again changes nothing.
  public func located(_ position: SourcePosition) -> SourcePosition {
    guard !sequels.isEmpty || !exports.isEmpty else { return position }
    let own = inOwnFile(position)
    guard let locator = exports[path(of: own.file)], locator.renumbers,
      own.file != locatedFiles[path(of: own.file)]
    else {
      return own
    }
    let (line, entry) = locator.place(of: own.line)
    var place = SourcePosition(file: locatedFile(own.file), line: line, state: entry > 0 ? entry : own.state)
    for number in own.context.numbers {
      let context = locator.place(of: UInt32(number))
      if context.entry == 0 { place.context.add(context.line) }
    }
    return place
  }

  /// The file of a log that holds a position, with the number that the file's reader gives to the line or entry.
  package func inOwnFile(_ position: SourcePosition) -> SourcePosition {
    guard !sequels.isEmpty, let list = sequels[path(of: position.file)],
      position.file != locatedFiles[path(of: position.file)]
    else { return position }
    func place(of number: UInt32, state: UInt32) -> SourcePosition? {
      let next = list.partitioningIndex { $0.first > number }
      return next > 0 ? list[next - 1].place(of: number, state: state) : nil
    }
    guard var result = place(of: position.line, state: position.state) else { return position }
    for number in position.context.numbers {
      guard isPlaced(UInt32(number), in: list), let context = place(of: UInt32(number), state: 0) else {
        continue
      }
      if context.file == result.file, context.state == 0 { result.context.add(context.line) }
    }
    return result
  }

  /// The positions of the context lines that are in an older file than the line itself.
  public func earlierContext(of position: SourcePosition) -> [SourcePosition] {
    position.context.numbers.filter { isPlaced(UInt32($0), in: sequels[path(of: position.file)] ?? []) }
      .map { SourcePosition(file: position.file, line: UInt32($0)) }
      .filter { path(of: located($0).file) != path(of: located(position).file) }
  }

  /// False for a number whose place a converted trace does not give, such as that of a context line without an event.
  private func isPlaced(_ number: UInt32, in list: [Sequel]) -> Bool {
    let next = list.partitioningIndex { $0.first > number }
    return next == 0 || number <= list[next - 1].last
  }

  /// A second ID for a file, which marks a position as already located, so that it is not mapped twice.
  private func locatedFile(_ file: FileID) -> FileID {
    let located = locatedFiles[path(of: file)] ?? FileID(tables.fileNames.addAgain(file.rawValue))
    locatedFiles[path(of: file)] = located
    return located
  }
}
