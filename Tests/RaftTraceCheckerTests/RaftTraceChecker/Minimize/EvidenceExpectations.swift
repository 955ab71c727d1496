import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

/// What must be true of every reduced trace, whatever the violation.
struct EvidenceExpectations {
  let trace: RecordedTrace
  let symbols: TraceSymbols
  let name: String

  /// Reduces for each violation of the trace.
  ///
  /// - Returns: how many violations there were.
  func expectAll() throws -> Int {
    let report = trace.check(symbols: symbols)
    let targets = ViolationTarget.all(of: report)
    for target in targets { try expect(target, among: targets) }
    return targets.count
  }

  private func reduced(_ trace: RecordedTrace, _ target: ViolationTarget) -> RecordedTrace {
    EvidenceReduction(trace: trace, symbols: symbols, target: target).run().trace
  }

  private func expect(_ target: ViolationTarget, among targets: [ViolationTarget]) throws {
    let hint: Comment = "\(name), \(target)"
    let reduction = EvidenceReduction(trace: trace, symbols: symbols, target: target).run()
    let result = reduction.trace
    let report = result.check(symbols: symbols)
    #expect(target.isShown(by: report), hint)
    #expect(Set(targets).isSuperset(of: ViolationTarget.all(of: report)), hint)
    #expect(reduced(trace, target).lines.map(\.event) == result.lines.map(\.event), "deterministic: \(hint)")
    #expect(reduced(result, target).lines.map(\.event) == result.lines.map(\.event), "idempotent: \(hint)")
    expectStarts(result, hint)
    try expectReread(result, report, hint)
    #expect(reduction.isOneMinimal, hint)
    Self.expectEachStepIsNeeded(in: result, target, symbols, hint)
    if result.claims.contains(.isComplete), result.lines.count < trace.lines.count {
      #expect(result.dialects.allSatisfy { $0.isExcerpt }, hint)
    }
  }

  /// Without a step that neither the story nor another step needs, the failure is lost or a state is false.
  static func expectEachStepIsNeeded(
    in result: RecordedTrace, _ target: ViolationTarget, _ symbols: TraceSymbols, _ hint: Comment
  ) {
    let report = result.check(symbols: symbols)
    guard let failure = KeptFailure(target, keepsDamage: false, of: result, report, symbols) else {
      Issue.record(hint)
      return
    }
    let states = OriginalStates(result, report, symbols)
    let slice = Slice(of: result, failure, states, report, writesSummaries: false, symbols)
    let all = result.lines.indices
    let needed = slice.places.union(
      all.flatMap { place in slice.supports.needs(of: place).filter { $0 != place } })
    // A line that changes a state would leave a summary in its place.
    for place in all
    where !needed.contains(place) && !states.isChange[place] && result.lines[place].event.isStep {
      let rest = all.filter { $0 != place }
      let fewer = result.part(rest)
      let shown = fewer.check(symbols: symbols)
      let isTrue = states.confirm(fewer.states(shown, symbols), at: rest)
      #expect(!isTrue || !failure.isShown(by: fewer, shown, symbols), "without \(place): \(hint)")
    }
  }

  /// A line of one server and one file in one input: positions and servers tell histories apart.
  private struct History: Hashable {
    var group: GroupID
    var server: ServerID
    var file: FileID

    init(_ event: TraceEvent) {
      group = event.group
      server = event.server
      file = event.position.file
    }
  }

  private func histories(_ lines: [RecordedTrace.Line]) -> [History: [TraceEvent]] {
    Dictionary(grouping: lines.map(\.event)) { History($0) }
  }

  /// Each line is one of the trace or a summary, and only the summary of a restart follows a missing start.
  private func expectStarts(_ result: RecordedTrace, _ hint: Comment) {
    let whole = histories(trace.lines)
    for (history, kept) in histories(result.lines) {
      let all = whole[history] ?? []
      for event in kept where event.summarizes == nil {
        let isQuoted = all.contains {
          $0.position == event.position && $0.kind == event.kind && $0.observation == event.observation
        }
        #expect(isQuoted, hint)
      }
      for (earlier, later) in zip(kept, kept.dropFirst()) where later.summarizes != .restart {
        #expect(
          !all.contains { $0.isStart && earlier.position < $0.position && $0.position < later.position }, hint
        )
      }
    }
  }

  /// Written and read again it says the same of the same lines.
  private func expectReread(_ result: RecordedTrace, _ report: CheckReport, _ hint: Comment) throws {
    guard result.dialects.count == 1, result.gaps.isEmpty else { return }
    var writer = NativeTraceWriter(symbols: symbols, dialect: result.dialects[0], fileName: "small.ndjson")
    for line in result.lines { writer.write(line.event) }
    let read = try TestTrace(sources: [ByteSource(bytes: writer.takeBytes(), name: "small.ndjson")])
    #expect(places(read.check(), read.symbols) == places(report, symbols), hint)
    let written = read.lines.map(\.event.position)
    let own = result.lines.map(\.event.position)
    #expect(written.map(read.symbols.describe) == own.map(symbols.describe), hint)
  }

  private func places(_ report: CheckReport, _ symbols: TraceSymbols) -> [[String]] {
    report.violations.map { [$0.name] + $0.witnesses.map { symbols.describe($0.position) } }
      + (report.conformance?.refutations ?? []).map { refutation in
        [refutation.name, symbols.describe(refutation.position)]
      }
  }
}

extension RecordedTrace {
  /// A test's trace, in the form in which it can be reduced.
  init(_ trace: TestTrace) {
    let count = (trace.lines.map(\.input).max() ?? -1) + 1
    self.init(dialects: Array(repeating: SourceDialect(), count: count))
    for line in trace.lines {
      dialects[line.input] = line.dialect
      lines.append(Line(line.event, input: line.input))
    }
  }
}
