package import TraceFormat

/// Writes the tables of the viewer's data, whose rows are arrays without keys.
extension JSONWriter {
  package mutating func row(_ numbers: [Int]) {
    beginArray()
    for number in numbers { value(number) }
    endArray()
  }

  /// Writes an array of arrays as a member.
  package mutating func rows<Row>(
    _ key: StaticString, _ rows: [Row], _ cells: (inout JSONWriter, Row) -> Void
  ) {
    array(key) { json in
      for row in rows {
        json.beginArray()
        cells(&json, row)
        json.endArray()
      }
    }
  }

  package mutating func optional(_ text: String?) { if let text { value(text) } else { null() } }

  /// Writes a term or an index; as a string if JavaScript would round the number.
  package mutating func numeral(_ number: UInt64?) {
    guard let number else { return null() }
    if number < 1 << 53 { value(number) } else { value(String(number)) }
  }
}
