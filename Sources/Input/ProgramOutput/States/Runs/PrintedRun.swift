import TraceEvents
import TraceIO

/// What the records of one run have shown, as far as that tells it from the next run.
struct PrintedRun {
  /// A server in one of the program's own Raft groups.
  struct Member: Hashable {
    let server: String?
    let group: String?

    init(server: String?, group: String?) {
      self.server = server
      self.group = group
    }

    init(_ record: StateRecord) {
      server = record.server
      group = record.value(.group)?.text
    }
  }

  /// The parts of a record that are compared.
  struct Standing: Equatable {
    let term: Int
    let role: Role?
    let vote: PrintedValue?
    let log: PrintedValue?
    let commit: Int

    /// Nil for a record that only says that its server is down or starting.
    init?(_ record: StateRecord) {
      guard !record.isDown, let term = record[.term] else { return nil }
      self.term = max(term, 0)
      role = record.role
      vote = record.value(.vote)
      log = record.value(.log) ?? record.value(.lastIndex) ?? record.value(.logLength)
      commit = record[.commitIndex] ?? 0
    }

    /// Whether only a restart could lead from the other state to this one.
    func goesBack(from other: Standing) -> Bool {
      let leavesOffice = term == other.term && other.role == .leader && role != .leader
      return term < other.term || commit < other.commit || leavesOffice
    }
  }

  /// Nil for a first run without a name.
  var group: GroupID?
  private(set) var latest: [Member: Standing] = [:]
  /// The first state, if it is that of a new server.
  private var blank: Standing?
  /// Whether the run began with a marked start.
  private(set) var marksStarts = false
  private(set) var highestTerm = 0
  private(set) var highestCommit = 0
  private var hasLeader = false
  /// Whether the records of its servers alternate, unlike those of files that were joined.
  private(set) var isInterleaved = false
  private var latestMember: Member?

  init(group: GroupID?) { self.group = group }

  /// Whether a restart without state would lose anything.
  var hasProgress: Bool { hasLeader || highestTerm > blank?.term ?? 0 }

  mutating func note(_ state: Standing, of member: Member, isStart: Bool) {
    if latest.isEmpty {
      marksStarts = isStart
      if state.term == 0 || state.term == 1 && isStart { blank = state }
    }
    if !isInterleaved {
      isInterleaved = member != latestMember && latest[member] != nil
      latestMember = member
    }
    latest[member] = state
    highestTerm = max(highestTerm, state.term)
    highestCommit = max(highestCommit, state.commit)
    if state.role == .leader { hasLeader = true }
  }

  /// Whether a server has nothing left of its state in this run, or is new and has none.
  func isEmpty(_ state: Standing, of member: Member, isStart: Bool) -> Bool {
    guard state.term <= 1 else { return false }
    guard let before = latest[member] else { return state.term == 0 || isStart }
    guard isStart else { return state.term < before.term }
    let keepsEntries = blank.map { state.log != $0.log && state.log == before.log } ?? false
    return state.term <= blank?.term ?? 0 && !keepsEntries
  }

  /// Whether a server starts with its log, or with its term and vote; it may have lost the rest.
  func isRecovered(_ state: Standing, of member: Member) -> Bool {
    guard let before = latest[member], !isEmpty(state, of: member, isStart: true) else { return false }
    let keepsTerm = state.term >= before.term
    let keepsLog = state.log == before.log && (keepsTerm || state.log != blank?.log)
    let keepsVote = highestCommit > 0 && state.term == before.term && state.vote == before.vote
    return keepsLog || keepsVote
  }

  /// Whether a running server of this run could take a step to a state.
  func mayContinue(with state: Standing, of member: Member) -> Bool {
    guard let before = latest[member] else { return false }
    return state.term - 1 <= highestTerm && !state.goesBack(from: before)
  }

  /// Whether steps of this run would be missing before a state.
  func isLeap(to state: Standing, of member: Member) -> Bool {
    let before = latest[member]
    let skipsTerm = state.term - (state.role == .candidate ? 1 : 0) > highestTerm
    guard state.role == .leader else { return skipsTerm || state.commit > highestCommit }
    let skipsCampaign = before?.role == .follower
    let skipsAppend = state.log != before?.log && state.commit > highestCommit
    return skipsTerm || skipsCampaign || skipsAppend
  }
}
