/// A leader never overwrites or deletes entries in its log.
///
/// Raft §5.3, Figure 3. It is checked for servers that lead the same term before and after the step.
extension TutorialState {
  func checkLeaderAppendOnly(since before: TutorialState) -> Judgement {
    var judgement = Judgement.notConcerned
    for index in 0..<Self.serverCount {
      let old = before.servers[index]
      let new = servers[index]
      guard old.mode == .leader, new.mode == .leader, old.currentTerm == new.currentTerm, old.log != new.log
      else { continue }
      judgement = .held
      if new.log.prefix(old.log.lastIndex) != old.log {
        return .violated(
          "\(Self.name(of: index)) leads term \(new.currentTerm) and its log goes from \(old.log) to \(new.log)"
        )
      }
    }
    return judgement
  }
}
