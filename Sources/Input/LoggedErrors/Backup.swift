/// The step that precedes any that can discard data.
///
/// It always asks for every member, because logs seldom prove which one has a write: after a wipe or a forced recovery, equal
/// terms and indices can hold different commands.
package struct Backup: Sendable {
  private let command: String?
  private let data: String

  /// - Parameters:
  ///   - command: the sentence that saves a snapshot with the system's own tool.
  ///   - data: what a member stores, if that is not called its data directory.
  package init(command: String? = nil, data: String? = nil) {
    self.command = command
    self.data = data ?? "the data directory"
  }

  package var text: String {
    [command, "Copy \(data) of every member."].compactMap(\.self).joined(separator: " ")
  }

  /// The step after an earlier backup, since which the members may have taken or lost writes.
  package var repetition: String { "Copy \(data) of every member again, to a new place." }
}
