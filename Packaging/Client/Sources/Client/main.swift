import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

// Uses types and members of the targets that the three libraries re-export, without importing those.
let paths: [String] = Array(CommandLine.arguments.dropFirst())
let result: CheckResult = try TraceChecker.check(paths: paths)
print(ReportText(result).text)

let symbols = TraceSymbols()
var input = try TraceInput(paths: paths, table: FormatTable(), symbols: symbols)
var statistics = StatisticsCollector(symbols: symbols, options: StatisticsOptions())
var compared = ComparedTrace(symbols: symbols)
var events: [TraceEvent] = []
while let batch = input.read(into: &events) {
  for event in events {
    statistics.consider(event, dialect: input.dialect(of: batch.file))
    compared.append(event)
  }
  events.removeAll()
}
precondition(
  TraceComparison(a: compared, b: compared, options: ComparisonOptions()).report().verdict == .same)
precondition(LogMappings.builtIn.contains { $0.name == "etcd" })
precondition(FormatTable(states: SpecMapping.standard)["tlc"] != nil)
precondition(!ClientHistoryReader.recognizesEDN([UInt8]().span))
precondition(result.report.violations[0].witnesses.count == majority(of: 3))
precondition(result.report.conformance?.refutations.isEmpty == true)

var simulator = Simulator(RaftModel(serverCount: 3), SimulationOptions())
precondition(simulator.next() != nil)
