package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The words around a diagram: a title that says what went wrong, one sentence, and what a reader must know besides.
package struct PictureHeading: Sendable {
  /// Empty for a bare diagram, which has no prose.
  package private(set) var title: String
  package var sentence: String?
  /// Sentences for the footer.
  package var remarks: [String] = []
  /// The title for a screen reader and a browser's tab, which also names the violated property.
  package private(set) var name: String

  package var isBare: Bool { title.isEmpty }

  package init(title: String, sentence: String? = nil) {
    self.title = title
    self.sentence = sentence
    name = title
  }

  /// - Parameter focus: what the diagram of a cluster is about.
  init(_ report: Headline, _ verdict: Verdict, focus: Focus?, _ words: StatisticsSentences) {
    let outcome =
      verdict == .inconclusive ? "Inconclusive: \(report.clause)" : report.clause.asSentence.withoutFullStop
    if let cluster = report.cluster, let focus {
      self.init(cluster, focus, words)
    } else if let story = report.story, story.isSuspicion {
      self.init(title: "Inconclusive: \(story.headline)", sentence: story.remarks.first?.firstSentence)
    } else if let story = report.story {
      let reason = story.cause.map { ($0.isCertain ? "" : "Probable cause: ") + $0.text.firstSentence }
      let isSuspected = verdict == .inconclusive && story.told != nil && story.blamed == nil
      self.init(
        title: isSuspected ? outcome : story.headline,
        sentence: story.harm ?? reason ?? story.failures.first?.sentence)
      if let deviation = story.blamed, story.failures.isEmpty {
        let says = words.sentences.explanation(of: deviation)
        self.init(title: says.headline, sentence: says.cause?.firstSentence)
        if verdict == .conforms {
          remarks = ["This deviates from the paper, but the check found no safety violation."]
        }
      }
    } else {
      self.init(title: report.finding?.withoutFullStop ?? (report.name == nil ? outcome : report.clause))
    }
    capitalize(words.sentences)
    if let property = report.name { name = "Violates \(property): \(report.clause)" }
    if verdict == .inconclusive, title != outcome { remarks += [outcome + "."] }
  }

  /// A server's name keeps its spelling.
  package mutating func capitalize(_ sentences: Sentences) {
    let unshortened = Sentences(symbols: sentences.symbols)
    let names = sentences.symbols.servers.flatMap { [sentences.name($0), unshortened.name($0)] }
    title =
      names.contains(where: title.hasPrefix)
      ? title.asSentenceStart : title.prefix(1).uppercased() + title.dropFirst()
  }

  /// The heading of a correct run: its faults and their effect; the verdict is a remark.
  init(
    _ chapters: Chapters, _ report: Headline, _ check: CheckReport, _ verdict: Verdict,
    _ words: StatisticsSentences
  ) {
    let keepsCommits = check.properties.contains { $0.kind == .leaderCompleteness && $0.status == .held }
    let told = ChapterWords(chapters, words.sentences)
    self.init(title: told.title, sentence: verdict == .conforms && keepsCommits ? told.assurance : nil)
    let outcome = verdict == .inconclusive ? "Inconclusive: \(report.clause)." : report.clause.asSentence
    let warning = report.story?.warning?.sentence(words)
    let state = report.cluster?.needsMore == true ? report.title : nil
    remarks = told.remarks + [outcome] + (warning ?? state).asList
  }

  /// A fault that is over is the title, and the state at the end of the logs follows.
  package init(_ cluster: ClusterAccount, _ focus: Focus, _ words: StatisticsSentences) {
    let state = cluster.state.map { "\($0.word): " } ?? ""
    if let past = focus.past, !focus.isCurrent {
      let age = past.timeToEnd.map { "That was \($0) before the logs end. " } ?? ""
      self.init(
        title: past.sentence.withoutFullStop,
        sentence: Self.stateAtEnd(of: cluster.course, words).map { age + $0 })
      return
    }
    let sentence = cluster.remarks.isEmpty ? nil : cluster.remarks.prefix(2).joined(separator: " ")
    self.init(title: state + cluster.sentence.withoutFullStop, sentence: sentence)
  }

  /// Nil if the user has chosen a period that ends earlier.
  package static func stateAtEnd(of course: ClusterCourse, _ words: StatisticsSentences) -> String? {
    guard course.chosenPhase == nil else { return nil }
    let opening = course.phase.state == .noFault ? "No fault is open at the end: " : "At the end: "
    return opening + PhaseSentences(course.phase, words).text
  }

  package func remarking(_ remark: String) -> PictureHeading {
    var heading = self
    heading.remarks.append(remark)
    return heading
  }

  /// The heading with the user's title, if there is one.
  package func titled(_ own: String?) -> PictureHeading {
    guard let own else { return self }
    var heading = own.isEmpty ? PictureHeading(title: "") : self
    heading.title = own
    heading.name = own.isEmpty ? "Diagram of a Raft run" : own
    return heading
  }

  /// The heading of a model checker's behavior.
  init(_ account: BehaviorAccount, _ verdict: Verdict) {
    let outcome =
      verdict == .inconclusive
      ? "Inconclusive: \(account.headline)" : account.headline.asSentence.withoutFullStop
    self.init(title: account.title ?? (verdict == .violates ? account.headline.asSentenceStart : outcome))
    sentence = account.title == nil ? account.words.statedFailure : account.assessment
    let reason = account.words.reason.flatMap { [$0.label, $0.text] }.filter { !$0.isEmpty }
    remarks = (reason.isEmpty ? [] : [reason.joined(separator: " ")]) + account.caveats + account.hedge.asList
    if verdict == .violates, let violated = account.name {
      name = "Violates \(violated): \(account.headline)"
    }
  }
}

extension String {
  package var withoutFullStop: String { hasSuffix(".") ? String(dropLast()) : self }

  /// Up to and including the first full stop that a blank follows.
  package var firstSentence: String { firstRange(of: ". ").map { String(self[...$0.lowerBound]) } ?? self }
}
