import TraceEvents
import TraceIO

/// Reads the steps that a line's fields show: messages, appends and truncations, and the values that a rule has no slot for.
///
/// The first line of a shape decides what is read from all its lines, so that the lines of other shapes are not parsed.
struct FieldSteps {
  /// What the first line of a shape has shown.
  private struct Plan {
    let wording: LineWording
    var readsMessages = false
    var stepOnLog: LinePattern.Kind?
  }

  private let style: LogStyle
  private let parser: RecordParser
  /// Nil for a shape without an object or a record.
  private var plans = DigestTable<Plan?>()
  private var statedWordings: [MessageShape: LineWording] = [:]

  init(style: LogStyle, _ lexicon: Lexicon) {
    self.style = style
    parser = RecordParser(lexicon)
  }

  private func record(of line: GuessedLine) -> PrintedRecord {
    line.record ?? parser.record(in: PrintedValue(line.message[...]))
  }

  /// The step that only the fields show.
  ///
  /// - Parameters:
  ///   - rule: what the line's wording gives.
  ///   - stated: the kinds of line that the user has taken from the guess.
  mutating func step(in line: GuessedLine, after rule: LineRule?, except stated: Set<LinePattern.Kind>)
    -> RuleMatch?
  {
    guard let plan = plans[line.shape.digest] ?? learnPlan(of: line, after: rule) else { return nil }
    if plan.readsMessages {
      let message = PrintedCall(record(of: line), line, plan.wording, style).match
      let isStated = stated.contains { $0.messageType != nil && $0.messageType == message?.messageType }
      return isStated ? nil : message
    }
    guard let kind = plan.stepOnLog, !stated.contains(kind) else { return nil }
    return step(kind, in: line, plan.wording)
  }

  private mutating func learnPlan(of line: GuessedLine, after rule: LineRule?) -> Plan? {
    if plans.count == RuleBook.shapeCountMaximum { plans.removeAll() }
    let mayHaveObject = line.record != nil || line.message.contains { $0.isOpeningBracket }
    guard mayHaveObject, case let record = record(of: line), line.record != nil || record.objects.count > 1
    else {
      plans.insert(nil, for: line.shape.digest)
      return nil
    }
    var plan = Plan(wording: LineWording(line, record, style))
    plan.readsMessages = PrintedCall(record, line, plan.wording, style).match != nil
    if let kind = plan.wording.stepOnLog, Self.leavesToFields(kind, rule, isRecord: line.record != nil) {
      plan.stepOnLog = kind
    }
    plans.insert(plan, for: line.shape.digest)
    return plan
  }

  /// Whether the rule of a line's wording leaves a step on the log to be read from the fields.
  private static func leavesToFields(_ kind: LinePattern.Kind, _ rule: LineRule?, isRecord: Bool) -> Bool {
    let name = rule?.events.first?.name
    if name == kind.event?.name { return !isRecord && kind != .commit }
    let isCommitOfCommand = kind == .commit && name == .applied
    if isCommitOfCommand { return false }
    let readsOtherStep = rule?.onlyObserves == false && name?.hasMessage != true
    return !readsOtherStep || kind == .append
  }

  /// In a sentence, only an entry in brackets counts, because a field beside it may be about anything.
  private func step(_ kind: LinePattern.Kind, in line: GuessedLine, _ wording: LineWording) -> RuleMatch? {
    let record = record(of: line)
    let entry = record.fields.filter { $0.meaning == .index && $0.object > 0 }.sole?.object
    let isRecord = line.record != nil
    let hasEntry = entry != nil && (kind == .apply || kind == .append)
    guard isRecord || hasEntry else { return nil }
    var values = isRecord ? FieldValues(record) : FieldValues(record, from: entry ?? 0)
    var match = RuleMatch(
      rule: LineRule(slots: [], events: kind.event.asList, isFromFields: true), values: [])
    match.supplyOwner(from: line, wording)
    if !isRecord, values.has(.command), !values.has(.server) {
      match.supply(.event(.term), values.number(.entryTerm, .term))
    }
    match.fill(kind, from: &values, isRecord: isRecord)
    if kind == .truncate { match.details.isIndexOpen = !values.isStated(.index) && !values.has(.sender) }
    let showsEntry = isRecord || match[.event(.payload)] != nil || match[.event(.term)] != nil
    return match.missingSlot(for: kind) == nil && showsEntry ? match : nil
  }

  /// A rule's match with the further values of its record.
  func complete(_ base: RuleMatch, of line: GuessedLine) -> RuleMatch {
    guard let record = line.record, let name = base.rule.events.first?.name, !name.hasMessage else {
      return base
    }
    var values = FieldValues(record)
    var match = base
    let kind: LinePattern.Kind? =
      switch name {
      case .applied: .apply
      case .committed: .commit
      default: nil
      }
    match.fill(kind, from: &values, isRecord: true)
    return match
  }

  /// A pattern's match with the values that it has no slot for.
  mutating func complete(_ base: RuleMatch, of line: GuessedLine, as pattern: LinePattern) -> RuleMatch {
    let record = record(of: line)
    var values = FieldValues(record, stated: base.details.stated)
    var match = base
    guard let type = pattern.kind.messageType else {
      // In a sentence, a term or a command that the pattern leaves out may be anything.
      if line.record == nil, record.objects.count == 1, base.missingSlot(for: pattern.kind) == nil {
        values = FieldValues(PrintedRecord(line: record.line), stated: base.details.stated)
      }
      match.fill(pattern.kind, from: &values, isRecord: line.record != nil || pattern.kind == .append)
      return match
    }
    if statedWordings.count == RuleBook.shapeCountMaximum { statedWordings.removeAll() }
    let wording = statedWordings[line.shape] ?? LineWording(line, record, style)
    statedWordings[line.shape] = wording
    match = PrintedCall(record, line, wording, style).match(type, &values, server: base[.event(.server)])
    match.rule.isPart = true
    return match
  }
}

extension RuleMatch {
  var messageType: MessageType? { rule.constant(.message(.type)).map { MessageType.allCases[Int($0)] } }

  mutating func supplyOwner(from line: GuessedLine, _ wording: LineWording) {
    supply(.event(.server), wording.server.flatMap { line.pieces[$0].value })
    supply(.event(.group), wording.group.flatMap { line.pieces[$0].value })
  }

  /// The slot for which the match has no value, although a step of its kind needs one.
  func missingSlot(for kind: LinePattern.Kind) -> String? {
    switch kind {
    case .vote: self[.event(.candidate)] == nil ? "peer" : nil
    case .append: self[.event(.index)] == nil && details.entries?.isEmpty != false ? "index" : nil
    case .truncate, .commit, .apply: self[.event(.index)] == nil ? "index" : nil
    case .term: self[.ownTerm] == nil ? "term" : nil
    case .voteRequest, .voteReply, .appendRequest, .appendReply: self[.message(.term)] == nil ? "term" : nil
    default: nil
    }
  }

  /// Supplies the values of a step that the match lacks; without a kind, only the state of the log.
  fileprivate mutating func fill(_ kind: LinePattern.Kind?, from values: inout FieldValues, isRecord: Bool) {
    defer { details.fields = values.used }
    switch kind {
    case .vote?:
      supply(.event(.candidate), values.server(.candidate, .vote, .receiver, .peer, .sender))
      supply(.event(.term), values.number(.messageTerm, .term))
    case .append?, .apply?:
      supply(.event(.index), kind == .apply ? values.number(.index, .appliedIndex) : values.number(.index))
      supply(.event(.term), values.number(.entryTerm))
      supply(.event(.payload), values.command())
      if kind == .append, self[.event(.payload)] == nil { details.entries = values.entries() }
      if kind == .append, self[.event(.index)] == nil, details.entries == nil {
        supply(.event(.index), values.number(.lastIndex))
      }
    case .truncate?:
      let kept = values.has(.index) ? nil : values.first([.lastIndex], \.number)
      supply(.event(.index), values.number(.index, .sender) ?? kept.map { String($0 + 1) })
    case .commit?:
      supply(.event(.index), values.number(.commitIndex, .index, .receiver))
      supply(.event(.term), values.number(.entryTerm))
    case .crash?, .any?, nil: break
    default: supply(.ownTerm, values.number(.term))
    }
    let isOnLog = kind.map { [.append, .truncate, .commit, .apply].contains($0) } ?? false
    if isOnLog, isRecord, self[.ownTerm] == nil, let term = values.number(.term) {
      details.nearTerm = term
      rule.slots.append(.mention(.term))
      self.values.append(term)
    }
    fillLogState(from: &values)
  }

  /// The end of a log beside a vote or a message may be another server's, and beside an append that of before.
  private mutating func fillLogState(from values: inout FieldValues) {
    let name = rule.events.first?.name
    guard name != .crash, name != .logTruncated else { return }
    if name != .entriesAppended { details.logLength = values.first([.logLength], \.number) }
    let isAboutOthers = Self.mayShowOtherLog(name, values)
    let isStateWithoutTerm = name == .observed && self[.ownTerm] == nil
    let hasOwnCommitIndex = !isAboutOthers || name == .voteGranted
    if name != .committed, !isStateWithoutTerm, hasOwnCommitIndex {
      supply(.state(.commitIndex, .after), values.number(.commitIndex))
    }
    guard !isAboutOthers, name != .entriesAppended, let last = values.number(.lastIndex) else { return }
    supply(.state(.lastLogIndex, .after), last)
    supply(.state(.lastLogTerm, .after), values.number(.lastTerm))
  }

  /// Whether the event or the fields of a line involve another server.
  private static func mayShowOtherLog(_ name: EventName?, _ values: FieldValues) -> Bool {
    if values.has(.prevIndex) { return true }
    switch name {
    case .voteGranted?, .preVoteGranted?, .leaderObserved?: return true
    // Their `from` is an earlier commit index or role.
    case .committed?, .roleChanged?: return false
    case .observed?:
      return values.has(.sender) || values.has(.candidate) || values.has(.peer) || values.has(.receiver)
    default: return values.has(.sender)
    }
  }
}
