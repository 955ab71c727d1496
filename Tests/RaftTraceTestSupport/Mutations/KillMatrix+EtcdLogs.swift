import RaftModel

extension KillMatrix {
  /// The cell of the column "etcd logs": what `check --complete` finds soonest in the logs of these runs.
  ///
  /// A star marks a mutant whose logs show no violation without `--complete`.
  static func cellOfEtcdLogs(_ runs: [[ModelStep]], of model: RaftModel) -> String {
    var soonest: (name: String, distance: Int)?
    var needsWholeLogs = true
    for steps in runs {
      let logs = EtcdLogs(steps, of: model)
      do {
        guard let found = try logs.firstViolation(isWhole: true) else { continue }
        if try logs.firstViolation(isWhole: false) != nil { needsWholeLogs = false }
        guard let wrong = Blame(steps, of: model).firstWrongStep else { return "false alarm" }
        if found.step - wrong < soonest?.distance ?? .max { soonest = (found.name, found.step - wrong) }
      } catch {
        return "unreadable: \(error)"
      }
    }
    guard let soonest else { return "–" }
    return
      "\(soonest.distance > 0 ? "+" : "")\(soonest.distance) \(soonest.name)\(needsWholeLogs ? " \\*" : "")"
  }
}
