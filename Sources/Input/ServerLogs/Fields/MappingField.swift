import TraceEvents

/// A field that a template's placeholder or a rule's `set:` can fill, named as in the native format.
enum MappingField: Hashable, Sendable {
  case time
  case event(EventField)
  case message(MessageField)
  /// The server's state before or after the event.
  case state(StateField, Observation.Moment)

  enum EventField: String, CaseIterable, Sendable {
    case server, group
    case role, candidate, leader, name, term, index, lastLogIndex, lastLogTerm, payload, termAndVote, count
    case voters, outgoingVoters, learners
    case client, request, action, key, value, outcome, begin, end
    case trouble, peer, duration, detail
  }

  /// The fields of a message, prefixed with `message.`.
  enum MessageField: String, CaseIterable, Sendable {
    case type, from, to, term, lastLogIndex, lastLogTerm, isLeadershipTransfer, voteGranted
    case prevLogIndex, prevLogTerm, count, leaderCommit, success, matchIndex, conflictIndex, conflictTerm
    case lastIncludedIndex, lastIncludedTerm, content, isDone, context, readIndex
  }

  /// The fields of an observation, prefixed with `before.` or `after.`.
  enum StateField: String, CaseIterable, Sendable {
    case currentTerm, votedFor, role, leader, lastLogIndex, lastLogTerm, commitIndex, lastApplied
    case durableIndex, snapshotIndex, stateHash
  }

  /// Looks up a field by name; `after.` is optional unless an event field has the same name (see `meant(for:)`).
  init?(_ name: String) {
    if name == "time" {
      self = .time
    } else if let field = EventField(rawValue: name) {
      self = .event(field)
    } else if let field = StateField(rawValue: name) {
      self = .state(field, .after)
    } else if let field = Self.tail(of: name, after: "message.").flatMap(MessageField.init) {
      self = .message(field)
    } else if let field = Self.tail(of: name, after: "before.").flatMap(StateField.init) {
      self = .state(field, .before)
    } else if let field = Self.tail(of: name, after: "after.").flatMap(StateField.init) {
      self = .state(field, .after)
    } else {
      return nil
    }
  }

  /// Resolves an event field to the state field of the same name if none of `events` has that event field.
  ///
  /// `{role}` is the new role in `roleChanged`, and the server's current role in `observed`.
  func meant(for events: [EventName]) -> MappingField {
    guard case .event(let field) = self, let state = StateField(rawValue: field.rawValue), !events.isEmpty,
      !events.contains(where: { $0.takes(field) })
    else { return self }
    return .state(state, .after)
  }

  /// The qualified name.
  var name: String {
    switch self {
    case .time: "time"
    case .event(let field): field.rawValue
    case .message(let field): "message.\(field.rawValue)"
    case .state(let field, .before): "before.\(field.rawValue)"
    case .state(let field, .after): "after.\(field.rawValue)"
    }
  }

  private static func tail(of name: String, after prefix: String) -> String? {
    name.hasPrefix(prefix) ? String(name.dropFirst(prefix.count)) : nil
  }
}
