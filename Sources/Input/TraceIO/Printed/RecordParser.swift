import TraceEvents

/// Finds the fields of lines, and remembers what their keys mean.
package final class RecordParser {
  /// The deepest field and the most fields of a line that are read, and the most keys that are remembered.
  private static let depthMaximum = 6
  private static let fieldCountMaximum = 100_000
  private static let keyCountMaximum = 20_000
  private static let indexName = Array("index".utf8)

  package let lexicon: Lexicon
  private let root: FieldKey
  private var keyCount = 0
  private let sentences: SentenceSplitter
  private var readsSentence = false
  private let lists = RecentLists()

  package init(_ lexicon: Lexicon = Lexicon()) {
    self.lexicon = lexicon
    root = FieldKey("", in: nil, lexicon)
    sentences = SentenceSplitter(lexicon)
  }

  package func record(in line: PrintedValue) -> PrintedRecord {
    var record = PrintedRecord(line: line)
    record.fields.reserveCapacity(8)
    add(line: line, to: &record, Place(key: root, object: 0, depth: 0))
    return record
  }

  /// The fields of a line that spells its names out, as in `voted for 2, commit index is 4`.
  package func record(inSentence line: PrintedValue) -> PrintedRecord {
    let record = record(inSentence: line, joinsRoles: true)
    // In `S1 leader term 2`, the role is the server's own, and no part of a name.
    let hasRole = !record.roles.isEmpty || record[.role] != nil || record[.isLeader] != nil
    let lacksOwnTerm = record[.messageTerm] != nil && record[.term] == nil
    let lacksOwnCommit = record[.leaderCommit] != nil && record[.commitIndex] == nil
    guard !hasRole, lacksOwnTerm || lacksOwnCommit else { return record }
    return self.record(inSentence: line, joinsRoles: false)
  }

  private func record(inSentence line: PrintedValue, joinsRoles: Bool) -> PrintedRecord {
    readsSentence = true
    defer { readsSentence = false }
    sentences.begin(joinsRoles: joinsRoles)
    var record = record(in: line)
    record.roles = sentences.roles
    if let term = sentences.shortTerms.sole, record[.term] == nil {
      record.fields.append(PrintedRecord.Field(key: key("term"), value: term, object: 0))
    }
    return record
  }

  /// The key of a field outside every object.
  package func key(_ name: String) -> FieldKey { key(Array(name.utf8)[...], in: root) }

  private struct Place {
    let key: FieldKey
    let object: Int
    let depth: Int
  }

  private func add(line: PrintedValue, to record: inout PrintedRecord, _ place: Place) {
    if readsSentence { return add(sentence: line, to: &record, place) }
    if line.bytes.first?.is("{") == true, addObject(line, key: nil, to: &record, place) { return }
    let (items, isOpen) = line.bytes.span.lineItems(lists)
    if isOpen { record.isOpen = true }
    for item in items {
      let value = line.part(item.value)
      if let name = item.key {
        add(line.slice(name), value, to: &record, place)
        continue
      }
      let object = record.objects.count
      if addObject(value, key: nil, to: &record, place) {
        record.objects[object].isSpan = line.bytes.span.byte(item.value.upperBound).is(":")
      } else if !addTag(value, to: &record, place) {
        record.prose.append(value)
      }
    }
  }

  private func add(sentence: PrintedValue, to record: inout PrintedRecord, _ place: Place) {
    for item in sentences.items(of: sentence, isOpen: &record.isOpen) {
      guard let name = item.key else {
        record.prose.append(item.value)
        continue
      }
      add(name, item.value, to: &record, place)
    }
  }

  /// Adds the fields of a prefix such as `[node 1 term=2]`.
  private func addTag(_ value: PrintedValue, to record: inout PrintedRecord, _ place: Place) -> Bool {
    guard place.depth == 0, let content = value.brackets?.content, content.brackets == nil,
      content.bytes.contains(where: { $0.isOne(of: "=:") }),
      !content.bytes.contains(where: { $0.isOne(of: "{(") })
    else { return false }
    add(line: content, to: &record, Place(key: place.key, object: place.object, depth: 1))
    return true
  }

  private func addObject(
    _ value: PrintedValue, key: FieldKey?, to record: inout PrintedRecord, _ outer: Place
  ) -> Bool {
    guard outer.depth < Self.depthMaximum, let members = value.members(lists) else { return false }
    let place = Place(key: key ?? outer.key, object: record.objects.count, depth: outer.depth + 1)
    record.objects.append(
      PrintedRecord.Object(parent: outer.object, key: key, type: value.brackets?.type ?? []))
    for member in members { add(member.key ?? [], member.value, to: &record, place) }
    return true
  }

  private func add(
    _ name: ArraySlice<UInt8>, _ value: PrintedValue, to record: inout PrintedRecord, _ place: Place
  ) {
    guard record.fields.count < Self.fieldCountMaximum else { return record.isOpen = true }
    let key = key(name, in: place.key)
    let number = record.fields.count
    record.fields.append(PrintedRecord.Field(key: key, value: value, object: place.object))
    guard let last = value.bytes.last, !last.isWordByte, key.meaning != .ignore else { return }
    if last.isQuotationMark { return addText(value, of: key, to: &record, place) }
    let isStatedCommand = key.meaning == .command && key.sense?.isStated == true
    let isIndexed =
      key.meaning == .log && value.brackets?.content.bytes.first?.isLetter != true
      && value.members?.first?.key?.first?.isLetter != true
    guard !isStatedCommand, !isIndexed else { return }
    let objectCount = record.objects.count
    guard addObject(value.unwrapped, key: key, to: &record, place) else { return }
    guard key.meaning == .command else { return }
    if record.fields[(number + 1)...].contains(where: Self.showsRaft), !Self.namesOnlyCommands(key) {
      record.fields[number].isWrapper = true
    } else {
      record.fields.removeLast(record.fields.count - number - 1)
      record.objects.removeLast(record.objects.count - objectCount)
    }
  }

  private static func showsRaft(_ field: PrintedRecord.Field) -> Bool {
    field.meaning.map { $0.isNumeric || [.candidate, .leader, .vote, .granted].contains($0) } ?? false
  }

  private static func namesOnlyCommands(_ key: FieldKey) -> Bool {
    ["command", "cmd", "op", "operation"].contains(key.name.lowercased())
  }

  /// Adds the record that a structured logger has quoted as its message.
  private func addText(
    _ value: PrintedValue, of key: FieldKey, to record: inout PrintedRecord, _ place: Place
  ) {
    guard key.meaning != .command, key.meaning != .log, key.meaning != .time, value.bytes.count > 16,
      place.depth < Self.depthMaximum,
      readsSentence || value.bytes.count(where: { $0.is("=") || $0.is(":") }) > 1
    else { return }
    var inner = PrintedRecord(line: value.unquoted)
    // Go's slog quotes a struct, such as the position of the last entry, whose fields are not the server's.
    let isLastEntry = key.meaning == nil && self.key(Self.indexName[...], in: key).meaning == .lastIndex
    add(
      line: inner.line, to: &inner,
      Place(key: isLastEntry ? key : place.key, object: 0, depth: place.depth + 1))
    guard inner.fields.count(where: { $0.meaning != nil }) > 1, inner.fields.contains(where: Self.showsRaft)
    else { return }
    let shift = record.objects.count
    record.objects += inner.objects.enumerated().map {
      PrintedRecord.Object(
        parent: $0 == 0 ? place.object : $1.parent + shift, key: $1.key, type: $1.type, isQuoted: true)
    }
    record.fields += inner.fields.map {
      PrintedRecord.Field(key: $0.key, value: $0.value, object: $0.object + shift, isWrapper: $0.isWrapper)
    }
    record.prose += inner.prose
    if inner.isOpen { record.isOpen = true }
  }

  private func key(_ name: ArraySlice<UInt8>, in parent: FieldKey) -> FieldKey {
    let digest = PayloadHash(of: name.span)
    if let known = parent.children[digest] { return known }
    let key = FieldKey(String(decoding: name, as: UTF8.self), in: parent, lexicon)
    guard keyCount < Self.keyCountMaximum else { return key }
    keyCount += 1
    parent.children[digest] = key
    return key
  }
}
