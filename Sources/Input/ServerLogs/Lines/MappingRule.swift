import TraceEvents

/// The meaning of one kind of log line.
struct MappingRule: Sendable {
  /// The rule's line in the mapping file, for messages.
  let line: Int?
  /// The templates that keys other than the message must match.
  let keys: [KeyTemplate]
  /// The events that a matching line yields; empty if the rule only marks the line as known.
  let events: [EventRule]
  /// Whether one of them is a start; stored, because computing it would copy the rule for each line.
  let isStart: Bool
  /// The variables that the line clears.
  let forgets: [Int]
  /// The variables that are set after the line's events.
  let keeps: [(variable: Int, source: Setting.Source)]
  /// The conditions under which the rule applies.
  let conditions: [RuleCondition]
  /// Whether the rule applies only to lines with a distinctive process ID (`LoggedProcessID.isDistinctive`).
  let needsLife: Bool
  /// Whether this line and the following ones belong to the next server that a line names.
  let ownerFollows: Bool
  /// Whether a new process may log such a line before its `start` line.
  let mayPrecedeStart: Bool
  /// Whether all servers of the file belong to a new cluster from this line on.
  let beginsCluster: Bool
  /// Whether the line begins a new process, which may be a different server from the previous one.
  let beginsProcess: Bool
  /// Whether the state captured by the line format is the state before the events.
  let showsStateBefore: Bool
  /// A fixed group for the rule's lines.
  let group: String?
  /// The line's part in a member list that spans several lines.
  let membership: MembershipBlocks.Part?
  /// The steps that a process logs without exception if it writes such a line.
  let alwaysLogs: LoggedSteps

  /// Whether the line only ends a process, as a line of any program may.
  var isOnlyAboutEnd: Bool {
    !events.isEmpty
      && (events.allSatisfy { $0.name == .stop || $0.name == .crash }
        || !showsRaft && !isStart && (reportsPanic || reports(.notice(.stopRequested))))
  }

  /// Whether the line shows a step or a state of Raft, which a client of the same program does not log.
  var showsRaft: Bool {
    events.contains {
      switch $0.name {
      case .troubleReported, .start, .stop, .crash, .serverNamed: false
      default: true
      }
    }
  }

  @inline(__always)
  var showsNewProcess: Bool { ownerFollows || beginsProcess || isStart }

  var reportsPanic: Bool { reports(.trouble(.panic)) }

  func reports(_ topic: Diagnostic.Topic) -> Bool {
    events.contains { event in
      event.settings.contains { setting in
        guard setting.field == .event(.trouble), case .constant(let value) = setting.source else {
          return false
        }
        return value == UInt64(topic.rawValue)
      }
    }
  }

  /// Whether a line that matches the templates may still fail the rule.
  var isConditional: Bool {
    needsLife || !conditions.isEmpty || keys.contains { $0.template.isConditional }
  }
}

/// One event that a rule yields, with the values from its `set:`.
struct EventRule: Sendable {
  let name: EventName
  let settings: [Setting]

  /// Whether an assignment from the line belongs to this event.
  func takes(_ field: MappingField) -> Bool {
    switch field {
    case .time, .state: true
    case .event(let field): name.takes(field)
    case .message: name.hasMessage
    }
  }
}

/// A field value that a rule's `set:` supplies instead of a placeholder.
struct Setting: Sendable {
  enum Source: Sendable {
    case constant(UInt64)
    /// A sum of variables; it has no value if a variable is unset or the result is negative.
    case sum([Term], offset: Int)
    /// The logging server.
    case server
  }

  struct Term: Sendable {
    let variable: Int
    let isSubtracted: Bool
  }

  let field: MappingField
  let source: Source
}

/// One template of a rule; it is a class so that each use does not retain all of the template's arrays.
final class MappingPattern: Sendable {
  let template: Template
  let rule: Int
  /// Whether a matching line may still fall through to another rule.
  let isConditional: Bool

  init(template: Template, rule: Int, isConditional: Bool) {
    self.template = template
    self.rule = rule
    self.isConditional = isConditional
  }
}
