/// Objects to the findings that rest on an order which is in doubt.
extension Ruling {

  /// The properties whose violations compare what servers state, in whatever order they state it.
  private static let orderIndependent: Set<PropertyKind?> = [
    .electionSafety, .stateMachineSafety, .stateHashAgrees,
  ]

  /// Two commits that do not state their own entries have a longer proof.
  private static func restsOnOrder(_ violation: Finding) -> Bool {
    !orderIndependent.contains(violation.property)
      || violation.property == .stateMachineSafety && violation.witnesses.count > 2
  }

  /// Also withholds a `conforms` that would rest on unread lines.
  mutating func object(by doubts: InputDoubts, _ lifetimes: ClusterLifetimes) {
    frame.orderDoubts = doubts.places
    frame.separateScopes = doubts.separateScopes
    if symbols.firstUnorderedFile != nil { frame.conformance?.deviations = [] }
    if let file = symbols.firstUnorderedFile, hasProof {
      leaveOpen(.ownOrder) { Self.restsOnOrder($0) }
      objectToReplay()
      frame.reservation = .unknownOrder(file: file)
    } else if let place = objectToDisorder(lifetimes).map(symbols.located) {
      frame.reservation = .timeGoesBack(file: symbols.path(of: place.file), line: Int(place.line))
    } else if frame.reservation == nil, !hasProof, let place = doubtedWipe(among: lifetimes) {
      frame.reservation = .doubtedWipe(file: symbols.path(of: place.file), line: Int(place.line))
    } else if frame.reservation == nil, let first = doubts.unread.min(by: { $0.file < $1.file }) {
      let count = doubts.unread.reduce(0) { $0 + $1.lines.count }
      frame.reservation = .unreadElectionLines(count: count, file: first.file, first: first.lines)
    } else if frame.reservation == nil, let reason = frame.recording.unrecorded {
      frame.reservation = .unrecorded(reason)
    }
  }

  private mutating func objectToReplay() {
    leaveOpen(.ownOrder, for: \.isRefutation)
    frame.conformance = nil
  }

  /// Objects to the findings that rely on a doubtful order of lines, and returns the first position that caused this.
  private mutating func objectToDisorder(_ lifetimes: ClusterLifetimes) -> SourcePosition? {
    let step = objectAcrossSteps()
    let place = objectToDivision(into: lifetimes)
    return step ?? place
  }

  /// Lifetimes are told apart by the order of each server's lines, so a doubt about any log affects every finding.
  private mutating func objectToDivision(into lifetimes: ClusterLifetimes) -> SourcePosition? {
    let affected = standing.filter { lifetimes.dependsOnOrder($0.group) }
    let cited = affected.filter { !$0.isRefutation }.flatMap(\.witnesses)
    let lines = cited.map(\.position) + affected.filter(\.isRefutation).map(\.position)
    let disorder = frame.orderDoubts.first { $0.cause != .filesNotAdjacent }
    guard !lines.isEmpty, let place = disorder?.position ?? lines.first(where: isOnPage) else { return nil }
    leaveOpen(.ownOrder, coversSort: true) { lifetimes.dependsOnOrder($0.group) }
    frame.groupsViolatingInOrder = Set(affected.map(\.group))
    return place
  }

  /// The first line of a part that is in no known order with the rest of its log, and has a start that is taken for a wipe.
  ///
  /// That start may be the server's first. It then kept its state, and the new lifetime hides what the others lost.
  private func doubtedWipe(among lifetimes: ClusterLifetimes) -> SourcePosition? {
    let starts = lifetimes.later.filter { $0.origin == .wipe }.flatMap(\.beginnings)
    let place = frame.orderDoubts.first { place in
      place.cause == .progressGoesBack && starts.contains { $0.position.file == place.position.file }
    }
    return place.map { symbols.located($0.position) }
  }

  /// The pages of an export that could not be joined may divide the lines of one instant at random.
  private func isOnPage(_ position: SourcePosition) -> Bool {
    let isInExport = symbols.entryLocator(ofFile: symbols.path(of: position.file)) != nil
    return isInExport && !frame.serversInSeveralFiles.isEmpty
  }

  /// Objects to the findings that compare lines across a step, and returns the first such step.
  ///
  /// A step is a line at which a server's timestamps go back. A violation that depends on order is void if its witnesses span a
  /// step or contain a tie. The replay's whole result is void if it rejects an event in a file with any doubt about order.
  private mutating func objectAcrossSteps() -> SourcePosition? {
    guard hasProof else { return nil }
    let symbols = symbols
    let order = frame.lineOrder
    let orderDoubts = frame.orderDoubts
    let steps = orderDoubts.filter { $0.cause == .timeGoesBack }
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
    func isInDoubt(_ violation: Finding) -> Bool {
      guard !violation.isRefutation, Self.restsOnOrder(violation) else { return false }
      let doubt = step(within: violation.witnesses) ?? tie(within: violation.witnesses)
      first = first ?? doubt
      return doubt != nil
    }
    leaveOpen(.ownOrder, for: isInDoubt)
    // The replay of a complete source carries a server's whole state from line to line.
    let refuted = standing.filter(\.isRefutation).map(\.position)
    let refutedFiles = Set(refuted.map { symbols.path(of: $0.file) })
    let doubt =
      orderDoubts.first { refutedFiles.contains(symbols.path(of: $0.position.file)) }?.position
      ?? refuted.first { symbols.unorderedEvents(in: $0.file) == .ties || isOnPage($0) }
    if doubt != nil { objectToReplay() }
    return first ?? doubt
  }
}
