import RaftTraceChecker
import TraceFormat

/// A sentence with the claims that it states, which `--why` then derives.
struct ClaimedSentence {
  let text: String
  let claims: [Claim]

  init(_ text: String, _ claims: [Claim] = []) {
    self.text = text
    self.claims = claims
  }
}

/// What a `StateParagraph` is about; a class, so that its parts share one copy.
final class ParagraphFacts {
  let course: ClusterCourse
  /// The phase at the end of the logs, or the worst one of a chosen period.
  let phase: Phase
  let words: StatisticsSentences
  let times: TimeWords

  init(_ course: ClusterCourse, _ words: StatisticsSentences, _ times: TimeWords) {
    self.course = course
    phase = course.phase
    self.words = words
    self.times = times
  }
}

/// Words one topic of a `StateParagraph`, such as the leader or the margin.
protocol ParagraphPart {
  var facts: ParagraphFacts { get }
}

extension ParagraphPart {
  var course: ClusterCourse { facts.course }
  var phase: Phase { facts.phase }
  var words: StatisticsSentences { facts.words }
  var times: TimeWords { facts.times }

  /// The Raft group that the report is mainly about.
  var group: StatisticsReport.Group { facts.course.group }
  var ledger: Ledger { facts.course.ledger }
  var open: OpenFindings { facts.course.open }
  var symbols: TraceSymbols { facts.words.sentences.symbols }

  var isOneLog: Bool { course.clusters.flatMap(\.logs).count <= 1 }

  /// Whether the worst open incident is that the cluster is split in two.
  var isSplit: Bool { open.incidents.first?.impact == .split }

  /// Whether some servers have another cluster ID than the main group.
  var hasOtherSides: Bool { group.situation?.otherSides.isEmpty == false }

  /// A claim as a sentence of its own.
  func sentence(stating claim: Claim) -> ClaimedSentence {
    ClaimedSentence(claim.clause(words) + ".", [claim])
  }
}
