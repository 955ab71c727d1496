import TraceEvents
import TraceIO

/// Finds the type of message that an object of a printed record is, from its fields and the words of its line.
///
/// A field that only one type has decides alone. Fields that a server's state or another type also has need the words.
struct CallKind {
  let record: PrintedRecord
  let wording: LineWording
  /// Whether the line is prose with fields in it, and not one record.
  let isSentence: Bool

  /// The first type that fits; nil for a state, a snapshot or anything else.
  func type(of object: Int) -> MessageType? {
    var values = FieldValues(record, from: object)
    let isState = isSentence && values.has(.role)
    guard !isState, !wording.hasStem("snapshot") else { return nil }
    if isAppendRequest(values) { return .appendEntriesRequest }
    if values.first([.granted], \.boolean) != nil { return .requestVoteResponse }
    if isVoteRequest(values) { return .requestVoteRequest }
    return typeOfReply(&values)
  }

  private var isForVote: Bool {
    wording.hasStem("vote", "prevote", "requestvote", "campaign") || wording.has(["rv"])
  }

  private var isForEntries: Bool { wording.hasStem("append", "heartbeat") || wording.has(["ae"]) }

  private func isAppendRequest(_ values: FieldValues) -> Bool {
    if values.has(.prevIndex) { return true }
    return values.has(.prevTerm) && values.has(.logOffset)
  }

  private func isVoteRequest(_ values: FieldValues) -> Bool {
    guard values.has(.lastIndex), values.has(.lastTerm), !values.has(.log) else { return false }
    if values.has(.candidate) { return true }
    return isForVote && !wording.namesReply
  }

  private func typeOfReply(_ values: inout FieldValues) -> MessageType? {
    let isForEntries = isForEntries
    let hasAnswer = values.first([.success, .rejected], \.boolean) != nil
    if isForVote, !isForEntries {
      let answersVote = hasAnswer || values.first([.vote], { Bool($0.text.lowercased()) }) != nil
      if answersVote { return .requestVoteResponse }
    }
    let hasProgress = values.first([.matchIndex, .conflictIndex], \.number) != nil
    if hasAnswer { return isForEntries || hasProgress ? .appendEntriesResponse : nil }
    return isForEntries && hasProgress && wording.namesReply ? .appendEntriesResponse : nil
  }
}
