import RaftExploration
import RaftModel
package import RaftTraceChecker

/// The printed states of a correct run, as they reach one file when the servers' output is delayed.
package struct DelayedOutput {
  /// How the lines are held back; each server's own lines stay in order.
  package enum Delay: CaseIterable, Sendable {
    case oneServerLags
    case allServersLag
    case oneServerStallsOnce
    case serversStallAtRandom
    case everyLineJitters
    case fewLinesJitter
    case oneServerBuffers
    case allServersBuffer
  }

  private let recording: StateRecording
  private let serverCount: Int
  private var random: SeededRandom

  /// Runs three or five servers with lost messages, partitions and restarts; only odd seeds mark the restarts.
  package init(seed: UInt64) {
    random = SeededRandom(seed: seed)
    serverCount = random.isOnce(in: 3) ? 5 : 3
    var features = ModelOptions()
    features.hasSnapshots = true
    features.appendsNoOperation = random.isOnce(in: 2)
    let model = RaftModel(rules: Raft(options: features), serverCount: serverCount)
    var options = SimulationOptions()
    options.seed = seed
    options.stepMaximum = 600
    var simulator = Simulator(model, options)
    var steps: [ModelStep] = []
    while let step = simulator.next() { steps.append(step) }
    recording = StateRecording(steps, of: model, marksRestarts: !seed.isMultiple(of: 2))
  }

  /// Checks the lines without any option.
  ///
  /// - Returns: the verdict, and whether the delay has moved any line.
  package mutating func check(with delay: Delay) throws -> (verdict: Verdict, isReordered: Bool) {
    let arrivals = arrivals(with: delay)
    let order = arrivals.indices.sorted { (arrivals[$0], $0) < (arrivals[$1], $1) }
    let result = try StateRecording.check(order.map { recording.lines[$0] }) { _ in }
    return (result.report.verdict, order != Array(arrivals.indices))
  }

  /// The time at which each line reaches the file, in lines.
  private mutating func arrivals(with delay: Delay) -> [Int] {
    let slow = Int.random(in: 0..<serverCount, using: &random)
    let lags = (0..<serverCount).map { _ in Int.random(in: 1...20, using: &random) }
    let stallStart = Int.random(in: recording.lines.indices, using: &random)
    let stall = stallStart..<stallStart + Int.random(in: 5...80, using: &random)
    var latest = [Int](repeating: 0, count: serverCount)
    var arrivals: [Int] = []
    for (time, server) in recording.servers.enumerated() {
      let jitter = Int.random(in: 0...lags[0], using: &random)
      let flush = (time / (2 * lags[server]) + 1) * 2 * lags[server]
      let arrival =
        switch delay {
        case .oneServerLags: server == slow ? time + lags[server] : time
        case .allServersLag: time + lags[server]
        case .oneServerStallsOnce: server == slow && stall.contains(time) ? stall.upperBound : time
        case .serversStallAtRandom: random.isOnce(in: 100) ? time + 2 * lags[server] : time
        case .everyLineJitters: time + jitter
        case .fewLinesJitter: random.isOnce(in: 20) ? time + jitter : time
        case .oneServerBuffers: server == slow ? flush : time
        case .allServersBuffer: flush
        }
      latest[server] = max(latest[server], arrival)
      arrivals.append(latest[server])
    }
    return arrivals
  }
}
