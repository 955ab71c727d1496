import TraceEvents

/// Files that may hold one log, oldest first: rotated files, downloads from the same pods, or overlapping copies.
///
/// Names and first lines only propose a sequence. `FileSeams` decides at the end of each file whether the next continues it.
package struct FileSequence {
  /// Why a file may continue the one before it.
  enum Link {
    /// They are consecutive rotated files; `isUsual` if the timestamps agree with the usual order of names.
    case rotation(isUsual: Bool)
    /// They are in one folder and have the same sources or name the same server; lines may be missing between them.
    case download
    /// Nothing but repeated lines can show that it continues the log.
    case copy
  }

  /// Copies with unrelated names are searched only among this many logs, because each is compared with all others.
  private static let searchedFileMaximum = 64

  package let files: [LogFile]
  /// Why each file but the first may continue the one before it.
  let links: [Link]

  /// The sequences of at least two files among the logs of an input.
  package static func sequences(among files: [LogFile]) -> [FileSequence] {
    groups(of: files).filter { $0.count > 1 }.map { group in
      let ordered = inOrder(group)
      for file in ordered { file.lines.renumberInOrder() }
      let links = zip(ordered, ordered.dropFirst()).map { link(from: $0, to: $1, in: ordered) }
      return FileSequence(files: ordered, links: links)
    }
  }

  /// Reads all files but the last, and returns the names of each pair in which the newer file begins where the older ends.
  ///
  /// Their names must agree, because a reader of growing files cannot mark a seam that only timestamps support.
  package func adjoiningFiles() -> [(older: String, newer: String)] {
    files.indices.dropLast().compactMap { position in
      var seams = FileSeams(self, from: position)
      files[position].lines.forEachLine { text, origin in seams.consider(text, origin) == .new }
      guard case .rotation(isUsual: true) = links[position], seams.seam != nil,
        !seams.isOverlapped(by: files[position + 1])
      else {
        return nil
      }
      return (files[position].lines.name, files[position + 1].lines.name)
    }
  }

  /// A property that puts two files into the same candidate sequence if they share it.
  private enum Mark: Hashable {
    case name(String, format: String)
    case source(LineSource, format: String)
    case server(String, folder: [Substring], format: String)
  }

  /// Groups the files that share a mark or of which one begins with lines of another, by union-find.
  private static func groups(of files: [LogFile]) -> [[LogFile]] {
    var parents = Array(files.indices)
    func root(_ i: Int) -> Int { parents[i] == i ? i : root(parents[i]) }
    func unite(_ a: Int, _ b: Int) {
      let a = root(a)
      let b = root(b)
      parents[max(a, b)] = min(a, b)
    }
    var owners: [Mark: Int] = [:]
    func claim(_ mark: Mark, for file: Int) {
      if let owner = owners[mark] { unite(owner, file) } else { owners[mark] = file }
    }
    for (i, file) in files.enumerated() {
      if file.name.keepsStem || file.isFromKnownSystem {
        claim(.name(file.name.log, format: file.format), for: i)
      }
      if let server = file.server { claim(.server(server, folder: file.folder, format: file.format), for: i) }
      // Containers on different hosts often share a name such as `etcd`; a name with a number is that of one server.
      for source in file.sources where source.name.contains(where: \.isDigit) || file.sources.count > 1 {
        claim(.source(source, format: file.format), for: i)
      }
    }
    // The files of one log are not compared with each other, so many rotated files still allow the search.
    let sizes = Dictionary(grouping: files.indices, by: root).values.map(\.count)
    let pairCount = sizes.reduce(files.count * files.count) { $0 - $1 * $1 }
    let isSearched = pairCount <= searchedFileMaximum * searchedFileMaximum
    for (i, file) in files.enumerated() where isSearched && file.isFromKnownSystem {
      let others = files.indices.filter { root($0) != root(i) && files[$0].format == file.format }
      let wanted = Set(others.flatMap { files[$0].firstLines.map(\.fingerprint) })
      let seen = Set(file.examined.fingerprints.lazy.filter(wanted.contains))
      for j in others where files[j].beginsWithin(file, seen: seen) && !areSiblings(file, files[j]) {
        unite(i, j)
      }
    }
    return Dictionary(grouping: files.indices, by: root).sorted { $0.key < $1.key }.map { _, members in
      members.map { member in
        var file = files[member]
        file.examined.fingerprints = []
        return file
      }
    }
  }

  /// Whether two files begin together and their names differ only in a number or a letter, as those of two servers do.
  private static func areSiblings(_ a: LogFile, _ b: LogFile) -> Bool {
    guard a.firstLines.first?.fingerprint == b.firstLines.first?.fingerprint else { return false }
    let first = a.lines.name
    let second = b.lines.name
    return first.filter { !$0.isNumber } == second.filter { !$0.isNumber }
      || first.count == second.count && zip(first, second).count { $0 != $1 } == 1
  }

  /// Orders files by their first lines; a file without a time stays after the one that its name suggests.
  private static func inOrder(_ files: [LogFile]) -> [LogFile] {
    let byName = files.sorted { $0.name.place < $1.name.place }
    guard let origin = byName.lazy.compactMap(\.start).first else { return byName }
    // Files that begin at the same time are ordered by the time of their last sampled line.
    var times: [(start: Int64, reach: Int64)] = []
    for file in byName {
      guard let start = file.start.flatMap(origin.distance(to:)) else {
        times.append(times.last ?? (.min, .min))
        continue
      }
      times.append((start, file.firstLines.last.flatMap { origin.distance(to: $0.stamp) } ?? start))
    }
    return byName.indices.sorted { times[$0] < times[$1] }.map { byName[$0] }
  }

  private static func link(from older: LogFile, to newer: LogFile, in all: [LogFile]) -> Link {
    let first = older.name.place
    let second = newer.name.place
    if older.name.log == newer.name.log, first != second {
      if first < second, first.isRight(before: second) { return .rotation(isUsual: true) }
      if second < first, second.isRight(before: first) { return .rotation(isUsual: false) }
      // The current file follows the highest number if the numbers count upward.
      let numbered = all.filter { $0.name.log == older.name.log && $0.name.place != .current }
      let isLast = numbered.count > 1 && numbered.allSatisfy { $0.name.place >= first }
      return second == .current && isLast ? .rotation(isUsual: false) : .copy
    }
    let haveSameServers =
      !older.sources.isDisjoint(with: newer.sources) || older.server != nil && older.server == newer.server
    return older.folder == newer.folder && haveSameServers ? .download : .copy
  }
}
