import TraceEvents

/// Finds the end of a long list that equals or extends a recent one, without scanning their common part again.
///
/// A printed state repeats its server's whole log, which is most of its bytes. The result is always that of
/// `endOfPart(at:)`. Tested by `RecentListsTests`.
final class RecentLists {
  /// A shorter list is scanned faster than it is kept.
  private static var lengthMinimum: Int { 64 }
  /// Enough for the different logs of a small cluster.
  private static var countMaximum: Int { 4 }

  /// Each from its opening bracket to just before its closing one, the latest first.
  private var beginnings: [[UInt8]] = []
  /// The number of bytes that did not have to be scanned.
  private(set) var skippedCount = 0

  /// The end of the list whose `[` is at an offset; nil if a bracket has no partner.
  func endOfList(at start: Int, in text: Span<UInt8>) -> Int? {
    let rest = text.extracting(start...)
    guard rest.count > Self.lengthMinimum, !text.beginsArrayAddress(at: start) else {
      return text.endOfPart(at: start)
    }
    let known = knownLength(of: rest)
    skippedCount += known
    var stack = BracketStack()
    if known > 0 { _ = stack.open(rest[0]) }
    guard let length = rest.follow(&stack, from: known), stack.depth == 0 else { return nil }
    let isNew = length - 1 > known
    // The partner of a lone quotation mark may be in the part that a later list adds.
    if isNew, length > Self.lengthMinimum, !stack.hasLoneQuotationMark {
      if beginnings.count == Self.countMaximum { beginnings.removeLast() }
      beginnings.insert(rest.extracting(first: length - 1).copied, at: 0)
    }
    return start + length
  }

  /// The length of the latest beginning that a list has; 0 if it has none.
  private func knownLength(of list: Span<UInt8>) -> Int {
    for beginning in beginnings where beginning.count < list.count {
      // A letter or a digit would change how the last quotation or word of the beginning is read.
      guard !list[beginning.count].isWordByte else { continue }
      if Platform.bytes(list, beginWith: beginning.span) { return beginning.count }
    }
    return 0
  }
}

extension Span<UInt8> {
  /// The same as `endOfPart(at:)`, but faster for a list that repeats a recent one.
  @inline(__always)
  func endOfPart(at start: Int, _ lists: RecentLists?) -> Int? {
    guard self[start].is("["), let lists else { return endOfPart(at: start) }
    return lists.endOfList(at: start, in: self)
  }
}
