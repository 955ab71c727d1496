package import TraceEvents

/// A part of a printed entry that `--redact` replaces with one pseudonym.
package struct CommandPart: Sendable {
  /// Its offsets in the entry.
  var range: Range<Int>
  let digest: PayloadHash
  /// The quotation mark that the pseudonym needs, so that the entry can still be read; empty if it needs none.
  var quote: [UInt8]

  /// The part from the first to the last of some values; nil unless the entry spells them as they are.
  package init?(_ values: [PrintedValue], _ digest: PayloadHash, in entry: PrintedValue) {
    let whole = entry.bytes
    let areWithin = values.allSatisfy { value in
      let place = value.bytes.indices
      return place.clamped(to: whole.indices) == place && whole[place] == value.bytes
    }
    guard areWithin, let first = values.first?.bytes, let last = values.last?.bytes else { return nil }
    range = first.startIndex - whole.startIndex..<last.endIndex - whole.startIndex
    self.digest = digest
    let isInString = entry.isQuoted && range.count < whole.count
    quote = isInString ? [] : whole.first(where: \.isQuotationMark).map { [$0] } ?? []
  }

  /// The digest by which events know a printed command.
  package static func digest(of command: PrintedValue) -> PayloadHash {
    PayloadHash(of: Array((command.commandText ?? command.text).utf8).span)
  }
}
