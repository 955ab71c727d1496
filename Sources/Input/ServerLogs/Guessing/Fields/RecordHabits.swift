import TraceEvents
import TraceIO
import TraceReading

/// How a program means the fields whose names leave that open, as the samples of its logs show.
struct RecordHabits {
  /// Whose term stands beside an entry.
  enum TermOwner { case server, entry, unknown }

  private var numbering: RecordNumbering
  private var layout: EntryLayout
  private var termOwners: [EventName: TermOwner] = [:]
  /// What to add to the index of a truncation to get the first removed entry; nil if no append has shown it.
  private var truncationShift: Int?
  /// Whether the length of a log is its last index, as it is without a sentinel and without compaction.
  private var isLengthLastIndex = false
  /// The kinds of reply that name no server, and always follow a request that their own server has received.
  private var handlersReplies: Set<MessageType> = []
  /// Whether a caller prints a reply with the ends of its request, as in `S0 -> S1 RequestVote reply {…}`.
  private var repliesKeepDirection = false
  /// Whether only the requests say that they are for a pre-vote.
  private var hidesPreVoteReplies = false
  /// Whether each server has its own value in a field such as `seed`, which then names no group.
  private(set) var hasOwnSeeds = false
  /// Whether some step lists entries or shows a command, so that the applied ones are not needed to compare logs.
  private(set) var showsEntries = false
  private(set) var suggestions: [Lexicon.Statement] = []

  init(_ options: RecordOptions) {
    numbering = RecordNumbering(firstIndex: options.firstIndex)
    layout = EntryLayout(options.lexicon)
  }

  var indexShift: Int { numbering.entryShift }

  /// Whether the records are of several servers, whose field is unknown.
  var lacksServers: Bool { suggestions.contains { $0.meaning == .server } }

  /// Whether an unknown field seems to hold the applied commands.
  var suggestsCommand: Bool { suggestions.contains { $0.meaning == .command } }

  /// Whether the term beside an applied entry is sometimes below its server's, but too rarely to be read as the entry's.
  var mayApplyEntryTerms: Bool { termOwners[.applied] == .unknown }

  mutating func learn(from samples: [LogSample], _ rules: inout RuleBook) {
    var survey = HabitSurvey()
    var applies: [(index: String, record: PrintedRecord)] = []
    for (file, sample) in samples.enumerated() {
      for cluster in sample.clusters {
        survey.beginCluster()
        for line in cluster {
          guard let match = rules.match(line) else { continue }
          if match.rule.events.first?.name == .applied, match[.event(.payload)] == nil,
            let index = match[.event(.index)], let record = line.record
          {
            applies.append((index, record))
          }
          for step in [match] + match.details.sequel {
            survey.add(step, of: step[.event(.server)] ?? step.impliedServer ?? "file \(file)")
            if line.record != nil || step.rule.isFromFields || step.rule.isPart {
              numbering.learn(from: step)
            }
            learnLayout(from: step)
            if step.details.entries?.isEmpty == false || step[.event(.payload)] != nil { showsEntries = true }
          }
        }
      }
    }
    termOwners = survey.termOwners
    truncationShift = survey.truncationShift
    isLengthLastIndex = survey.isLengthLastIndex
    handlersReplies = survey.handlersReplies
    repliesKeepDirection = survey.repliesKeepDirection
    hidesPreVoteReplies = survey.hidesPreVoteReplies
    hasOwnSeeds = survey.hasOwnSeeds
    if samples.count == 1, !samples[0].hasSeveralSources, !survey.namesServers {
      suggestions = StepSuggestion.server(in: samples[0].lines.compactMap(\.record)).asList
    }
    suggestions += StepSuggestion.command(in: applies).asList
  }

  private mutating func learnLayout(from step: RuleMatch) {
    guard let entries = step.details.entries,
      let term = (step[.message(.term)] ?? step.details.nearTerm).flatMap({ Int($0) })
    else { return }
    let first = step[.message(.prevLogIndex)].flatMap { Int($0) }.map { $0 + 1 }
    layout.learn(
      from: entries, EntryLayout.Bounds(term: term, firstIndices: first.map { $0...$0 } ?? .max ... .max))
  }

  /// Makes a match say what the program means, or removes it if that is open.
  func apply(to match: inout RuleMatch?) {
    guard match?.dependsOnHabits == true else { return }
    match = match.flatMap(applied)
  }

  private func applied(to found: RuleMatch) -> RuleMatch? {
    guard let name = found.rule.events.first?.name else { return found }
    var match = found
    if let term = match.details.nearTerm {
      if termOwners[name] == .server { match.supply(.ownTerm, term) }
      if termOwners[name] == .entry, name != .logTruncated { match.supply(.event(.term), term) }
    }
    if let length = match.details.logLength, isLengthLastIndex {
      match.supply(.state(.lastLogIndex, .after), String(length - numbering.lastShift))
    }
    if match.details.isIndexOpen {
      guard let truncationShift, let index = match[.event(.index)].flatMap({ Int($0) }) else { return nil }
      match.supply(.event(.index), String(index + truncationShift), replaces: true)
    }
    guard match.rule.isFromFields, let type = match.messageType else { return match }
    if type == .requestVoteResponse, hidesPreVoteReplies,
      !match.details.fields.contains(where: { $0.meaning == .isPreVote })
    {
      return nil
    }
    if repliesKeepDirection, !type.isRequest, name == .messageSent, !match.details.hasDirection,
      let caller = match[.message(.from)], let handler = match[.message(.to)]
    {
      match.supply(.message(.from), handler, replaces: true)
      match.supply(.message(.to), caller, replaces: true)
      match.rule.events = [EventRule(name: .messageReceived, settings: match.rule.events[0].settings)]
    }
    if name == .messageReceived, type.isRequest, !handlersReplies.isEmpty, match.details.rpc == nil {
      match.details.rpc = OpenRequests.paired
    }
    if name == .messageSent, match.isAnonymousReply, !match.details.hasDirection,
      !handlersReplies.contains(type)
    {
      return nil
    }
    return match
  }

  /// A printed index in the paper's numbering; nil if that is open.
  func index(_ text: String, as field: MappingField, of event: EventName) -> UInt64? {
    guard text.utf8.count < 19, let value = Int(text), let shift = numbering.shift(of: field, in: event)
    else { return nil }
    return UInt64(exactly: value + shift)
  }

  /// The entries of a message or an append; an append lists only those with an index.
  mutating func batch(_ printed: [PrintedEntry], of event: LineEvent, _ symbols: TraceSymbols) -> EntryBatch?
  {
    let previous = event[.message(.prevLogIndex)]
    var entries: [LogEntry] = []
    for (offset, source) in printed.enumerated() {
      let entry = layout.entry(source, symbols)
      let stated = entry.index.flatMap { UInt64(exactly: $0 + numbering.entryShift) }
      guard let index = previous.map({ $0 + UInt64(offset) + 1 }) ?? stated, index > 0,
        entries.last.map({ $0.index.rawValue + 1 == index }) ?? true
      else { return event.name.hasMessage ? EntryBatch(count: printed.count) : nil }
      let term = entry.term.flatMap { $0 > 0 ? Term(UInt64($0)) : nil }
      entries.append(LogEntry(index: LogIndex(index), term: Observed(term), payload: entry.payload))
    }
    return EntryBatch(entries)
  }
}

extension RuleMatch {
  fileprivate var dependsOnHabits: Bool {
    rule.isFromFields || details.nearTerm != nil || details.logLength != nil || details.isIndexOpen
  }

  var isAnonymousReply: Bool {
    messageType?.isRequest == false && self[.message(.from)] == nil && self[.message(.to)] == nil
  }
}
