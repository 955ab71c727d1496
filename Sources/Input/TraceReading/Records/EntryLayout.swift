package import TraceEvents
package import TraceIO

/// Which fields of an entry are its term, its index and its command: by their names, or else by how their values behave.
package struct EntryLayout {
  package struct Entry: Hashable {
    package var index: Int?
    package var term: Int?
    package var command: PayloadHash?
    /// What it shows of a command that has references, which may be the same in every entry.
    package var partialCommand: PayloadHash?
    package var payload: Observed<PayloadHash> { Observed(command ?? partialCommand) }
    /// Whether its command is missing, or a placeholder such as 0.
    package var isBlank = false
    /// Whether it can be the entry that some programs keep before the first.
    package var mayBeSentinel = false
    /// Whether it has fields besides its term and index, none of which was read as its command.
    package var hidesCommand = false
  }

  /// What is known about some entries from the record that lists them.
  package struct Bounds {
    /// The term of their server or their message.
    package let term: Int
    /// The indices that the first of them may have.
    package let firstIndices: ClosedRange<Int>
    /// Whether the server has just created the last of them, as leader.
    package let createsLast: Bool
    /// Whether the record is the print of `explain printing`, whose entries have terms.
    package let isStandardPrint: Bool

    package init(
      term: Int, firstIndices: ClosedRange<Int>, createsLast: Bool = false, isStandardPrint: Bool = false
    ) {
      self.term = term
      self.firstIndices = firstIndices
      self.createsLast = createsLast
      self.isStandardPrint = isStandardPrint
    }
  }

  /// How often something was seen, and how often it did not fit.
  private struct Count {
    var all = 0
    var misfits = 0

    mutating func add(fits: Bool) {
      all += 1
      if !fits { misfits += 1 }
    }

    /// A faulty server may break any rule, so a few records cannot change how the others are read.
    var mostlyFits: Bool { misfits * 4 <= all }
  }

  private struct Column {
    /// Negative from the end, because Go's `{set x 1 3}` has a command of any number of words before its term.
    let number: Int
    var asTerm = Count()
    var asNewTerm = Count()
    var asIndex = Count()
    /// The latest term that a leader has put into this column of a new entry.
    private var latestTerm: Int?
    private var hasRepeatedTerm = false
    private var hasChangedTerm = false

    init(number: Int) { self.number = number }

    var termMisfits: Int { asTerm.misfits + asNewTerm.misfits }
    var mayBeTerm: Bool { asNewTerm.mostlyFits && (asTerm.mostlyFits || followsTerms) }
    var mayBeIndex: Bool { asIndex.all > 0 && asIndex.misfits == 0 }

    /// Whether it stays and changes with its leaders' terms, as no command or index does.
    ///
    /// One entry with too high a term stays in the logs, and so makes any number of records misfit.
    private var followsTerms: Bool { hasRepeatedTerm && hasChangedTerm }

    mutating func note(new entry: PrintedEntry?, createdIn term: Int) {
      let isTerm = entry?.number(at: number) == term
      asNewTerm.add(fits: isTerm)
      // An entry's only field may be a command that happens to equal the term.
      guard isTerm, entry?.fields.count ?? 0 > 1 else { return }
      if latestTerm == term { hasRepeatedTerm = true }
      if latestTerm.isKnownToDiffer(from: term) { hasChangedTerm = true }
      latestTerm = term
    }
  }

  private static let keyCountMaximum = 1000

  private let lexicon: Lexicon
  private var meanings: [ArraySlice<UInt8>: FieldMeaning?] = [:]
  private var columns = [0, 1, 2, 3, -1, -2].map { Column(number: $0) }
  private var termColumn: Int? = 0
  private var indexColumn: Int?
  /// Whether the logs are the standard print's pairs of a term and a command.
  private var asStandardPairs = Count()
  /// The keys without a known meaning that belong to the command.
  package var commandKeys: Set<String> = []

  package init(_ lexicon: Lexicon) { self.lexicon = lexicon }

  /// Weighs which columns can be the term and the index.
  package mutating func learn(from log: [PrintedEntry], _ bounds: Bounds) {
    let entries = log.drop { $0.fields.isEmpty }
    guard let first = entries.first, !namesTerm(first) else { return }
    asStandardPairs.add(fits: bounds.isStandardPrint && entries.allSatisfy(\.isPairWithNumberFirst))
    for i in columns.indices {
      let column = columns[i].number
      columns[i].asTerm.add(fits: entries.allSatisfy { $0.number(at: column) ?? .max <= max(bounds.term, 0) })
      if bounds.createsLast {
        columns[i].note(new: entries.last, createdIn: bounds.term)
      }
      let start = first.number(at: column) ?? .min
      let mayStart =
        bounds.firstIndices.contains(start) && first.fields.count > 1 && first.fields[0].key == nil
      columns[i].asIndex.add(
        fits: mayStart && entries.enumerated().allSatisfy { $1.number(at: column) == start + $0 })
    }
    chooseColumns()
  }

  /// The columns that can be read as terms.
  ///
  /// Raft's rules tell terms from other numbers. They cannot take the terms from the standard print, because its
  /// terms break them exactly when the run is faulty.
  private var termCandidates: [Column] {
    let fitting = columns.filter(\.mayBeTerm)
    let mustHaveTerms = asStandardPairs.mostlyFits && !columns[0].mayBeIndex
    return fitting.isEmpty && mustHaveTerms ? columns.prefix(2).filter { !$0.mayBeIndex } : fitting
  }

  /// A column that could be both is the index only if another can be the term.
  private mutating func chooseColumns() {
    let candidates = termCandidates
    let fewest = candidates.map(\.termMisfits).min()
    let best = candidates.filter { $0.termMisfits == fewest }
    let term = best.first { !$0.mayBeIndex } ?? best.first
    termColumn = term?.number
    indexColumn =
      columns.first {
        $0.mayBeIndex && $0.number != termColumn && ($0.number >= 0 || termColumn.isKnownBelow(0))
      }?
      .number
  }

  private mutating func namesTerm(_ entry: PrintedEntry) -> Bool {
    entry.fields.contains { $0.key.flatMap { meaning(of: $0) } == .term }
  }

  /// - Parameter symbols: where the text of its command is kept for reports.
  package mutating func entry(_ printed: PrintedEntry, _ symbols: TraceSymbols? = nil) -> Entry {
    var entry = Entry(hidesCommand: printed.isReference)
    var command: [PrintedValue.Item] = []
    let meanings = meanings(in: printed)
    for (field, meaning) in zip(printed.fields, meanings) {
      switch meaning {
      case .term?: entry.term = field.value.number
      case .index?: entry.index = field.value.number
      case .command?: command.append(field)
      case .ignore?: break
      default: entry.hidesCommand = true
      }
      if Redaction.isActive, meaning != .term, meaning != .index { Redaction.learn(command: field.value) }
    }
    let text = Self.text(of: command, by: \.commandText)
    let shown = text ?? Self.partialText(of: command)
    if let shown, !shown.isEmpty {
      let bytes = Array(shown.utf8)
      symbols?.printedCommands.keep(bytes.span)
      let digest = symbols?.payloadTexts.digest(command: bytes.span) ?? PayloadHash(of: bytes.span)
      if text == nil { entry.partialCommand = digest } else { entry.command = digest }
    }
    entry.hidesCommand = shown == nil || entry.hidesCommand && command.isEmpty
    entry.isBlank = ["", "0", "-1", "[]"].contains(text ?? "")
    entry.mayBeSentinel = entry.term.map { $0 <= 0 } ?? (text == "" && !printed.isReference)
    // Without symbols, the columns are still being learned.
    if Redaction.isActive, symbols != nil {
      Redaction.learn(entry: printed.source, parts: Self.privateParts(of: printed, meanings, entry))
    }
    return entry
  }

  /// What `--redact` replaces in an entry: its command, and the other fields that may hold a client's data.
  private static func privateParts(
    of printed: PrintedEntry, _ meanings: [FieldMeaning?], _ entry: Entry
  ) -> [CommandPart] {
    let places = meanings.indices.filter { place in
      let value = printed.fields[place].value
      guard !value.isNothing, !value.isReference else { return false }
      return meanings[place] == .command ? !entry.isBlank : meanings[place] == nil && !value.mayBeLocal
    }
    let fields = places.map { printed.fields[$0] }
    // Go prints a string with spaces like several fields.
    let isOneRun = places.count > 1 && places.last == places[0] + places.count - 1
    guard isOneRun, fields.allSatisfy({ $0.key == nil }), let digest = entry.payload.value else {
      let command = placesOfCommandWithRepeatedKey(in: printed, meanings)
      return places.filter { !command.dropFirst().contains($0) }.compactMap { place -> CommandPart? in
        let covered = command.first == place ? command : [place]
        let values = covered.map { printed.fields[$0].value }
        return CommandPart(values, CommandPart.digest(of: values[0]), in: printed.source)
      }
    }
    return CommandPart(fields.map(\.value), digest, in: printed.source).asList
  }

  /// A command without quotation marks may contain what looks like a field, as in `{Term:1 Command:put Term:9 a}`.
  private static func placesOfCommandWithRepeatedKey(
    in printed: PrintedEntry, _ meanings: [FieldMeaning?]
  ) -> [Int] {
    guard let first = meanings.firstIndex(of: .command) else { return [] }
    let names: [String?] = printed.fields.map(\.name)
    let start = printed.fields[first].value.bytes.startIndex
    let last = names.indices.last { place -> Bool in
      guard place > first, let name = names[place] else { return false }
      return names[..<place].contains(name) && printed.fields[place].value.bytes.startIndex > start
    }
    guard let last else { return [] }
    return Array(first...last)
  }

  /// The fields that have a key without a known meaning, and that the servers could agree on.
  package mutating func unknownFields(of printed: PrintedEntry) -> [PrintedValue.Item] {
    zip(printed.fields, meanings(in: printed)).filter { field, meaning in
      guard let name = field.name?.lowercased(), meaning == nil else { return false }
      return !field.value.mayBeLocal && !Lexicon.progressWords.contains(where: name.contains)
    }.map(\.0)
  }

  /// `.term`, `.index`, `.command` or `.ignore`; nil for a field that is not read.
  private mutating func meanings(in printed: PrintedEntry) -> [FieldMeaning?] {
    let term = namesTerm(printed) ? nil : termColumn.map(printed.place)
    let index = indexColumn.map(printed.place)
    var found: [FieldMeaning?] = printed.fields.enumerated().map { place, field in
      let named = field.key.flatMap { meaning(of: $0) }
      if named == .term || named == .index || named == .ignore { return named }
      if place == term, named == nil, field.value.number != nil { return .term }
      guard field.key == nil else {
        return named == .command || commandKeys.contains(field.name ?? "") ? .command : nil
      }
      if place == index { return .index }
      return place < 2 || !field.value.mayBeLocal ? .command : nil
    }
    keepMostSpecific(.term, in: &found, of: printed)
    keepMostSpecific(.index, in: &found, of: printed)
    return found
  }

  /// Of `term` and `t`, only the first is the term, whatever their order.
  private func keepMostSpecific(
    _ meaning: FieldMeaning, in found: inout [FieldMeaning?], of printed: PrintedEntry
  ) {
    guard found.firstIndex(of: meaning) != found.lastIndex(of: meaning) else { return }
    let places = found.indices.filter { found[$0] == meaning }
    let ranks = places.map { place in printed.fields[place].name.map(lexicon.rank(inEntry:)) ?? .max }
    let best = zip(places, ranks).min { $0.1 < $1.1 }?.0
    for place in places where place != best { found[place] = .ignore }
  }

  private mutating func meaning(of key: ArraySlice<UInt8>) -> FieldMeaning? {
    if let known = meanings[key] { return known }
    let meaning = lexicon.meaning(inEntry: String(decoding: key, as: UTF8.self))
    if meanings.count < Self.keyCountMaximum { meanings[Array(key)[...]] = meaning }
    return meaning
  }

  /// Nil if there is nothing but references.
  private static func partialText(of command: [PrintedValue.Item]) -> String? {
    guard command.contains(where: { $0.value.partialCommandText?.isEmpty == false }) else { return nil }
    return text(of: command) { $0.partialCommandText ?? PrintedCommands.elision }
  }

  /// Nil if a part has no spelling, as a reference has none.
  private static func text(of command: [PrintedValue.Item], by spelling: (PrintedValue) -> String?) -> String?
  {
    var parts: [(key: String?, text: String)] = []
    for field in command {
      guard let text = spelling(field.value) else { return nil }
      if !text.isEmpty { parts.append((field.name, text)) }
    }
    guard parts.count > 1, parts[0].key != nil else { return parts.map(\.text).joined(separator: " ") }
    return "{\(parts.map { "\($0.key ?? ""): \($0.text)" }.sorted().joined(separator: ", "))}"
  }
}

extension PrintedEntry {
  fileprivate var isPairWithNumberFirst: Bool {
    fields.count == 2 && fields[0].key == nil && number(at: 0) != nil
  }
}

extension PrintedValue {
  /// Whether it is a flag or a time, which each server may set for itself.
  fileprivate var mayBeLocal: Bool {
    bytes.count < 32 && (Bool(text.lowercased()) != nil || number == nil && Double(text) != nil)
  }
}
