import TraceEvents
package import TraceIO

/// One entry of a printed log, before it is known which field is what.
package struct PrintedEntry {
  /// The entry as it was printed.
  let source: PrintedValue
  package let fields: [PrintedValue.Item]
  /// Whether only its address was printed.
  package let isReference: Bool

  /// - Parameter index: its key, if the log is a map from indices to entries.
  package init(_ source: PrintedValue, index: ArraySlice<UInt8>? = nil) {
    self.source = source
    let entry = source.unwrapped
    let items = entry.items ?? entry.unquoted.members
    // Python's `<Entry object at 0x7f>` has words, but no fields.
    let hasFields = items?.first?.key != nil || items?.count ?? 0 > 1 && entry.bytes.first?.is("<") == false
    isReference = !hasFields && entry.canonicalText == nil
    let stated = index.map { PrintedValue.Item(key: Array("index".utf8)[...], value: PrintedValue($0)) }
    fields = (isReference || entry.isNothing ? [] : items ?? Self.bareFields(of: entry)) + stated.asList
  }

  /// The fields of `1:a` and of `term=1 cmd=a`.
  private static func bareFields(of entry: PrintedValue) -> [PrintedValue.Item] {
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

extension EntryLayout.Entry {
  /// An entry of which only the place is known.
  package static var unread: Self { Self() }
}
