/// The vocabularies of the native format, made once per reader.
struct NativeVocabularies: Sendable {
  let eventKeys = EventKey.vocabulary
  let messageKeys = MessageKey.vocabulary
  let observationKeys = ObservationKey.vocabulary
  let volatileKeys = VolatileKey.vocabulary
  let entryKeys = EntryKey.vocabulary
  let configurationKeys = ConfigurationKey.vocabulary

  let events = NativeVocabulary(
    "the name of an event", EventName.allCases.map { ($0.rawValue, EventShape($0)) })
  let messages = NativeVocabulary(
    "the type of a message", MessageType.allCases.map { ($0.rawValue, MessageShape($0)) })
  let roles = NativeVocabulary("a role", Role.allCases.map { ($0.word, $0) })
  /// An append is an operation of unknown action that is marked `isAppend`.
  let actions = NativeVocabulary<Observed<ClientOperation.Action>>(
    "an action", ClientOperation.Action.allCases.map { ($0.word, .known($0)) } + [("append", .unknown)])
  let outcomes = NativeVocabulary("an outcome", ClientOperation.Outcome.allCases.map { ($0.word, $0) })
  let steps = NativeVocabulary("a kind of step", LoggedStep.allCases.map { ($0.rawValue, $0) })
  let readMethods = NativeVocabulary(
    "a read method", ClientOperation.ReadMethod.allCases.map { ($0.rawValue, $0) })
  let troubles = NativeVocabulary("a trouble name", TroubleReport.Trouble.allCases.map { ($0.word, $0) })
}
