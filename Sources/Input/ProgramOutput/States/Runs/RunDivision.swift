import ServerLogs
import TraceEvents
import TraceIO
import TraceReading

/// Gives each printed state to a run, and each run a group of its own.
///
/// A run begins at a record, not at a heading: tests may share a cluster, and a tester may start the servers before it
/// names the test. `RunOpening` says whether a new cluster starts, and a tester's line nearby that it is another test's.
/// Tested by `SeveralTestsTests`.
final class RunDivision {
  /// What the lines since the latest election say about the end of a test, from the weakest to the strongest.
  private enum Sign: Comparable {
    /// The line may also be a remark within a test.
    case remark
    /// A test has ended, or a part of one begins.
    case boundary
    /// A test begins, and no record has followed.
    case test
  }

  /// The records in which a server's next state is sought.
  private static let lookahead = 200

  /// The first run that no tester's line announces, and the first that only a remark does.
  private(set) var unannounced: UnmarkedRun?
  private(set) var remarked: UnmarkedRun?
  /// Whether the only server of the file went back to its first term, which the other files may do too.
  private(set) var mayHideRun = false
  /// Whether the latest records show a server that starts empty again or goes back to an earlier term, before any test has ended.
  private(set) var showsSetback = false
  /// Whether the current run follows another, and no tester's line announces it.
  private(set) var isUnannounced = false
  /// Whether only a remark announces it.
  private(set) var isRemarked = false
  /// The name of the current run's group; empty for a first run without a name.
  private(set) var name = ""

  private let symbols: TraceSymbols
  private var mixing: MixingSurvey
  private var clusters = SuccessiveClusters()
  private var run = PrintedRun(group: nil)
  private var earlier: PrintedRun?
  private var sign: Sign?
  private var heading: String?
  /// Whether the next heading has already named the run.
  private var awaitsHeading = false
  /// The tester's lines since the latest record.
  private var recentBoundaries: Set<TesterOutput.Boundary> = []

  /// - Parameter candidate: finds the server that a printed vote names.
  init(_ symbols: TraceSymbols, candidate: @escaping (PrintedValue) -> String?) {
    self.symbols = symbols
    mixing = MixingSurvey(candidate: candidate)
  }

  /// The runs that may hold the states of another, each with the first line that suggests it.
  var mixedRuns: [GroupID?: Int] { mixing.signs(endingWith: run) }

  /// Nil for a first run without a name.
  var group: GroupID? { run.group }

  /// Whether a line has suggested that the run ends.
  var followsSign: Bool { sign != nil }

  func note(_ boundary: TesterOutput.Boundary, test: String) {
    if boundary.beginsTest, awaitsHeading { return awaitsHeading = false }
    recentBoundaries.insert(boundary)
    sign = max(sign ?? .remark, boundary == .test ? .test : .boundary)
    heading = boundary.beginsTest ? test : nil
  }

  /// Takes in a line without a record.
  func consider(_ line: Span<UInt8>) {
    guard let title = RunHeading(line) else { return }
    sign = max(sign ?? .remark, title.name == nil ? .remark : .boundary)
    // The files of the other servers may lack the first heading.
    if !run.latest.isEmpty || symbols.fileNames.count == 1 { heading = heading ?? title.name }
  }

  /// Begins a run if a record is its first, and says whether it is.
  ///
  /// - Parameter repeatsState: whether the record has the vote or the entries of its server's previous one.
  func begin(at record: StateRecord, line: Int, repeatsState: Bool, ahead: () -> LinesAhead) -> Bool {
    showsSetback = false
    guard let state = PrintedRun.Standing(record) else { return false }
    let member = PrintedRun.Member(record)
    let isStart = record.namesRestart
    guard !run.latest.isEmpty else {
      let opening = heading == nil ? RunOpening(after: run, isAnnounced: true, ahead()) : nil
      nameRun(after: opening, orElse: nil)
      return true
    }
    let isEmpty = run.isEmpty(state, of: member, isStart: isStart)
    let isNewGroup = isEmpty && member.group != nil && run.latest[member] == nil
    let mayBeReset = isEmpty && run.hasProgress && !isNewGroup
    guard sign != nil || mayBeReset else { return false }

    let isAfterSign = !isStart && beginsAfterSign(state, of: member, repeatsState: repeatsState)
    if sign == .test { sign = isStart || run.marksStarts ? .boundary : .test }
    let isAnnounced = sign == .boundary || sign == .test
    let isAnnouncedStart =
      isStart && isAnnounced && !run.isRecovered(state, of: member)
      && (run.hasProgress || run.latest[member] != nil)
    guard isAfterSign || isAnnouncedStart || mayBeReset else { return false }

    let followsEnd = !recentBoundaries.isDisjoint(with: [.result, .progress])
    let followsTest = followsEnd || recentBoundaries.contains(.test)
    let opening = RunOpening(after: run, isAnnounced: isAnnounced, ahead())
    // A test may have only one server, which elects nobody.
    let isShown = opening.isShown || followsTest && isStart && opening.isUnopposed
    let isOnlyServer = run.latest.count == 1 && run.latest[member] != nil
    // The other servers may have kept their state in files of their own.
    let mayHavePeers = isOnlyServer && !(isAnnounced && isEmpty) && symbols.fileNames.count > 1
    guard isAfterSign || isShown && !mayHavePeers else {
      if isOnlyServer, !isStart { mayHideRun = true }
      return false
    }
    let unmarked = UnmarkedRun(line: line, lostTerm: run.highestTerm, losesCommits: run.highestCommit > 0)
    isUnannounced = sign == nil && !opening.hasHeading
    let mayBeWithinTest = sign == .remark || sign != nil && !followsTest && !opening.isUnopposed && isStart
    isRemarked = mayBeWithinTest && !opening.hasHeading && run.hasProgress
    showsSetback = !followsEnd
    if isUnannounced { unannounced = unannounced ?? unmarked }
    if isRemarked { remarked = remarked ?? unmarked }
    mixing.end(run)
    earlier = run
    run = PrintedRun(group: nil)
    nameRun(after: opening, orElse: "from line \(line)")
    return true
  }

  /// Whether a record that marks no start begins a run because of the line before it.
  private func beginsAfterSign(_ state: PrintedRun.Standing, of member: PrintedRun.Member, repeatsState: Bool)
    -> Bool
  {
    guard let sign else { return false }
    if run.marksStarts { return sign == .test && !run.mayContinue(with: state, of: member) }
    let isInFirstTerm = state.term <= 1 && state.commit <= 0 && run.hasProgress
    return (sign == .test || isInFirstTerm) && !repeatsState
  }

  private func nameRun(after opening: RunOpening?, orElse place: String?) {
    awaitsHeading = opening?.hasHeading == true
    if let name = heading ?? opening?.heading ?? place {
      self.name = clusters.begin(name, symbols)
      run.group = clusters.latest
    }
    sign = nil
    heading = nil
  }

  /// Takes in a record, and returns the group of its run.
  func place(_ record: StateRecord, line: Int, ahead: () -> LinesAhead) -> GroupID? {
    guard let state = PrintedRun.Standing(record) else { return run.group }
    let member = PrintedRun.Member(record)
    if !record.namesRestart, isLeftOver(state, of: member, ahead: ahead) {
      if let earlier { mixing.consider(leftOver: state, of: member, from: earlier, in: run, line: line) }
      earlier?.note(state, of: member, isStart: false)
      return earlier?.group
    }
    let before = run.latest[member]
    if let before, state.term < before.term || record.namesRestart && state.term == 0 { showsSetback = true }
    if !recentBoundaries.isEmpty { recentBoundaries = [] }
    if sign != nil { weakenSign(by: state, after: before) }
    mixing.consider(state, of: member, isStart: record.namesRestart, in: run, line: line)
    run.note(state, of: member, isStart: record.namesRestart)
    return run.group
  }

  /// A line says nothing about the starts that follow after the cluster has moved on.
  private func weakenSign(by state: PrintedRun.Standing, after before: PrintedRun.Standing?) {
    let isElection = state.role == .leader && before?.role != .leader
    let isCommit = state.commit > run.highestCommit
    if isElection || sign == .remark && (isCommit || !run.marksStarts) {
      sign = nil
      heading = nil
    } else if isCommit {
      sign = .remark
    }
  }

  /// Whether a server of the previous run is still printing.
  private func isLeftOver(_ state: PrintedRun.Standing, of member: PrintedRun.Member, ahead: () -> LinesAhead)
    -> Bool
  {
    guard let earlier, state.term > 0, earlier.mayContinue(with: state, of: member) else { return false }
    if run.marksStarts, run.latest[member] == nil { return true }
    let old = earlier.latest[member]
    guard state.log == old?.log, state.commit == old?.commit, run.isLeap(to: state, of: member) else {
      return false
    }
    // The server's successor shows that it has not made the leap.
    var lines = ahead()
    for _ in 0..<Self.lookahead {
      guard case .state(let next, let other, let isStart)? = lines.next() else { break }
      guard other == member else { continue }
      if isStart { break }
      if next.goesBack(from: state) { return true }
      if next.log != state.log { return false }
    }
    return run.marksStarts && state.term - 1 > run.highestTerm
  }
}
