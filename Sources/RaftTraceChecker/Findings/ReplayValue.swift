/// A value in a requirement that failed, as data.
package enum ReplayValue: Hashable, Sendable {
  case term(Term)
  case index(LogIndex)
  case role(Role)
  /// nil is "none".
  case server(ServerID?)
  case servers([ServerID])
  case position(LogPosition)
  case count(Int)
  case configuration(ConfigurationID)
}
