import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceRendering

@Suite("An abandoned search")
struct GivenUpSearchTests {
  @Test("Every report names the limit, and none blames the trace")
  func reports() throws {
    let result = try TextFiles("{:process 0 :type :invoke :f :write :value 1}\n").check()
    var report = result.report.restricted(to: [.linearizability])
    report.properties[0].gaveUp = "the search was given up"
    let context = ReportContext(result)
    let texts = [
      ReportText(report, context: context).text, ReportJSON(report, context: context).text,
      ReportJUnit(report, context: context).text, ReportMarkdown(report, context: context, diagram: nil).text,
      ReportSARIF(report, context: context, version: "1").text,
    ]
    for text in texts {
      #expect(text.contains("the search was given up"), "\(text)")
      #expect(!text.contains("no event shows") && !text.contains("too little"), "\(text)")
    }
  }
}
