import Testing

@testable import TraceFormat

/// What a log of RabbitMQ becomes, and what it does not prove.
@Suite struct RabbitMQMappingTests {
  private static func mapping() throws -> LogMapping {
    try #require(LogMappings.builtIn.first { $0.name == "rabbitmq" })
  }

  @Test("Text with and without colours and JSON become these events")
  func lines() throws {
    let log = #"""
      2026-11-23 07:49:28.083362+00:00 [info] <0.223.0>  node           : rabbit@10.77.0.1\#u{1B}[0m
      \#u{1B}[38;5;246m2026-11-23 07:50:26.301622+00:00 [debug] <0.508.0> queue 'qq' in vhost '/': ra_log:init recovered last_index_term {127,1} first index 0\#u{1B}[0m
      2026-11-23 07:50:26.4+00:00 [info] <0.508.0> queue 'qq' in vhost '/': granting vote for {'%2F_qq','rabbit@10.77.0.3'} with last indexterm {210,1} for term 3 previous term was 2\#u{1B}[0m
      2026-11-23 07:50:26.5+00:00 [info] <0.508.0> queue 'qq' in vhost '/': detected a new leader {'%2F_qq','rabbit@10.77.0.2'} in term 3
      {"time":"2026-11-23 07:41:05.1+00:00","level":"notice","msg":"queue 'qq' in vhost '/': candidate -> leader in term: 4 machine version: 2, last applied 9"}
      {"time":"2026-11-23 07:41:05.2+00:00","msg":"rabbit_stream_coordinator: leader saw append_entries_rpc from {rabbit_stream_coordinator,rabbit@h2} for term 6 abdicates term: 5!"}
      {"msg":"queue 'qq' in vhost '/': leader -> await_condition in term: 4 machine version: 2"}
      """#
    let expected = #"""
      1: matched, no event:  node           : rabbit@10.77.0.1
      2: start server=rabbit@10.77.0.1 group=queue 'qq' in vhost '/' after.lastLogIndex=127 after.lastLogTerm=1
      3: voteGranted server=rabbit@10.77.0.1 group=queue 'qq' in vhost '/' lastLogIndex=210 lastLogTerm=1 term=3 before.currentTerm=2 candidate=rabbit@10.77.0.3
      4: troubleReported server=rabbit@10.77.0.1 group=queue 'qq' in vhost '/' after.currentTerm=3 trouble=leaderAssumed peer=rabbit@10.77.0.2
      5: observed server=rabbit@10.77.0.1 group=queue 'qq' in vhost '/' after.currentTerm=4; roleChanged server=rabbit@10.77.0.1 group=queue 'qq' in vhost '/' role=leader
      6: observed server=rabbit@10.77.0.1 group=rabbit_stream_coordinator after.currentTerm=5; observed server=rabbit@10.77.0.1 group=rabbit_stream_coordinator after.role=leader; messageReceived server=rabbit@10.77.0.1 group=rabbit_stream_coordinator message.from=rabbit@h2 message.term=6 message.type=AppendEntriesRequest before.currentTerm=5
      7: observed server=rabbit@10.77.0.1 group=queue 'qq' in vhost '/' after.currentTerm=4
      """#
    #expect(try TextLogFixtures.lines(log, Self.mapping()).joined(separator: "\n") == expected)
  }

  @Test(
    "A queue that is declared again restarts its group, however it ended; other groups continue"
  )
  func declaredAgain() throws {
    let log = """
      2026-11-23 07:49:28+00:00 [info] <0.223.0>  node           : rabbit@h1
      2026-11-23 07:50:26+00:00 [info] <0.508.0> queue 'a' in vhost '/': detected a new leader {'%2F_a',rabbit@h2} in term 3
      2026-11-23 07:50:27+00:00 [info] <0.509.0> queue 'b' in vhost '/': detected a new leader {'%2F_b',rabbit@h2} in term 7
      2026-11-23 07:51:02+00:00 [notice] <0.508.0> {'%2F_a',rabbit@h1}: terminating with reason 'delete'
      2026-11-23 07:51:26+00:00 [info] <0.601.0> queue 'a' in vhost '/': detected a new leader {'%2F_a',rabbit@h3} in term 1
      2026-11-23 07:51:27+00:00 [info] <0.509.0> queue 'b' in vhost '/': detected a new leader {'%2F_b',rabbit@h3} in term 8
      """
    let events = try TextLogFixtures.events(log, Self.mapping())
    #expect(events.filter { $0.kind == .start }.map(\.position.line) == [5])
  }

  @Test("A node that has not named itself is called by its log")
  func noName() throws {
    let message = "q: candidate -> leader in term: 4 machine version: 2"
    let lines = try TextLogFixtures.lines(
      "2026-11-23 07:50:26.4+00:00 [notice] <0.5.0> \(message)", Self.mapping())
    #expect(
      lines.count == 1 && lines[0].hasPrefix("1: observed server=file:n1.log group=q after.currentTerm=4"))
  }

  @Test("Colours before a line name no source, and lines without a group begin no incarnation")
  func colours() throws {
    let log = """
      \u{1B}[1;37m\u{1B}[48;5;93m2026-12-17 18:49:46.1+00:00 [alert] <0.223.0> Logging: testing alert log level\u{1B}[0m
      \u{1B}[1;37m\u{1B}[48;5;196m2026-12-17 18:49:46.2+00:00 [emergency] <0.224.0> Logging: testing another\u{1B}[0m
      2026-12-17 18:49:47+00:00 [info] <0.225.0>  node           : rabbit@h1
      2026-12-17 18:50:26+00:00 [info] <0.508.0> queue 'a' in vhost '/': detected a new leader {'%2F_a',rabbit@h2} in term 3
      2026-12-17 18:50:47+00:00 [info] <0.226.0>  node           : rabbit@h1
      """
    let events = try TextLogFixtures.events(log, Self.mapping())
    #expect(events.map(\.position.line) == [4])
  }
}
