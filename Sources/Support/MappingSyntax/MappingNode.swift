// MappingSyntax takes YAML text, and hands the loaders of mappings, causes and advice a tree of `MappingNode`
// values. Each node knows its file and line, which a `MappingError` cites. Start with `MappingNode.root`;
// `YAMLParser` wraps libyaml.

/// A node of a mapping's YAML, with the file and line that errors cite.
package struct MappingNode {
  package typealias Pair = (key: MappingNode, value: MappingNode)

  enum Value {
    case text(String)
    case list([MappingNode])
    case map([Pair])
  }

  let value: Value
  let file: String
  package let line: Int?

  /// The root of a file.
  package static func root(of text: String, file: String) throws(MappingError) -> MappingNode {
    guard let root = try YAMLParser.root(of: text, file: file) else {
      throw MappingError(file: file, line: 1, found: "nothing", expected: "a mapping")
    }
    return root
  }

  package func error(found: String, expected: String) -> MappingError {
    MappingError(file: file, line: line, found: found, expected: expected)
  }

  /// Runs `body`, and adds this node's file and line to any fault that it throws.
  package func locating<Value>(_ body: () throws(MappingFault) -> Value) throws(MappingError) -> Value {
    do throws(MappingFault) {
      return try body()
    } catch {
      throw self.error(found: error.found, expected: error.expected)
    }
  }

  package func text() throws(MappingError) -> String {
    guard case .text(let text) = value else { throw error(found: kind, expected: "a string") }
    return text
  }

  /// The text without trailing spaces, which are also trimmed from log lines.
  package func textOfLine() throws(MappingError) -> String {
    var text = try text()
    while text.last == " " { text.removeLast() }
    return text
  }

  package func boolean() throws(MappingError) -> Bool {
    switch try text() {
    case "true": return true
    case "false": return false
    case let text: throw error(found: "\"\(text)\"", expected: "true or false")
    }
  }

  /// The case whose raw value is the text; `noun` introduces a wrong text in the error, as in `the event "x"`.
  package func choice<Choice: RawRepresentable<String> & CaseIterable>(
    _ noun: String? = nil
  ) throws(MappingError) -> Choice {
    let text = try text()
    if let choice = Choice(rawValue: text) { return choice }
    throw error(
      found: (noun.map { "the \($0) " } ?? "") + "\"\(text)\"",
      expected: "one of " + Choice.allCases.map(\.rawValue).joined(separator: ", "))
  }

  /// Whether it has keys and values.
  package var isMap: Bool { if case .map = value { true } else { false } }

  /// The elements of a list; a single text is a list of one.
  package func list() throws(MappingError) -> [MappingNode] {
    switch value {
    case .list(let nodes): return nodes
    case .text: return [self]
    case .map: throw error(found: kind, expected: "a list")
    }
  }

  /// The keys and values of a table, in order, each key once.
  package func pairs() throws(MappingError) -> [Pair] {
    guard case .map(let pairs) = value else { throw error(found: kind, expected: "keys and values") }
    return pairs
  }

  /// The values of a table whose keys are known.
  ///
  /// Throws for a key that is not among them.
  package func fields(_ known: [String]) throws(MappingError) -> [String: MappingNode] {
    var fields: [String: MappingNode] = [:]
    for (key, value) in try pairs() {
      let name = try key.text()
      guard known.contains(name) else {
        throw key.error(found: "the key \"\(name)\"", expected: "one of \(known.joined(separator: ", "))")
      }
      fields[name] = value
    }
    return fields
  }

  private var kind: String {
    switch value {
    case .text: "a string"
    case .map: "keys and values"
    case .list: "a list"
    }
  }
}
