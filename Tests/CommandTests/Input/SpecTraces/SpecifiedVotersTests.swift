import RaftTraceTestSupport
import Testing

@Suite("The variables of a specification that say who the voters are")
struct SpecifiedVotersTests {
  private static let folder = "\(PackageFile.root)/Tests/Fixtures/Verdict/SpecBehaviors"

  private func report(of name: String, editing edit: (String) -> String) throws -> String {
    let sandbox = try Sandbox()
    try sandbox.write(edit(sandbox.run("gzip -dc '\(Self.folder)/\(name).out.gz'").output), to: "MC.out")
    return try sandbox.run("raft-trace check MC.out").words
  }

  @Test(
    "A flag that changes in a campaign is no configuration",
    arguments: TestScale.sample(["timerExpired", "ready"]))
  func timer(name: String) throws {
    let report = try report(of: "timer-flag-is-taken-for-a-configuration") {
      $0.replacing("timerExpired", with: name)
    }
    #expect(report.hasPrefix("VIOLATES"), "\(report)")
    #expect(report.contains("> 6 Commit(p1)"), "\(report)")
  }

  @Test("A flag that a campaign leaves alone may say who votes")
  func constantFlag() throws {
    let report = try report(of: "timer-flag-is-taken-for-a-configuration") {
      $0.replacing(/timerExpired = .*/, with: "ready = (p1 :> TRUE @@ p2 :> TRUE @@ p3 :> FALSE)")
    }
    #expect(report.contains("a value in ready could be a configuration"), "\(report)")
  }

  @Test(
    "Two variables are one joint configuration",
    arguments: TestScale.sample([
      ("config", "configOld"), ("newVoters", "oldVoters"), ("members", "outgoingMembers"),
    ]))
  func jointConfiguration(new: String, old: String) throws {
    let report = try report(of: "legal-entry-into-joint-configuration-is-marked") {
      $0.replacing("config = ", with: "\(new) = ").replacing("configOld = ", with: "\(old) = ")
    }
    #expect(report.contains("> 6 Commit(p1)"), "\(report)")
    #expect(!report.contains("Ignored variables"), "\(report)")
  }
}
