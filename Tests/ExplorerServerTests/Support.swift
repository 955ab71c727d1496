import RaftModel

@testable import ExplorerServer

extension Board {
  /// The board of an address, as it appears in a URL.
  init(address text: String) throws { try self.init(BoardAddress(FormFields(parsing: text))) }

  var violated: [String] { properties.filter { $0.status.violation != nil }.map(\.status.summary.name) }

  var buttons: [Controls.Button] { controls.rows.joined().flatMap(\.buttons) }

  var logs: [[Int]] { servers.map { $0.entries.map(\.term) } }

  var leaders: [String] { servers.filter { $0.role == "leader" }.map { "\($0.name)@\($0.term)" } }
}

/// The message with which an address is rejected; nil if it is accepted.
func rejection(of address: String) -> String? {
  do {
    _ = try Board(address: address)
    return nil
  } catch {
    return "\(error)"
  }
}
