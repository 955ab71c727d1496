/// Looks for the evidence that a cluster continued across one server's reset, so that the reset is a lost disk.
///
/// It chooses the epochs of other servers that may have survived, and asks `SurvivorEvidence` about each. A survivor joins the times
/// before and after the reset into one lifetime, so a false one reports the elections of a new cluster as violations.
struct SurvivorSearch {
  let classes: EpochClasses
  let hasAllLogs: Bool

  private var epochs: [ServerEpoch] { classes.epochs }

  /// The line that shows a survivor of an epoch's reset, and the epoch of that line.
  func survivor(of reset: Int) -> (epoch: Int, line: ServerLine)? {
    guard let before = epochs[reset].previous, epochs[reset].reset?.isForced == false else { return nil }
    if let span = epochs[reset].spans.first(where: \.hasRun), let line = span.commitBeyondLog {
      return (reset, ServerLine(epochs[reset].server, span.position(of: line)))
    }
    // A server that configures a cluster without the other has founded its own.
    let later = classes.membership(of: reset)
    for other in candidates(before, reset) {
      if later.isConfiguration, !later.servers.contains(epochs[other].server) { continue }
      if let line = evidence(of: other, before, reset).line { return (other, line) }
    }
    return nil
  }

  /// The survivors whose lines fit both sides of a reset with one offset between the clocks, however large.
  func links(of reset: Int) -> [Survivor] {
    guard let before = epochs[reset].previous else { return [] }
    return candidates(before, reset).compactMap { other in
      evidence(of: other, before, reset).link.map { Survivor(restart: epochs[reset].beginning, line: $0) }
    }
  }

  private func evidence(of other: Int, _ before: Int, _ reset: Int) -> SurvivorEvidence {
    SurvivorEvidence(classes: classes, hasAllLogs: hasAllLogs, other: other, before: before, reset: reset)
  }

  /// The epochs of other servers that are not known to belong to a third lifetime.
  private func candidates(_ before: Int, _ reset: Int) -> [Int] {
    epochs.indices.filter { other in
      guard epochs[other].server != epochs[reset].server else { return false }
      return epochs[other].isLast || classes.areUnited(other, before) || classes.areUnited(other, reset)
    }
  }

  // MARK: - Without evidence

  /// Whether a member is taken to have kept its state, in a trace that shows the blank starts of all its servers.
  func assumesSurvivor(of reset: Int) -> Bool {
    guard let before = epochs[reset].previous, let kind = epochs[reset].reset, !kind.isForced else {
      return false
    }
    let withReset = Set(epochs.filter { $0.previous != nil || $0.reset != nil }.map(\.server))
    let withLines = Set(epochs.map(\.server))
    let hasSeveralLogs = withLines.count > 1
    let earlier = peers(of: before).subtracting(withReset)
    let later = peers(of: reset).subtracting(withReset)

    let countsSilentPeers = hasSeveralLogs && kind != .restored
    let keepsPeer = earlier.intersection(later).contains { countsSilentPeers || withLines.contains($0) }
    if keepsPeer { return true }

    let hasOtherPeers = !earlier.isEmpty && !later.isEmpty && earlier.isDisjoint(with: later)
    let isResetAlone = withReset.count == 1 && !hasOtherPeers
    if isResetAlone, hasSeveralLogs || kind == .lowerTerm { return true }

    let start = epochs[reset].first.position
    return epochs.contains { other in
      let hasEnded = other.last.position.file == start.file && other.last.position < start
      let isNew = later.contains(other.server) && !earlier.contains(other.server)
      return !withReset.contains(other.server) && !hasEnded && !isNew
    }
  }

  private func peers(of epoch: Int) -> Set<ServerID> {
    classes.peers(of: epoch).reduce(Set()) { $0.union(epochs[$1].peers(classes.symbols)) }
  }
}
