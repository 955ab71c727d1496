package import RaftTraceChecker
import TraceFormat

/// What the verdict leaves out: allowed departures, and evidence that could not be used.
extension InputAccount {
  /// More undecided properties than this are only counted.
  private static let propertyMaximum = 3

  /// The remarks that no screen omits.
  package var exceptions: [String] {
    allowance.asList + report.assumption.asList + unusedEvidence.map(sentence)
  }

  private var allowance: String? {
    let parts = report.allowed.map { departure in
      let place = location(departure.first)
      let count = departure.count == 1 ? "once, at" : "\(Numerals.times(departure.count)), first at"
      return "\(departure.name) (\(count) \(place))"
    }
    return parts.isEmpty ? nil : "Allowed: \(parts.joined(separator: ", "))."
  }

  /// Only the author of a native trace can change what it records.
  package var unusedEvidence: [UnusedEvidence] {
    let isNative = context.inputs.allSatisfy { $0.format == InputFormat.native.name }
    guard isNative, !report.isGuess, context.symbols.run.kind != .model else { return [] }
    return report.unusedEvidence.filter { unused in
      switch (unused.reason, report.reservation) {
      case (.unorderedOperations, .unorderedOperations?): report.verdict == .violates
      // A cluster's logs, the excerpt of a run and a damaged trace cannot show every line.
      case (.undeclaredMessages, _), (.undeclaredOperations, _), (.missingStart, _):
        context.symbols.run.kind != .cluster && report.verdict != .violates && context.tally.badLines == 0
      case (.omittedEntries, _), (.omittedFollowers, _): report.damage.isEmpty
      default: true
      }
    }
  }

  package func sentence(_ unused: UnusedEvidence) -> String {
    let place = location(unused.position)
    let server = unused.server.map { Sentences(symbols: context.symbols).name($0) }
    let who = server ?? "a server"
    switch unused.reason {
    case .unknownConfiguration:
      return "Quorums were not checked where a configuration is unknown, first \(who)'s at \(place). "
        + "Record `configuration` at each start and when it changes."
    case .unrecordedChange:
      let sign = server.map { "\($0) is in no configuration" } ?? "the membership changes"
      return "Not all quorums were checked, because \(sign) (\(place)). "
        + "Record `configurationInUse` whenever a server's configuration changes."
    case .unknownChangeIndex:
      return "A change of voters was not fully checked, because its entry is unknown (\(place)). "
        + "Record `configurationProposed` with its `index`."
    case .unknownChangeTerm:
      return "A change of membership was not checked, because \(who)'s term is unknown (\(place)). "
        + "Record its state when it becomes leader."
    case .omittedEntries:
      return
        "The logs were not followed from line to line, because \(who) has an entry that no line appended (\(place)). "
        + "If no line is missing, pass --complete."
    case .omittedFollowers:
      return "The logs were not followed from line to line, because only leaders append entries (\(place)). "
        + "If no line is missing, pass --complete."
    case .undeclaredMessages:
      return "The messages were not replayed. If all are recorded, add "
        + #""coverage":"whole" and "showsMessages":true to the header's dialect."#
    case .missingStart:
      return "\(who)'s messages were not replayed (\(place)). Record its `start` as a follower before them."
    case .incompleteMessage:
      return "\(who)'s messages were not replayed from \(place) on. Record `to` and `term` in each message."
    case .undeclaredOperations:
      return "The clients' operations were not checked. If all are recorded, add "
        + #""coverage":"whole" to the header's dialect."#
    case .unorderedOperations:
      return "The clients' operations were not checked across servers. If all lines are in one order, add "
        + #""isOrdered":true to the header's dialect."#
    }
  }

  /// Why `--strict` fails a check that conforms.
  package var strictFailure: String? {
    guard context.isStrict, report.verdict == .conforms, !report.decidesAll else { return nil }
    let names = report.undecidedProperties.map(\.name)
    let rest = names.count - Self.propertyMaximum
    let listed = Array(names.prefix(Self.propertyMaximum)) + (rest > 0 ? ["\(rest) more (--details)"] : [])
    let properties = "\(Numerals.list(listed, "and")) \(names.count == 1 ? "is" : "are") not observable"
    let reasons =
      (names.isEmpty ? [] : [properties]) + (report.decidesReplay ? [] : ["not every step could be replayed"])
    return "The check fails because of --strict: \(reasons.joined(separator: ", and "))."
  }

  private func location(_ position: SourcePosition) -> String {
    let line = context.symbols.located(position)
    return "\(name(context.symbols[line.file])):\(line.line)"
  }
}

extension CheckReport {
  /// Nil unless a violation rests on reading the trace as written.
  package var assumption: String? {
    guard restsOnWriting else { return nil }
    return "This assumes that every change of a role, a log or a commit index has its line; "
      + "if not, pass --dialect isComplete=false."
  }
}
