/// What a path tells of the log that rotation has cut its file from, and of the file's place in it.
///
/// `n1.log.2.gz`, `n1.log-20311224` and `n1-2031-12-24T10-00-00.000.log` are of `n1.log`.
struct RotatedName {
  /// From the oldest file to the one that is being written.
  enum Place: Comparable {
    /// The negative of the file's number.
    case numbered(Int)
    case dated(String)
    case current
  }

  static let endings = [".log", ".txt", ".json", ".out", ".err"]
  /// Fewer digits are no date; they may tell a server or a port.
  private static let dateLength = 8

  let log: String
  let place: Place
  /// Whether nothing was put in front of the ending, where names of servers stand too.
  let keepsStem: Bool

  init(_ path: String) {
    var name = path[...]
    for suffix in [".gz", ".zst"] where name.hasSuffix(suffix) { name = name.dropLast(suffix.count) }
    let ending = Self.endings.first(where: name.hasSuffix) ?? ""
    let stem = name.dropLast(ending.count)
    let tail = stem.suffix(stem.reversed().prefix { "0123456789-_.:TZ".contains($0) }.count)
    let marks = tail.indices.filter { "-_.".contains(tail[$0]) }.map { tail[$0...] }
    let date = marks.first {
      $0.dropFirst().prefix(while: \.isNumber).count >= 4 && $0.count(where: \.isNumber) >= Self.dateLength
    }
    keepsStem = ending.isEmpty || date == nil
    if let date, case let base = stem.dropLast(date.count) + ending,
      Self.endings.contains(where: base.hasSuffix)
    {
      (log, place) = (String(base), .dated(String(date.dropFirst())))
    } else if ending.isEmpty, tail.first == ".", let number = UInt32(tail.dropFirst()),
      Self.endings.contains(where: stem.dropLast(tail.count).hasSuffix)
    {
      (log, place) = (String(stem.dropLast(tail.count)), .numbered(-Int(number)))
    } else {
      (log, place) = (String(name), .current)
    }
  }
}
