import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceEvents
import TraceFormat

@Suite("Times and durations")
struct TimeArithmeticTests {
  private let epoch = WallTime(nanoseconds: 0)

  @Test("A result beyond the range is clamped, and does not wrap around")
  func clamping() {
    #expect(WallTime.distantFuture + .seconds(1) == .distantFuture)
    #expect(WallTime.distantPast - .unbounded == .distantPast)
    #expect(Interval.always.length == .unbounded)
    #expect(epoch - (epoch + .milliseconds(1500)) == .milliseconds(-1500))
  }

  @Test("No comparison holds for an unknown time or duration")
  func unknown() {
    let time: WallTime? = nil
    let duration: Duration? = nil
    #expect(![time.isBefore, time.isAtOrBefore, time.isAfter, time.isAtOrAfter].contains { $0(epoch) })
    #expect(
      ![duration.isUnder, duration.isAtMost, duration.isOver, duration.isAtLeast].contains { $0(.zero) })
    #expect([epoch, nil, epoch - .day].sorted(byTime: { $0 }) == [nil, epoch - .day, epoch])
  }

  @Test("A day begins at midnight, also before 1970")
  func midnight() {
    #expect((epoch + .seconds(86_399)).midnight == epoch)
    #expect((epoch - .seconds(1)).midnight == epoch - .day)
  }

  @Test(
    "A trace that ends at the first moment of 1970 has a time, and one without timestamps has none",
    arguments: [true, false])
  func epochIsATime(isDated: Bool) throws {
    let time = isDated ? #","time":"1970-01-01T00:00:00Z""# : ""
    let text = """
      {"format":"raft-trace","version":6,"kind":"cluster"}
      {"server":"n1","event":"roleChanged","role":"leader","after":{"currentTerm":2}\(time)}
      """
    let trace = try TestTrace(sources: [ByteSource(bytes: Array(text.utf8), name: "trace.ndjson")])
    var collector = StatisticsCollector(symbols: trace.symbols, options: StatisticsOptions())
    collector.consider(trace.lines.map(\.event), dialect: trace.lines[0].dialect)
    let ledger = try #require(collector.finish().groups.first?.ledger)
    #expect(ledger.timelines.end == (isDated ? epoch : nil))
  }
}
