import TraceEvents
package import TraceIO

/// Surveys many lines of a log for facts about their owners that no single line shows.
///
/// The trial reading uses its own symbols, so the input's servers are not affected.
package struct OwnerSurvey {
  /// Whether a collector names several pods or hosts.
  private(set) var hasSeveralSources = false
  /// Whether lines of two servers follow each other without a process start between them.
  ///
  /// Lines that name no server then cannot be attributed, from the first line on.
  private(set) var isMerge = false
  /// See `PastedLines.starts`.
  private(set) var pastedStarts: Set<Int> = []

  /// Examines the first lines of a file, and does not move its reader.
  init(of lines: LineReader, _ mapping: LogMapping, _ frames: FrameReading) {
    if lines.isUnwrapped {
      var first: LineSource?
      lines.preview().forEachLine { _, origin in
        guard let place = origin.source?.place, !place.name.isEmpty else { return true }
        hasSeveralSources = place != first ?? place
        first = first ?? place
        return !hasSeveralSources
      }
    }
    guard mapping.hasOneServerPerFile else { return }
    var wasBeginning = false
    Self.read(lines.preview(), mapping, frames) { reader in
      let waiting = reader.interpreter.builder.owners.sourceOwner.waiting
      let subject = reader.interpreter.builder.owners.sourceOwner.subject
      pastedStarts = reader.interpreter.builder.owners.pasted.starts
      defer { wasBeginning = waiting.hasStartupLine }
      // A merge shows as alternating unnamed processes, or as a second server without a startup line.
      if waiting.isBroken, !waiting.hasStartupLine, subject.isUnknown {
        isMerge = true
      } else if subject.isSeveral, !reader.interpreter.builder.owners.sources.isBesideSources {
        isMerge = !wasBeginning
      } else {
        return true
      }
      return false
    }
  }

  /// The scopes, such as namespaces, in which the first lines of a file match a rule.
  static func scopes(of lines: LineReader, _ mapping: LogMapping, scopeOfFile: [UInt8]) -> [[UInt8]] {
    var hasScopes = !scopeOfFile.isEmpty || !mapping.clusterNames.isEmpty
    if lines.isUnwrapped, !hasScopes {
      lines.preview().forEachLine { _, origin in
        hasScopes = origin.source?.scope.isEmpty == false
        return !hasScopes
      }
    }
    guard hasScopes else { return [] }
    var scopes: [[UInt8]] = []
    read(lines.preview(), mapping) { reader in
      let own =
        mapping.clusterNames.isEmpty
        ? reader.lines.origin.source?.scope ?? [] : reader.interpreter.builder.owners.scope
      let scope = own.isEmpty ? scopeOfFile : own
      if reader.interpreter.reading.followsRule, !scopes.contains(scope) { scopes.append(scope) }
      return true
    }
    return scopes
  }

  /// The logging server that the first lines of a file name, if they agree on one.
  package static func onlyServer(of lines: LineReader, _ mapping: LogMapping) -> String? {
    var servers: Set<ServerID> = []
    var count = 0
    let symbols = read(lines.preview(), mapping) { reader in
      guard reader.interpreter.reading.followsRule, let server = reader.interpreter.builder.facts.server
      else { return true }
      servers.insert(server)
      count += 1
      return count < namingLineCount
    }
    return servers.count == 1 ? servers.first.map { symbols[$0] } : nil
  }

  private static let namingLineCount = 8

  /// Whether each source names at most one logging server, and no heading attributes lines.
  static func showsOneServerPerSource(_ lines: LineReader, _ mapping: LogMapping) -> Bool {
    struct Key: Hashable {
      let log: LineSource?
      /// Two rules may give different kinds of names, such as an address and a host name.
      let rule: LineReading
    }
    var servers: [LineSource?: Set<ServerID>] = [:]
    var aliases: [Key: Int] = [:]
    var isOne = true
    let symbols = read(lines, mapping) { reader in
      if reader.interpreter.builder.owners.heading != nil { isOne = false }
      guard reader.interpreter.reading.followsRule else { return isOne }
      let log = reader.lines.origin.source?.log
      if let server = reader.interpreter.builder.facts.server { servers[log, default: []].insert(server) }
      for alias in reader.interpreter.builder.facts.aliases
      where alias.field == .event(.server) && reader.interpreter.reading != .waiting {
        if aliases.updateValue(alias.name, forKey: Key(log: log, rule: reader.interpreter.reading))
          ?? alias.name
          != alias.name
        {
          isOne = false
        }
      }
      return isOne
    }
    return isOne && servers.values.allSatisfy { Set($0.map(symbols.canonical)).count == 1 }
  }

  /// Reads on trial and passes the reader to a closure after each line, until the closure returns false.
  @discardableResult
  private static func read(
    _ lines: LineReader, _ mapping: LogMapping, _ frames: FrameReading? = nil,
    while shouldContinue: (borrowing TextLogReader) -> Bool
  ) -> TraceSymbols {
    var reader = TextLogReader(lines, mapping: mapping, symbols: TraceSymbols())
    reader.looksAhead = false
    reader.isTrial = true
    reader.interpreter.frames = frames ?? FrameReading(mapping, prefix: lines.prefix(LineReader.probeLength))
    var events: [TraceEvent] = []
    repeat {
      events.removeAll(keepingCapacity: true)
      do throws(ReadingError) {
        guard try reader.readLine(into: &events) else { break }
      } catch {
        if !error.linesBehindAreReadable { break }
      }
    } while shouldContinue(reader)
    return reader.interpreter.builder.symbols
  }
}
