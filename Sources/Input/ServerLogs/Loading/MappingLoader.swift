public import MappingSyntax
import TraceEvents
import TraceIO

/// Parses and validates a mapping file.
struct MappingLoader {
  private static let keys =
    [
      "mapping", "title", "tested", "lines", "multiline", "companions", "messages", "servers", "members",
      "dialect", "tables", "rules",
    ] + recordKeys + ErrorKnowledge.keys

  private let root: MappingNode
  private let fields: [String: MappingNode]
  var parts = MappingParts()
  var parser = TemplateParser()

  /// Whether to skip the slow validation of rules, because the tests already run it on the built-in mappings.
  let isChecked: Bool

  init(text: String, file: String, isChecked: Bool) throws(MappingError) {
    self.isChecked = isChecked
    parser.isChecked = isChecked
    root = try MappingNode.root(of: text, file: file)
    fields = try root.fields(Self.keys)
  }

  mutating func load() throws(MappingError) -> MappingParts {
    parts.name = try required("mapping").text()
    parts.title = try required("title").text()
    parts.testing = try fields["tested"]?.choice()
    parts.continuesLines = try fields["multiline"]?.boolean() ?? false
    parts.hasCompanionLogs = try fields["companions"]?.boolean() ?? false
    try loadServers()
    if let dialect = fields["dialect"] { parts.dialect = try SourceDialect(dialect) }
    try loadTables()
    try loadMembers()
    if (try? required("lines").text()) == LogMapping.statesName {
      try Self.require(Self.stateKeys, in: root)
      parts.readsStates = true
      try loadRecordOptions(fields)
      return parts
    }
    if (try? required("lines").text()) == "auto" {
      try loadRecordOptions(fields)
      try Self.require(Self.autoKeys, in: root)
      parts.statedRules = StatedRules()
      parts.dialect.defaults = .ofPrints
      parts.hasOneServerPerFile = true
    } else if let (key, node) = Self.recordKeys.compactMap({ key in fields[key].map { (key, $0) } }).first {
      throw node.error(found: "the key \"\(key)\"", expected: "it only with lines: auto or lines: states")
    } else {
      for line in try required("lines").list() { parts.shapes.append(try shape(line)) }
    }
    for rule in try required("rules").list() { try addRule(rule) }
    for message in try fields["messages"]?.list() ?? [] {
      parts.libraryShapes.append(try libraryShape(message))
    }
    parts.errors = try ErrorKnowledge(fields, isBuiltIn: isChecked)
    try checkThatServersAreNamed()
    try checkThatComparedVariablesAreFilled()
    parts.variables = parser.variables
    return parts
  }

  private func required(_ key: String) throws(MappingError) -> MappingNode {
    guard let node = fields[key] else {
      throw root.error(found: "no key \"\(key)\"", expected: "mapping, title, lines and rules")
    }
    return node
  }

  /// Rejects a mapping whose events could never have a server.
  private func checkThatServersAreNamed() throws(MappingError) {
    let placeholders =
      parts.shapes.flatMap(\.placeholders) + parts.patterns.flatMap(\.template.placeholders)
      + parts.rules.flatMap(\.keys).flatMap(\.template.placeholders)
    guard !parts.hasOneServerPerFile, parts.rules.contains(where: { !$0.events.isEmpty }),
      !placeholders.contains(where: { $0.target == .field(.event(.server)) })
    else { return }
    throw try required("rules").error(
      found: "no {server} placeholder", expected: "one under lines or rules, or servers: {file: one}")
  }

  /// Rejects a placeholder `{=name}` whose variable is never set.
  private func checkThatComparedVariablesAreFilled() throws(MappingError) {
    let filled = parser.filledVariables.union(parts.rules.flatMap(\.keeps).map(\.variable))
    for (number, name) in parser.variables.enumerated() where !filled.contains(number) {
      throw try required("rules").error(
        found: "{=\(name)}", expected: "a placeholder {$\(name)} that captures its value")
    }
  }

  private mutating func loadServers() throws(MappingError) {
    guard let node = fields["servers"] else { return }
    let servers = try node.fields(["type", "file", "perGroup", "voters", "lengthMaximum", "clusters"])
    for name in try servers["clusters"]?.list() ?? [] {
      parts.clusterNames.append(try name.text().lowercased())
    }
    parts.hasServerPerGroup = try servers["perGroup"]?.boolean() ?? false
    if let node = servers["lengthMaximum"] {
      let text = try node.text()
      guard let length = Int(text), length > 0 else {
        throw node.error(found: "\"\(text)\"", expected: "a positive number")
      }
      parts.serverLengthMaximum = length
    }
    for voter in try servers["voters"]?.list() ?? [] { parts.voters.append(try voter.text()) }
    if let type = servers["type"] {
      let name = try type.text()
      guard let element = PlaceholderType.named.first(where: { $0.name == name })?.element,
        PlaceholderType(element: element).gives(.server)
      else { throw type.error(found: "\"\(name)\"", expected: "hex, decimalAsHex, word, quoted or text") }
      parser.serverType = PlaceholderType(element: element)
    }
    if let file = servers["file"] {
      let text = try file.text()
      guard text == "one" else { throw file.error(found: "\"\(text)\"", expected: "one") }
      parts.hasOneServerPerFile = true
    }
  }

  private mutating func loadMembers() throws(MappingError) {
    for form in try fields["members"]?.list() ?? [] {
      let text = try form.text()
      var parser = self.parser
      let template = try form.locating { () throws(MappingFault) in try parser.template(text, at: .member) }
      guard template.endsInFixedText else {
        throw form.error(
          found: "\"\(text)\"", expected: "a member template that ends in literal text, such as }")
      }
      self.parser.members.append(template)
    }
  }

  private mutating func loadTables() throws(MappingError) {
    guard let tables = fields["tables"] else { return }
    for (key, words) in try tables.pairs() {
      var entries: [(word: String, means: String)] = []
      for (word, means) in try words.pairs() { entries.append((try word.text(), try means.text())) }
      let name = try key.text()
      guard !entries.isEmpty, PlaceholderType.named.allSatisfy({ $0.name != name }) else {
        throw key.error(
          found: "the table \"\(name)\"",
          expected: "a non-empty table whose name is not that of a built-in type")
      }
      parser.tables[name] = entries
    }
  }

  /// Parses the text of a node as a template, and records its variables.
  mutating func template(
    _ text: String, of node: MappingNode, at place: TemplateParser.Place
  ) throws(MappingError) -> Template {
    try node.locating { () throws(MappingFault) in try parser.template(text, at: place) }
  }

  /// Reads the templates for a line's keys: `keys: {index: "{index}"}`.
  mutating func keyTemplates(
    _ node: MappingNode?, at place: TemplateParser.Place = .rule
  ) throws(MappingError) -> [KeyTemplate] {
    guard let node else { return [] }
    var templates: [KeyTemplate] = []
    for (key, value) in try node.pairs() {
      let template = try template(value.text(), of: value, at: place)
      templates.append(KeyTemplate(slot: parts.slot(ofKey: try key.text()), template: template))
    }
    return templates
  }

  private mutating func shape(_ node: MappingNode) throws(MappingError) -> LineShape {
    let fields = try node.fields(["json", "logfmt", "text", "keys"])
    let keys = try keyTemplates(fields["keys"], at: .shapeKey)
    let layouts = [fields["json"], fields["logfmt"], fields["text"]].compactMap { $0 }
    guard layouts.count == 1 else {
      throw node.error(found: "\(layouts.count) of json, logfmt and text", expected: "exactly one of them")
    }
    if let message = fields["json"] {
      return LineShape(layout: .json, messageSlot: parts.slot(ofKey: try message.text()), keys: keys)
    }
    if let message = fields["logfmt"] {
      return LineShape(layout: .logfmt, messageSlot: parts.slot(ofKey: try message.text()), keys: keys)
    }
    return LineShape(layout: .text, prefix: try prefix(layouts[0]), keys: keys)
  }

  private mutating func libraryShape(_ node: MappingNode) throws(MappingError) -> LineShape {
    let shape = try shape(node)
    guard shape.layout == .text else {
      throw node.error(
        found: "json or logfmt under messages", expected: "text, because any frame may surround it")
    }
    return shape
  }

  private mutating func prefix(_ node: MappingNode) throws(MappingError) -> Template {
    let text = try node.textOfLine()
    let template = try template(text, of: node, at: .prefix)
    guard template.placeholders.filter({ $0.target == .message || $0.target == .line }).count == 1 else {
      throw node.error(found: "\"\(text)\"", expected: "exactly one {message} placeholder")
    }
    return template
  }
}

extension SourceDialect {
  fileprivate init(_ node: MappingNode) throws(MappingError) {
    self.init()
    for (key, value) in try node.pairs() {
      let parameter = try key.text()
      let text = try value.text()
      guard set(parameter, to: text) else {
        throw key.error(
          found: "\(parameter): \(text)", expected: "one of " + Self.parameterHelp.joined(separator: ", "))
      }
    }
  }
}

extension LogMapping {
  /// The maximum size of a mapping file, in bytes.
  public static let lengthMaximum = 1 << 20

  /// Compiles a mapping, or throws the first error with its line number; `file` names the mapping in errors.
  public convenience init(yaml: [UInt8], file: String) throws(MappingError) {
    try self.init(yaml: yaml, file: file, isChecked: false)
  }

  /// Compiles a mapping; `isChecked` skips the validation of its rules and templates.
  convenience init(yaml: [UInt8], file: String, isChecked: Bool) throws(MappingError) {
    guard yaml.count <= Self.lengthMaximum else {
      throw MappingError(
        file: file, line: nil, found: "\(yaml.count) bytes", expected: "at most \(Self.lengthMaximum)")
    }
    guard let text = String(validating: yaml, as: UTF8.self) else {
      throw MappingError(file: file, line: nil, found: "invalid UTF-8", expected: "UTF-8 text")
    }
    var loader = try MappingLoader(text: text, file: file, isChecked: isChecked)
    let hasColours =
      !isChecked && ["\u{1b}", #"\e["#, #"\x1b"#, #"\u001b"#].contains { text.lowercased().contains($0) }
    self.init(try loader.load(), isFromKnownSystem: isChecked, cleaning: hasColours ? .keepingColours : .full)
  }
}
