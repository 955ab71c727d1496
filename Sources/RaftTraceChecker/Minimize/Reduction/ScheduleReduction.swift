import RaftExploration
import TraceDiagnosis

/// Reduces a schedule to the shortest one found that shows the violation, in the most readable order.
///
/// Chunks and simpler steps come first and do most of the work. Passes that know the meaning of steps come later: in 72 random
/// runs of mutants, running them first gained nothing and cost up to ten times the calls. The search for another path runs when
/// the bounds are narrow, and removes another 5% of the steps. All passes repeat to a fixed point, so reduction is idempotent.
struct ScheduleReduction<Problem: ReductionProblem> where Problem.Element == ScheduledStep {
  struct Outcome {
    var steps: [ScheduledStep]
    /// The number of candidates that were tested.
    var calls: Int
    /// Whether removing any single step from the result loses the violation.
    var isOneMinimal: Bool
  }

  /// The passes, in order.
  enum Pass: CaseIterable {
    case chunks, single, simplification, kinds, servers, search, pairs, order

    var name: StaticString {
      switch self {
      case .chunks: "chunks"
      case .single: "single steps"
      case .simplification: "simpler steps"
      case .kinds: "kinds of steps"
      case .servers: "servers"
      case .search: "alternative paths"
      case .pairs: "pairs of steps"
      case .order: "order"
      }
    }
  }

  private let problem: Problem
  private let start: [ScheduledStep]
  private let progress: (MinimizationProgress) -> Bool
  /// The search for a shorter run in the model; nil disables it.
  var shorterSearch: ShorterSearch?

  init(
    _ problem: Problem, start: [ScheduledStep],
    progress: @escaping (MinimizationProgress) -> Bool = { _ in true }
  ) {
    self.problem = problem
    self.start = start
    self.progress = progress
  }

  /// Reduces to a fixed point, or until `progress` returns false; the smallest so far is then the result.
  ///
  /// - Returns: nil if the initial schedule does not show the violation.
  func run() -> Outcome? {
    guard var reduction = Reduction(problem, start: start, progress: progress) else { return nil }
    // The version of the run at which each pass last changed nothing; it is skipped until the run changes.
    var settled: [Pass: Int] = [:]
    var roundVersion: Int?
    while roundVersion != reduction.version, !reduction.isStopped {
      roundVersion = reduction.version
      for pass in Pass.allCases where settled[pass] != reduction.version && !reduction.isStopped {
        let version = reduction.version
        reduction.pass = pass.name
        run(pass, &reduction)
        if reduction.version == version, !reduction.isStopped { settled[pass] = version }
      }
    }
    return Outcome(
      steps: reduction.current, calls: reduction.callCount,
      isOneMinimal: settled[.single] == reduction.version)
  }

  private func run(_ pass: Pass, _ reduction: inout Reduction<Problem>) {
    switch pass {
    case .chunks:
      ChunkReduction.reduce(
        &reduction,
        finish: {
          repeat { OneByOne.reduce(&$0) } while StepSimplification.reduce(&$0)
        },
        isBetter: { ReadabilityCost($0) < ReadabilityCost($1) })
    case .single: OneByOne.reduce(&reduction)
    case .simplification: StepSimplification.reduce(&reduction)
    case .kinds: StepRemoval.removeKinds(&reduction)
    case .servers: StepRemoval.removeServers(&reduction)
    case .search: shorterSearch?.reduce(&reduction)
    case .pairs: OneByOne.removePair(&reduction)
    case .order: ReadableOrder().improve(&reduction)
    }
  }
}
