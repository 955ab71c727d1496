import TraceEvents
import TraceIO
import TraceReading

/// What a program prints of each entry; a list whose elements are anything else is no log.
enum LogForm {
  case terms
  /// Commands without terms.
  case commands
  /// A stand-in for each entry, such as an address or Node's `[Entry]`.
  case lengths
  /// One stand-in for the whole log, such as `[Getter]` or `[size=2]`, or elements whose indices are unknown.
  case opaque

  /// - Parameter logs: the log of each record.
  init(_ records: [StateRecord], logs: [[EntryLayout.Entry]?]) {
    let filled = zip(records, logs).compactMap {
      record, log -> (text: PrintedValue, log: [EntryLayout.Entry])? in
      guard let log, let text = record.value(.log), log.count > 1 || log.first?.mayBeSentinel == false else {
        return nil
      }
      return (text, log)
    }
    guard filled.count(where: { $0.log.contains { $0.term != nil } }) * 2 < filled.count else {
      self = .terms
      return
    }
    let lengths = Set(logs.compactMap { $0?.count }).subtracting([0])
    let commands = Set(
      filled.compactMap { $0.log.last?.command } + filled.compactMap { $0.log.first?.command })
    let hidesTerms = filled.contains { $0.text.text.lowercased().contains("term") }
    let areQuoted = filled.allSatisfy { printed in
      PrintedList(printed.text)?.content.split()?.allSatisfy(\.isQuoted) == true
    }
    let isList = lengths.count > 1 || areQuoted
    let showsCommands = !hidesTerms && (commands.count > 1 || lengths == [1])
    self = !isList ? .opaque : showsCommands ? .commands : .lengths
  }

  func admits(_ log: [EntryLayout.Entry]) -> Bool {
    let entries = log.dropFirst(log.first?.mayBeSentinel == true ? 1 : 0)
    switch self {
    case .terms: return log.first?.term ?? 0 >= -1 && Self.haveTerms(entries)
    case .commands: return entries.allSatisfy { !$0.hidesCommand }
    case .lengths: return true
    case .opaque: return log.isEmpty
    }
  }

  /// Term 0 counts only with a command, because the unused places of an array are blank.
  private static func haveTerms(_ entries: ArraySlice<EntryLayout.Entry>) -> Bool {
    entries.allSatisfy { $0.term.isKnownAbove($0.isBlank ? 0 : -2) }
  }
}

/// The brackets of a program's logs, by which `{}` and `Array(2)` are told from an empty log and from a term.
struct LogBrackets {
  /// Nil if no log has an entry; the inner value is nil for logs without brackets.
  private var usual: UInt8??
  /// Whether entries are committed although no log shows one.
  private var hidesEntries = false

  init() {}

  init(_ records: [StateRecord]) {
    let lists = records.compactMap { $0.value(.log).flatMap(PrintedList.init) }.filter {
      !$0.content.bytes.isEmpty
    }
    let groups = Dictionary(grouping: lists, by: \.opening)
    usual = groups.max { ($0.value.count, $0.key ?? 0) < ($1.value.count, $1.key ?? 0) }.map { $0.key }
    hidesEntries =
      lists.isEmpty && records.contains { $0[.commitIndex].isKnownAbove(0) && !$0.has(.logOffset) }
  }

  func admit(_ list: PrintedList) -> Bool {
    if list.opening?.is("[") == true { return true }
    guard let usual else { return !hidesEntries || !list.content.bytes.isEmpty }
    let isTelling = !list.content.bytes.isEmpty && list.content.number == nil
    return list.opening == usual || list.isNull || isTelling
  }
}
