/// Writes the directives `log`, `error`, `exit` and `version`.
extension NativeTraceWriter {
  mutating func write(_ log: KeptLog) {
    let errors = log.errors
    begin("log")
    json.member("file", verbatim: symbols.fileNames.legible(log.file.rawValue))
    json.member("mapping", verbatim: LogMappings.isBuiltIn(log.mapping) ? log.mapping : nil)
    json.member("program", verbatim: errors.program?.name)
    json.member("host", verbatim: errors.host.map { Redaction.quotation($0) })
    json.member("mainLog", verbatim: errors.mainLog.map { symbols.fileNames.legible($0.rawValue) })
    write("first", line: errors.first)
    write("last", line: errors.last)
    json.member("errorLines", errors.lineCount)
    if errors.droppedCount > 0 { json.member("droppedLines", errors.droppedCount) }
    let traits = LogTrait.allCases.filter { $0.holds(for: log, symbols) }
    json.member("traits", verbatim: traits.map(\.rawValue))
    json.member("retry", errors.habits.retry?.nanoseconds)
    end()
    let names = symbols.servers.flatMap { symbols.allNames(of: $0) + [symbols.displayName($0)] }
    let members = Set(names + errors.groups.flatMap(\.hosts))
    for group in errors.groups { write(group, members) }
    for exit in errors.exits { write(exit) }
    for version in errors.versions {
      begin("version")
      json.member("text", verbatim: version.text)
      write("line", line: version.line)
      end()
    }
  }

  private mutating func write(_ error: ErrorGroup, _ members: Set<String>) {
    begin("error")
    if let server = error.server { write("server", server) }
    json.member("level", verbatim: "\(error.level)")
    if let match = error.match { write(match) }
    if Redaction.isActive, let cause = error.match?.cause, !cause.isProblem {
      // A line that shows a connection may name any client, and only its meaning matters.
      json.member("text", verbatim: cause.name)
    } else {
      json.member("text", verbatim: Redaction.quotation(error.text))
      json.member("wholeText", verbatim: error.wholeText.map { Redaction.quotation($0) })
    }
    let names = error.names.compactMap { shown($0, among: members) }.uniqued
    if !names.isEmpty { json.member("names", verbatim: names) }
    json.member("address", verbatim: error.address.flatMap { shown($0, among: members) })
    json.key("bursts")
    json.beginArray()
    for burst in error.bursts {
      json.beginObject()
      write("first", line: burst.first)
      if burst.count > 1 {
        write("last", line: burst.last)
        json.member("count", burst.count)
        json.member("longestPause", burst.longestPause.nanoseconds)
      }
      json.member("longest", burst.longest?.nanoseconds)
      json.endObject()
    }
    json.endArray()
    end()
  }

  /// A word that may name a server; `--redact` drops it unless it is known as a name, because it could be anything.
  private func shown(_ name: String, among members: Set<String>) -> String? {
    // A peer such as `controller 3` is known only by its number.
    let isNumbered = name.split(separator: " ").last.flatMap { UInt16($0) } != nil
    guard Redaction.isActive, !isNumbered else { return name }
    let pseudonym = Redaction.quotation(name)
    let host = name.prefix { $0 != ":" }
    let isReplaced = pseudonym != name && host.allSatisfy { $0.isNumber || $0 == "." }
    let isKnown = [name, pseudonym, String(host), Redaction.quotation(String(host))].contains(
      where: members.contains)
    return isReplaced || isKnown ? pseudonym : nil
  }

  private mutating func write(_ match: CauseTable.Match) {
    json.member("cause", verbatim: match.cause.name)
    json.member("variant", verbatim: match.cause.variantName)
    let shown = match.cause.detail.filter(\.isValue).map(\.text)
    if !shown.isEmpty {
      json.object("values") { json in
        for (name, value) in match.cause.values.sorted(by: <) where shown.contains(value) {
          json.key(text: name)
          json.value(Redaction.quotation(value))
        }
      }
    }
    if match.side != .direct { json.member("side", verbatim: match.side.rawValue) }
    if match.endsProcess { json.member("endsProcess", true) }
  }

  private mutating func write(_ exit: ProcessExit) {
    func line(_ position: SourcePosition) -> ErrorGroup.Line {
      ErrorGroup.Line(position: position, time: position.time)
    }
    begin("exit")
    if let server = exit.server { write("server", server) }
    json.member("manner", verbatim: exit.manner.rawValue)
    json.member("text", verbatim: Redaction.quotation(exit.text))
    write("line", line: line(exit.position))
    write("latestTime", Observed.known(exit.latestTime))
    write("first", line: exit.firstLine.map(line))
    write("restart", line: exit.restart.map(line))
    json.member("count", exit.restartCount)
    if exit.isGivenUp { json.member("isGivenUp", true) }
    end()
  }

  private mutating func write(_ key: StaticString, line: ErrorGroup.Line?) {
    guard let line else { return }
    json.key(key)
    json.beginObject()
    writePlace(of: line.position)
    write(line.position.time == nil ? "after" : "time", Observed(line.time))
    json.endObject()
  }

  private mutating func begin(_ directive: String) {
    json.beginObject()
    json.member("directive", verbatim: directive)
  }

  private mutating func end() {
    json.endObject()
    endLine()
  }
}
