package import MappingSyntax

/// What to do about one cause: a harmless step that confirms it, and the steps that repair it.
///
/// The texts have the placeholders of a `Cause`. Documentation/Mappings.md describes the keys.
package struct Advice: Sendable {
  /// What must hold for a step to be advised.
  package enum Condition: String, CaseIterable, Sendable {
    /// The other voters can form a quorum.
    case quorumWithoutSubject
    /// The other voters are too few for a quorum, even if all of them run.
    case quorumLost
    /// The subject is a member whose process does not run.
    case subjectNotRunning
    /// The cluster has added the subject as a new member, which has yet to join.
    case subjectWasAdded
    /// An earlier step has backed up every member.
    case dataIsSaved
  }

  package struct Step: Sendable {
    package var text: String
    /// Whether it removes a member or data.
    package var isDestructive = false
    package var conditions: [Condition] = []
    /// The steps of a procedure that is too long for the first screen; `text` then states only its aim.
    package var details: [String] = []

    /// Whether it can discard data, or leads to a procedure that can.
    package var needsBackup: Bool { isDestructive || conditions.contains(.dataIsSaved) }

    package init(text: String, isDestructive: Bool = false) {
      self.text = text
      self.isDestructive = isDestructive
    }
  }

  /// One of the usual causes of an error that has several: how to tell it from the others, and a harmless fix.
  package struct UsualCause: Sendable {
    package let sign: String
    package let fix: String
  }

  /// The page of the system's own documentation.
  package var source: String?
  /// What to back up, and what not to start or wipe; it comes before all else, even if the cause is a guess.
  package var precaution: String?
  package var confirmation: String?
  package var repair: [Step] = []
  package var usualCauses: [UsualCause] = []
}

extension Advice {
  init(_ fields: [String: MappingNode]) throws(MappingError) {
    self.init(source: try fields["source"]?.textOfLine(), confirmation: try fields["confirm"]?.sentence())
    precaution = try fields["first"]?.sentence()
    for node in try fields["repair"]?.list() ?? [] { repair.append(try Step(node)) }
    for (sign, fix) in try fields["usual"]?.pairs() ?? [] {
      usualCauses.append(UsualCause(sign: try sign.textOfLine(), fix: try fix.sentence()))
    }
  }
}

extension Advice.Step {
  fileprivate init(_ node: MappingNode) throws(MappingError) {
    guard node.isMap else {
      self.init(text: try node.sentence())
      return
    }
    let fields = try node.fields(["step", "destructive", "requires", "details"])
    guard let text = try fields["step"]?.sentence() else {
      throw node.error(found: "a step without a text", expected: "the key step")
    }
    self.init(text: text, isDestructive: try fields["destructive"]?.boolean() ?? false)
    for condition in try fields["requires"]?.list() ?? [] { conditions.append(try condition.choice()) }
    for detail in try fields["details"]?.list() ?? [] { details.append(try detail.sentence()) }
    let safeguards: [Advice.Condition] = [.quorumWithoutSubject, .quorumLost, .dataIsSaved]
    if isDestructive, !conditions.contains(where: safeguards.contains) {
      throw node.error(
        found: "a destructive step without a condition on the quorum",
        expected: "requires: quorumWithoutSubject or quorumLost")
    }
  }
}

/// One system's advice, by the name of the cause.
package struct SystemAdvice: Sendable {
  /// The system's own part of a `Backup`.
  package private(set) var backup: String?
  /// What a member stores, if that is not called its data directory.
  package private(set) var data: String?
  package private(set) var entries: [String: Advice] = [:]

  /// Reads the keys `backup`, `data` and `advice` of a mapping or of a program's file.
  package init(_ fields: [String: MappingNode], causes: CauseTable) throws(MappingError) {
    backup = try fields["backup"]?.sentence()
    data = try fields["data"]?.textOfLine()
    for (key, value) in try fields["advice"]?.pairs() ?? [] {
      let name = try key.text()
      guard causes[name]?.isProblem == true else {
        throw key.error(found: "\"\(name)\"", expected: "the name of a cause, as raft-trace explain lists it")
      }
      let advice = try Advice(value.fields(["source", "first", "confirm", "repair", "usual"]))
      guard advice.confirmation != nil else {
        throw value.error(found: "no first step for \(name)", expected: "a harmless step under confirm")
      }
      entries[name] = advice
    }
  }
}
