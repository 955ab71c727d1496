private import CYAML

/// Builds the nodes of one YAML document from the events of libyaml.
///
/// All scalars are text, and tags are ignored. An alias stands for the node of its anchor.
struct YAMLParser {
  /// Each level is a call, so the limit protects the stack.
  private static let depthMaximum = 100

  private struct Event {
    let type: yaml_event_type_t
    let line: Int
    /// The text of a scalar, or the name of an alias.
    var text = ""
    var anchor: String?
  }

  private let parser: UnsafeMutablePointer<yaml_parser_t>
  private let file: String
  private var anchors: [String: MappingNode] = [:]

  /// The root of the only document; nil if the text has none.
  static func root(of text: String, file: String) throws(MappingError) -> MappingNode? {
    let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    yaml_parser_initialize(parser)
    defer {
      yaml_parser_delete(parser)
      parser.deallocate()
    }
    // libyaml needs an address even for an empty text.
    return try (Array(text.utf8) + [0]).withUnsafeBufferPointer { (bytes) throws(MappingError) in
      yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count - 1)
      var reader = YAMLParser(parser: parser, file: file)
      return try reader.document()
    }
  }

  private mutating func document() throws(MappingError) -> MappingNode? {
    var root: MappingNode?
    while case let event = try next(), event.type != YAML_STREAM_END_EVENT {
      guard event.type == YAML_DOCUMENT_START_EVENT else { continue }
      guard root == nil else {
        throw MappingError(file: file, line: event.line, found: "another document", expected: "only one")
      }
      root = try node(next(), depth: 0)
    }
    return root
  }

  private mutating func node(_ event: Event, depth: Int) throws(MappingError) -> MappingNode {
    guard depth <= Self.depthMaximum else {
      throw MappingError(
        file: file, line: event.line, found: "more than \(Self.depthMaximum) levels of nesting",
        expected: "a mapping")
    }
    let value: MappingNode.Value
    switch event.type {
    case YAML_SCALAR_EVENT: value = .text(event.text)
    case YAML_SEQUENCE_START_EVENT: value = .list(try nodes(until: YAML_SEQUENCE_END_EVENT, depth: depth))
    case YAML_MAPPING_START_EVENT: value = .map(try pairs(depth: depth))
    default:
      guard let node = anchors[event.text] else {
        throw syntaxError("found undefined alias", line: event.line)
      }
      return node
    }
    let node = MappingNode(value: value, file: file, line: event.line)
    if let anchor = event.anchor { anchors[anchor] = node }
    return node
  }

  private mutating func nodes(until end: yaml_event_type_t, depth: Int) throws(MappingError) -> [MappingNode]
  {
    var nodes: [MappingNode] = []
    while case let event = try next(), event.type != end { nodes.append(try node(event, depth: depth + 1)) }
    return nodes
  }

  private mutating func pairs(depth: Int) throws(MappingError) -> [MappingNode.Pair] {
    var pairs: [MappingNode.Pair] = []
    var keys: [String: MappingNode] = [:]
    while case let event = try next(), event.type != YAML_MAPPING_END_EVENT {
      let key = try node(event, depth: depth + 1)
      if case .text(let name) = key.value, let first = keys.updateValue(key, forKey: name) {
        let earlier = first.line.map { ", first in line \($0)" } ?? ""
        throw key.error(found: "the key \"\(name)\" twice\(earlier)", expected: "each key once")
      }
      pairs.append((key, try node(next(), depth: depth + 1)))
    }
    return pairs
  }

  private func next() throws(MappingError) -> Event {
    var raw = yaml_event_t()
    guard yaml_parser_parse(parser, &raw) == 1 else {
      // An invalid character is found while the text is decoded, before its lines are counted.
      let line = parser.pointee.error == YAML_READER_ERROR ? nil : parser.pointee.problem_mark.line + 1
      throw syntaxError(parser.pointee.problem.map { String(cString: $0) } ?? "out of memory", line: line)
    }
    defer { yaml_event_delete(&raw) }
    func name(_ bytes: UnsafeMutablePointer<UInt8>?) -> String? { bytes.map { String(cString: $0) } }
    var event = Event(type: raw.type, line: raw.start_mark.line + 1)
    switch raw.type {
    case YAML_SCALAR_EVENT:
      let bytes = UnsafeBufferPointer(start: raw.data.scalar.value, count: raw.data.scalar.length)
      event.text = String(decoding: bytes, as: UTF8.self)
      event.anchor = name(raw.data.scalar.anchor)
    case YAML_ALIAS_EVENT: event.text = name(raw.data.alias.anchor) ?? ""
    case YAML_SEQUENCE_START_EVENT: event.anchor = name(raw.data.sequence_start.anchor)
    case YAML_MAPPING_START_EVENT: event.anchor = name(raw.data.mapping_start.anchor)
    default: break
    }
    return event
  }

  private func syntaxError(_ problem: String, line: Int?) -> MappingError {
    MappingError(file: file, line: line, found: "a syntax error (\(problem))", expected: "valid YAML")
  }
}
