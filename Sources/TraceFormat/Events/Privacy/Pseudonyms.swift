/// The source of the pseudonyms that `TraceSymbols` shows under `--redact`.
package protocol Pseudonyms: AnyObject {
  /// What is shown for a name. Different servers, groups, files, clients and keys stay different.
  func spelling(of name: [UInt8], as kind: NameKind) -> [UInt8]

  /// What is shown for a command or a value; nil if it is absent or empty, and so reveals nothing.
  func text(of digest: PayloadHash) -> PayloadTexts.Text?
}

/// The tables of names in `TraceSymbols`.
package enum NameKind: CaseIterable {
  case file
  case server
  case group
  /// Display names, clients, keys and the details of errors.
  case other
}

/// The spellings of a trace's names that are not in use: the pseudonyms while it is read, and the originals while it is shown.
struct SpareSpellings {
  var tables: [NameKind: [UInt32: [UInt8]]] = [:]
  /// How many names of each table have a pseudonym.
  var counts: [NameKind: Int] = [:]
}

/// Readers and analyses work with the original names. Everything that is rendered afterwards gets pseudonyms from the same
/// lookups, before any text is measured, shortened or escaped.
extension TraceSymbols {
  /// Makes all lookups of names and payloads return pseudonyms.
  ///
  /// No other thread may use the symbols.
  package func showPseudonyms(_ source: any Pseudonyms) {
    showOriginals()
    for kind in NameKind.allCases {
      let table = tables[kind]
      for number in (spare.counts[kind] ?? 0)..<table.count {
        let name = table.withBytes(of: UInt32(number)) { Array($0) }
        spare.tables[kind, default: [:]][UInt32(number)] = source.spelling(of: name, as: kind)
      }
      spare.counts[kind] = table.count
    }
    exchangeSpellings(showing: source)
  }

  /// Ends `showPseudonyms`, so that more of the input can be read.
  package func showOriginals() {
    if pseudonyms != nil { exchangeSpellings(showing: nil) }
  }

  /// Runs a closure that reads input, and then shows the names as before.
  package func withOriginals<Result>(_ body: () throws -> Result) rethrows -> Result {
    guard let source = pseudonyms else { return try body() }
    showOriginals()
    defer { showPseudonyms(source) }
    return try body()
  }

  /// The path by which a file is opened, even while pseudonyms are shown.
  package func path(of file: FileID) -> String { tables.fileNames.original(file.rawValue) }

  var pseudonyms: (any Pseudonyms)? { payloadTexts.pseudonyms }

  /// An address or another name of a server, as it is shown.
  func shown(alias: String) -> String {
    pseudonyms.map { String(decoding: $0.spelling(of: Array(alias.utf8), as: .server), as: UTF8.self) }
      ?? alias
  }

  private func exchangeSpellings(showing source: (any Pseudonyms)?) {
    for kind in NameKind.allCases { swap(&tables[kind].spellings, &spare.tables[kind, default: [:]]) }
    payloadTexts.pseudonyms = source
  }
}

extension TraceSymbols.Tables {
  fileprivate subscript(kind: NameKind) -> NameTable {
    get {
      switch kind {
      case .file: fileNames
      case .server: serverNames
      case .group: groupNames
      case .other: names
      }
    }
    set {
      switch kind {
      case .file: fileNames = newValue
      case .server: serverNames = newValue
      case .group: groupNames = newValue
      case .other: names = newValue
      }
    }
  }
}
