package import RaftTraceChecker
import TraceFormat

/// What the verdict leaves out: allowed steps, and evidence that could not be used.
extension InputAccount {
  /// More undecided properties than this are only counted.
  private static let propertyMaximum = 3

  /// The remarks that no screen omits.
  package var exceptions: [String] {
    allowance.asList + unusedVoters.asList + report.assumption.asList + doubts.map(sentence)
      + unusedEvidence.map(sentence)
  }

  /// The first contradiction that was set aside, unless the verdict or its reason says more.
  package var doubts: [Finding] {
    let isExplained = report.findsViolation || report.reservation != nil || report.decisiveDoubt != nil
    return isExplained ? [] : report.doubts.first.asList
  }

  package func sentence(_ doubt: Finding) -> String {
    let places = doubt.doubtedLines(context.symbols).map(location).joined(separator: ", ")
    let sentences = Sentences(symbols: context.symbols)
    let parts = [
      "Possibly, \(doubt.claim(by: sentences)) (\(places)).", doubt.otherDoubts,
      doubt.remedy(in: report.recording),
    ]
    return parts.compactMap(\.self).joined(separator: " ")
  }

  /// Says where `--voters` does not fit the trace.
  private var unusedVoters: String? {
    let symbols = context.symbols
    switch report.recording.voters {
    case nil: return nil
    case _ where symbols.configurations.count > Set(report.recording.configurations.values).count:
      return "--voters is not used where the input shows a configuration."
    case .count(let count)?:
      guard count < report.servers.count, report.groups == 1 else { return nil }
      return
        "The input has \(report.servers.count) servers, so each was counted as a possible voter. Give --voters their names."
    case .names(let names)?:
      let unknown = names.filter { symbols.knownServer($0) == nil }.map {
        "“\(VisibleText.name(Redaction.quotation($0)))”"
      }
      guard !unknown.isEmpty else { return nil }
      return
        "No line names \(Numerals.list(unknown, "or")) of --voters, so a quorum may rest on such a voter."
    }
  }

  private var allowance: String? {
    let parts = report.allowed.map { departure in
      let place = location(departure.first)
      let count = departure.count == 1 ? "once, at" : "\(Numerals.times(departure.count)), first at"
      return "\(Rule.displayName(for: departure.name)) (\(count) \(place))"
    }
    return parts.isEmpty ? nil : "Allowed: \(parts.joined(separator: ", "))."
  }

  /// Only the author of a native trace can change what it records.
  private var isNative: Bool {
    context.inputs.allSatisfy { $0.format == InputFormat.native.name } && context.recording.kind != .model
  }

  package var unusedEvidence: [UnusedEvidence] {
    guard isNative || report.verdict != .violates else { return [] }
    return report.unusedEvidence.filter { unused in
      switch (unused.reason, report.reservation) {
      case (.commandForms, _), (.partialCommands, _): !report.findsViolation
      case _ where report.isGuess: false
      case (.unorderedOperations, .unorderedOperations?): report.verdict == .violates
      // A cluster's logs, the excerpt of a run and a damaged trace cannot show every line.
      case (.undeclaredMessages, _), (.undeclaredOperations, _), (.missingStart, _):
        !context.recording.hasServerLogs && !context.isFromLogs && context.recording.kind != .model
          && report.verdict != .violates
          && context.tally.badLines == context.tally.gaps
      case (.omittedEntries, _), (.omittedFollowers, _): report.damage.isEmpty
      case (.uncountedCopies, _), (.uncountedVotes, _), (.unexplainedEntries, _): report.verdict == .conforms
      case (.stepsAfterGap, _), (.operationsAfterGap, _): report.verdict != .violates
      default: true
      }
    }
  }

  package func sentence(_ unused: UnusedEvidence) -> String {
    let promise = EveryStep(report.recording).condition(using: unused.reason).map(EveryStep.advice)
    let remedy = isNative ? remedyForLoneServer(unused) ?? promise ?? Self.remedy(for: unused.reason) : nil
    return ([omission(unused)] + remedy.asList).joined(separator: " ")
  }

  /// A recorder sees only the servers of its own process, unless they share a file.
  private func remedyForLoneServer(_ unused: UnusedEvidence) -> String? {
    let lacksPeers = [.uncountedVotes, .uncountedCopies].contains(unused.reason) && report.servers.count == 1
    guard lacksPeers, unused.position.caller != nil else { return nil }
    return "No other server has a line; if each is a process, set RAFT_TRACE_FILE."
  }

  private func omission(_ unused: UnusedEvidence) -> String {
    let place = location(unused.position)
    let server = unused.server.map { Sentences(symbols: context.symbols).name($0) }
    let who = server ?? "a server"
    let sign = server.map { "\($0) is in no configuration" } ?? "the membership changes"
    return switch unused.reason {
    case .unknownConfiguration:
      "Quorums were not checked where a configuration is unknown, first \(who)'s at \(place)."
    case .unrecordedChange: "Not all quorums were checked, because \(sign) (\(place))."
    case .unknownChangeIndex:
      "A change of voters was not fully checked, because its entry is unknown (\(place))."
    case .unknownChangeTerm:
      "A change of membership was not checked, because \(who)'s term is unknown (\(place))."
    case .omittedEntries where !report.recording.changes.omitsByHabit:
      "\(who) has an entry that no line appended (\(place)), so its log was not checked just before that line."
    case .omittedEntries:
      "The logs were not followed from line to line, because \(who) has an entry that no line appended (\(place))."
    case .unexplainedEntries:
      "\(who) has an entry that no line appended (\(place)). That is a bug, unless it came with a snapshot."
    case .omittedFollowers:
      "The logs were not followed from line to line, because only leaders append entries (\(place))."
    case .commandForms:
      context.recording.uncomparedCommands.habit.map {
        Sentences(symbols: context.symbols).sentence(ofHabit: $0, location: location)
      } ?? "Some commands were not compared (\(place))."
    case .partialCommands:
      "The parts of commands that are left out or printed as addresses were not compared (\(place))."
    case .undeclaredMessages: "The messages were not replayed in full."
    case .uncountedVotes:
      "The quorums of elections were not checked where votes are missing, first \(who)'s at \(place)."
    case .uncountedCopies:
      "The quorums of commits were not checked where logs are missing, first \(who)'s at \(place)."
    case .missingStart: "\(who)'s messages were not replayed (\(place))."
    case .incompleteMessage: "\(who)'s messages were not replayed from \(place) on."
    case .undeclaredOperations: "The clients' operations were not checked."
    case .unorderedOperations: "The clients' operations were not checked across servers."
    case .stepsAfterGap: "From \(place) on, the steps that may rest on missing lines were not checked."
    case .operationsAfterGap:
      "From \(place) on, the clients' reads were not checked, because a write may be missing."
    }
  }

  private static func remedy(for reason: UnusedEvidence.Reason) -> String? {
    switch reason {
    case .unknownConfiguration: "Record `configuration` at each start and when it changes."
    case .unrecordedChange: "Record `configurationInUse` whenever a server's configuration changes."
    case .unknownChangeIndex: "Record `configurationProposed` with its `index`."
    case .unknownChangeTerm: "Record its state when it becomes leader."
    case .omittedEntries, .omittedFollowers: "Record each server's `entriesAppended`."
    case .unexplainedEntries: "Record each `snapshotInstalled`, before the lines that show its entries."
    case .undeclaredMessages: "Record each request and each response, when it is sent and when it arrives."
    case .missingStart: "Record its `start` as a follower before them."
    case .incompleteMessage: "Record `to` and `term` in each message."
    case .undeclaredOperations: #"If all are recorded, add "coverage":"whole" to the header's dialect."#
    case .uncountedVotes: "Record each server's `voteGranted`."
    case .uncountedCopies: "Record each server's `entriesAppended`, and its log at each start."
    case .unorderedOperations: "Record all servers' operations in one file, in true order."
    case .stepsAfterGap: "Record each server's state and `configuration` after a gap."
    case .operationsAfterGap, .commandForms, .partialCommands: nil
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

  func location(_ position: SourcePosition) -> String {
    let line = context.symbols.located(position)
    return "\(name(context.symbols[line.file])):\(line.line)"
  }
}

extension CheckReport {
  /// Nil unless a violation rests on reading the trace as written, on a printed vote, or on the support that it lacks.
  package var assumption: String? {
    if restsOnPrintedVote { return "This assumes that the first vote was sent before the restart." }
    guard restsOnWriting else {
      return restsOnCount
        ? "This assumes that no change of the voters and no server's last lines are missing." : nil
    }
    return "This assumes that every change of a role, a log or a commit index has its line; "
      + "if not, pass --dialect isComplete=false."
  }
}
