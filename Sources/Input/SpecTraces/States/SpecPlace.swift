/// The location of a value in a state, or of one value for each server.
struct SpecPlace: Hashable {
  /// A variable, and the field of it if it is a record.
  var path: [String]
  /// The fields to follow within a server's value.
  var fields: [String] = []

  var name: String { (path + fields).joined(separator: ".") }
  var word: SpecWord { SpecWord(fields.last ?? path.last ?? "") }

  /// The variables of a state, and then the fields of those that are records.
  static func all(in state: SpecState) -> [SpecPlace] {
    let variables = state.variables.sorted { $0.key < $1.key }
    return variables.map { SpecPlace(path: [$0.key]) }
      + variables.flatMap { name, value in value.fieldNames.map { SpecPlace(path: [name, $0]) } }
  }

  /// The places that a mapping may mean by `soft[s].role`, `soft.role` or `role`, at any depth.
  static func named(_ name: String, in state: SpecState) -> [SpecPlace] {
    // An index of letters stands for the server, and one of digits selects from a tuple.
    let parts = name.split(separator: ".").flatMap { part in
      let words = part.split { $0 == "[" || $0 == "]" }
      return words.prefix(1) + words.dropFirst().filter { Int($0) != nil }
    }.map(String.init)
    let exact = parts.indices.map { SpecPlace(path: Array(parts[...$0]), fields: Array(parts[($0 + 1)...])) }
    var level = all(in: state)
    var called = [SpecPlace]()
    while !level.isEmpty {
      called += level.filter { $0.isCalled(SpecWord(name)) }
      level = level.flatMap { $0.parts(in: state) }
    }
    return exact + called
  }

  /// Whether the name matches the last part of the place, or all of it.
  func isCalled(_ other: SpecWord) -> Bool {
    let word = word
    return word == other || word.withoutVariableLetter == other
      || path.count + fields.count > 1 && SpecWord(name) == other
  }

  /// Whether one of the words is a part of the name.
  func mentions(_ parts: [String]) -> Bool { word.contains(anyOf: parts) }

  /// Whether the other place is this one, or lies within it.
  func contains(_ other: SpecPlace) -> Bool { (other.path + other.fields).starts(with: path + fields) }

  /// The value at `path`.
  func value(in state: SpecState) -> SpecValue? {
    path.dropFirst().reduce(path.first.flatMap { state.variables[$0] }) { $0?.member($1) }
  }

  func value(of server: String, in state: SpecState) -> SpecValue? {
    fields.reduce(value(in: state)?.pairs?.first { $0.key.serverName == server }?.value) { $0?.member($1) }
  }

  func serverNames(in state: SpecState) -> [String] {
    (value(in: state)?.pairs ?? []).compactMap(\.key.serverName)
  }

  /// The value of each server; none unless every key is a name and has a value.
  func values(in state: SpecState) -> [SpecValue] {
    let pairs = value(in: state)?.pairs ?? []
    let values = pairs.filter { $0.key.serverName != nil }.compactMap { pair in
      fields.reduce(Optional(pair.value)) { $0?.member($1) }
    }
    return values.count == pairs.count ? values : []
  }

  /// Whether there are servers, and the value of each passes a test.
  func holds(in state: SpecState, _ test: (SpecValue) -> Bool) -> Bool {
    let values = values(in: state)
    return !values.isEmpty && values.allSatisfy(test)
  }

  /// The fields of the servers' values, if these are records.
  func parts(in state: SpecState) -> [SpecPlace] {
    (values(in: state).first?.fieldNames ?? []).map { SpecPlace(path: path, fields: fields + [$0]) }
  }
}

extension [SpecPlace] {
  /// The fitting place that has the earliest of these names.
  func first(called words: [SpecWord]?, where fits: (SpecPlace) -> Bool = { _ in true }) -> SpecPlace? {
    let fitting = filter(fits)
    for word in words ?? [] {
      if let found = fitting.first(where: { $0.isCalled(word) }) { return found }
    }
    return nil
  }

}
