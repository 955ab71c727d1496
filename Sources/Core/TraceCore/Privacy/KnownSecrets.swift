/// The secrets that were recognized in the input, so that `SecretMask` finds them in any other spelling and place.
///
/// They belong to the process, as pseudonyms do, and only the command line calls `begin`. Only digests are kept, and the
/// oldest are forgotten once there are many.
package enum KnownSecrets {
  package struct Table: Sendable {
    fileprivate var recent = SecretDigests()
    fileprivate var older = SecretDigests()
    /// The names of servers, groups and files, without which no report could be read.
    fileprivate var names: Set<PayloadHash> = []

    package init() {}

    package var isEmpty: Bool { recent.count == 0 && older.count == 0 }
  }

  /// Shares the table between threads, which this target has no means to do.
  package protocol Store: Sendable {
    var isEmpty: Bool { get }
    func withTable<Result>(_ body: (inout Table) -> Result) -> Result
  }

  /// Written once, before the process starts a thread.
  nonisolated(unsafe) private static var store: (any Store)?
  private static let generationMaximum = 1 << 15

  /// Begins to remember secrets; call it before any input is read.
  package static func begin(in store: some Store) { self.store = store }

  static var isActive: Bool { store != nil }
  static var isEmpty: Bool { store?.isEmpty ?? true }

  static func add(_ spellings: [ArraySlice<UInt8>]) {
    // A string that goes on in the next line probably lacks its closing mark.
    for spelling in spellings where !spelling.contains(UInt8(ascii: "\n")) {
      add(spelling)
      // A value without quotation marks may have been taken together with what follows its record.
      if let end = spelling.firstIndex(where: { $0.isOne(of: ",;)]}") }) { add(spelling[..<end]) }
    }
  }

  private static func add(_ spelling: ArraySlice<UInt8>) {
    let text = ScannedText(Array(spelling))
    let value = SecretDigests.unquoted(PlainSpelling(folding: text)?.bytes ?? text.bytes)
    store?.withTable { state in
      if state.recent.count >= generationMaximum {
        state.older = state.recent
        state.recent = SecretDigests()
      }
      state.recent.insert(value)
    }
  }

  /// Keeps a name and its parts readable, even if one of them is also a secret.
  static func exempt(_ name: [UInt8]) {
    guard isActive else { return }
    let parts = [name[...]] + name.split { $0.isOne(of: ".:@/") } + name.split { !$0.isAlphanumeric }
    let digests = parts.map { PayloadHash(of: $0.span) }
    store?.withTable { $0.names.formUnion(digests) }
  }

  /// Where a text has known secrets, in no order.
  ///
  /// - Parameter isCommand: whether the text is a command or a client's value, in which ordinary words count too.
  static func ranges(in text: ScannedText, isCommand: Bool) -> [Range<Int>] {
    guard !isEmpty else { return [] }
    let ranges = ranges(inSpelling: text, isCommand: isCommand)
    guard let plain = PlainSpelling(folding: text) else { return ranges }
    return ranges
      + Self.ranges(inSpelling: ScannedText(plain.bytes), isCommand: isCommand).map(plain.original)
  }

  private static func ranges(inSpelling text: ScannedText, isCommand: Bool) -> [Range<Int>] {
    guard let store else { return [] }
    return store.withTable { state in
      var ranges = state.recent.ranges(in: text) + state.older.ranges(in: text)
      if isCommand { ranges += state.recent.ordinaryRanges(in: text) + state.older.ordinaryRanges(in: text) }
      return ranges.filter { range in
        let value = Array(text.bytes[range])
        return !state.names.contains(PayloadHash(of: value.span))
      }
    }
  }
}
