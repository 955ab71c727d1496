import Testing

@Suite("A native trace may be spelled as protobuf's JSON")
struct NativeSpellingTests {
  @Test func `Quoted numbers and other letter case give the same events`() throws {
    let clean = """
      {"event":"roleChanged","server":"n1","role":"leader","after":{"currentTerm":4}}
      {"event":"messageSent","server":"n1","message":{"type":"TimeoutNow","from":"n1","to":"n2","term":4}}

      """
    let other = clean.replacing("4", with: #""4""#).replacing(/roleChanged|leader|TimeoutNow/) {
      $0.output.uppercased()
    }
    let sandbox = try Sandbox()
    let outcomes = try [clean, other].map { text in
      try sandbox.write(text, to: "t.ndjson")
      return try sandbox.run("raft-trace convert t.ndjson")
    }
    #expect(outcomes[0].status == 0 && outcomes[0] == outcomes[1])
  }
}
