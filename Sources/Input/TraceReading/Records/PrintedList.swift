import TraceEvents
package import TraceIO

/// The text of a printed log, or of the entries of a message.
///
/// Parsing it can fail: `3 entries`, a pointer and Node's `... 20 more items` are no lists of entries.
package struct PrintedList {
  /// Without the outer brackets.
  package let content: PrintedValue
  /// Nil if it has no brackets.
  package let opening: UInt8?
  /// Whether it is the language's word for no value, as Go's `nil` is.
  package let isNull: Bool
  /// The entries of a map from indices to entries.
  private let indexed: [PrintedValue.Item]?

  /// Nil for a reference, and for an object that does not wrap one whole list.
  package init?(_ value: PrintedValue) {
    guard let container = PrintedContainer(value.unquoted) else { return nil }
    content = container.content
    opening = container.opening
    isNull = container.isNull
    indexed = container.indexed
  }

  private var hasBrackets: Bool { opening != nil }

  package var isMap: Bool { indexed != nil }

  /// Whether commas stand between its entries.
  package var hasCommas: Bool { hasBrackets && !isMap && content.split(at: ",")?.count ?? 0 > 1 }

  /// All entries; nil if the list cannot be read.
  package func entries(usesCommas: Bool = false) -> [PrintedEntry]? {
    guard let indexed else { return elements(from: 0, usesCommas: usesCommas)?.map { PrintedEntry($0) } }
    let numbered = indexed.map { (index: $0.key.flatMap { PrintedValue($0).number } ?? 0, item: $0) }
    return numbered.sorted { $0.index < $1.index }.map { PrintedEntry($0.item.value, index: $0.item.key) }
  }

  /// The texts of the entries from an offset in `content` on.
  ///
  /// - Parameter usesCommas: whether the program's other lists show that a space separates nothing.
  package func elements(from start: Int, usesCommas: Bool) -> [PrintedValue]? {
    let rest = content.part(start..<content.bytes.count)
    guard let parts = hasBrackets ? rest.split(at: ",") : rest.split(at: ";|,") else { return nil }
    let isSeparated =
      parts.count > 1 || usesCommas && hasBrackets || rest.bytes.last?.isOne(of: ",;|") == true
    guard let elements = isSeparated ? parts : rest.split(), !elements.contains(where: Self.isElision) else {
      return nil
    }
    if isSeparated { return elements }
    // Spaces may also stand within an entry, or in a remark such as `3 entries`.
    let forms = Set(elements.filter { !$0.isNothing }.map(Form.init))
    let isRemark = !hasBrackets && forms == [.word] && !rest.bytes.contains { $0.isOne(of: "=:") }
    return forms.count <= 1 && !isRemark ? elements : nil
  }

  private enum Form {
    case enclosed, number, word

    init(_ element: PrintedValue) {
      if element.isQuoted || element.brackets != nil {
        self = .enclosed
      } else {
        self = element.bytes.span.byte(0).isDigit || element.bytes.span.byte(0).is("-") ? .number : .word
      }
    }
  }

  private static func isElision(_ element: PrintedValue) -> Bool {
    let text = element.bytes.span
    let isCount =
      text.byte(0).is("<") && text.byte(1).isDigit || text.matches("Array(") && element.number != nil
    return text.matches("..") || text.matches("…") || isCount
  }
}
