/// Stores each `TraceItem` as a directive, and restores it.
extension NativeDirective {
  /// The names of the needs that a declaration can grant or deny.
  static let needs: [(name: String, need: Needs)] = [
    ("everyStep", .everyStep), ("voters", .voters), ("order", .order), ("lastLines", .lastLines),
    ("wording", .wording), ("configurations", .configurations), ("everyLog", .everyLog),
    ("everyVote", .everyVote), ("promptness", .promptness), ("everyFault", .everyFault),
    ("wholeLines", .wholeLines),
  ]

  /// None for what the header or other lines store, or a reader derives again.
  static func all(for item: TraceItem, _ symbols: TraceSymbols) -> [NativeDirective] {
    switch item {
    case .declaration(let granted, let denied):
      var directive = Self(.declaration)
      directive.granted = granted
      directive.denied = denied
      return [directive]
    case .gap(let source, let location): return [Self(.gap, source: source, [.at: location])]
    case .note(let note): return all(for: note, symbols)
    }
  }

  private static func all(for note: Note, _ symbols: TraceSymbols) -> [NativeDirective] {
    switch note {
    case .kind, .behavior, .lifetimes, .uncomparedCommands, .doubts, .guessed: []
    case .unread(let reason): [Self(.unread, [.reason: reason])]
    case .unreadElection(let location): [Self(.unreadElection, [.at: location])]
    case .serverLogs: [Self(.serverLogs)]
    case .unreadSteps: [Self(.unreadSteps)]
    case .unrecorded(let reason): [Self(.unrecorded, [.reason: reason])]
    case .skippedLeader(let file, let line): [Self(.skippedLeader, [.at: "\(file):\(line)"])]
    case .ignoredDecrease: [Self(.ignoredDecrease)]
    case .assumedStart(let line): [Self(.assumedStart, [.at: symbols.legibleDescription(line)])]
    case .mixedRuns(let group, let line):
      [Self(.mixedRuns, [.group: name(of: group, symbols), .at: symbols.legibleDescription(line)])]
    case .test(let deed): [Self(deed, symbols)]
    case .runnerResults(let results):
      results.failures.map { Self($0, symbols) }
        + (results.passedCount > 0 ? [Self(.runnerPassed, count: results.passedCount)] : [])
    case .voters(let voters): [Self(voters, symbols)]
    case .configuration(let configuration, let group): [Self(configuration, of: group, symbols)]
    }
  }

  static func name(of group: GroupID, _ symbols: TraceSymbols) -> String? {
    group == TraceSymbols.defaultGroup ? nil : symbols.groupNames.legible(group.rawValue)
  }

  private init(_ kind: Kind, count: Int) {
    self.init(kind)
    self.count = count
  }

  private init(_ voters: DeclaredVoters, _ symbols: TraceSymbols) {
    switch voters {
    case .count(let count): self.init(.voterCount, count: count)
    case .names(let names):
      let shown = names.map(Redaction.wording)
      // A voter without lines has no pseudonym, so a redacted trace keeps only the number of voters.
      guard !Redaction.isActive || shown.allSatisfy({ symbols.knownServer($0) != nil }) else {
        self.init(.voterCount, count: names.count)
        return
      }
      self.init(.voters)
      servers = shown
    }
  }

  private init(_ configuration: ConfigurationID?, of group: GroupID, _ symbols: TraceSymbols) {
    self.init(.configuration, [.group: Self.name(of: group, symbols)])
    servers = configuration.map { symbols.sortedByName(symbols[$0].voters).map(symbols.legibleName) } ?? []
  }

  private init(_ failure: RunnerResults.Failure, _ symbols: TraceSymbols) {
    self.init(
      .runnerFailed,
      [
        .name: failure.test, .reason: failure.message, .group: Self.name(of: failure.group, symbols),
        .at: symbols.legibleDescription(failure.line),
      ])
  }

  /// Adds what `runnerFailed` or `runnerPassed` stores.
  func add(to results: inout RunnerResults, _ symbols: TraceSymbols) {
    // The limits keep the sum from overflowing, and the memory bounded.
    results.passedCount = min(results.passedCount + min(count ?? 0, Self.testMaximum), Self.testMaximum)
    guard let (file, line) = place, results.failures.count < Self.failureMaximum else { return }
    results.failures.append(
      RunnerResults.Failure(
        test: Redaction.quotation(strings[.name] ?? ""), message: strings[.reason].map(Redaction.quotation),
        group: strings[.group].map { symbols.group($0) } ?? TraceSymbols.defaultGroup,
        line: SourcePosition(file: symbols.file(file), line: line)))
  }

  private static let testMaximum = 1 << 30
  private static let failureMaximum = 1 << 12

  private init(_ deed: TestNotes.Deed, _ symbols: TraceSymbols) {
    switch deed {
    case .link(let link, let isCut, _):
      let source = symbols.legibleName(link.source)
      let destination = symbols.legibleName(link.destination)
      self.init(.link, [.server: source, .other: destination, .state: isCut ? "down" : "up"])
    case .network(let isUnreliable): self.init(.network, [.state: isUnreliable ? "unreliable" : "reliable"])
    case .failed(let name, let reason, let line):
      self.init(.testFailed, [.name: name, .reason: reason, .at: symbols.legibleDescription(line)])
    case .passed: self.init(.testPassed)
    }
  }

  /// Nil if the directive stores no item.
  ///
  /// - Parameters:
  ///   - own: the line of the directive, which an item cites unless the directive names another.
  ///   - event: the latest event before the directive.
  func item(at own: @autoclosure () -> SourcePosition, after event: SourcePosition?, _ symbols: TraceSymbols)
    -> TraceItem?
  {
    switch kind {
    case .declaration: .declaration(granted: granted, denied: denied)
    case .gap: .gap(source: source, location: strings[.at])
    default: note(at: own(), after: event, symbols).map(TraceItem.note)
    }
  }

  private func note(
    at own: @autoclosure () -> SourcePosition, after event: SourcePosition?, _ symbols: TraceSymbols
  ) -> Note? {
    var cited: SourcePosition? { place.map { SourcePosition(file: symbols.file($0.file), line: $0.line) } }
    var group: GroupID { strings[.group].map { symbols.group($0) } ?? TraceSymbols.defaultGroup }
    switch kind {
    case .unread: return .unread(reason: strings[.reason] ?? "")
    case .unreadElection: return .unreadElection(location: strings[.at])
    case .serverLogs: return .serverLogs
    case .unreadSteps: return .unreadSteps
    case .unrecorded: return .unrecorded(reason: strings[.reason] ?? "")
    case .skippedLeader: return place.map { .skippedLeader(file: $0.file, line: Int($0.line)) }
    case .ignoredDecrease: return .ignoredDecrease
    case .assumedStart: return .assumedStart(cited ?? own())
    case .mixedRuns: return cited.map { .mixedRuns(group, line: $0) }
    case .voterCount: return count.map { .voters(.count($0)) }
    case .voters: return .voters(.names(servers))
    case .configuration:
      guard !servers.isEmpty else { return .configuration(nil, of: group) }
      let voters = Configuration(voters: servers.map { symbols.server($0) })
      return .configuration(symbols.configuration(voters), of: group)
    case .link:
      let source = symbols.server(strings[.server] ?? "")
      let link = TestNotes.Link(from: source, to: symbols.server(strings[.other] ?? ""))
      return .test(.link(link, isCut: strings[.state] != "up", after: event))
    case .network: return .test(.network(isUnreliable: strings[.state] == "unreliable"))
    case .testFailed:
      return .test(.failed(name: strings[.name] ?? "", reason: strings[.reason], line: cited ?? own()))
    case .testPassed: return .test(.passed)
    case .declaration, .gap, .source, .runnerFailed, .runnerPassed: return nil
    case .sameServer, .alias, .ambiguous, .displayName, .reversed, .tied, .unordered, .cluster: return nil
    }
  }

  /// The file and the line of the key `at`; nil if it has another form.
  var place: (file: String, line: UInt32)? {
    guard let text = strings[.at], let colon = text.lastIndex(of: ":") else { return nil }
    // A line of an export may be followed by the number of its entry.
    let number = text[colon...].dropFirst().prefix { $0 != "#" }
    return UInt32(number).map { (String(text[..<colon]), $0) }
  }
}
