/// The first line of a native trace: the format's version and the source's dialect.
struct NativeHeader: Hashable {
  /// The value of the key `format`.
  static let format: StaticString = "raft-trace"
  /// The version that is written; every earlier one is read too.
  static let version: UInt64 = 10

  var dialect = SourceDialect.undeclared
  /// The display name of the program that wrote the trace.
  var producer: String?
  /// Nil if a reader is to infer it.
  var kind: RunKind?
  /// The test whose one run of one cluster the file records.
  var test: String?
  /// False if the recorder could not write all lines.
  var isIntact = true
  /// Whether it says that `isOrdered` is false, and does not merely leave that open.
  var deniesOrder = false

  init(dialect: SourceDialect = SourceDialect(), producer: String? = nil) {
    self.dialect = dialect
    self.producer = producer
  }

  /// Whether a line is meant to be a header: an object with the key `format`.
  static func isHeader(_ line: Span<UInt8>) -> Bool {
    (try? value(of: "format", line)) != nil
  }

  /// - Throws: an error without file and line.
  init(_ line: Span<UInt8>) throws(ReadingError) {
    try Self.requireFormat(line)
    var scanner = NativeScanner()
    var seen: KeySet<HeaderKey> = []
    try scanner.enterObject(line)
    while let key = try scanner.nextKey(NativeVocabularies.headerKeys, seen: &seen, line) {
      switch key {
      case .format, .version: try scanner.skipValue(line)
      case .dialect:
        var stated: KeySet<DialectKey> = []
        dialect = try Self.dialect(&scanner, line, seen: &stated)
        deniesOrder = stated.contains(.isOrdered) && !dialect.isOrdered
      case .kind: kind = try scanner.word(of: Self.kinds, line)
      case .producer: producer = try scanner.string(line).text(in: line)
      case .test: test = try scanner.string(line).text(in: line)
      case .isIntact: isIntact = try scanner.boolean(line)
      }
    }
    try scanner.end(line)
  }

  func write(to json: inout JSONWriter) {
    json.beginObject()
    json.member("format", verbatim: "\(Self.format)")
    json.member("version", Self.version)
    writeDialect(to: &json)
    json.member("kind", verbatim: kind?.rawValue)
    json.member("producer", verbatim: producer)
    json.endObject()
    json.newline()
  }

  func writeDialect(to json: inout JSONWriter) {
    json.key("dialect")
    json.beginObject()
    json.member("durability", verbatim: dialect.durability.rawValue)
    json.member("configurationUse", verbatim: dialect.configurationUse.rawValue)
    if !dialect.leavesCompletenessOpen { json.member("isComplete", dialect.isComplete) }
    json.member("reusesIdentities", dialect.reusesIdentities)
    if dialect.mixesClusters { json.member("mixesClusters", true) }
    if dialect.isGuess { json.member("isGuess", true) }
    writeReplayKeys(to: &json)
    json.endObject()
  }

  /// Rejects an unknown format or version first, so that a later version's keys are not reported as mistakes.
  private static func requireFormat(_ line: Span<UInt8>) throws(ReadingError) {
    guard var format = try value(of: "format", line) else {
      throw NativeScanner.malformed("no \"format\"", expected: "a header")
    }
    let name = try format.string(line)
    guard name.equals(Self.format, in: line) else {
      throw unknownFormat(
        "the format \(ReadingError.quote(name.text(in: line)))", expected: "\"\(Self.format)\"")
    }
    guard var version = try value(of: "version", line) else {
      throw NativeScanner.malformed("a header without \"version\"", expected: "this key")
    }
    let number = try version.number(line)
    guard (1...Self.version).contains(number) else {
      throw unknownFormat(
        "version \(number) of the native format",
        expected: "at most version \(Self.version); upgrade raft-trace to read this file")
    }
  }

  /// A scanner at the value of a key; nil if the object has no such key.
  static func value(
    of key: StaticString, _ line: Span<UInt8>
  ) throws(ReadingError) -> NativeScanner? {
    var scanner = NativeScanner()
    try scanner.enterObject(line)
    while let name = try scanner.nextName(line) {
      if name.equals(key, in: line) { return scanner }
      try scanner.skipValue(line)
    }
    return nil
  }

  private static func unknownFormat(_ found: String, expected: String) -> ReadingError {
    ReadingError(file: "", kind: .unknownFormat(found: found, expected: expected))
  }

  /// - Parameter seen: gets the keys that the object has.
  static func dialect(
    _ scanner: inout NativeScanner, _ line: Span<UInt8>, seen: inout KeySet<DialectKey>
  ) throws(ReadingError) -> SourceDialect {
    var dialect = SourceDialect.undeclared
    try scanner.enterObject(line)
    while let key = try scanner.nextKey(NativeVocabularies.dialectKeys, seen: &seen, line) {
      switch key {
      case .durability: dialect.durability = try scanner.word(of: Self.durabilities, line)
      case .configurationUse: dialect.configurationUse = try scanner.word(of: Self.configurationUses, line)
      case .isComplete: dialect.isComplete = try scanner.boolean(line)
      case .coverage:
        let stated = try scanner.word(of: Self.coverages, line)
        if stated == Self.excerpt { dialect.isExcerpt = true }
        dialect.coverage = SourceDialect.Coverage(rawValue: stated) ?? .whole
      case .reusesIdentities: dialect.reusesIdentities = try scanner.boolean(line)
      case .mixesClusters: dialect.mixesClusters = try scanner.boolean(line)
      case .isGuess: dialect.isGuess = try scanner.boolean(line)
      case .isExcerpt: if try scanner.boolean(line) { dialect.isExcerpt = true }
      case .isPrinted: dialect.defaults = try scanner.boolean(line) ? .ofPrints : .ofRecords
      case .isMapped: dialect.isFromUnknownSystem = try scanner.boolean(line)
      case .namesProcesses: dialect.namesProcesses = try scanner.boolean(line)
      case .isOrdered: dialect.isOrdered = try scanner.boolean(line)
      case .showsMessages: dialect.showsMessages = try scanner.boolean(line)
      case .divergences: dialect.divergences = try divergenceSet(&scanner, line)
      }
    }
    return dialect
  }

  private static func divergenceSet(
    _ scanner: inout NativeScanner, _ line: Span<UInt8>
  ) throws(ReadingError) -> DivergenceSet {
    var divergences: DivergenceSet = []
    try scanner.enterArray(line)
    while try scanner.nextElement(line) {
      divergences[try scanner.word(of: Self.divergences, line)] = true
    }
    return divergences
  }

  /// Writes the keys that only a replay needs, if they differ from their defaults.
  private func writeReplayKeys(to json: inout JSONWriter) {
    let isExcerpt = dialect.isExcerpt && dialect.coverage == .whole
    if dialect.coverage != .unknown {
      json.member("coverage", verbatim: isExcerpt ? Self.excerpt : dialect.coverage.rawValue)
    }
    if dialect.isExcerpt, !isExcerpt { json.member("isExcerpt", true) }
    if dialect.defaults == .ofPrints { json.member("isPrinted", true) }
    if dialect.isFromUnknownSystem { json.member("isMapped", true) }
    if dialect.namesProcesses { json.member("namesProcesses", true) }
    if dialect.isOrdered { json.member("isOrdered", true) }
    if dialect.showsMessages { json.member("showsMessages", true) }
    if !dialect.divergences.isEmpty {
      json.member("divergences", verbatim: dialect.divergences.all.map(\.rawValue))
    }
  }

  private static let kinds = NativeVocabulary<RunKind>("a kind of run", of: RunKind.allCases)
  private static let durabilities = NativeVocabulary(
    "a value of durability", SourceDialect.Durability.allCases.map { ($0.rawValue, $0) })
  private static let configurationUses = NativeVocabulary(
    "a value of configurationUse", SourceDialect.ConfigurationUse.allCases.map { ($0.rawValue, $0) })
  private static let excerpt = "excerpt"
  private static let coverages = NativeVocabulary(
    "a value of coverage", (SourceDialect.Coverage.allCases.map(\.rawValue) + [excerpt]).map { ($0, $0) })
  private static let divergences = NativeVocabulary(
    "a divergence", Divergence.allCases.map { ($0.rawValue, $0) })
}
