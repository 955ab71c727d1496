/// Which fields of an entry are its term, its index and its command: by their names, or else by how their values behave.
struct EntryLayout {
  struct Entry: Hashable {
    var index: Int?
    var term: Int?
    var command: String?
    /// Whether it can be the entry that some programs keep before the first.
    var mayBeSentinel = false
    /// Whether it has fields besides its term and index, none of which was read as its command.
    var hidesCommand = false
  }

  private static let columns = 0..<4
  private static let addressOpenings = ["0xc0", "0x1400", "0x7f", "0x55", "0x56", "0x6000", " at 0x"]
  private static let commandKeys: Set = [
    "c", "v", "msg", "message", "item", "action", "operation", "request", "key", "args",
  ]

  /// The unnamed columns that the records so far allow for each.
  private var termColumns = Set(columns)
  private var indexColumns = Set(columns)
  private var names: [String: FieldName?] = [:]

  /// A column that could be both is the index only if another can be the term.
  var termColumn: Int? { termColumns.subtracting(indexColumns).min() ?? termColumns.min() }
  var indexColumn: Int? { indexColumns.filter { $0 != termColumn }.min() }

  /// Rules out the columns that cannot be the term or the index.
  ///
  /// - Parameter hasAppended: whether the server has created the last entry as leader of its term.
  mutating func learn(from log: [PrintedEntry], of record: StateRecord, hasAppended: Bool) {
    let entries = log.drop { $0.fields.isEmpty }
    guard let first = entries.first, first.fields[0].key == nil, let term = record[.term] else { return }
    termColumns = termColumns.filter { column in
      entries.allSatisfy { $0.number(at: column) ?? .max <= max(term, 0) }
        && (!hasAppended || entries.last?.number(at: column) == term)
    }
    let reach = max(record[.commit] ?? 0, record[.offset] ?? 0, 0) + 1
    indexColumns = indexColumns.filter { column in
      guard let start = first.number(at: column), start <= reach, first.fields.count > 1 else { return false }
      return entries.enumerated().allSatisfy { $1.number(at: column) == start + $0 }
    }
  }

  mutating func entry(_ printed: PrintedEntry) -> Entry {
    var entry = Entry()
    var command: [PrintedValue] = []
    for (column, field) in printed.fields.enumerated() {
      switch field.key.map({ name(of: $0) })
        ?? (column == termColumn ? .term : column == indexColumn ? .index : .command)
      {
      case .term?: entry.term = printed.numbers[column]
      case .index?: entry.index = printed.numbers[column]
      case .command? where field.key != nil || column < 2 || !field.value.mayBeLocal:
        command.append(field.value)
      default: entry.hidesCommand = true
      }
    }
    let parts = command.map { $0.canonicalText() }.filter { !$0.isEmpty }
    let text = (printed.fields.first?.key == nil ? parts : parts.sorted()).joined(separator: " ")
    // The address of a command differs from server to server.
    let hasAddress = Self.addressOpenings.contains(where: text.contains) || printed.source.isJavaReference
    entry.command = text.isEmpty || hasAddress ? nil : text
    entry.hidesCommand = hasAddress || entry.hidesCommand && command.isEmpty
    entry.mayBeSentinel = entry.term.map { $0 <= 0 } ?? text.isEmpty
    return entry
  }

  private mutating func name(of key: String) -> FieldName? {
    if let known = names[key] { return known }
    let word = key.lowercased().filter(\.isLetter)
    var name = FieldName.of(key: key)?.name
    if ["t", "logterm", "entryterm", "termid", "termnumber", "termreceived"].contains(word) { name = .term }
    if word == "i" { name = .index }
    if Self.commandKeys.contains(word) { name = .command }
    if names.count < RuleBook.shapeCountMaximum { names[key] = name }
    return name
  }
}

extension PrintedValue {
  /// Whether it is a flag or a time, which each server may set for itself.
  fileprivate var mayBeLocal: Bool { Bool(text.lowercased()) != nil || number == nil && Double(text) != nil }

  /// Whether it has an object's hash, as in `Entry@1b6d3586`.
  fileprivate var isJavaReference: Bool {
    bytes.span.offset(of: "@").map { 6...8 ~= bytes.span.endOfHexadecimal(from: $0 + 1) - $0 - 1 } ?? false
  }
}
