import MappingSyntax

/// A more precise account of a cause, which the fields of an error choose.
struct CauseVariant: Sendable {
  private let patterns: [FieldPattern]
  /// Its phrases, by which a converted trace refers to it.
  let name: String
  let summary: String?
  let says: String?
  /// A sentence with the values that the patterns read.
  let detail: String?
  /// Nil if the advice for the whole row applies.
  let advice: Advice?

  init(_ node: MappingNode) throws(MappingError) {
    let fields = try node.fields(["when", "summary", "says", "detail", "source", "confirm", "repair"])
    guard let phrases = try fields["when"]?.texts(), !phrases.isEmpty else {
      throw node.error(found: "a variant without phrases", expected: "the key when")
    }
    patterns = phrases.map(FieldPattern.init)
    name = phrases.joined(separator: " & ")
    summary = try fields["summary"]?.text()
    says = try fields["says"]?.sentence()
    detail = try fields["detail"]?.textOfLine()
    let own = try Advice(fields)
    advice = own.confirmation == nil ? nil : own
    guard advice != nil || own.repair.isEmpty else {
      throw node.error(found: "a repair without a first step", expected: "a harmless step under confirm")
    }
    // Errors with one summary are merged, and then only the values of the first are stated.
    guard summary != nil || says == nil && advice == nil else {
      throw node.error(found: "a variant with its own sentence or advice", expected: "its own summary too")
    }
    let names = phrases.flatMap(FieldPattern.names)
    if let unknown = FieldPattern.names(in: detail ?? "").first(where: { !names.contains($0) }) {
      throw node.error(found: "{\(unknown)} in the detail", expected: "a name that a phrase under when reads")
    }
  }

  /// The values in an error; nil unless it has all the phrases.
  func values(in error: [UInt8]) -> [String: String]? {
    var values: [String: String] = [:]
    return patterns.allSatisfy { $0.read(error, into: &values) } ? values : nil
  }
}
