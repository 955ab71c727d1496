import RaftTraceChecker
import Testing
import TraceFormat

/// The spellings of times in client histories.
@Suite struct ClientTimeTests {
  /// Checks two writes and a read of the first value, with six times.
  private static func check(_ times: [String]) throws -> CheckResult {
    let lines = [("put", "a"), ("put", "b"), ("get", "a")].enumerated().map { i, operation in
      #"{"client":\#(i),"f":"\#(operation.0)","k":"x","v":"\#(operation.1)","#
        + #""invoke":\#(times[2 * i]),"done":\#(times[2 * i + 1]),"ok":true}"# + "\n"
    }
    return try TraceChecker.check(sources: [ByteSource(bytes: Array(lines.joined().utf8), name: "c.jsonl")])
  }

  @Test(
    "A stale read is found, and a concurrent one is not reported",
    arguments: [
      #""2026-01-01T00:00:0N+0000""#, #""2026-01-01 00:00:00,N""#, #""Jan 1, 2026 1:00:0N PM CET""#,
      "1767225600.N",
      "176722560000N", "176722560000000000N", #""176722560N""#, "0.00N", "1.76722560Ne9",
    ])
  func spellings(time: String) throws {
    func verdict(_ order: [Int]) throws -> Verdict {
      try Self.check(order.map { time.replacing("N", with: "\($0)", maxReplacements: 1) }).verdict
    }
    #expect(try verdict([1, 2, 3, 4, 5, 6]) == .violates)
    #expect(try verdict([1, 2, 3, 5, 4, 6]) == .conforms)
  }

  @Test("Whole numbers and fractions have one scale")
  func mixed() throws {
    #expect(try Self.check(["1", "1.5", "2", "2.5", "3", "3.5"]).verdict == .violates)
    #expect(try Self.check(["1", "1.5", "2", "3", "2.5", "3.5"]).verdict == .conforms)
  }

  @Test(
    "A time that gives no order is an error that quotes it", arguments: ["yesterday", "03/02/2026 10:00:00"])
  func unreadable(time: String) throws {
    let result = try Self.check(Array(repeating: "\"\(time)\"", count: 6))
    #expect(result.readErrors.first?.description.hasPrefix("c.jsonl:1: found the time \"\(time)\"") == true)
  }
}
