import LoggedErrors
import TraceEvents

/// What systemd or the kernel says about a process.
///
/// The wordings are those of systemd's `src/core` and of Linux's `mm/oom_kill.c`.
struct SupervisorMessage {
  enum Subject {
    /// The name of a service, without `.service`.
    case unit(String)
    case process(id: [UInt8], command: String)
    /// The description of a unit, which many systems log in place of its name.
    case description(String)

    /// Nil for a process.
    var name: String? {
      switch self {
      case .unit(let name), .description(let name): name
      case .process: nil
      }
    }
  }

  enum Kind {
    case started, stopping, gaveUp
    /// The main process ended.
    case exited(ProcessExit.Manner)
    /// The unit has no process left, which follows an exit or replaces the line of a clean one.
    case inactive
    /// Some process of the unit was killed for lack of memory.
    case lackedMemory
    case restartCount(Int)
    /// The unit has failed, which adds nothing to the exit before it.
    case failed
    /// The latest exit followed a request to stop.
    case wasStopping
  }

  var subject: Subject
  var kind: Kind
  let text: String

  private static let kernel = Array("kernel".utf8)
  private static let writers = [kernel] + ["systemd", "init.scope"].map { Array($0.utf8) }

  /// Whether a tag of the journal is that of systemd or of the kernel.
  static func isWriter(_ tag: [UInt8]) -> Bool { writers.contains(tag) }

  /// Nil for any other line of theirs.
  init?(_ line: Span<UInt8>, tag: [UInt8]) {
    let words = line.extracting(first: 512).decoded.split(whereSeparator: \.isWhitespace)
    guard words.count > 1,
      let found = tag == Self.kernel ? Self.kill(words) : Self.job(words) ?? Self.state(words)
    else { return nil }
    (subject, kind) = found
    // The kernel's line may begin with its uptime, and ends with the sizes of the process.
    text = words.drop { !$0.contains(where: \.isLetter) }.prefix { !$0.hasPrefix("total-vm:") }
      .joined(separator: " ")
  }

  /// Reads `Out of memory: Killed process 4711 (etcd) total-vm:…`.
  private static func kill(_ words: [Substring]) -> (Subject, Kind)? {
    let rest = Array(words.drop { $0 != "Killed" })
    guard rest.count > 3, rest[1] == "process" else { return nil }
    let command = String(rest[3].dropFirst().prefix { $0 != ")" })
    return (.process(id: Array(rest[2].utf8), command: command), .exited(.outOfMemory))
  }

  /// Reads `Stopping etcd.service - Description...`, in which either part may be missing.
  private static func job(_ words: [Substring]) -> (Subject, Kind)? {
    let kinds: [Substring: Kind] = [
      "Starting": .started, "Started": .started, "Stopping": .stopping, "Stopped": .inactive,
    ]
    let hasFailed = words.starts(with: ["Failed", "to", "start"] as [Substring])
    guard let kind = hasFailed ? Kind.failed : kinds[words[0]] else { return nil }
    var text = words.dropFirst(hasFailed ? 3 : 1).joined(separator: " ")
    while text.last == "." { text.removeLast() }
    let name = text.prefix { $0 != " " }
    guard name.hasSuffix(".service") else { return (.description(text), kind) }
    return (.unit(String(name.dropLast(".service".count))), kind)
  }

  /// Reads `etcd.service: Main process exited, code=killed, status=9/KILL`.
  private static func state(_ words: [Substring]) -> (Subject, Kind)? {
    guard words[0].hasSuffix(".service:") else { return nil }
    let unit = Subject.unit(String(words[0].dropLast(".service:".count)))
    let text = words.dropFirst().joined(separator: " ").lowercased()
    func number(after start: String) -> Int? {
      text.hasPrefix(start) ? Int(text.dropFirst(start.count).prefix(while: \.isNumber)) : nil
    }
    if let status = number(after: "main process exited, code=exited, status=") {
      // A shell or a JVM exits with 128 plus the number of the signal.
      return (unit, .exited(status == 0 ? .stopped : manner(ofSignal: status - 128)))
    }
    if let signal = number(after: "main process exited, code=killed, status=")
      ?? number(after: "main process exited, code=dumped, status=")
    {
      return (unit, .exited(manner(ofSignal: signal)))
    }
    if let count = number(after: "scheduled restart job, restart counter is at ") {
      return (unit, .restartCount(count))
    }
    switch text {
    case "deactivated successfully.", "succeeded.": return (unit, .inactive)
    case "start request repeated too quickly.": return (unit, .gaveUp)
    case "a process of this unit has been killed by the oom killer.", "failed with result 'oom-kill'.",
      "the kernel oom killer killed some processes in this unit.",
      _ where text.hasPrefix("systemd-oomd killed "):
      return (unit, .lackedMemory)
    case "start operation timed out. terminating.": return (unit, .exited(.timedOut))
    case _ where text.hasPrefix("failed with result "): return (unit, .failed)
    default: return nil
    }
  }

  private static func manner(ofSignal number: Int) -> ProcessExit.Manner {
    let interrupt = 2
    let kill = 9
    let terminate = 15
    return number == kill ? .killed : number == interrupt || number == terminate ? .stopped : .failed
  }
}
