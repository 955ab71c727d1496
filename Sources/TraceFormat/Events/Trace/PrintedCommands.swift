/// The commands that a program has printed.
///
/// The texts serve only to compare two prints of one entry, and are never shown. The oldest are forgotten.
package struct PrintedCommands {
  /// One print of a command.
  package struct Print: Hashable, Sendable {
    package let command: PayloadHash
    package let position: SourcePosition

    package init(_ command: PayloadHash, at position: SourcePosition) {
      self.command = command
      self.position = position
    }
  }

  /// Two prints of one entry that differ, although they are not proven to be different commands.
  package struct Mismatch: Hashable, Sendable {
    package let index: LogIndex
    package let first: Print
    package let second: Print
    /// Whether they have a part in common.
    package let sharesParts: Bool

    package init(index: LogIndex, first: Print, second: Print, sharesParts: Bool) {
      self.index = index
      self.first = first
      self.second = second
      self.sharesParts = sharesParts
    }
  }

  /// What could not be compared.
  package struct Limits: Hashable, Sendable {
    /// The first mismatch that is due to the way in which the program prints.
    package var habit: Mismatch?
    /// The first mismatch that may be due to printing or to a fault.
    package var doubt: Mismatch?
    /// The first line whose command has an elision.
    package var firstPartialLine: SourcePosition?
    /// The first line whose command was not compared, because the other prints of its entry are forgotten.
    package var firstForgottenLine: SourcePosition?

    package init() {}
  }

  /// Stands for a part of a command that its print does not show.
  package static let elision = "…"
  private static let elisionBytes = Array(elision.utf8)
  /// The number of bytes that are kept of each end of a long text.
  private static let endLength = 1024
  /// The number of bytes in one generation; two generations are kept.
  private static let generationMaximum = 8 << 20
  /// The approximate number of bytes that a text takes besides its own.
  private static let overhead = 64

  /// The first command with an elision.
  package private(set) var firstPartial: PayloadHash?

  private var recent: [PayloadHash: [UInt8]] = [:]
  private var older: [PayloadHash: [UInt8]] = [:]
  private var byteCount = 0

  /// The text of a command; a long one lacks its middle.
  package subscript(digest: PayloadHash) -> [UInt8]? { recent[digest] ?? older[digest] }

  package mutating func keep(_ text: Span<UInt8>) {
    let digest = PayloadHash(of: text)
    guard recent[digest] == nil else { return }
    if byteCount > Self.generationMaximum {
      older = recent
      recent = [:]
      byteCount = 0
    }
    var kept = text.copied
    if firstPartial == nil, kept.contains(Self.elisionBytes[0]), kept.contains(Self.elisionBytes) {
      firstPartial = digest
    }
    if kept.count > 2 * Self.endLength {
      kept = Array(kept.prefix(Self.endLength)) + Self.elisionBytes + Array(kept.suffix(Self.endLength))
    }
    recent[digest] = kept
    byteCount += kept.count + Self.overhead
  }
}
