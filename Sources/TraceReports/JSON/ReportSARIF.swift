public import RaftTraceChecker
import TraceFormat

/// The report as SARIF 2.1.0 (OASIS), which code hosts and editors show beside the lines of a file.
///
/// Each violation is a result at the first wrong line, with the lines of its proof as a code flow. Each warning and deviation is a result
/// too, and so is an inconclusive verdict, because a run without results is shown as a pass. A property that was not
/// observable has no line, so it is a notification of the run.
public struct ReportSARIF {
  private struct Rule {
    var id: String
    var summary: String
    var why: String

    static let inconclusive = Rule(
      id: "Inconclusive", summary: "the check reached no verdict",
      why: "The input proves no violation, and it does not support the verdict CONFORMS either.")
    static let unreadable = Rule(
      id: "Unreadable", summary: "the input could not be read", why: "The trace is missing or malformed.")

    var json: [UInt8] { elements(write)[0] }

    func write(to rules: inout JSONWriter) {
      rules.object { rule in
        rule.member("id", id)
        rule.object("shortDescription") { $0.member("text", summary) }
        rule.object("fullDescription") { $0.member("text", why) }
      }
    }
  }

  private let report: CheckReport
  private let context: ReportContext
  private let version: String
  private let violations: [ReportedViolation]
  private let warnings: [ClusterWarning]
  private let incidents: [Incident]
  private let inconclusiveReason: InconclusiveReason?
  /// A result's `ruleIndex` is an index into these.
  private var rules: [Rule] = []
  private let sentences: Sentences

  /// - Parameter version: raft-trace's own.
  public init(_ report: CheckReport, context: ReportContext, version: String) {
    self.report = report
    self.context = context
    self.version = version
    violations = ReportedViolation.all(in: report)
    warnings = context.diagnosis(of: report).warnings
    incidents = context.diagnosis(of: report).incidents.filter { $0.cause != nil }
    inconclusiveReason = InconclusiveReason(report, context: context)
    sentences = Sentences(symbols: context.symbols)
    rules = usedRules
  }

  /// The document, ended by a newline.
  public var text: String {
    Self.document(version: version, rules: { for rule in rules { rule.write(to: &$0) } }) { run in
      run.array("invocations") { invocations in invocations.object { write(invocation: &$0) } }
      run.array("results") { write(results: &$0) }
      run.object("properties") { properties in
        properties.member("verdict", report.verdict.rawValue)
        if let inconclusiveReason { properties.object("inconclusive") { inconclusiveReason.write(to: &$0) } }
      }
    }
  }

  /// The rules and results of one trace among many, as JSON.
  package struct Findings {
    var rules: [(id: String, json: [UInt8])] = []
    var results: [[UInt8]] = []
    var wasRead = true
  }

  /// The results refer to their rules by name only, because the traces of a run have different rules.
  package var findings: Findings {
    var unnumbered = self
    unnumbered.rules = []
    return Findings(
      rules: rules.map { ($0.id, $0.json) }, results: Self.elements(unnumbered.write(results:)),
      wasRead: context.unfinishedCount == 0)
  }

  /// The findings for a trace of which nothing could be read.
  package static func findings(of path: String, unread reason: String) -> Findings {
    let results = elements { results in
      results.object { result in
        result.member("ruleId", Rule.unreadable.id)
        result.member("level", "error")
        result.object("message") { $0.member("text", reason) }
        result.array("locations") { locations in locations.object { write(file: path, line: 1, to: &$0) } }
      }
    }
    return Findings(rules: [(Rule.unreadable.id, Rule.unreadable.json)], results: results, wasRead: false)
  }

  /// One run for all traces, because code hosts accept only a few runs in a file.
  package static func document(_ all: [Findings], version: String) -> String {
    var seen: Set<String> = []
    let rules = all.flatMap(\.rules).filter { seen.insert($0.id).inserted }
    return document(version: version, rules: { for rule in rules { $0.value(json: rule.json) } }) { run in
      run.array("invocations") { invocations in
        invocations.object { invocation in
          invocation.member("executionSuccessful", all.allSatisfy(\.wasRead))
        }
      }
      run.array("results") { for result in all.flatMap(\.results) { $0.value(json: result) } }
    }
  }

  private static func document(
    version: String, rules: (inout JSONWriter) -> Void, run body: (inout JSONWriter) -> Void
  ) -> String {
    JSONWriter.document { document in
      document.member("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
      document.member("version", "2.1.0")
      document.array("runs") { runs in
        runs.object { run in
          run.object("tool") { tool in
            tool.object("driver") { driver in
              driver.member("name", "raft-trace")
              driver.member("version", version)
              driver.array("rules") { rules(&$0) }
            }
          }
          body(&run)
        }
      }
    }
  }

  /// The JSON of each value that a closure writes into an array.
  private static func elements(_ write: (inout JSONWriter) -> Void) -> [[UInt8]] {
    var writer = JSONWriter()
    writer.beginArray()
    write(&writer)
    writer.endArray()
    let bytes = writer.bytes
    let text = bytes.span
    var (scanner, elements) = (JSONScanner(), [[UInt8]]())
    do throws(JSONError) {
      try scanner.enterArray(text)
      while try scanner.nextElement(text) {
        let start = scanner.position
        try scanner.skipValue(text)
        elements.append(Array(bytes[start..<scanner.position]))
      }
    } catch {
      preconditionFailure("JSONWriter wrote malformed JSON: \(error)")
    }
    return elements
  }

  private func write(results: inout JSONWriter) {
    if let inconclusiveReason { results.object { write(inconclusiveReason, to: &$0) } }
    for violation in violations { results.object { write(violation, to: &$0) } }
    for warning in warnings { results.object { write(warning, to: &$0) } }
    for incident in incidents { results.object { write(incident, to: &$0) } }
    for deviation in DeviationSentences.all(in: report, sentences) {
      results.object { write(deviation, to: &$0) }
    }
  }

  private var usedRules: [Rule] {
    var rules = report.properties.map { property in
      let words = context.describe(property.name)
      return Rule(
        id: property.name.rawValue, summary: "\(words.sentence) (\(words.reference))", why: words.why)
    }
    if report.conformance != nil {
      let summary = "\(ConformanceDescription.sentence) (\(ConformanceDescription.reference))"
      rules.append(Rule(id: ConformanceDescription.name, summary: summary, why: ConformanceDescription.why))
    }
    rules += warnings.map(\.kind).uniqued.map {
      Rule(id: $0.name, summary: $0.summary, why: "\($0.meaning) \($0.causes) \($0.remedy)")
    }
    rules += incidents.compactMap(\.cause).uniqued.map {
      Rule(id: Self.rule(of: $0), summary: $0.summary, why: "\($0.general($0.says)) \($0.general($0.action))")
    }
    rules += report.deviations.map(\.rule).uniqued.map {
      Rule(id: $0.name, summary: "\($0.sentence) (\($0.reference))", why: $0.harmlessness ?? "")
    }
    return rules + (inconclusiveReason == nil ? [] : [.inconclusive])
  }

  private func write(invocation: inout JSONWriter) {
    invocation.member("executionSuccessful", context.unfinishedCount == 0)
    invocation.array("toolExecutionNotifications") { notifications in
      for property in report.properties where property.status == .notObservable {
        notifications.object { notification in
          notification.member("level", "note")
          notification.object("message") {
            $0.member("text", "\(property.name.rawValue) is not observable: \(property.whyUndecided)")
          }
        }
      }
    }
  }

  private func write(rule: String, level: String, to result: inout JSONWriter) {
    result.member("ruleId", rule)
    result.member("ruleIndex", rules.firstIndex { $0.id == rule })
    result.member("level", level)
  }

  /// Code hosts drop a result without a location, so a reason without a place points to the first file.
  private func write(_ reason: InconclusiveReason, to result: inout JSONWriter) {
    write(rule: Rule.inconclusive.id, level: "error", to: &result)
    result.object("message") {
      $0.member("text", "\(reason.headline)." + (reason.explanation().map { " \($0)" } ?? ""))
    }
    guard let file = reason.place?.file ?? context.inputs.first?.file else { return }
    result.array("locations") { locations in
      locations.object { Self.write(file: file, line: reason.place?.line ?? 1, to: &$0) }
    }
  }

  private func write(_ violation: ReportedViolation, to result: inout JSONWriter) {
    write(rule: violation.rule, level: "error", to: &result)
    let text = [violation.headline(by: sentences), violation.sentence(by: sentences)].uniqued
    result.object("message") { $0.member("text", text.joined(separator: ": ")) }
    if let position = violation.position {
      result.array("locations") { locations in locations.object { write(position, to: &$0) } }
    }
    result.array("codeFlows") { flows in
      flows.object { flow in
        flow.array("threadFlows") { threads in threads.object { write(violation.witnesses, to: &$0) } }
      }
    }
  }

  private func write(_ warning: ClusterWarning, to result: inout JSONWriter) {
    let words = StatisticsSentences(context)
    write(
      rule: warning.kind.name, level: context.fails(on: warning.kind.name) ? "error" : "warning", to: &result)
    result.object("message") {
      $0.member("text", "\(words.title(warning)). \(words.sentence(warning.facts[0]))")
    }
    let lines = warning.facts.compactMap { $0.mainLine }.uniqued
    guard let first = lines.first else { return }
    result.array("locations") { locations in locations.object { write(first, to: &$0) } }
    result.objects("relatedLocations", warning.evidence.filter { $0 != first }) { write($1, to: &$0) }
  }

  private static func rule(of cause: Cause) -> String { ReportContext.failureName(ofCause: cause.name) }

  private func write(_ incident: Incident, to result: inout JSONWriter) {
    guard let cause = incident.cause else { return }
    let words = StatisticsSentences(context)
    write(
      rule: Self.rule(of: cause),
      level: context.fails(on: incident)
        ? "error" : incident.isRoutine || incident.isPlanned ? "note" : "warning", to: &result)
    let text = ["\(incident.headline(words)).", incident.explanation(words), incident.action(words)]
    result.object("message") { $0.member("text", text.compactMap { $0 }.joined(separator: " ")) }
    guard let first = incident.lines.first else { return }
    result.array("locations") { locations in locations.object { write(first, to: &$0) } }
    result.objects("relatedLocations", incident.lines.dropFirst()) { write($1, to: &$0) }
  }

  private func write(_ words: DeviationSentences, to result: inout JSONWriter) {
    let lines = words.deviation.lines
    write(rule: words.name, level: context.fails(on: words.name) ? "error" : "warning", to: &result)
    let text = ["\(words.title): \(words.sentence(lines[0])).", words.reason, words.advice]
    result.object("message") { $0.member("text", text.compactMap { $0 }.joined(separator: " ")) }
    result.member("occurrenceCount", words.deviation.count)
    result.array("locations") { locations in locations.object { write(lines[0].position, to: &$0) } }
    result.objects("relatedLocations", lines.dropFirst()) { write($1.position, to: &$0) }
  }

  private func write(_ witnesses: [Witness], to thread: inout JSONWriter) {
    thread.objects("locations", witnesses) { step, witness in
      step.object("location") { location in
        write(witness.position, to: &location)
        location.object("message") { $0.member("text", sentences.sentence(witness)) }
      }
    }
  }

  private func write(_ position: SourcePosition, to location: inout JSONWriter) {
    let position = context.symbols.located(position)
    Self.write(file: context.symbols[position.file], line: Int(position.line), to: &location)
  }

  private static func write(file: String, line: Int, to location: inout JSONWriter) {
    location.object("physicalLocation") { place in
      place.object("artifactLocation") { $0.member("uri", Self.uri(file)) }
      if line > 0 { place.object("region") { $0.member("startLine", line) } }
    }
  }

  /// A file's name as a URI reference (RFC 3986): relative to where the command ran, or absolute.
  static func uri(_ path: String) -> String {
    path.utf8.reduce(into: path.hasPrefix("/") ? "file://" : "") { result, byte in
      if byte.isAlphanumeric || byte.isOne(of: "-._~/") {
        result.unicodeScalars.append(Unicode.Scalar(byte))
      } else {
        let digits = String(byte, radix: 16, uppercase: true)
        result += "%" + (digits.count < 2 ? "0" : "") + digits
      }
    }
  }
}
