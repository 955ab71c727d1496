import TraceEvents
import TraceIO

/// The values captured from one line, each with the field that it fills.
struct LineFacts {
  struct Assignment: Hashable, BitwiseCopyable {
    let field: MappingField
    let value: UInt64
  }

  /// In placeholder order; the last assignment to a field wins.
  private(set) var assignments: [Assignment] = []
  /// The values of the line's `{$name}` placeholders.
  private(set) var variables: [(number: Int, value: UInt64)] = []
  /// Aliases of the servers that fields name, as numbered by `ServerAliases`.
  private(set) var aliases: [(field: MappingField, name: Int)] = []
  /// Display names of the servers that fields name.
  private(set) var titles: [(field: MappingField, name: NameID)] = []
  /// An alias of the line's group.
  private(set) var otherGroup: GroupID?
  private(set) var members = MemberLists()
  /// Captured values that must equal variables.
  private(set) var equals: [(number: Int, value: UInt64)] = []
  /// The process ID that `{life}` captured.
  private(set) var processID: LoggedProcessID?
  /// The line's sequence number within its process.
  private(set) var sequence: UInt64?
  private(set) var cluster: NameID?
  /// Whether the line identifies its server by a wildcard address, which all servers share.
  private(set) var isFromUnnamedServer = false
  /// A reusable buffer for the captures of a key.
  private var captures: [Capture] = []

  /// The offset from UTC of the line's own time, in minutes; nil if it has none.
  var zone: Int16?

  mutating func clear() {
    cluster = nil
    isFromUnnamedServer = false
    if !equals.isEmpty { equals.removeAll(keepingCapacity: true) }
    processID = nil
    sequence = nil
    otherGroup = nil
    if !assignments.isEmpty { assignments.removeAll(keepingCapacity: true) }
    if !variables.isEmpty { variables.removeAll(keepingCapacity: true) }
    if !aliases.isEmpty { aliases.removeAll(keepingCapacity: true) }
    if !titles.isEmpty { titles.removeAll(keepingCapacity: true) }
    members.clear()
  }

  /// The process ID of the line's server or group; nil for a per-group ID on a line that names no group.
  var ownerProcessID: LoggedProcessID? {
    processID?.isPerGroup == true && value(of: .event(.group)) == nil ? nil : processID
  }

  /// The value of a field; nil if no placeholder filled it.
  func value(of field: MappingField) -> UInt64? { assignments.last { $0.field == field }?.value }

  /// Sets the group of a line that does not name one itself.
  mutating func setGroup(_ group: GroupID) {
    assignments.append(Assignment(field: .event(.group), value: UInt64(group.rawValue)))
  }

  /// Replaces any captured time.
  mutating func replaceTime(by time: UInt64?) {
    assignments.removeAll { $0.field == .time }
    if let time { assignments.append(Assignment(field: .time, value: time)) }
  }

  /// Makes a server the peer of the line's next diagnostic.
  mutating func setPeer(_ peer: ServerID) {
    assignments.removeAll { $0.field == .event(.peer) }
    assignments.append(Assignment(field: .event(.peer), value: UInt64(peer.rawValue)))
  }

  /// Adds a template's captures; throws if a number exceeds 64 bits.
  mutating func add(
    _ template: Template, _ captures: ArraySlice<Capture>, of text: Span<UInt8>, names: ServerAliases
  ) throws(LineFault) {
    for i in 0..<min(template.placeholders.count, captures.count) {
      if case .ignored = template.placeholders[i].target { continue }
      let capture = captures[captures.startIndex + i]
      if capture.isTooLarge { throw .numberTooLarge(ReadingError.quote(text.extracting(capture.range))) }
      add(template.placeholders[i], capture, text, names)
    }
  }

  /// Adds the captures of the line format, which do not depend on the message.
  @inline(__always)
  mutating func add(
    ofShape number: Int, _ line: Span<UInt8>, _ matcher: borrowing LineMatcher, _ names: ServerAliases
  ) throws(LineFault) {
    let mapping = matcher.mapping
    if mapping.shapes[number].layout == .text {
      try add(mapping.shapes[number].prefix, matcher.prefixCaptures[...], of: line, names: names)
    }
    for i in mapping.shapes[number].keys.indices
    where matcher.values.hasValue(mapping.shapes[number].keys[i].slot) {
      try add(mapping.shapes[number].keys[i], of: line, matcher.values, names)
    }
  }

  /// Adds the captures of the pattern that the matcher matched last, and those of its rule's keys.
  @inline(__always)
  mutating func add(
    ofPattern number: Int, _ shape: Int, _ line: Span<UInt8>, _ matcher: borrowing LineMatcher,
    _ names: ServerAliases
  ) throws(LineFault) {
    let mapping = matcher.mapping
    let thrown: LineFault?? = matcher.withMessage(shape, line) { message in
      fault(of: mapping.patterns[number].template, matcher.captures[...], message, names)
    }
    if let fault = thrown ?? nil { throw fault }
    let rule = mapping.patterns[number].rule
    var start = mapping.patterns[number].template.placeholders.count
    for i in mapping.rules[rule].keys.indices {
      let end = start + mapping.rules[rule].keys[i].template.placeholders.count
      let thrown: LineFault?? = matcher.values.withValue(mapping.rules[rule].keys[i].slot, in: line) {
        value in
        fault(of: mapping.rules[rule].keys[i].template, matcher.captures[start..<end], value, names)
      }
      if let fault = thrown ?? nil { throw fault }
      start = end
    }
  }

  /// Adds the captures of a key, unless the key is missing or its value does not match.
  @inline(__always)
  mutating func add(
    _ key: KeyTemplate, of line: Span<UInt8>, _ values: LineValues, _ names: ServerAliases
  ) throws(LineFault) {
    var captures: [Capture] = []
    swap(&captures, &self.captures)
    captures.removeAll(keepingCapacity: true)
    let thrown: LineFault?? = values.withValue(key.slot, in: line) { value -> LineFault? in
      guard key.template.matches(value, &captures) else { return nil }
      return fault(of: key.template, captures[...], value, names)
    }
    swap(&captures, &self.captures)
    if let fault = thrown ?? nil { throw fault }
  }

  /// Calls `add` and returns its error, for closures that cannot throw.
  private mutating func fault(
    of template: Template, _ captures: ArraySlice<Capture>, _ text: Span<UInt8>, _ names: ServerAliases
  ) -> LineFault? {
    do throws(LineFault) {
      try add(template, captures, of: text, names: names)
      return nil
    } catch {
      return error
    }
  }

  private mutating func add(
    _ placeholder: Template.Placeholder, _ capture: Capture, _ text: Span<UInt8>, _ names: ServerAliases
  ) {
    switch placeholder.target {
    case .ignored, .source, .message, .line, .pairs: break
    case .alias(.event(.group)): otherGroup = names.symbols.group(text.extracting(capture.range))
    case .alias(let field):
      if let name = names.number(of: capture, placeholder.type, in: text) { aliases.append((field, name)) }
      if field == .event(.server) {
        let name = names.symbols.name(text.extracting(capture.range))
        assignments.append(Assignment(field: .event(.name), value: UInt64(name.rawValue)))
      }
    case .title(let field): titles.append((field, names.symbols.name(text.extracting(capture.range))))
    case .processID(let isPerGroup):
      processID = LoggedProcessID(text.extracting(capture.range), isPerGroup: isPerGroup)
    case .sequence: sequence = capture.number
    case .members(let forms): members.read(text.extracting(capture.range), forms, names)
    case .cluster: cluster = names.symbols.name(text.extracting(capture.range))
    case .variable(let number):
      if let value = Self.variable(placeholder, capture, text, names) { variables.append((number, value)) }
    case .equal(let number):
      if let value = Self.variable(placeholder, capture, text, names) { equals.append((number, value)) }
    case .field(let field):
      if field.kind == .servers {
        members.set(field, to: names.servers(of: capture, placeholder.type, in: text))
      } else if let value = names.value(of: capture, as: field.kind, placeholder.type, in: text) {
        if field.kind == .time { zone = capture.isLocalTime ? nil : capture.zoneMinutes }
        assignments.append(Assignment(field: field, value: value))
      } else if field == .event(.server), text.extracting(capture.range).isAddressOfAll {
        isFromUnnamedServer = true
      }
    }
  }

  private static func variable(
    _ placeholder: Template.Placeholder, _ capture: Capture, _ text: Span<UInt8>, _ names: ServerAliases
  ) -> UInt64? {
    let kind: FieldKind = placeholder.type.element == .int ? .number : .server
    return names.value(of: capture, as: kind, placeholder.type, in: text)
  }
}

/// Why a line that matches a rule yields no event; the payload is already quoted for an error message.
enum LineFault: Error {
  case numberTooLarge(String)

  var kind: ReadingError.Kind {
    switch self {
    case .numberTooLarge(let found):
      .numberOutOfRange(found: found, expected: "a number of at most 64 bits")
    }
  }
}
