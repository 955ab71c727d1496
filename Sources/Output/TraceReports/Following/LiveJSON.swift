package import RaftTraceChecker
package import TraceFormat
import TraceWording

/// The output of a check that follows its input, for programs: one JSON object per line.
///
/// Violations, warnings and the report have the form that `Documentation/report.schema.json` gives them.
package enum LiveJSON {
  package static let schema = "raft-trace/follow/1"

  package static func text(of findings: [Announcement], in result: CheckResult) -> String {
    guard !findings.isEmpty else { return "" }
    let report = ReportJSON(result.report, context: ReportContext(result))
    return findings.map { line(of: $0, report) }.joined()
  }

  package static func line(of notice: FollowingNotice) -> String {
    line("notice") {
      $0.member("kind", notice.kind)
      $0.member("file", notice.file)
      $0.member("says", notice.description)
    }
  }

  /// The last line.
  package static func summary(of result: CheckResult, gaps: Int, exitStatus: Int) -> String {
    line("summary") {
      $0.member("verdict", result.verdict.rawValue)
      $0.member("exitStatus", exitStatus)
      $0.member("gaps", gaps)
      $0.object("report", ReportJSON(result.report, context: ReportContext(result)).write(to:))
    }
  }

  private static func line(of finding: Announcement, _ report: ReportJSON) -> String {
    switch finding {
    case .violation(let violation), .confirmation(let violation):
      line(of: violation, report)
    case .suspicion(let violation, _) where report.report.isConditional:
      line(of: violation, report)
    case .suspicion(let violation, let premise):
      line("suspicion") {
        $0.member("unless", premise.revocation.name)
        $0.member("says", premise.caveat)
        write(violation, report, to: &$0)
      }

    case .warning(let warning):
      line("warning") { $0.object("warning") { DiagnosisJSON(report.context).write(warning, to: &$0) } }
    case .state(let phase):
      line("state") {
        PhasesJSON(situation: DiagnosisJSON(report.context).situation).write(phase, to: &$0)
        $0.member("says", PhaseSentences(phase, StatisticsSentences(report.context)).text)
      }
    case .leader(let index, let group):
      line("leader") {
        $0.object("leader") {
          DiagnosisJSON(report.context).writeLeader(index, of: group, namesGroup: true, to: &$0)
        }
      }
    case .incident(let incident, let group):
      line("incident") {
        $0.object("incident") { DiagnosisJSON(report.context).situation.write(incident, of: group, to: &$0) }
      }
    case .recovery(let incident, let group):
      line("recovery") {
        $0.object("incident") { DiagnosisJSON(report.context).situation.write(incident, of: group, to: &$0) }
      }
    case .deviation(let deviation):
      line("deviation") { $0.object("deviation") { report.write(deviation, to: &$0) } }
    case .withdrawal(let violation):
      line("withdrawal") {
        $0.member("says", Announcement.withdrawalSentence)
        write(violation, report, to: &$0)
      }
    case .limitReached(let property):
      line("limit") {
        $0.member("property", property?.name ?? ConformanceDescription.name)
        $0.member("says", Announcement.limitSentence(property))
      }
    }
  }

  private static func line(of violation: Finding, _ report: ReportJSON) -> String {
    let isConditional = report.report.isConditional
    return line(isConditional ? "suspicion" : "violation") { writer in
      if isConditional {
        writer.member("unless", "guessIsWrong")
        writer.member("says", "This is a violation \(GuessWords.condition).")
      }
      writer.object("violation") { report.write(violation, to: &$0) }
    }
  }

  private static func write(_ violation: Finding, _ report: ReportJSON, to writer: inout JSONWriter) {
    writer.object("violation") { report.write(violation, to: &$0) }
  }

  private static func line(_ type: String, _ members: (inout JSONWriter) -> Void) -> String {
    JSONWriter.document(isIndented: false) {
      $0.member("schema", schema)
      $0.member("type", type)
      members(&$0)
    }
  }
}
