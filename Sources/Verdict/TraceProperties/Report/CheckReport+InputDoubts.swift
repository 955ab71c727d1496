package import TraceCore

/// Withholds the verdicts that the input does not support.
extension CheckReport {
  /// Why a check that would have ended otherwise is inconclusive.
  package enum Reservation: Sendable {
    /// `count` lines about elections were not read in all files; `first` describes those in `file`.
    case unreadElectionLines(count: Int, file: String, first: UnreadElectionLines)
    /// A violation appeared that another order of the file's events might explain.
    case unknownOrder(file: String)
    /// The proof of a violation relies on the order of lines around this one, and that order is in doubt.
    case timeGoesBack(file: String, line: Int)
    /// A violation appeared that the lines of a killed process would explain.
    case killedInstance(KilledInstance)
    /// The recorder could not read some messages, for this reason.
    case unrecorded(String)
    /// The files seem to be traces of separate runs.
    case separateRuns(String, String)
    /// Restarts violate a property, or a step of the replay if it is nil, unless they began a new lifetime.
    case undecidedRestart(UndecidedRestart, violates: PropertyKind?)
    /// A violation appeared among events that were checked before a line showed that they may be of two lifetimes.
    case lifetimesDecidedLate
  }

  /// The properties whose violations compare what servers state, in whatever order they state it.
  private static let orderIndependent: Set<PropertyKind> = [
    .electionSafety, .stateMachineSafety, .stateHashAgrees,
  ]

  /// Withdraws the violations that depend on an order in doubt, and a `conforms` that rests on unread lines.
  mutating func limit(by doubts: InputDoubts, _ symbols: TraceSymbols) {
    (orderDoubts, separateScopes) = (doubts.places, doubts.separateScopes)
    if symbols.firstUnorderedFile != nil { conformance?.deviations = [] }
    if let file = symbols.firstUnorderedFile, verdict == .violates {
      withdraw { !Self.orderIndependent.contains($0.kind) }
      conformance = nil
      reservation = .unknownOrder(file: file)
    } else if let place = withdrawAcrossSteps(symbols).map(symbols.located) {
      reservation = .timeGoesBack(file: symbols.path(of: place.file), line: Int(place.line))
    } else if reservation == nil, let first = doubts.unread.min(by: { $0.file < $1.file }) {
      let count = doubts.unread.reduce(0) { $0 + $1.lines.count }
      reservation = .unreadElectionLines(count: count, file: first.file, first: first.lines)
    } else if reservation == nil, let reason = symbols.run.testNotes.unrecorded.first {
      reservation = .unrecorded(reason)
    }
    decide()
  }

  /// Sets the verdict from the results of both layers.
  mutating func decide() {
    verdict = Verdict(properties, conformance)
    if verdict == .conforms, reservation != nil || lacksVariables || lacksGuarantees {
      verdict = .inconclusive
    }
  }

  /// Withdraws the findings that rely on a doubtful line order, and returns the first position that caused
  /// this.
  ///
  /// A step is a line at which a server's timestamps go back. A violation that depends on order is withdrawn
  /// if its witnesses span a step or contain a tie. The replay's whole result is withdrawn if it rejects an
  /// event in a file with any doubt about order.
  private mutating func withdrawAcrossSteps(_ symbols: TraceSymbols) -> SourcePosition? {
    let steps = orderDoubts.filter { $0.cause == .timeGoesBack }
    guard verdict == .violates else { return nil }
    let order = lineOrder
    // Finds a step whose server has witnesses both before it and at or after it, in the step's file. If
    // the step stands for later ones, two witnesses at or after it also count.
    func step(within witnesses: [Witness]) -> SourcePosition? {
      steps.first { step in
        let lines = witnesses.filter {
          $0.position.file == step.position.file
            && symbols.canonical($0.server) == symbols.canonical(step.server)
        }
        let later = lines.count { order.rank($0.position) >= order.rank(step.position) }
        return later > 0 && (later < lines.count || later > 1 && step.representsLaterOnes)
      }?.position
    }
    // In an export, or a log that is known to be out of order, two lines of one instant may have been written in either order.
    let disordered = Set(
      orderDoubts.filter { $0.cause != .filesNotAdjacent }.map { symbols.path(of: $0.position.file) })
    func isReversed(_ a: SourcePosition, _ b: SourcePosition) -> Bool {
      guard a.file == b.file, let first = a.time, let second = b.time else { return false }
      return order.rank(a) < order.rank(b) && second < first
    }
    // Finds a tie: two witnesses of one server whose timestamps do not confirm their order, one of them in such a log.
    func tie(within witnesses: [Witness]) -> SourcePosition? {
      witnesses.first { a in
        a.position.time != nil
          && (disordered.contains(symbols.path(of: a.position.file))
            || symbols.unorderedEvents(in: a.position.file) == .ties)
          && witnesses.contains {
            symbols.canonical($0.server) == symbols.canonical(a.server) && $0.position != a.position
              && ($0.position.time == a.position.time || isReversed(a.position, $0.position))
          }
      }?.position
    }
    var first: SourcePosition?
    withdraw { violation in
      guard !Self.orderIndependent.contains(violation.kind),
        let step = step(within: violation.witnesses) ?? tie(within: violation.witnesses)
      else {
        return false
      }
      first = first ?? step
      return true
    }
    // The pages of an export that could not be joined may divide the lines of one instant at random.
    let hasSeveralFiles = !serversInSeveralFiles.isEmpty
    func isOnPage(_ position: SourcePosition) -> Bool {
      hasSeveralFiles && symbols.entryLocator(ofFile: symbols.path(of: position.file)) != nil
    }
    // The replay of a complete source carries a server's whole state from line to line.
    let refutedFiles = Set((conformance?.refutations ?? []).map { symbols.path(of: $0.position.file) })
    if let doubt = orderDoubts.first(where: { refutedFiles.contains(symbols.path(of: $0.position.file)) }) {
      (conformance, first) = (nil, first ?? doubt.position)
    } else if let tied = conformance?.refutations.first(where: {
      symbols.unorderedEvents(in: $0.position.file) == .ties || isOnPage($0.position)
    }) {
      (conformance, first) = (nil, first ?? tied.position)
    }
    return first
  }

  /// Withdraws violations; a property with none left becomes not observable, with `need` as the missing evidence.
  mutating func withdraw(
    forWantOf need: String = "the order of the events", where isInDoubt: (Violation) -> Bool
  ) {
    let before = violations
    violations.removeAll(where: isInDoubt)
    for i in properties.indices where properties[i].status == .violated {
      let kind = properties[i].kind
      let (kept, all) = (violations.count { $0.kind == kind }, before.count { $0.kind == kind })
      guard kept < all else { continue }
      properties[i].violationCount = kept
      guard kept == 0 else { continue }
      properties[i] = PropertyResult(
        kind: kind, status: .notObservable, facts: 0, violationCount: 0, missing: [need])
    }
  }
}
