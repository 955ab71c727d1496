/// The text behind payload digests, so that a report can print `3` instead of a hash.
///
/// Events hold only digests. Commands are kept shortened, and the oldest are forgotten once there are many, so that memory stays
/// bounded. Client values are kept whole, because the effect of an append depends on them.
package struct PayloadTexts {
  /// What is known of the content behind a digest.
  package struct Text: Equatable, Sendable {
    package var bytes: [UInt8]
    /// Whether the bytes are the content that was digested, and not a shortened form or a description of it.
    package var isExact: Bool

    package init(bytes: [UInt8], isExact: Bool) {
      self.bytes = bytes
      self.isExact = isExact
    }

    /// The text as a report prints it.
    package var shortened: Text {
      bytes.count > PayloadTexts.shortLengthMaximum
        ? Text(bytes: PayloadTexts.shorten(bytes.span), isExact: false) : self
    }

    /// Whether the middle of the content was left out.
    package var isShortened: Bool { !isExact && bytes.contains(PayloadTexts.ellipsis) }
  }

  /// The longest text, in bytes, that is printed whole.
  package static let shortLengthMaximum = 60
  private static let ellipsis = Array("…".utf8)
  /// The number of commands in one generation; two generations are kept.
  private static let generationMaximum = 1 << 16
  /// The number of bytes that client values may take; further values are stored like commands.
  private static let valueBytesMaximum = 256 << 20

  /// Whether a converted trace must keep client values whole, because a verdict may depend on their content.
  package var needsWholeValues = false
  /// Whether a client appends to a value, so that the verdict depends on the text of values and not only on their digests.
  package var hasAppends = false
  /// Whether it is known that no secret value is under a key with appends, so that a converted trace can mask them all.
  package var appendsNeedNoSecret = false
  /// Replaces all texts that are shown, under `--redact`.
  var pseudonyms: (any Pseudonyms)?
  /// Whether the number of commands is limited.
  ///
  /// A caller that holds the whole trace in memory needs no limit.
  package var isBounded = true

  private let gate: ChangeGate
  /// Whether the table is full and its commands must be kept, so that new ones are ignored.
  private var isClosed = false
  private var recent = Table()
  private var older = Table()
  private var values = Table()

  init(gate: ChangeGate) { self.gate = gate }

  /// The text to show: without its secrets, or its pseudonym.
  package subscript(digest: PayloadHash) -> Text? {
    if let pseudonym = pseudonyms?.text(of: digest) { return pseudonym }
    return masked(digest) ?? original(digest)
  }

  /// The text without its secrets; nil if it has none.
  package func masked(_ digest: PayloadHash) -> Text? {
    guard let bytes = original(digest)?.bytes else { return nil }
    guard KnownSecrets.contains(clientValue: digest) else {
      return SecretMask.masking(command: bytes).map { Text(bytes: $0, isExact: false) }
    }
    let quote = bytes.prefix(1).filter { $0 == UInt8(ascii: "\"") }
    return Text(bytes: quote + SecretMask.mark + quote, isExact: false)
  }

  /// The text as the input has it, for verdicts.
  package func original(_ digest: PayloadHash) -> Text? { values[digest] ?? recent[digest] ?? older[digest] }

  /// The text of a client's value in a converted trace, which must have the same verdict.
  package func converted(value digest: PayloadHash) -> Text? {
    guard hasAppends else { return needsWholeValues ? self[digest] : self[digest]?.shortened }
    return pseudonyms != nil || appendsNeedNoSecret ? self[digest] : original(digest)
  }

  /// The original texts of the values that clients wrote or read, in the order of their first appearance.
  package var clientValues: [[UInt8]] { values.all.map(\.text.bytes) }

  /// Calls a closure with every original text.
  package func forEach(_ body: (PayloadHash, Text) -> Void) {
    for table in [values, older, recent] { for (digest, text) in table.all { body(digest, text) } }
  }

  package func contains(_ digest: PayloadHash) -> Bool { values.contains(digest) || recent.contains(digest) }

  /// Digests a command or a state and remembers its text.
  package mutating func digest(command text: Span<UInt8>) -> PayloadHash {
    let digest = PayloadHash(of: text)
    note(text, for: digest, isExact: true)
    return digest
  }

  /// Digests a value that a client wrote or read and remembers its whole text.
  package mutating func digest(value text: Span<UInt8>) -> PayloadHash {
    let digest = PayloadHash(of: text)
    if values.byteCount + text.count + Table.overhead * values.count > Self.valueBytesMaximum {
      note(text, for: digest, isExact: true)
    } else if !values.contains(digest) {
      values.insert(text, for: digest, isExact: true)
    }
    return digest
  }

  /// Remembers how to describe a payload whose digest was computed elsewhere.
  package mutating func describe(_ digest: PayloadHash, as text: Span<UInt8>) {
    note(text, for: digest, isExact: false)
  }

  private mutating func note(_ text: Span<UInt8>, for digest: PayloadHash, isExact: Bool) {
    guard !recent.contains(digest) else { return }
    if isBounded, recent.count >= Self.generationMaximum {
      if isClosed { return }
      gate.waitForAnalyses()
      isClosed = gate.keepsOldCommands
      if isClosed { return }
      swap(&recent, &older)
      recent.removeAll()
    }
    guard text.count > Self.shortLengthMaximum else {
      return recent.insert(text, for: digest, isExact: isExact)
    }
    let short = Self.shorten(text)
    recent.insert(short.span, for: digest, isExact: false)
  }

  /// Keeps the start and the end of a long text, without splitting a character.
  ///
  /// Secrets are masked first, because a part of one cannot be recognized.
  package static func shorten(_ original: Span<UInt8>) -> [UInt8] {
    let kept = original.withUnsafeBufferPointer { text in
      text.count > 2 * maskedLength
        ? Array(text.prefix(maskedLength)) + text.suffix(maskedLength) : Array(text)
    }
    guard kept.count > shortLengthMaximum else { return kept }
    let text = SecretMask.masking(command: kept) ?? kept
    guard text.count > shortLengthMaximum else { return text }
    let half = (shortLengthMaximum - ellipsis.count) / 2
    var end = half
    var start = text.count - half
    while end > 0, text[end] & 0b1100_0000 == 0b1000_0000 { end -= 1 }
    while start < text.count, text[start] & 0b1100_0000 == 0b1000_0000 { start += 1 }
    return Array(text[..<end]) + ellipsis + text[start...]
  }

  /// The number of bytes at each end of a long text that are searched for secrets.
  private static var maskedLength: Int { KnownSecrets.isEmpty ? 128 : 2048 }

  /// Texts by digest, stored in one buffer so that adding one allocates nothing.
  private struct Table {
    /// The approximate number of bytes that an entry takes besides its text.
    static let overhead = 48

    private var bytes: [UInt8] = []
    private var places: [PayloadHash: (start: UInt32, count: UInt32, isExact: Bool)] = [:]

    var count: Int { places.count }
    var byteCount: Int { bytes.count }

    var all: [(digest: PayloadHash, text: Text)] {
      places.sorted { ($0.value.start, $0.value.count) < ($1.value.start, $1.value.count) }
        .compactMap { digest, _ in self[digest].map { (digest, $0) } }
    }

    func contains(_ digest: PayloadHash) -> Bool { places[digest] != nil }

    subscript(digest: PayloadHash) -> Text? {
      places[digest].map {
        Text(bytes: Array(bytes[Int($0.start)...].prefix(Int($0.count))), isExact: $0.isExact)
      }
    }

    mutating func insert(_ text: Span<UInt8>, for digest: PayloadHash, isExact: Bool) {
      guard let start = UInt32(exactly: bytes.count) else { return }
      places[digest] = (start, UInt32(text.count), isExact)
      text.withUnsafeBufferPointer { bytes.append(contentsOf: $0) }
    }

    mutating func removeAll() {
      bytes.removeAll(keepingCapacity: true)
      places.removeAll(keepingCapacity: true)
    }
  }
}
