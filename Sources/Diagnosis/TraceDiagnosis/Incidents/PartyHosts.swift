import LoggedErrors
import TraceEvents
package import TraceHistory

/// The hosts of servers, because advice has to say where to go, which an ID does not.
package struct PartyHosts: Sendable {
  private var hosts: [Party: String] = [:]

  init() {}

  init(_ parties: [Party], _ group: GroupRecord, _ files: [FileErrors]) {
    guard !parties.isEmpty else { return }
    let errors = files.flatMap(\.groups)
    for party in Set(parties + group.participants.map(Party.server)) {
      if case .address(let address) = party { hosts[party] = PeerDirectory.remoteHost(of: address) }
      if case .file(let file) = party { hosts[party] = files.first { $0.first?.position.file == file }?.host }
      guard let server = party.server else { continue }
      let logs = group.history(of: server)?.files ?? []
      let own = files.filter { $0.first.map { logs.contains($0.position.file) } == true }.compactMap(\.host)
        .uniqued
      let found = own.isEmpty ? PeerDirectory.hosts(of: server, in: errors, group.symbols) : own
      hosts[party] = found.sole
    }
    // Servers on one host differ only in their ports.
    let all = Array(hosts.values)
    hosts = hosts.filter { _, host in all.count { $0 == host } == 1 }
  }

  package subscript(party: Party) -> String? { hosts[party] }
}
