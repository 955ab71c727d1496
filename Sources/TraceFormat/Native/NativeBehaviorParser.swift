/// Parses the directives `behavior` and `state`.
///
/// After the events of a model, each group has one `behavior`, and then one `state` per state.
/// `Documentation/trace-format.schema.json` lists their keys. These need an explanation:
///
/// - `isCutOff`: the input may end before the failing state. `droppedStates`: the number of early states that were not kept.
/// - `conjunct`: the part of the property that fails. `failingAction`: the action that raises an assertion or an error.
/// - `qualifier`: the module that the names of all variables omit.
/// - `unreadMembership`, `unreadFrom`: a variable that could hold a configuration, and the state from which quorums prove nothing.
/// - `stutters`, `loopsTo`: the last state repeats forever, or `action` leads back to that state.
/// - `origin`: `printed`, or `rerun`, `excerpt` or `shortened` after `minimize`.
/// - `usedVariables`, `missingParts`: the variable for each part of Raft's state, and the parts without one.
/// - `hasFixedMembers`: all servers are members throughout. `globalTerm`: the term, if all servers share one.
/// - `followsGap`: the input omitted the previous state.
/// - `differences`: the changed leaves, as `Documentation/report.schema.json` describes them.
struct NativeBehaviorParser {
  private let file: FileID
  private var values: NativeEventParser
  private var events: NativeEventParser
  private(set) var recorder: BehaviorRecorder
  /// The group of the latest behavior, to which the following states belong.
  private var group: GroupID?

  init(symbols: TraceSymbols, file: FileID) {
    self.file = file
    values = NativeEventParser(symbols: symbols, file: file)
    events = values
    recorder = BehaviorRecorder(symbols)
  }

  /// Returns false for any other line.
  ///
  /// - Throws: an error without file and line.
  mutating func read(_ line: Span<UInt8>, number: Int) throws(ReadingError) -> Bool {
    values.scanner = NativeScanner()
    switch NativeTraceReader.text(of: "directive", line) {
    case "behavior": try readBehavior(line)
    case "state":
      let state = try state(line, number: number)
      guard let group, state.number > recorder.behaviors[group]?.states.last?.number ?? -1 else {
        throw NativeScanner.malformed(
          "state \(state.number)", expected: "states in increasing order, after their \"behavior\"")
      }
      recorder.keep(state, in: group)
    default: return false
    }
    return true
  }

  private mutating func readBehavior(_ line: Span<UInt8>) throws(ReadingError) {
    var behavior = CheckedBehavior()
    var group = TraceSymbols.defaultGroup
    var loop: Int? = nil
    var action: BehaviorState.Action? = nil
    var failure = CheckedBehavior.Failure(.error)
    var unread = CheckedBehavior.UnreadMembership(variable: "", state: 0)
    var seen: KeySet<BehaviorKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.behaviorKeys, seen: &seen, line) {
      switch key {
      case .directive: try values.scanner.skipValue(line)
      case .group: group = try values.group(line)
      case .checker: behavior.checker = try text(line)
      case .failure: failure.kind = try values.scanner.word(of: Self.failures, line)
      case .property: failure.name = try text(line)
      case .message: failure.message = try text(line)
      case .conjunct: failure.conjunct = try conjunct(line)
      case .failingAction: failure.action = try self.action(line)
      case .isCutOff: behavior.isCutOff = try values.scanner.boolean(line)
      case .qualifier: behavior.qualifier = try text(line)
      case .unreadMembership: unread.variable = try text(line)
      case .unreadFrom: unread.state = try count(line)
      case .stutters: behavior.ending = try values.scanner.boolean(line) ? .stuttering : .finite
      case .loopsTo: loop = try count(line)
      case .action: action = try self.action(line)
      case .origin: behavior.origin = try values.scanner.word(of: Self.origins, line)
      case .droppedStates: behavior.droppedStates = try count(line)
      case .usedVariables:
        try values.scanner.enterObject(line)
        while let part = try values.scanner.nextName(line) {
          behavior.usedVariables[part.text(in: line)] = try text(line)
        }
      case .unusedVariables: behavior.unusedVariables = try texts(line)
      case .missingParts: behavior.missingParts = try texts(line)
      case .mappingDraft: behavior.mappingDraft = try text(line)
      case .hasFixedMembers: behavior.hasFixedMembers = try values.scanner.boolean(line)
      }
    }
    try values.scanner.end(line)
    if seen.contains(.failure) { behavior.failure = failure }
    if seen.contains(.unreadMembership) { behavior.unreadMembership = unread }
    if let loop { behavior.ending = .loop(toState: loop, action) }
    recorder.begin(group)
    recorder.behaviors[group] = behavior
    self.group = group
  }

  private mutating func conjunct(_ line: Span<UInt8>) throws(ReadingError) -> FailingConjunct {
    var conjunct = FailingConjunct()
    var seen: KeySet<ConjunctKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.conjunctKeys, seen: &seen, line) {
      switch key {
      case .text: conjunct.text = try text(line)
      case .holds: conjunct.holds = try values.scanner.boolean(line)
      case .definition: conjunct.definition = try action(line)
      case .bindings: conjunct.bindings = try expressions(line)
      case .operands: conjunct.operands = try expressions(line)
      }
    }
    try Self.require(.text, in: seen, of: "a conjunct")
    return conjunct
  }

  private mutating func expressions(_ line: Span<UInt8>) throws(ReadingError) -> [FailingConjunct.Value] {
    var found: [FailingConjunct.Value] = []
    try values.scanner.enterObject(line)
    while let name = try values.scanner.nextName(line) {
      found.append(FailingConjunct.Value(SecretMask.masked(name.text(in: line)), try text(line)))
    }
    return found
  }

  private mutating func state(_ line: Span<UInt8>, number: Int) throws(ReadingError) -> BehaviorState {
    var state = BehaviorState(number: 0, position: SourcePosition(file: file, line: UInt32(clamping: number)))
    var seen: KeySet<StateKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.stateKeys, seen: &seen, line) {
      switch key {
      case .directive: try values.scanner.skipValue(line)
      case .number: state.number = try count(line)
      case .at: state.position = try values.position(line)
      case .action: state.action = try action(line)
      case .globalTerm: state.globalTerm = try values.scanner.term(line)
      case .changedVariables: state.changedVariables = try texts(line)
      case .followsGap: state.followsGap = try values.scanner.boolean(line)
      case .differences:
        try values.scanner.enterArray(line)
        while try values.scanner.nextElement(line) { state.differences.append(try difference(line)) }
      case .servers:
        try values.scanner.enterArray(line)
        while try values.scanner.nextElement(line) { state.servers.append(try server(line)) }
      case .events:
        try values.scanner.enterArray(line)
        while try values.scanner.nextElement(line) {
          let start = values.scanner.position
          try values.scanner.skipValue(line)
          state.events.append(
            try events.event(line.extracting(start..<values.scanner.position), number: number))
        }
      }
    }
    try values.scanner.end(line)
    try Self.require(.number, in: seen, of: "a state")
    guard Set(state.servers.map(\.id)).count == state.servers.count else {
      throw NativeScanner.malformed("a server twice in one state", expected: "each server once")
    }
    return state
  }

  private mutating func server(_ line: Span<UInt8>) throws(ReadingError) -> BehaviorState.Server {
    var server = BehaviorState.Server(ServerID(0), Observation())
    var seen: KeySet<StateServerKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.serverKeys, seen: &seen, line) {
      switch key {
      case .server: server.id = try values.server(line)
      case .after:
        try values.readObservation(.after, line)
        server.observation = values.draft.observation
        if let log = values.shownLog, server.log == nil { server.log = log.entries }
        values.shownLog = nil
      case .entries: server.log = try values.entries(line)
      case .volatile: server.volatile = try values.volatileState(line)
      }
    }
    try Self.require(.server, in: seen, of: "a state's server")
    return server
  }

  private mutating func difference(_ line: Span<UInt8>) throws(ReadingError) -> StateDifference {
    var difference = StateDifference(.value, at: [])
    var seen: KeySet<DifferenceKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.differenceKeys, seen: &seen, line) {
      switch key {
      case .kind: difference.kind = try values.scanner.word(of: Self.differenceKinds, line)
      case .path: difference.path = try texts(line)
      case .key: difference.key = try text(line)
      case .old: difference.old = try text(line)
      case .new: difference.new = try text(line)
      case .part: difference.part = try text(line)
      }
    }
    try Self.require(.path, in: seen, of: "a difference")
    return difference
  }

  private mutating func action(_ line: Span<UInt8>) throws(ReadingError) -> BehaviorState.Action {
    var action = BehaviorState.Action("")
    var seen: KeySet<ActionKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.actionKeys, seen: &seen, line) {
      switch key {
      case .name: action.name = try text(line)
      case .arguments: action.arguments = try texts(line)
      case .module: action.module = try text(line)
      case .line: action.line = try count(line)
      }
    }
    try Self.require(.name, in: seen, of: "an action")
    return action
  }

  private mutating func count(_ line: Span<UInt8>) throws(ReadingError) -> Int {
    Int(UInt32(clamping: try values.scanner.number(line)))
  }

  private mutating func text(_ line: Span<UInt8>) throws(ReadingError) -> String {
    SecretMask.masked(try values.scanner.string(line).text(in: line))
  }

  private mutating func texts(_ line: Span<UInt8>) throws(ReadingError) -> [String] {
    var texts: [String] = []
    try values.scanner.enterArray(line)
    while try values.scanner.nextElement(line) { texts.append(try text(line)) }
    return texts
  }

  private static func require<Key: NativeKey>(_ key: Key, in seen: KeySet<Key>, of object: String)
    throws(ReadingError)
  {
    if !seen.contains(key) {
      throw NativeScanner.malformed("\(object) without \"\(key.name)\"", expected: "this key")
    }
  }

  private static let behaviorKeys = BehaviorKey.vocabulary
  private static let conjunctKeys = ConjunctKey.vocabulary
  private static let stateKeys = StateKey.vocabulary
  private static let serverKeys = StateServerKey.vocabulary
  private static let actionKeys = ActionKey.vocabulary
  private static let differenceKeys = DifferenceKey.vocabulary
  private static let differenceKinds = NativeVocabulary<StateDifference.Kind>(
    "a kind of difference", of: StateDifference.Kind.allCases)
  private static let failures = NativeVocabulary<CheckedBehavior.Failure.Kind>(
    "a failure", of: CheckedBehavior.Failure.Kind.allCases)
  private static let origins = NativeVocabulary<CheckedBehavior.Origin>(
    "an origin", of: CheckedBehavior.Origin.allCases)
}
