import Synchronization
package import TraceEvents

/// The one place that decides how text from the input is shown: always without secrets, and with pseudonyms once `begin` was called.
///
/// The pseudonyms belong to the process, because all outputs of a command must agree, including the messages of errors that
/// are thrown before there is a trace. Only the command line calls `begin`.
package final class Redaction: Pseudonyms, Sendable {
  private static let shared = Redaction()
  private static let hasBegun = Atomic(false)
  private let table = Locked(PseudonymTable())

  package static var isActive: Bool { hasBegun.load(ordering: .relaxed) }

  /// Replaces host names, addresses, keys and values from now on.
  package static func begin() { hasBegun.store(true, ordering: .relaxed) }

  /// Makes a piece of the input safe to quote; shorten the result, not the argument.
  package static func quotation(_ bytes: [UInt8]) -> [UInt8] {
    guard let masked = SecretMask.masking(bytes) else { return quotation(masked: bytes) }
    // A command could no longer be recognized once a part of it is masked.
    let withoutCommands = withTable { PrivateText(bytes, .quotation).withoutCommands(&$0) }
    return quotation(masked: withoutCommands.map(SecretMask.masked) ?? masked)
  }

  static func quotation(masked: [UInt8]) -> [UInt8] {
    withTable { PrivateText(masked, .quotation).redacted(with: &$0) } ?? masked
  }

  package static func quotation(_ text: String) -> String {
    isActive ? String(decoding: quotation(Array(text.utf8)), as: UTF8.self) : SecretMask.masked(text)
  }

  /// A number that grows whenever a name or a value is learned, which an earlier quotation may still show.
  package static var revision: Int { withTable { $0.known.revision } ?? 0 }

  /// A quotation without the names and values that were learned after it was made.
  package static func renewed(_ quotation: String) -> String {
    withTable {
      String(decoding: PrivateText(Array(quotation.utf8), .quotation).redacted(with: &$0), as: UTF8.self)
    } ?? quotation
  }

  /// The parts of a piece of input that `quotation` would not show.
  package static func hiddenRanges(in bytes: [UInt8]) -> [Range<Int>] {
    SecretMask.ranges(in: bytes)
      + (withTable { PrivateText(bytes, .quotation).edits(with: &$0).map(\.range) } ?? [])
  }

  /// A finished report or trace without the addresses and known names that did not come from `TraceSymbols`.
  package static func report(_ bytes: [UInt8]) -> [UInt8] {
    withTable { PrivateText(bytes, .report).redacted(with: &$0) } ?? bytes
  }

  /// A sentence or a name in an output, without secrets and without the names that did not come from `TraceSymbols`.
  package static func wording(_ text: String) -> String {
    let masked = SecretMask.masked(text)
    guard isActive else { return masked }
    let bytes = Array(masked.utf8)
    let pseudonym = shared.table.withLock { $0.wholeNames[bytes] }
    return String(decoding: pseudonym ?? report(bytes), as: UTF8.self)
  }

  /// The name of an input file or folder, as it is shown.
  package static func path(_ path: String) -> String {
    withTable { String(decoding: $0.spelling(of: Array(path.utf8), as: .file), as: UTF8.self) } ?? path
  }

  /// A word of a specification's state, which may be a server's name, or else is treated as a key.
  package static func word(_ word: String) -> String {
    if case let known = quotation(word), known != word { return known }
    return withTable { String(decoding: $0.key(Array(word.utf8)[...]), as: UTF8.self) } ?? word
  }

  /// Records the paths of the inputs, before any is shown.
  package static func learn(paths: [String]) { withTable { $0.learn(paths: paths) } }

  /// Records the other end of a connection that an error names.
  ///
  /// A report shows it without the words around it, by which a host is otherwise recognized.
  package static func learn(peer: String) { withTable { $0.learn(peer: peer) } }

  /// Records a printed command and its words, because a line does not spell it as its digest does.
  package static func learn(command: PrintedValue) {
    withTable { table in
      command.forEachLeaf { table.learn(partOfCommand: $0) }
      table.learn(structuredCommand: command)
    }
  }

  /// Records where a printed entry has its command, which then is replaced as a whole, with its numbers and short words.
  package static func learn(entry: PrintedValue, parts: [CommandPart]) {
    withTable { $0.learn(entry: entry, parts: parts) }
  }

  /// Records the names that events use as clients, keys and values.
  package static func learn(_ events: ArraySlice<TraceEvent>, _ symbols: TraceSymbols) {
    withTable { table in for event in events { table.learn(event.kind, symbols) } }
  }

  /// Learns the names of traces that have been analyzed, and makes their symbols show pseudonyms.
  package static func apply(to traces: TraceSymbols...) {
    guard isActive else { return }
    for symbols in traces {
      symbols.showOriginals()
      withTable { $0.learn(symbols) }
    }
    for symbols in traces { resume(in: symbols) }
  }

  /// Makes symbols show pseudonyms again, at a cost that depends only on the names that are new.
  package static func resume(in symbols: TraceSymbols) {
    if isActive { symbols.showPseudonyms(shared) }
  }

  package func spelling(of name: [UInt8], as kind: NameKind) -> [UInt8] {
    table.withLock { $0.spelling(of: name, as: kind) }
  }

  package func text(of digest: PayloadHash) -> PayloadTexts.Text? {
    table.withLock { $0.values.text(of: digest) }
  }

  @discardableResult
  private static func withTable<Result: Sendable>(_ body: (inout PseudonymTable) -> Result) -> Result? {
    isActive ? shared.table.withLock { body(&$0) } : nil
  }
}
