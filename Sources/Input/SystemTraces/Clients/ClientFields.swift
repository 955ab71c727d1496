import TraceEvents

/// The fields of a record while a scanner gathers them, in any order and from either syntax.
struct ClientFields {
  var type: ClientVocabulary.RecordType?
  var client: NameID?
  /// True for Jepsen's nemesis (its fault injector) or another process that is not a client.
  var isNoClient = false
  var hasFunction = false
  var action: Observed<ClientOperation.Action> = .unknown
  var isAppend = false
  var key: Observed<NameID> = .unknown
  var value = ClientValue.nothing
  var expected: ClientValue?
  var called: Moment?
  var returned: Moment?
  var outcome: ClientOperation.Outcome?
  var index: Observed<LogIndex> = .unknown
  var group = TraceSymbols.defaultGroup
  var time: Moment?
  /// The quoted text of a call or return time that could not be read.
  var unreadableTime: String?
  /// A call or return time that was written with a decimal point; `ClientClock` takes its scale from it.
  var timeWithFraction: Int64?

  /// A time on the clock of the history's writer.
  struct Moment {
    /// In nanoseconds, or in the unit of a bare number: one file has one unit.
    var order: Int64
    var time: Observed<WallTime>
  }

  /// The record; nil if it is not a client operation.
  func record(at position: SourcePosition) throws(MissingField) -> ClientRecord? {
    guard !isNoClient, hasFunction else { return nil }
    let client = try require(Observed(client), "process")
    var record = ClientRecord(
      part: .call, client: client, action: action, isAppend: isAppend, key: key, value: value,
      expected: expected, group: group, position: position)
    guard let type else { return try whole(record) }
    // `index` is not copied, because in a record with a type it numbers the history, not the Raft log.
    record.part = type.part
    if case .call = type.part {
      record.calledAt = time?.time ?? .unknown
    } else {
      record.returnedAt = time?.time ?? .unknown
    }
    return record
  }

  /// Completes a record without a type, which holds both the call and the return.
  private func whole(_ record: ClientRecord) throws(MissingField) -> ClientRecord {
    var record = record
    let called = try require(Observed(called), "invoke")
    let outcome = try require(Observed(outcome), "ok")
    // If the clock stepped back between the call and the return, the return time is unknown.
    let returned = returned.flatMap { $0.order >= called.order ? $0 : nil }
    record.part = .whole(called: called.order, returned: returned?.order, outcome)
    record.index = index
    record.calledAt = called.time
    record.returnedAt = returned?.time ?? .unknown
    return record
  }
}
