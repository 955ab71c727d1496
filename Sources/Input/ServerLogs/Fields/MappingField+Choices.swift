/// The lists of valid fields that errors give.
extension MappingField {
  private static let ofEvents = [.time] + EventField.allCases.map(MappingField.event)
  private static let ofMessages = MessageField.allCases.map(MappingField.message)

  /// The fields that pass a test; for a name with a prefix such as `message.`, only those with that prefix.
  static func choices(for name: String = "", where isValid: (MappingField) -> Bool = { _ in true }) -> String
  {
    let state =
      "before.X or after.X, where X is one of " + StateField.allCases.map(\.rawValue).joined(separator: ", ")
    if name.hasPrefix("before.") || name.hasPrefix("after.") { return state }
    let messages = ofMessages.filter(isValid).map { $0.name.dropFirst("message.".count) }
    let message = messages.isEmpty ? [] : ["message.X, where X is one of " + messages.joined(separator: ", ")]
    if name.hasPrefix("message."), let only = message.first { return only }
    let own = ofEvents.filter(isValid).map(\.name).joined(separator: ", ")
    return ([own] + message + [state]).joined(separator: "; ")
  }
}
