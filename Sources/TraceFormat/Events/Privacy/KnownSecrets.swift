/// The secrets that were recognized in the input, so that `SecretMask` finds them in any other spelling and place.
///
/// They belong to the process, as pseudonyms do, and only the command line calls `begin`. Only digests are kept.
package enum KnownSecrets {
  package struct Table: Sendable {
    fileprivate var secrets = SecretDigests()
    /// The digests of the clients' values that are secret as a whole.
    fileprivate var clientValues = DigestSet()
    /// The names of servers, groups and files, without which no report could be read.
    fileprivate var names: Set<PayloadHash> = []

    package init() {}

    package var isEmpty: Bool { secrets.isEmpty && clientValues.isEmpty }
  }

  /// Shares the table between threads, which this target has no means to do.
  package protocol Store: Sendable {
    var isEmpty: Bool { get }
    func withTable<Result>(_ body: (inout Table) -> Result) -> Result
  }

  /// Written once, before the process starts a thread.
  nonisolated(unsafe) private static var store: (any Store)?

  /// Begins to remember secrets; call it before any input is read.
  package static func begin(in store: some Store) { self.store = store }

  static var isActive: Bool { store != nil }
  package static var isEmpty: Bool { store?.isEmpty ?? true }

  static func add(_ spellings: [ArraySlice<UInt8>]) {
    // A string that goes on in the next line probably lacks its closing mark.
    for spelling in spellings where !spelling.contains(UInt8(ascii: "\n")) {
      add(spelling)
      // A value without quotation marks may have been taken together with what follows its record.
      if let end = spelling.firstIndex(where: { $0.isOne(of: ",;)]}") }) { add(spelling[..<end]) }
      if let end = spelling.firstIndex(of: UInt8(ascii: " ")) { add(spelling[..<end]) }
    }
  }

  static func add(clientValue digest: PayloadHash, spelled spelling: [UInt8]) {
    store?.withTable { $0.clientValues.insert(digest) }
    add(spelling[...])
  }

  static func contains(clientValue digest: PayloadHash) -> Bool {
    !isEmpty && store?.withTable { $0.clientValues.contains(digest) } == true
  }

  private static func add(_ spelling: ArraySlice<UInt8>) {
    let text = ScannedText(Array(spelling))
    let value = SecretDigests.unquoted(PlainSpelling(folding: text)?.bytes ?? text.bytes)
    store?.withTable { $0.secrets.insert(value) }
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
      var ranges = state.secrets.ranges(in: text)
      if isCommand { ranges += state.secrets.ordinaryRanges(in: text) }
      return ranges.filter { range in
        let value = Array(text.bytes[range])
        return !state.names.contains(PayloadHash(of: value.span))
      }
    }
  }
}
