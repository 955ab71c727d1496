import TraceEvents
import TraceIO

extension LineEnvelope {
  /// The source that a line's prefix names: a collector's container, pod, test member or host, `grep`'s file, or free text.
  static func source(of whole: Span<UInt8>, before start: Int) -> LineSource? {
    guard start > 1, start <= whole.count else { return nil }
    if LinePrefix.containerRuntime.match(whole)?.end == start { return nil }
    let line = whole.extracting(startAfterTimes(whole.extracting(0..<start))..<start)
    let name: Range<Int>?
    if LinePrefix.endOfParentheses(line) != nil {
      name = line.firstIndex(of: UInt8(ascii: ")"), before: lengthMaximum).map { 1..<$0 }
    } else if let end = LinePrefix.endOfProcess(line) ?? LinePrefix.endOfTag(line) {
      return process(line, before: end)
    } else if let match = LinePrefix.labels.match(line) {
      return match.origin.source
    } else if LinePrefix.endOfBrackets(line) != nil, line.matches("[pod/", at: 0) {
      name = line.firstIndex(of: UInt8(ascii: "]"), before: lengthMaximum).map { 1..<$0 }
    } else if LinePrefix.endOfBar(line) != nil {
      name = line.firstIndex(of: UInt8(ascii: " "), before: lengthMaximum).map { 0..<$0 }
    } else if let file = fileName(line) {
      name = file
    } else {
      return words(line).map { LineSource(name: $0, kind: isHost($0.span) ? .word : .text) }
    }
    guard let name, isName(line.extracting(name)), !isOfHeader(line.extracting(name)) else { return nil }
    return LineSource(name: line.extracting(name).copied, kind: .collector)
  }

  /// The host in a trailing tab-separated column, as log viewers export it.
  static func column(after line: Span<UInt8>) -> LineSource? {
    let tail = line.extracting(last: 64)
    let length = tail.count - tail.skippingBack(from: tail.count) { isPartOfWord($0) || $0.is("-") }
    let start = line.count - length
    guard length > 0, line.byte(start - 1).is("\t") else { return nil }
    let name = line.extracting(start..<line.count)
    return isName(name) && isHost(name) ? LineSource(name: name.copied, kind: .word) : nil
  }

  /// The section that a line begins: `==> n1.log <==` of `tail` and `minikube logs`, or a container in a cluster's dump.
  static func heading(_ whole: Span<UInt8>) -> LineSource? {
    guard whole.byte(0).is("=") || whole.matches("* =") else { return nil }
    if let name = LogSections.name(inHeading: whole) { return LineSource(name: name, kind: .collector) }
    let line = whole.extracting(first: whole.skippingBack(from: whole.count) { $0 <= UInt8(ascii: " ") })
    return line.matches("==== ") ? container(line) : nil
  }

  /// `==== START logs for container etcd of pod kube-system/etcd-n1 ====` of `kubectl cluster-info dump`.
  private static func container(_ line: Span<UInt8>) -> LineSource? {
    if line.matches("==== END logs for container ") {
      return LineSource(name: Array("kubectl".utf8), kind: .text)
    }
    let words = line.copied.split(separator: UInt8(ascii: " "))
    guard line.matches("==== START logs for container "), words.count == 10 else { return nil }
    return LineSource(name: Array(words[8]), kind: .collector, program: Array(words[5]))
  }

  /// The server that a comment in a paste names for the lines after it, as in `# on rabbit@ant` or `## node n2:`.
  static func serverInComment(_ line: Span<UInt8>) -> LineSource? {
    guard line.count > 4, line.count <= lengthMaximum, line[0] == UInt8(ascii: "#") else { return nil }
    let text = line.decoded
    let words = text.drop { $0 == "#" }.split { $0.isWhitespace }
    guard var name = words.last, words.count <= 3,
      words.dropLast().allSatisfy({ ["on", "from", "node", "server", "host"].contains($0.lowercased()) }),
      name.contains("@") || words.count > 1 && name.contains(where: \.isNumber)
    else { return nil }
    if name.last == ":" { name.removeLast() }
    return LineSource(name: Array(name.utf8), kind: .collector)
  }

  /// The host, the program and the process ID in `host name[digits]: ` and `host name: `.
  private static func process(_ line: Span<UInt8>, before end: Int) -> LineSource? {
    var digits = 0..<0
    var i = end - 2
    if line[i - 1] == UInt8(ascii: "]") {
      i -= 2
      while i > 0, line[i] != UInt8(ascii: "[") { i -= 1 }
      digits = i + 1..<end - 3
    }
    let program = wordBefore(i, line)
    let host = wordBefore(line.skippingBack(from: program.lowerBound) { $0.is(" ") }, line)
    let isNamed = !host.isEmpty && isName(line.extracting(host))
    guard isNamed || !digits.isEmpty else { return nil }
    return LineSource(
      name: isNamed ? line.extracting(host).copied : [], kind: .collector,
      program: line.extracting(program).copied, process: line.extracting(digits).copied)
  }

  private static func wordBefore(_ end: Int, _ line: Span<UInt8>) -> Range<Int> {
    line.skippingBack(from: end) { !$0.is(" ") }..<end
  }

  /// The offset after any leading timestamps, which a tool that merges logs may add to each line.
  private static func startAfterTimes(_ line: Span<UInt8>) -> Int {
    var start = 0
    while let end = line.extracting(start..<line.count).firstIndex(
      of: UInt8(ascii: " "), before: lengthMaximum),
      end > 0, isTime(line.extracting(start..<start + end))
    {
      start += end + 1
    }
    return start
  }

  /// Whether a word is a date or a time of day: digits with separators, `T` and `Z`.
  private static func isTime(_ word: Span<UInt8>) -> Bool {
    word.count > 4 && word[0].isDigit && word.indices.contains { word[$0].isOne(of: ":-/") }
      && word.indices.allSatisfy { word[$0].isDigit || word[$0].isOne(of: ":-/.,+TZ") }
  }

  /// The name in `n1.log:` or `n1.log:12:`, as `grep` writes it.
  private static func fileName(_ line: Span<UInt8>) -> Range<Int>? {
    guard let end = line.firstIndex(of: UInt8(ascii: ":"), before: lengthMaximum) else { return nil }
    for i in end + 1..<line.count
    where !line[i].isDigit && (line[i] != UInt8(ascii: ":") || i + 1 < line.count) {
      return nil
    }
    // The last dot of a file name is not followed by a digit, unlike that of an address.
    var dot: Int?
    for i in 0..<end {
      if line[i] == UInt8(ascii: " ") { return nil }
      if line[i] == UInt8(ascii: ".") { dot = i }
    }
    guard let dot, dot + 1 < end, !line[dot + 1].isDigit else { return nil }
    return 0..<end
  }

  /// The words of a prefix that may name a source, without times, numbers and levels; nil if none remains.
  static func words(_ text: Span<UInt8>) -> [UInt8]? {
    var words: [UInt8] = []
    var start = 0
    while start < text.count {
      let end = text.skipping(from: start) { !$0.is(" ") && !$0.is("\t") }
      if let word = name(in: text.extracting(start..<end)) {
        if !words.isEmpty { words.append(UInt8(ascii: " ")) }
        words += word
      }
      start = end + 1
    }
    return words.isEmpty ? nil : words
  }

  /// Whether the text may be a host or pod name with a digit, optionally followed by a container name.
  private static func isHost(_ words: Span<UInt8>) -> Bool {
    var blanks = 0
    var hasDigit = false
    for i in words.indices {
      if words[i] == UInt8(ascii: " ") { blanks += 1 }
      if blanks == 0, words[i].isDigit { hasDigit = true }
    }
    return hasDigit && blanks < 2
  }

  /// A word without surrounding punctuation; nil if it cannot name a source.
  private static func name(in text: Span<UInt8>) -> [UInt8]? {
    var start = 0
    var end = text.count
    while end > 0, !isPartOfWord(text[end - 1]) { end -= 1 }
    while start < end, !isPartOfWord(text[start]) { start += 1 }
    let word = text.extracting(start..<end)
    guard end - start > 1, isName(word), !isColour(word), !isTime(word) else { return nil }
    // A log viewer joins its time zone to a line that begins with a process ID, as in `ICT[1]`.
    let zone = word.skipping(from: 0) { $0.isLetter && $0 < UInt8(ascii: "a") }
    if zone == 3, word.byte(2).is("T"), word.byte(zone).is("[") { return nil }
    return isOfHeader(word) ? nil : word.copied
  }

  /// Whether a word is a level, a stream, a month, a weekday or a time zone, none of which names a source.
  private static func isOfHeader(_ word: Span<UInt8>) -> Bool {
    LinePrefix.isLevelOrStream(word) || dateWords.contains(word.decoded.lowercased())
  }

  private static let dateWords: Set<String> = [
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec", "mon", "tue", "wed",
    "thu", "fri", "sat", "sun", "utc", "gmt",
  ]

  /// Whether the text is only part of a colour code, such as `48;5;93m`.
  private static func isColour(_ text: Span<UInt8>) -> Bool {
    text.indices.allSatisfy { text[$0].isDigit || text[$0].isOne(of: "\u{1b}[;m") }
  }

  /// Whether the text has a letter or a dot, and no colon.
  private static func isName(_ text: Span<UInt8>) -> Bool {
    var hasLetter = false
    for i in text.indices {
      if text[i] == UInt8(ascii: ":") { return false }
      if (isPartOfWord(text[i]) && !text[i].isDigit) || text[i] == UInt8(ascii: ".") { hasLetter = true }
    }
    return hasLetter
  }
}
