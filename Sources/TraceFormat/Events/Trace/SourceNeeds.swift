/// What a source says about each of the `Needs`.
///
/// Formats differ only in these answers. A rule asks for the need on which it depends, and never for the format of a line.
package struct SourceNeeds: Hashable, Sendable {
  /// From the weakest to the strongest.
  package enum Answer: Comparable, Sendable {
    /// The source says that the need may well fail.
    case denied
    case open
    /// It holds unless a line speaks against it, and a report that rests on it says so.
    case suggested
    case granted
  }

  /// The answers with which a format begins; a header stores `ofPrints` as a parameter, and `ofModels` as its kind.
  package enum Defaults: Sendable {
    /// What the native format requires of whoever writes it, and what a reader of a defined format knows.
    case ofRecords
    /// What holds for the prints of a program, whose author has promised nothing about them.
    case ofPrints
    /// What holds for the events that are derived from the variables of a specification.
    case ofModels
  }

  /// The answers of no source at all, which any other source limits.
  package static let unlimited = SourceNeeds(granted: Needs(rawValue: .max), suggested: [])

  // Each set includes the one before it.
  private var granted: Needs
  private var suggested: Needs
  private var allowed = Needs(rawValue: .max)

  package init(_ defaults: Defaults) {
    switch defaults {
    case .ofRecords:
      let exact: Needs = [.wording, .everyField, .exactCommands, .exactMessages, .exactProgress]
      self.init(granted: exact.union([.everyRestart, .ownOrder, .oneRun]), suggested: .regularLines)
    case .ofPrints: self.init(granted: [.wording, .wholeSteps], suggested: .delivery)
    case .ofModels:
      self.init(.ofRecords)
      self[[.plainValues, .noHabits, .firstIndex, .wholeSteps, .wholeStates, .everyVote, .oneCluster]] =
        .granted
      // A specification may take an odd step on purpose, and a model checker stops at the first failure.
      self[[.harm, .fairness]] = .denied
    }
  }

  private init(granted: Needs, suggested: Needs) {
    self.granted = granted
    self.suggested = granted.union(suggested)
  }

  /// The weakest answer to any of some needs.
  package subscript(needs: Needs) -> Answer {
    get {
      if grants(needs) { return .granted }
      if suggests(needs) { return .suggested }
      return denies(needs) ? .denied : .open
    }
    set {
      granted = newValue >= .granted ? granted.union(needs) : granted.subtracting(needs)
      suggested = newValue >= .suggested ? suggested.union(needs) : suggested.subtracting(needs)
      allowed = newValue >= .open ? allowed.union(needs) : allowed.subtracting(needs)
    }
  }

  package func grants(_ needs: Needs) -> Bool { granted.isSuperset(of: needs) }

  /// Whether each of the needs is suggested or granted.
  package func suggests(_ needs: Needs) -> Bool { suggested.isSuperset(of: needs) }

  /// Whether any of the needs is denied.
  package func denies(_ needs: Needs) -> Bool { !allowed.isSuperset(of: needs) }

  /// Keeps the weaker answer to each need, which holds for both sources.
  package mutating func limit(to other: SourceNeeds) {
    granted.formIntersection(other.granted)
    suggested.formIntersection(other.suggested)
    allowed.formIntersection(other.allowed)
  }
}
