/// A line of a native trace that is not an event: it records what a verdict depends on besides the events.
///
/// `Documentation/TraceFormat.md` defines the directives that a recorder writes. Only raft-trace writes these:
///
/// - `source`: the input with this number has this dialect from here on. A `gap` with `at` makes its input incomplete.
/// - `declaration`, `voters`, `voterCount`, `configuration`, `mixedRuns`, `unreadSteps`, `skippedLeader`, `ignoredDecrease`: a `TraceItem`
///   or the `Note` of that name. A `configuration` without `servers` withdraws the earlier one.
/// - `unreadElection`: election lines were not read or commands not compared, so the trace cannot conform.
/// - `assumedStart`: a restart was assumed. `testPassed`: a tester's output shows that the run's test passed.
/// - `runnerFailed`, `runnerPassed`: a failure that a test runner has printed, and the number of its tests that passed.
/// - `unread`: some input was unreadable, so `check` exits with 65 unless it finds a violation.
/// - `sameServer`: the server is called `other` from here on. `alias`: its peers know it by this name.
/// - `ambiguous`: two servers used one name, so their lines prove no violation. `displayName`: a server's name in reports.
/// - `cluster`: the server logs the ID of the cluster with the group `name`, in lines that otherwise have `group`.
/// - `reversed`: the original lists its newest line first.
/// - `tied`, `unordered`: the order of a server's events with equal times, or of all its events, is not proven.
/// - `serverLogs`: the events come from servers' logs, so a member counts as a survivor only if a line shows that it kept its state.
/// - `log`, `error`, `exit`, `version`: the error lines of server logs, but not their rates.
/// - `behavior`, `state`: a model checker's failure, and each state with its `differences`.
///
/// Converted events have further keys. `source` is the number of the input, from 0, and `part` that of an unordered part of
/// it, from 1. `joinedAt` is a joined log's oldest file with the line's number in the restored order. `contextLines` are the
/// other lines that supplied values.
struct NativeDirective: Equatable {
  enum Kind: String, CaseIterable {
    case source, gap, assumedStart, unread, unreadElection, sameServer, alias, ambiguous, displayName,
      reversed, tied, unordered, serverLogs, link, network, testFailed, testPassed, unrecorded
    case declaration, voters, voterCount, configuration, mixedRuns, unreadSteps, skippedLeader,
      ignoredDecrease
    case runnerFailed, runnerPassed, cluster

    fileprivate var required: [DirectiveKey] {
      switch self {
      case .source: [.dialect]
      case .gap, .assumedStart, .unreadElection, .serverLogs: []
      case .unread, .unrecorded: [.reason]
      case .link: [.server, .other, .state]
      case .network: [.state]
      case .testFailed: [.name]
      case .sameServer, .ambiguous: [.server, .other]
      case .alias: [.server, .name]
      case .displayName, .cluster: [.server]
      case .reversed, .tied, .unordered: [.file]
      case .declaration, .configuration, .unreadSteps, .ignoredDecrease, .testPassed: []
      case .voters: [.servers]
      case .voterCount, .runnerPassed: [.count]
      case .runnerFailed: [.name, .at]
      case .mixedRuns, .skippedLeader: [.at]
      }
    }

    fileprivate var optional: [DirectiveKey] {
      switch self {
      case .source: [.source]
      case .gap, .assumedStart, .unreadElection: [.source, .at]
      case .displayName: [.name]
      case .testFailed: [.reason, .at]
      case .declaration: [.granted, .denied]
      case .configuration: [.group, .servers]
      case .mixedRuns: [.group]
      case .cluster: [.group, .name]
      case .runnerFailed: [.reason, .group]
      case .unread, .sameServer, .alias, .ambiguous, .reversed, .tied, .unordered, .serverLogs, .link,
        .network, .unrecorded, .voters, .voterCount, .unreadSteps, .skippedLeader, .ignoredDecrease,
        .testPassed, .runnerPassed:
        []
      }
    }

    /// The values of the key `state`.
    fileprivate var states: [String] { self == .link ? ["up", "down"] : ["reliable", "unreliable"] }
  }

  var kind: Kind
  var source = 0
  var dialect: SourceDialect?
  var granted: Needs = []
  var denied: Needs = []
  var count: Int?
  var servers: [String] = []
  /// The keys whose values are strings.
  var strings: [DirectiveKey: String] = [:]

  init(_ kind: Kind, source: Int = 0, dialect: SourceDialect? = nil, _ strings: [DirectiveKey: String?] = [:])
  {
    self.kind = kind
    self.source = source
    self.dialect = dialect
    self.strings = strings.compactMapValues { $0 }
  }

  /// Whether a line is meant to be a directive: an object with the key `directive`.
  static func isDirective(_ line: Span<UInt8>) -> Bool {
    (try? NativeHeader.value(of: "directive", line)) != nil
  }

  /// Parses a line for which `isDirective` holds.
  ///
  /// - Throws: what is wrong with the line, without file and line number.
  init(_ line: Span<UInt8>) throws(ReadingError) {
    self.init(.gap)
    var scanner = NativeScanner()
    var seen: KeySet<DirectiveKey> = []
    try scanner.enterObject(line)
    while let key = try scanner.nextKey(Self.keys, seen: &seen, line) {
      switch key {
      case .directive: kind = try scanner.word(of: Self.kinds, line)
      case .source: source = try scanner.smallNumber(line)
      case .dialect:
        var stated: KeySet<DialectKey> = []
        dialect = try NativeHeader.dialect(&scanner, line, seen: &stated)
      case .granted: granted = try Self.needs(&scanner, line)
      case .denied: denied = try Self.needs(&scanner, line)
      case .count: count = try Self.count(&scanner, line)
      case .servers: servers = try Self.servers(&scanner, line)
      case .group, .server, .other, .name, .file, .reason, .at, .state:
        strings[key] = try scanner.string(line).text(in: line)
      }
    }
    try scanner.end(line)
    if let missing = kind.required.first(where: { !seen.contains($0) }) {
      throw NativeScanner.malformed("\"\(kind.rawValue)\" without \"\(missing.name)\"", expected: "this key")
    }
    if let state = strings[.state], kind.required.contains(.state), !kind.states.contains(state) {
      throw NativeScanner.malformed(
        "the state \"\(ReadingError.escape(state))\"", expected: kind.states.joined(separator: " or "))
    }
    if kind.required.contains(.at), place == nil {
      throw NativeScanner.malformed(
        ReadingError.quote(strings[.at] ?? ""), expected: "a location such as \"n1.log:118\"")
    }
    let allowed = [.directive] + kind.required + kind.optional
    if let stray = DirectiveKey.allCases.first(where: { seen.contains($0) && !allowed.contains($0) }) {
      throw NativeScanner.malformed(
        "the key \"\(stray.name)\" in \"\(kind.rawValue)\"",
        expected: allowed.map(\.name).joined(separator: ", "))
    }
  }

  private static func needs(_ scanner: inout NativeScanner, _ line: Span<UInt8>) throws(ReadingError) -> Needs
  {
    var needs: Needs = []
    try scanner.enterArray(line)
    while try scanner.nextElement(line) { needs.formUnion(try scanner.word(of: needNames, line)) }
    return needs
  }

  private static func count(_ scanner: inout NativeScanner, _ line: Span<UInt8>) throws(ReadingError)
    -> Int
  {
    let count = try scanner.number(line)
    guard count > 0 else { throw NativeScanner.malformed("a count of 0", expected: "at least one") }
    return Int(clamping: count)
  }

  private static func servers(_ scanner: inout NativeScanner, _ line: Span<UInt8>) throws(ReadingError)
    -> [String]
  {
    var names: [String] = []
    try scanner.enterArray(line)
    while try scanner.nextElement(line) { names.append(try scanner.string(line).text(in: line)) }
    guard !names.isEmpty, Set(names).count == names.count else {
      throw NativeScanner.malformed("no server, or one twice", expected: "each voter once")
    }
    return names
  }

  func write(to json: inout JSONWriter) {
    json.beginObject()
    json.member("directive", verbatim: kind.rawValue)
    if source != 0 { json.member("source", source) }
    if let dialect { NativeHeader(dialect: dialect).writeDialect(to: &json) }
    for key in DirectiveKey.allCases {
      guard let value = strings[key] else { continue }
      json.key(text: key.name)
      json.value(value)
    }
    if !granted.isEmpty { json.member("granted", verbatim: Self.names(of: granted)) }
    if !denied.isEmpty { json.member("denied", verbatim: Self.names(of: denied)) }
    json.member("count", count)
    if !servers.isEmpty { json.member("servers", verbatim: servers) }
    json.endObject()
    json.newline()
  }

  private static func names(of all: Needs) -> [String] { needs.filter { all.contains($0.need) }.map(\.name) }

  private static let needNames = NativeVocabulary<Needs>("a declaration", needs.map { ($0.name, $0.need) })
  private static let keys = DirectiveKey.vocabulary
  private static let kinds = NativeVocabulary<Kind>("a directive", of: Kind.allCases)
}
