import SafetyRules
import Testing
import TraceEvents

@Suite("Voters support a decision, may support it, or cannot")
struct VotersTests {
  private func servers(_ numbers: UInt32...) -> [ServerID] { numbers.map { ServerID($0) } }

  /// The answer if all other servers refuse.
  private func support(_ voters: Voters, agreeing: [UInt32], unknown: [UInt32] = []) -> Support {
    voters.support { unknown.contains($0.rawValue) ? .unsupported : Support(agreeing.contains($0.rawValue)) }
  }

  @Test("A joint configuration needs both majorities")
  func joint() {
    let voters = Voters.configurations([
      Configuration(voters: servers(3, 4, 5), outgoingVoters: servers(1, 2, 3))
    ])
    #expect(support(voters, agreeing: [2, 3, 4]) == .supported)
    #expect(support(voters, agreeing: [3, 4], unknown: [1]) == .unsupported)
    #expect(support(voters, agreeing: [1, 2, 3]) == .contradicted)
    #expect(support(voters, agreeing: [3, 4, 5]) == .contradicted)
    #expect(voters.shortfall { $0.rawValue >= 3 }?.voters == servers(1, 2, 3))
  }

  @Test("Learners neither help nor enlarge a quorum")
  func learners() {
    let voters = Voters.configurations([Configuration(voters: servers(1, 2, 3), learners: servers(4, 5))])
    #expect(support(voters, agreeing: [1, 2]) == .supported)
    #expect(support(voters, agreeing: [1, 4, 5]) == .contradicted)
  }

  @Test("A quorum of any possible configuration is enough")
  func severalConfigurations() {
    let voters = Voters.configurations([servers(1, 2), servers(3, 4)].map { Configuration(voters: $0) })
    #expect(support(voters, agreeing: [1, 2]) == .supported)
    #expect(support(voters, agreeing: [3, 4]) == .supported)
    #expect(support(voters, agreeing: [2, 3]) == .contradicted)
  }

  @Test("Without a configuration nothing is decided")
  func noConfiguration() {
    #expect(support(.configurations([]), agreeing: [1, 2, 3]) == .unsupported)
    #expect(support(.configurations([]), agreeing: []) == .unsupported)
  }

  @Test("Half of the voters are no quorum")
  func half() {
    let voters = Voters.count(4, among: servers(1, 2, 3, 4))
    #expect(support(voters, agreeing: [1, 2, 3]) == .supported)
    #expect(support(voters, agreeing: [1, 2], unknown: [3]) == .unsupported)
    #expect(support(voters, agreeing: [1, 2]) == .contradicted)
  }

  @Test("Unnamed voters may agree, but are not known to")
  func unnamedVoters() {
    let voters = Voters.count(5, among: servers(1, 2, 3))
    #expect(support(voters, agreeing: [1, 2, 3]) == .supported)
    #expect(support(voters, agreeing: [1, 2]) == .unsupported)
    #expect(support(voters, agreeing: [1]) == .unsupported)
    #expect(support(voters, agreeing: []) == .contradicted)
    #expect(voters.shortfall { _ in false }?.count == 5)
  }
}
