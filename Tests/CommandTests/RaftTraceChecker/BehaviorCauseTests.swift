import Foundation
import RaftTraceTestSupport
import Testing

@Suite("A behavior's verdict and cause rest on its states", .long)
struct BehaviorCauseTests {
  private static let folder = "\(PackageFile.root)/Tests/Fixtures/Verdict/SpecBehaviors"
  private static let fixtures = ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [])
    .filter { $0.hasSuffix(".out.gz") && !$0.hasPrefix("quint") && !$0.hasPrefix("apalache") }
    .map { String($0.dropLast(".out.gz".count)) }.sorted()

  private func text(_ name: String) throws -> String {
    try Sandbox().run("gzip -dc '\(Self.folder)/\(name).out.gz'").output
  }

  private func check(_ text: String, command: String = "raft-trace check MC.out") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(text, to: "MC.out")
    return try sandbox.run(command)
  }

  @Test("Renaming every action and invariant changes no verdict", arguments: fixtures)
  func renaming(name: String) throws {
    let words = [
      "Restart", "Crash", "Drop", "Duplicate", "Reconfigure", "AddServer", "Quorum", "Term", "Handle",
      "Snapshot", "Foo",
    ]
    let original = try text(name)
    let verdict = try check(original).status
    var random = SeededRandom(seed: 7)
    for _ in 1...8 {
      var names: [Substring: String] = [:]
      let renamed = original.replacing(/(\d: <(?!Initial )|Invariant )(\w+)/) { match in
        let new = names[match.2] ?? "\(words.randomElement(using: &random) ?? "")\(names.count)"
        names[match.2] = new
        return String(match.1) + new
      }
      #expect(renamed != original)
      #expect(try check(renamed).status == verdict, "\(names)")
    }
  }

  @Test(
    "The report says what the states show, also after a conversion",
    arguments: [
      (
        "configuration-entry-shown-as-plain-entry",
        "> 11 DropServer(r1) r1 appends entry 3 of term 1 with the configuration {r1}."
      ),
      ("legal-shrink-by-log-entries", "CONFORMS"),
      (
        "membership-change-left-out",
        "> 8 Reconfigure(r1) r1 changes the members from {r1, r2} to {r1, r2, r3}."
      ),
      (
        "wrong-match-index-blames-the-commit",
        "Cause: In HandleAck (module Ledger, line 97), r1 counted an entry that r2 did not have. It set its match index for r2 to 3"
      ),
      ("votes-kept-from-an-earlier-term", "> 7 Timeout(r1) r1 campaigns in term 2 and keeps the vote of r2."),
      ("counted-refusal", "Cause: In CountVote"),
      ("leader-that-stays-is-said-to-campaign", "> 7 Vote(r1) r1 votes for r2 in term 2 and stays leader."),
      ("error-of-tlc-is-not-quoted", "Assertion: “Failure of assertion at line 137, column 9.”"),
      ("output-without-last-lines", "AllHaveCommitted fails in state 9 or later"),
      ("quint-module-prefix-fills-the-table", "states of four_clerks::booking."),
    ])
  func reports(name: String, says: String) throws {
    for command in [
      "raft-trace check MC.out", "raft-trace convert -o a.ndjson MC.out && raft-trace check a.ndjson",
    ] {
      let report = try check(text(name), command: command).words
      #expect(report.contains(says), "\(report)")
      #expect(!report.contains("booking::"))
    }
  }

  @Test("An entry that could be a configuration suspends the rules about quorums")
  func unreadEntry() throws {
    let removals = try text("legal-shrink-by-log-entries").replacing("ConfigEntry", with: "Bye")
      .replacing("value |-> {r1, r2}", with: "value |-> r3").replacing("value |-> {r1}", with: "value |-> r2")
    let outcome = try check(removals)
    #expect(outcome.status == 0)
    #expect(outcome.words.contains("Quorums were not checked: a value in log could be a configuration"))
  }

  @Test("No action is the cause if an unread variable may hold the wrong value")
  func unreadTally() throws {
    let report = try check(text("wrong-match-index-blames-the-commit").replacing("matchIndex", with: "heard"))
      .words
    #expect(report.contains("Cause unknown: In the step to state 11, r1 committed"), "\(report)")
    #expect(report.contains("wrong value to heard"))
  }

  @Test("Next: names the module with which TLC was started")
  func nextCommand() throws {
    let output = try text("next-command-cannot-shorten")
    #expect(try check(output).words.contains("minimize --spec Ledger.tla"))
    #expect(try check("Parsing file /gone/Top.tla\n" + output).words.contains("minimize --spec Top.tla"))
  }

  @Test(
    "Other quorums, other memberships and other restarts are no violation",
    arguments: [
      "flexible-quorums", "constant-voters", "entry-with-readers", "entry-with-suffrage", "voter-flags",
      "pair-of-voters-and-learners", "restart-with-saved-commit", "restart-in-new-term",
    ])
  func variants(name: String) throws {
    let outcome = try check(text(name))
    #expect(outcome.status == 0, "\(outcome.output)")
  }
}
