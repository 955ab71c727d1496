import TraceEvents
import TraceIO
import TraceReading

/// The keys under which a program prints the parts of a state, by which an unreadable value is told from an absent field.
struct RecognizedFields {
  /// The keys that most states have.
  private var usual: [FieldMeaning: FieldKey] = [:]
  /// Whether a row omits a field only because its cell is empty.
  private var isTable = false
  /// Whether the program prints a number before its first commit, so that `None` does not stand for that.
  private var numbersFirstCommit = false
  /// The number of words outside the fields, if the role is usually one of them.
  private var labelCount: Int?

  init() {}

  init(_ records: [StateRecord], isTable: Bool) {
    self.isTable = isTable
    let states = records.filter { $0.isState && !$0.isDown }
    for meaning in FieldMeaning.essential + [.server] {
      let keys = states.compactMap { $0.field(meaning)?.key }
      let commonest = Dictionary(grouping: keys, by: \.path).values.first { $0.count * 2 > states.count }
      usual[meaning] = commonest?.first
    }
    var servers: Set<String?> = []
    let firsts = states.filter { servers.insert($0.server).inserted }
    numbersFirstCommit = firsts.count { $0[.commitIndex] != nil } * 2 >= firsts.count
    let counts = states.filter { $0.role != nil && !$0.has(.role) }.compactMap(\.labelCount)
    labelCount = Dictionary(grouping: counts, by: \.self).first { $0.value.count * 2 > states.count }?.key
  }

  func isUsual(_ key: FieldKey, for meaning: FieldMeaning) -> Bool { usual[meaning]?.path == key.path }

  /// Whether a record that is no state has the keys of one, so that one of its values must be damaged.
  func areShown(by record: StateRecord) -> Bool {
    guard usual.count > 1, record.fields.count + record.unreadable.count > 1 else { return false }
    let shown = (record.fields + record.unreadable).count { isUsual($0.key, for: $0.meaning) }
    guard isTable else { return shown >= usual.count }
    let isComment = record.server?.hasPrefix("#") == true
    let isOnlyState = shown > 1 && record.has(.term) && !record.has(.event) && !isComment
    return !record.describesStep && (shown >= usual.count - 1 || isOnlyState)
  }

  /// The key of a field whose value is unreadable; whether a log's entries are is known only once they are parsed.
  func unreadKey(in record: StateRecord, _ states: PrintedStates) -> String? {
    guard !record.isDown else { return nil }
    if let field = record.unreadable.first(where: { hidesState($0, of: record) }) { return field.key.path }
    if let key = isTable ? emptyCell(of: record) : nil { return key.path }
    if record.role == nil, !record.has(.isLeader) {
      let isOtherThanLeader = record[.role] != nil && states.knowsLeaderCode
      if let field = record.field(.role), !isOtherThanLeader { return field.key.path }
      let lacksLabel = labelCount != nil && labelCount == record.labelCount && !record.has(.role)
      if lacksLabel, areShown(by: record) { return "{role}" }
    }
    if record[.commitIndex] == nil, let field = record.field(.commitIndex),
      numbersFirstCommit || field.value.text == "undefined"
    {
      return field.key.path
    }
    guard let name = record.value(.vote)?.serverName, states.server(called: name) == nil,
      !states.votes.isPlausible(name)
    else { return nil }
    return record.field(.vote)?.key.path
  }

  private func emptyCell(of record: StateRecord) -> FieldKey? {
    var needed: [FieldMeaning] = [.term, .role, .isLeader]
    if record[.logOffset].mayBeAtMost(0) { needed.append(.log) }
    if numbersFirstCommit { needed.append(.commitIndex) }
    return needed.lazy.filter { !record.has($0) && !($0 == .log && record.has(.logLength)) }
      .compactMap { usual[$0] }.first
  }

  /// False if the name probably means something else here, or other fields show what the value would.
  private func hidesState(_ field: StateRecord.Field, of record: StateRecord) -> Bool {
    guard FieldMeaning.essential.contains(field.meaning) else { return false }
    if isUsual(field.key, for: field.meaning) { return true }
    switch field.meaning {
    case .role, .isLeader:
      guard record.role == nil, !record.has(.isLeader) else { return false }
      let prefix = field.key.path + "."
      let wrapsState = record.fields.contains { $0.meaning == .term && $0.key.path.hasPrefix(prefix) }
      return !wrapsState
    case .log:
      guard let members = field.value.members else { return field.key.sense?.isVague != true }
      // Some loggers keep their own fields under `log`.
      let isOfLogger = members.contains { Lexicon.isOfLogger($0.name ?? "") }
      let showsEnd = record.has(.lastIndex) || record.has(.logLength)
      return !isOfLogger && !showsEnd && field.key.sense?.isVague != true
    case .term: return true
    default: return field.key.sense?.isVague != true
    }
  }
}
