/// The words that are valid at one position of the native format; they are looked up by bytes and listed in errors.
final class NativeVocabulary<Value: Sendable>: Sendable {
  /// The description in errors, such as "a role".
  let title: String
  private let words: [String]
  let numbers: KeyNumbers
  /// Indexed by the numbers in `numbers`.
  let values: [Value]
  private let lowercased: [String: Value]

  init(_ title: String, _ pairs: [(String, Value)]) {
    self.title = title
    words = pairs.map { $0.0 }
    numbers = KeyNumbers(words)
    values = pairs.map { $0.1 }
    lowercased = Dictionary(pairs.map { ($0.0.lowercased(), $0.1) }) { first, _ in first }
  }

  subscript(inAnyCase word: String) -> Value? { lowercased[word.lowercased()] }

  /// The value of a scanned word whose letter case may differ.
  @inline(never)
  func value(inAnyCase word: JSONString, _ line: Span<UInt8>) throws(ReadingError) -> Value {
    if let number = numbers.number(line, word) { return values[number] }
    guard let value = self[inAnyCase: word.text(in: line)] else { throw unknown(line, word) }
    return value
  }

  /// The value of a scanned word.
  ///
  /// - Throws: an error that suggests the nearest word, without file and line.
  func value(_ line: Span<UInt8>, _ word: JSONString) throws(ReadingError) -> Value {
    guard let number = numbers.number(line, word) else { throw unknown(line, word) }
    return values[number]
  }

  private func unknown(_ line: Span<UInt8>, _ word: JSONString) -> ReadingError {
    let found = word.text(in: line)
    return ReadingError(
      file: "", column: word.range.lowerBound,
      kind: .malformed(found: ReadingError.quote(found), expected: title + suggestion(for: found)))
  }

  private func suggestion(for found: String) -> String {
    if let nearest = NearestWord.find(found, among: words) { return ", perhaps \"\(nearest)\"" }
    return ": " + words.map { "\"\($0)\"" }.joined(separator: ", ")
  }
}

extension NativeVocabulary where Value: RawRepresentable<String> & CaseIterable {
  /// Every case under its raw value.
  convenience init(_ title: String, of values: Value.AllCases) {
    self.init(title, values.map { ($0.rawValue, $0) })
  }
}
