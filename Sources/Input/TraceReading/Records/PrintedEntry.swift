/// One entry of a printed log, before it is known which field is what.
package struct PrintedEntry {
  package let fields: [PrintedValue.Item]
  /// Whether only its address was printed.
  package let isReference: Bool

  /// - Parameter index: its key, if the log is a map from indices to entries.
  package init(_ source: PrintedValue, index: ArraySlice<UInt8>? = nil) {
    let entry = source.unwrapped
    isReference =
      entry.canonicalText == nil
      && (entry.items?.count ?? 0 < 2 || entry.bytes.first?.is("<") == true && entry.members == nil)
    let stated = index.map { PrintedValue.Item(key: Array("index".utf8)[...], value: PrintedValue($0)) }
    fields = (isReference || entry.isNothing ? [] : Self.fields(of: entry)) + stated.asList
  }

  private static func fields(of entry: PrintedValue) -> [PrintedValue.Item] {
    if let items = entry.items ?? entry.unquoted.members { return items }
    if entry.bytes.first?.isLetter == true, let members = entry.bareMembers(), members.count > 1 {
      return members
    }
    let parts = entry.bytes.first?.isDigit == true ? entry.split(at: ":@/") : nil
    return (parts ?? [entry]).map { PrintedValue.Item(key: nil, value: $0) }
  }

  /// The place of a column, which counts from the end if it is negative.
  func place(of column: Int) -> Int { column < 0 ? fields.count + column : column }

  func number(at column: Int) -> Int? {
    fields.indices.contains(place(of: column)) ? fields[place(of: column)].value.number : nil
  }
}
