import TraceCore

/// Reports which servers logged disk problems, how often, and how long the slowest write took.
///
/// This relies on the servers' warnings: each implementation has its own threshold, and many never warn.
struct Disk {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let findings = group.troubles([.diskFailed, .slowDisk])
    guard !findings.isEmpty else { return .notObservable(.disk, [.disks]) }
    return StatisticsAnswer(.disk, findings, missing: group.missingLogs)
  }
}
