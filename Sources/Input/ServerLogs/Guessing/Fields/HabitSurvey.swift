import TraceEvents

/// Follows the steps of a sample, and finds the readings of `RecordHabits` that they contradict or confirm.
struct HabitSurvey {
  private struct Server {
    var term = 0
    /// The index of a truncation, until the next step.
    var truncation: Int?
    var openRequests: [MessageType] = []
  }

  private struct Entry: Hashable {
    let event: EventName
    let index: String?
    let term: String
  }

  private struct Call: Hashable {
    let isForEntries: Bool
    let term: String?
    let ends: [String]
  }

  private var servers: [String: Server] = [:]
  private var calls: Set<Call> = []
  /// For each reply that fits only one direction of a request, whether that is the request's own.
  private var keepsDirection: Set<Bool> = []
  private var types: Set<MessageType> = []
  /// The servers that have shown each entry with a term beside it.
  private var holders: [Entry: Set<String>] = [:]
  /// The entries whose term is below one that their server had shown.
  private var older: [Entry] = []
  private var truncationShifts: [Int] = []
  private var lengths: [Int] = []
  private var commitsBeyondLength = false
  private var replies: [MessageType: Bool] = [:]
  private var serversOfGroups: [String: Set<String>] = [:]
  private(set) var namesServers = false

  mutating func beginCluster() { servers = [:] }

  mutating func add(_ step: RuleMatch, of name: String) {
    guard let event = step.rule.events.first?.name else { return }
    var server = servers[name] ?? Server()
    defer { servers[name] = server }
    if step[.event(.server)] ?? step.impliedServer != nil { namesServers = true }
    if let group = step[.event(.group)] { serversOfGroups[group, default: []].insert(name) }
    noteTerm(of: step, event, name, &server)
    noteLog(of: step, event, &server)
    guard step.rule.isFromFields, let type = step.messageType else { return }
    types.insert(type)
    noteDirection(of: step, type)
    if type.isRequest, event == .messageReceived {
      server.openRequests.append(
        type == .appendEntriesRequest ? .appendEntriesResponse : .requestVoteResponse)
    } else if step.isAnonymousReply, event == .messageSent {
      let request = server.openRequests.lastIndex(of: type)
      replies[type] = replies[type] != false && request != nil
      if let request { server.openRequests.remove(at: request) }
    }
  }

  private mutating func noteDirection(of step: RuleMatch, _ type: MessageType) {
    guard let sender = step[.message(.from)], let receiver = step[.message(.to)] else { return }
    func call(_ ends: String...) -> Call {
      Call(
        isForEntries: [.appendEntriesRequest, .appendEntriesResponse].contains(type),
        term: step[.message(.term)], ends: ends)
    }
    if type.isRequest {
      calls.insert(call(sender, receiver))
    } else if !step.details.hasDirection {
      let followsRequest = calls.contains(call(sender, receiver))
      if followsRequest != calls.contains(call(receiver, sender)) { keepsDirection.insert(followsRequest) }
    }
  }

  private mutating func noteTerm(
    of step: RuleMatch, _ event: EventName, _ name: String, _ server: inout Server
  ) {
    guard let near = step.details.nearTerm else {
      let shown = (step[.ownTerm] ?? step[.event(.term)]).flatMap { Int($0) }
      return server.term = event == .start ? shown ?? 0 : max(server.term, shown ?? 0)
    }
    let entry = Entry(event: event, index: step[.event(.index)], term: near)
    holders[entry, default: []].insert(name)
    if Int(near) ?? .max < server.term { older.append(entry) }
  }

  private mutating func noteLog(of step: RuleMatch, _ event: EventName, _ server: inout Server) {
    let index = step[.event(.index)].flatMap { Int($0) }
    if event == .entriesAppended, let truncation = server.truncation, let index {
      truncationShifts.append(index - truncation)
    }
    server.truncation = event == .logTruncated ? index : nil
    guard let length = step.details.logLength else { return }
    lengths.append(length)
    let commit = event == .committed ? index : step[.state(.commitIndex, .after)].flatMap { Int($0) }
    if commit ?? 0 > length { commitsBeyondLength = true }
  }

  /// A server's term never falls, so a lower one is the entry's if other servers show the same.
  var termOwners: [EventName: RecordHabits.TermOwner] {
    Dictionary(
      uniqueKeysWithValues: Set(holders.keys.map(\.event)).map { event in
        let lower = older.filter { $0.event == event }
        let confirmed = lower.count { holders[$0, default: []].count > 1 }
        return (
          event, lower.isEmpty ? .server : confirmed > 1 && confirmed * 2 >= lower.count ? .entry : .unknown
        )
      })
  }

  /// The append after a truncation begins at the first index that was removed.
  var truncationShift: Int? { Set(truncationShifts).sole.flatMap { 0...1 ~= $0 ? $0 : nil } }

  var repliesKeepDirection: Bool { keepsDirection == [true] }
  var hidesPreVoteReplies: Bool { types.contains(.preVoteRequest) && !types.contains(.preVoteResponse) }
  var isLengthLastIndex: Bool { lengths.contains(0) && !commitsBeyondLength }
  var handlersReplies: Set<MessageType> { Set(replies.filter(\.value).keys) }
  var hasOwnSeeds: Bool {
    serversOfGroups.count > 1 && serversOfGroups.values.allSatisfy { $0.count == 1 }
      && Set(serversOfGroups.values).count == serversOfGroups.count
  }
}
