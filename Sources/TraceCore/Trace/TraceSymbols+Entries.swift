/// Maps the numbers that a reader gave to the entries of an export back to places in the file.
package protocol EntryLocator: AnyObject {
  /// Whether any entry's number differs from the number of its line.
  var renumbers: Bool { get }

  /// The line of an entry, and its position from 1 among the entries of that line; 0 if it is the only one.
  func place(of number: UInt32) -> (line: UInt32, entry: UInt32)
}

/// Entries that share a line, or that were sorted, have rising numbers in events and are located for display.
extension TraceSymbols {
  package func note(_ locator: any EntryLocator, of file: FileID) {
    exports[path(of: file)] = (locator, nil)
  }

  /// The locator of a file that was read through a collector's wrapper.
  package func entryLocator(ofFile name: String) -> (any EntryLocator)? { exports[name]?.locator }

  /// The place of an entry in its export; nil if the position needs no translation.
  ///
  /// The result has a file number of its own, so that locating it again changes nothing.
  func locatedEntry(_ position: SourcePosition) -> SourcePosition? {
    guard !exports.isEmpty, let export = exports[path(of: position.file)], export.locator.renumbers,
      position.file != export.locatedFile
    else { return nil }
    let file = export.locatedFile ?? FileID(tables.fileNames.addAgain(position.file.rawValue))
    exports[path(of: file)]?.locatedFile = file
    let (line, entry) = export.locator.place(of: position.line)
    var place = SourcePosition(file: file, line: line, state: entry > 0 ? entry : position.state)
    for number in position.context.numbers {
      let context = export.locator.place(of: UInt32(number))
      if context.entry == 0 { place.context.add(context.line) }
    }
    return place
  }
}
