/// What the interned numbers of a trace stand for: its servers, groups, files, memberships and other names.
///
/// One for all readers of an input, so that `n1` is the same server in every file. A class, because readers share and
/// extend it. Only one thread may use it, except that the package's own analyses look up names under a `ChangeGate`.
public final class TraceSymbols {
  /// The tables that an analysis may read while the reader continues on another thread.
  struct Tables {
    var serverNames = NameTable()
    var groupNames = NameTable()
    var fileNames = NameTable()
    var names = NameTable()
    var configurations: [Configuration] = []
    var configurationNumbers: [Configuration: UInt32] = [:]
    var identityChanges: [IdentityChange] = []
    /// The files that list their events newest first.
    var turnedFiles: Set<FileID> = []
    /// The files with events whose order is a guess, by their paths.
    var unorderedEvents: [String: UnorderedEvents] = [:]
    /// The IDs that `part(of:)` has created.
    var parts: Set<FileID> = []
    var partsOfSources: [FileID: [Int: FileID]] = [:]
    /// The server whose name is `clientsName`.
    var clients: ServerID?
    /// For each canonical server, the servers that were merged into it.
    var united: [ServerID: [ServerID]] = [:]
    /// For each merged server, the server that it was merged into.
    var unions: [ServerID: ServerID] = [:]
    var detailCount = 0
    var displayNames: [ServerID: NameID] = [:]
    /// The aliases of each server, such as its addresses.
    var otherNames: [ServerID: [String]] = [:]
    /// The pairs of servers that shared a name, such as an address that was reassigned; its earlier owner comes first.
    var doubtful: [(ServerID, ServerID)] = []
    var groups = GroupTables()
  }

  package let gate = ChangeGate()
  private var storedTables = Tables()
  /// Every change passes the gate, so a lookup that usually finds its value must not use a mutating method.
  var tables: Tables {
    @inline(__always) _read { yield storedTables }
    _modify {
      gate.waitForAnalyses()
      yield &storedTables
    }
  }

  package var serverNames: NameTable { tables.serverNames }
  package var groupNames: NameTable { tables.groupNames }
  package var fileNames: NameTable { tables.fileNames }
  package var names: NameTable { tables.names }
  package var configurations: [Configuration] { tables.configurations }
  /// What was learned about servers and files, in order; a writer records it beside the events.
  package var identityChanges: [IdentityChange] {
    guard pseudonyms != nil else { return tables.identityChanges }
    return tables.identityChanges.map { change in
      if case .alias(let server, let name) = change { .alias(server, shown(alias: name)) } else { change }
    }
  }

  // Analyses use the following only at the end of the input, or while no other thread reads it.

  /// The text of commands and client values, by their digests.
  package var payloadTexts: PayloadTexts
  package var printedCommands = PrintedCommands()
  package var secretKeys = SecretKeys()
  package var lifetimeNames = LifetimeNames()
  /// Which servers have events in which file.
  package var logOwners = LogOwners()
  /// The exports in which a collector names several pods or hosts, each of which is like a file of its own.
  package var filesOfSeveralSources: Set<FileID> = []
  /// Whether a timestamp had no time zone, so that times are shown as written and not as UTC.
  package var hasLocalTimes = false
  /// What the readers know about the dates of the input; analyses do not use it.
  package var calendar = LogCalendar()
  /// By the path of a log's oldest file, the sorted ranges that map its numbers to files and lines.
  var sequels: [String: [Sequel]] = [:]
  /// By path, the locator of each file that was unwrapped or sorted.
  var exports: [String: any EntryLocator] = [:]
  /// By path, the second `FileID` that marks a position as already located.
  var locatedFiles: [String: FileID] = [:]
  var spare = SpareSpellings()

  /// The group of an input that has only one.
  public static let defaultGroup = GroupID(0)

  /// The pseudo-server of events from client histories, which belong to no server.
  public static let clientsName = "(clients)"

  public init() {
    payloadTexts = PayloadTexts(gate: gate)
    _ = storedTables.groupNames.intern("default")
  }

  public func server(_ name: Span<UInt8>) -> ServerID {
    storedTables.serverNames.number(of: name).map { ServerID($0) } ?? addServer(name)
  }

  @inline(never)
  private func addServer(_ name: Span<UInt8>) -> ServerID {
    KnownSecrets.exempt(name.copied)
    let server = ServerID(tables.serverNames.internMasking(name))
    if self[server] == Self.clientsName { tables.clients = server }
    return server
  }

  public func group(_ name: Span<UInt8>) -> GroupID {
    if let number = tables.groupNames.number(of: name) { return GroupID(number) }
    KnownSecrets.exempt(name.copied)
    return GroupID(tables.groupNames.internMasking(name))
  }

  package func file(_ name: Span<UInt8>) -> FileID {
    if let number = tables.fileNames.number(of: name) { return FileID(number) }
    KnownSecrets.exempt(name.copied)
    return FileID(tables.fileNames.intern(name))
  }

  public func server(_ name: String) -> ServerID { server(Array(name.utf8).span) }
  public func group(_ name: String) -> GroupID { group(Array(name.utf8).span) }

  /// The file of a path, or of the pseudonym that is shown for it.
  public func file(_ name: String) -> FileID {
    let shown = tables.fileNames.spellings.filter { $0.value.elementsEqual(name.utf8) }
    return shown.keys.min().map { FileID($0) } ?? file(Array(name.utf8).span)
  }

  /// Creates a part: a new ID with the file's name, whose lines have no known order relative to other parts.
  public func part(of file: FileID) -> FileID {
    let part = FileID(tables.fileNames.addAgain(file.rawValue))
    if tables.turnedFiles.contains(file) { tables.turnedFiles.insert(part) }
    tables.parts.insert(part)
    return part
  }

  /// The part of a file for the events of one input, which is created on first use.
  package func part(of file: FileID, forSource source: Int) -> FileID {
    let known = tables.partsOfSources[file]?[source] ?? part(of: file)
    tables.partsOfSources[file, default: [:]][source] = known
    return known
  }

  /// Whether `part(of:)` made this number.
  package func isPart(_ file: FileID) -> Bool { !tables.parts.isEmpty && tables.parts.contains(file) }

  /// Records that the file lists its events newest first.
  package func noteTurned(_ file: FileID) {
    if tables.turnedFiles.insert(file).inserted { tables.identityChanges.append(.reversed(file)) }
  }

  /// Records that a file, with all its parts, does not prove the order of some events.
  package func doubtOrder(of events: UnorderedEvents, in file: FileID) {
    guard unorderedEvents(in: file) != .all, unorderedEvents(in: file) != events else { return }
    tables.unorderedEvents[path(of: file)] = events
    tables.identityChanges.append(.unordered(events, in: file))
  }

  /// The events of a file whose order is a guess; nil if there are none.
  package func unorderedEvents(in file: FileID) -> UnorderedEvents? { tables.unorderedEvents[path(of: file)] }

  /// The path of the first file in which the order of any two events is a guess.
  package var firstUnorderedFile: String? { tables.unorderedEvents.filter { $0.value == .all }.keys.min() }

  /// Whether any file lists its events newest first.
  package var hasTurnedFiles: Bool { !tables.turnedFiles.isEmpty }

  /// Converts a line number to a number that grows in chronological order, or back.
  public func ordinal(ofLine line: UInt32, in file: FileID) -> UInt32 {
    tables.turnedFiles.contains(file) ? .max - line : line
  }

  public func name(_ name: Span<UInt8>) -> NameID {
    if let number = tables.names.number(of: name) { return NameID(number) }
    let id = NameID(tables.names.internMasking(name))
    secretKeys.consider(name, as: id)
    return id
  }

  public func name(_ name: String) -> NameID { self.name(Array(name.utf8).span) }

  /// Interns a program's error or panic message, with its secrets masked.
  ///
  /// A long text loses its middle, because an error names its cause last.
  ///
  /// - Returns: nil if there are too many different ones.
  package func detail(_ original: Span<UInt8>) -> NameID? {
    if let number = tables.names.number(of: original) { return NameID(number) }
    let masked = SecretMask.masked(original.copied)
    let text = masked.span
    guard text.count > Self.detailLength else { return shortDetail(text) }
    // Both cuts move off UTF-8 continuation bytes, so that no character is split.
    var end = Self.detailLength - Self.detailEnding - Self.detailGap.count
    while end > 0, text[end] & 0b1100_0000 == 0b1000_0000 { end -= 1 }
    var start = text.count - Self.detailEnding
    while start < text.count, text[start] & 0b1100_0000 == 0b1000_0000 { start += 1 }
    let shortened =
      text.extracting(0..<end).copied + Self.detailGap + text.extracting(start..<text.count).copied
    return shortDetail(shortened.span)
  }

  private func shortDetail(_ text: Span<UInt8>) -> NameID? {
    if let number = tables.names.number(of: text) { return NameID(number) }
    guard !text.isEmpty, tables.detailCount < Self.detailMaximum else { return nil }
    tables.detailCount += 1
    return NameID(tables.names.intern(text))
  }

  /// The maximum length of a detail in bytes, of which `detailEnding` come from the end of the text.
  private static let detailLength = 160
  private static let detailEnding = 72
  private static let detailGap = Array(" … ".utf8)
  /// Errors contain ports and times, so their number can grow with the input.
  private static let detailMaximum = 1 << 12

  /// The command or value behind a digest, shortened if it is long; nil if the trace gave only the digest.
  ///
  /// Only the most recent commands of a long trace are remembered.
  public func text(of payload: PayloadHash) -> String? {
    payloadTexts[payload].map { String(decoding: $0.shortened.bytes, as: UTF8.self) }
  }

  /// Whether the name stands for clients and not for a server.
  public func areClients(_ server: ServerID) -> Bool { server == tables.clients }

  package func configuration(_ configuration: Configuration) -> ConfigurationID {
    if let number = tables.configurationNumbers[configuration] { return ConfigurationID(number) }
    let number = UInt32(tables.configurations.count)
    tables.configurations.append(configuration)
    tables.configurationNumbers[configuration] = number
    return ConfigurationID(number)
  }

  /// Sets a server's display name; nil removes it.
  public func setDisplayName(_ name: NameID?, of server: ServerID) {
    if let name { KnownSecrets.exempt(Array(self[name].utf8)) }
    tables.displayNames[canonical(server)] = name
  }

  /// The display name that a trace gave the server, if any.
  package func declaredDisplayName(_ server: ServerID) -> NameID? { tables.displayNames[canonical(server)] }

  /// Sets a display name, unless the server has one or another server uses it.
  ///
  /// A re-created machine keeps its host name but is a different server.
  package func offerDisplayName(_ name: NameID, of server: ServerID) {
    let known = canonical(server)
    guard tables.displayNames[known] == nil, !tables.displayNames.values.contains(name) else { return }
    setDisplayName(name, of: known)
  }

  /// Remembers an address or another name by which others know the server.
  package func addOtherName(_ name: String, of server: ServerID) {
    let name = SecretMask.masking(name: Array(name.utf8)).map { String(decoding: $0, as: UTF8.self) } ?? name
    guard tables.otherNames[server]?.contains(name) != true else { return }
    KnownSecrets.exempt(Array(name.utf8))
    tables.otherNames[server, default: []].append(name)
    tables.identityChanges.append(.alias(server, name))
  }

  /// The names by which lines call the server, its identity first.
  public func allNames(of server: ServerID) -> [String] {
    [self[server]] + (tables.otherNames[server] ?? []).map(shown(alias:))
  }

  /// Whether lines gave the server a name of its own besides its identity.
  func hasOtherName(_ server: ServerID) -> Bool {
    let known = canonical(server)
    return tables.otherNames.keys.contains { canonical($0) == known }
  }

  /// Records that two servers used the same name, so that lines with that name cannot be attributed.
  package func doubt(_ a: ServerID, _ b: ServerID) {
    let pair = (canonical(a), canonical(b))
    guard !tables.doubtful.contains(where: { $0 == pair }) else { return }
    tables.doubtful.append(pair)
    tables.identityChanges.append(.ambiguous(pair.0, with: pair.1))
  }

  /// The pairs of servers that shared a name and were not merged since; a server that is paired with itself stays ambiguous.
  package var ambiguousPairs: [(ServerID, ServerID)] {
    tables.doubtful.filter { $0.0 == $0.1 || canonical($0.0) != canonical($0.1) }
  }

  /// Whether the server shared a name with another one, so that its lines cannot be attributed.
  public func isDoubtful(_ server: ServerID) -> Bool {
    !tables.doubtful.isEmpty
      && ambiguousPairs.contains {
        canonical($0.0) == canonical(server) || canonical($0.1) == canonical(server)
      }
  }

  /// Merges two servers that turned out to be one.
  public func unite(_ a: ServerID, _ b: ServerID) {
    let first = canonical(a)
    let second = canonical(b)
    guard first != second else { return }
    tables.unions[first] = second
    tables.identityChanges.append(.sameServer(first, as: second))
    tables.united[second, default: []] += [first] + (tables.united.removeValue(forKey: first) ?? [])
    if tables.displayNames[second] == nil { tables.displayNames[second] = tables.displayNames[first] }
  }

  /// Runs a closure, and then takes back the unions of servers that it made.
  ///
  /// Conclusions that are drawn before the input has ended must not affect how the rest is read.
  package func withProvisionalUnions<Result>(_ body: () -> Result) -> Result {
    let saved = (tables.unions, tables.united, tables.displayNames, tables.identityChanges)
    defer { (tables.unions, tables.united, tables.displayNames, tables.identityChanges) = saved }
    return body()
  }

  /// The servers that were merged into this one; earlier events may still use their IDs.
  public func namesakes(of server: ServerID) -> [ServerID] { tables.united[server] ?? [] }

  /// Whether any servers were merged.
  package var hasUnions: Bool { !tables.unions.isEmpty }

  /// The server that this one was merged into, directly or not; itself if it was never merged.
  public func canonical(_ server: ServerID) -> ServerID {
    var server = server
    while let next = tables.unions[server] { server = next }
    return server
  }

  /// The identity that the source uses for the server.
  public subscript(server: ServerID) -> String { tables.serverNames[server.rawValue] }
  public subscript(group: GroupID) -> String { tables.groupNames[group.rawValue] }
  public subscript(file: FileID) -> String { tables.fileNames[file.rawValue] }
  public subscript(name: NameID) -> String { tables.names[name.rawValue] }
  package subscript(configuration: ConfigurationID) -> Configuration {
    tables.configurations[Int(configuration.rawValue)]
  }

  /// The server's display name if it has one, otherwise its identity; merged servers share it.
  public func displayName(_ server: ServerID) -> String {
    let known = canonical(server)
    if let name = tables.displayNames[known] { return self[name] }
    let identity = self[known]
    return Self.isAddress(identity) ? plainName(of: known) : FileServers.displayName(identity)
  }

  /// The name of a server whose identity is an address: a name that is not an address, or else the shortest address.
  private func plainName(of server: ServerID) -> String {
    let names = ([server] + namesakes(of: server)).flatMap { allNames(of: $0) }
      .filter { !$0.hasPrefix(FileServers.prefix) }
    let others = names.filter { !Self.isAddress($0) }
    let best = (others.isEmpty ? names : others).min { a, b in
      a.count != b.count && others.isEmpty ? a.count < b.count : NaturalOrder.isBefore(a, b)
    }
    return best ?? self[server]
  }

  /// Whether a name ends with a port.
  private static func isAddress(_ name: String) -> Bool {
    guard let colon = name.lastIndex(of: ":"), colon != name.startIndex else { return false }
    let port = name[name.index(after: colon)...]
    return !port.isEmpty && port.allSatisfy { $0.isNumber || $0 == "." }
  }

  /// Whether only its file name identifies the server; its peers may use a name that no line connects with it.
  public func isNamedByFile(_ server: ServerID) -> Bool {
    let known = canonical(server)
    return tables.otherNames[known] == nil && self[known].hasPrefix(FileServers.prefix)
  }

  /// Whether the server is distinguished from others in its file only by a guess.
  public func isNamedByGuess(_ server: ServerID) -> Bool {
    isNamedByFile(server) && self[canonical(server)].contains("?")
  }

  public var servers: [ServerID] { (0..<UInt32(serverNames.count)).map { ServerID($0) } }
  public var groups: [GroupID] {
    (0..<UInt32(groupNames.count)).map { GroupID($0) }.filter { group(ofScope: $0) == $0 }
  }

  /// The position as `file:line`.
  ///
  /// Where a line holds several states, the state's number follows: `file:line#state`.
  public func describe(_ position: SourcePosition) -> String {
    let position = located(position)
    let state = position.state > 0 ? "#\(position.state)" : ""
    return "\(self[position.file]):\(position.line)\(state)"
  }
}
