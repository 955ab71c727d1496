import TraceEvents

/// The text by which a command is identified.
extension PrintedValue {
  /// The canonical text without the identities of objects; nil if a part is only a reference.
  package var commandText: String? { withoutIdentities.canonicalText }

  /// The text of a command with an elision in place of each reference; nil if nothing else is left.
  package var partialCommandText: String? { withoutIdentities.visibleText(depth: 0) }

  private func visibleText(depth: Int) -> String? {
    if let canonicalText { return canonicalText }
    let value = present
    let isLeftOut = value.bytes.span.matches("[Object]") || value.bytes.span.matches("[Array]")
    // Python's `<Put object at 0x7f>` has words, but no fields.
    guard depth < Self.partialDepthMaximum, !isLeftOut, let brackets = value.brackets,
      !brackets.opening.is("<") || value.members != nil, let items = value.items
    else { return nil }
    let texts = items.map { $0.value.visibleText(depth: depth + 1) }
    guard texts.contains(where: { $0?.isEmpty == false }) else { return nil }
    let parts = zip(items, texts).map { item, text in
      (item.name.map { "\($0): " } ?? "") + (text ?? PrintedCommands.elision)
    }
    let type = brackets.isList ? "" : String(decoding: brackets.type, as: UTF8.self)
    return items.first?.key == nil
      ? "\(type)[\(parts.joined(separator: ", "))]" : "\(type){\(parts.sorted().joined(separator: ", "))}"
  }

  private static let partialDepthMaximum = 6

  /// Without the hash or the address between an object's type and its contents.
  ///
  /// Java writes `<ByteString@7fb4f2a9 size=1>` or `Put@1b6d3586[key=x]`, and Ruby `#<Put:0x000055d0 @key="x">`.
  private var withoutIdentities: PrintedValue {
    let span = bytes.span
    guard span.offset(of: "@") != nil else { return self }
    var kept: [UInt8] = []
    var i = 0
    while i < span.count {
      if let end = span.endOfIdentity(at: i) {
        i = end
        continue
      }
      let end = span[i].isQuotationMark ? span.endOfQuotation(at: i) ?? i + 1 : i + 1
      kept += slice(i..<end)
      i = end
    }
    return PrintedValue(kept[...])
  }
}

extension Span<UInt8> {
  fileprivate func endOfIdentity(at start: Int) -> Int? {
    let digits = self[start].is("@") ? start + 1 : matches(":0x", at: start) ? start + 3 : start
    guard digits > start, byte(start - 1).isWordByte else { return nil }
    let end = skipping(from: digits, while: \.isHexadecimal)
    let type = skippingBack(from: start) { $0.continuesName || $0.is(":") }
    let hasContents = byte(end).isOpeningBracket || byte(end).is(" ") && byte(type - 1).is("<")
    return 4...16 ~= end - digits && hasContents ? end : nil
  }
}
