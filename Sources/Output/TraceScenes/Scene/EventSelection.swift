package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The events that a diagram shows, and the counts of those that it omits.
package struct EventSelection: Sendable {
  package internal(set) var events: [SelectedEvent]
  package var omission: Omission
  package let context: WitnessContext
  /// The report's story; nil if the events were chosen without the result of a check.
  @Indirect package var marks: StoryMarks?
  /// The changes of role and the ends of logs that are not among `events`, in the order of reading.
  package var background: [SelectedEvent] = []
  /// Whether all events were asked for.
  package internal(set) var isExhaustive = false
  /// The omitted events that show each server's state just before an event of `events`.
  var preceding: [SelectedEvent] = []
  package var conditions = ConditionPlacement()
  /// The time from which faults before the first drawn event are shown, in nanoseconds.
  package var begin = Int64.max
  /// The time up to which faults after the last drawn event are shown, in nanoseconds.
  var end = Int64.max
  /// Whether the trace has server logs or printed states, and whether it has the former.
  package var isFromLogs = false
  var hasServerLogs = false
  /// The model checker's behavior that is drawn, and the places of its chosen steps, the most important first.
  @Indirect package var behavior: DrawnBehavior?
  var places: [Int] = []
  /// Nil if the run has no story.
  @Indirect package var beats: Scene?
  /// Whether the events are all that the story depends on, so that a sequence diagram draws each of them.
  package var drawsEachStep = false
  /// Whether the trace has no messages, so that each arrow is inferred.
  package var infersRequests = false
  /// Whether the story has chosen the events, and not the user.
  package var isStory = false
  /// The fields that decide each message of a story.
  var fields: [Message: SequenceWords.Fields] = [:]
  /// What a state graph says of those messages, by the line of each beat.
  package var asides: [SourcePosition: String] = [:]
  /// Whether the trace is known to lack no event.
  var isComplete = false
  /// The servers of a program that prints only some sides of its messages; empty for other traces and for state graphs.
  var printingServers: [ServerID] = []

  /// Whether one side of a message is enough for an ordinary arrow.
  package var hasPrintedMessages: Bool { !printingServers.isEmpty }

  /// The chosen events in the order in which they were read.
  package var traceEvents: [TraceEvent] { events.map(\.event) }
}

extension EventSelection {
  package var hasMessages: Bool { events.contains { $0.event.kind.message != nil } }

  /// What a diagram shows and omits, on one line and without a full stop.
  package var summary: String {
    guard let scene = correctRun, !drawsEachStep else { return omission.sentence }
    let points = Numerals.count(scene.all.count, "turning point")
    return "showing \(points) of \(Numerals.count(omission.total, omission.unit))"
  }

  /// The scene, if no step is blamed in it.
  package var correctRun: Scene? { beats?.isCorrectRun == true ? beats : nil }

  /// The scene, if its rows tell the run better than single events do.
  package var sceneOfRows: Scene? {
    guard isStory, !drawsEachStep, let beats else { return nil }
    let isOfLines = marks?.finding != nil && behavior == nil && !hasServerLogs && !hasPrintedMessages
    let isDrawable = [.terms, .votes, .logs].contains(beats.argument.subject) && !beats.dependsOnOrder
    return beats.isCorrectRun || isOfLines && isDrawable && beats.servers.count <= RunScene.serverMaximum
      ? beats : nil
  }

  /// Whether the run has a finding or chapters.
  private var hasStory: Bool { marks?.finding != nil || marks?.chapters != nil }

  /// The marks of the beats, if these make an argument.
  package var beatMarks: [StoryMark]? { beats != nil && marks?.finding != nil ? marks?.all : nil }

  /// The servers that get a lane although no arrow may reach them, so that a reader can count a quorum.
  package var voters: [ServerID] {
    if hasPrintedMessages { return printingServers }
    return (hasStory || behavior != nil) && isStory && !hasServerLogs ? beats?.servers ?? [] : []
  }

  /// Whether the events are a story of a test or a model, whose reader looks a line up by its number and not by its time.
  package var isStoryOfLines: Bool {
    hasStory && beats != nil && !isFromLogs && events.areFromOneFile
  }

  mutating func takeWords(of script: SequenceScript) {
    fields = DecidingFields(script).all
    asides = script.asides(SequenceWords(self, symbols: script.sentences.symbols))
  }

  /// Numbers the beats in place of the report's lines.
  mutating func markOnly(_ argued: EventBeats, _ lines: LinePlaces) {
    let ordinals = argued.beats.all.flatMap { $0.companions.map(\.place) + [$0.place] }.map {
      argued.ordered.events[$0].ordinal
    }
    marks?.markOnly(argued.beats, lines)
    for i in events.indices {
      events[i].mark = ordinals.contains(events[i].ordinal) ? marks?.mark(at: events[i].event.position) : nil
    }
  }

  /// The drawn violations, each with the index of its last drawn witness; nil if none is drawn.
  ///
  /// - Parameters:
  ///   - order: the indices of the events in display order.
  ///   - drawn: maps an event's index to the index at which it is drawn.
  package func endings(in order: [Int], drawn: (Int) -> Int = { $0 }) -> [(
    violation: Finding, place: Int?
  )] {
    context.violations.map { violation in
      let positions = Set(violation.witnesses.map(\.position))
      let places = order.filter { positions.contains(events[$0].event.position) }.map(drawn)
      return (violation, order.last { places.contains($0) })
    }
  }

  private var hasUnseenArrivals: Bool {
    guard hasPrintedMessages else { return false }
    return zip(traceEvents, MessagePairing(traceEvents).arrivals).contains {
      $0.departingMessage != nil && $1 == nil
    }
  }

  /// The messages that a sending without a receipt stands for: a printed request without a receiver goes to all others.
  package func copies(of message: Message) -> [Message] {
    let isBroadcast = hasPrintedMessages && !message.destination.isKnown && !message.body.isResponse
    let receivers = isBroadcast ? printingServers.filter { $0 != message.source } : []
    guard !receivers.isEmpty else { return [message] }
    return receivers.map {
      Message(source: message.source, destination: .known($0), term: message.term, body: message.body)
    }
  }

  /// The sentences below a diagram: the marked lines that it lacks, its group, and what it omits.
  package func remarks(_ sentences: Sentences) -> [String] {
    guard marks?.isBare != true else { return [] }
    let drawn = Set(
      events.compactMap(\.mark?.position) + places.compactMap { behavior?.steps[$0].state.position })
    // The heading describes a past incident well enough without its line.
    let cited = marks?.focus?.past == nil && !isStory ? marks?.numbered ?? [] : []
    let missing = cited.filter {
      // The heading already draws the conclusion from an incident's evidence.
      !drawn.contains($0.position) && $0.word != "evidence"
    }
    var remarks = missing.prefix(3).map {
      (missing.count < cited.count || marks?.isViolation == true ? "(\($0.number ?? 0)) " : "")
        + "\($0.location): \($0.sentence)."
    }
    if missing.count > 3 {
      remarks.append("\(Numerals.count(missing.count - 3, "more marked line")) not drawn.")
    }
    let group = (events.first?.event.group ?? marks?.chapters?.group).flatMap {
      omission.ofOtherGroups > 0 ? "Group \(sentences.name($0))." : nil
    }
    if hasUnseenArrivals { remarks.append("An arrow is a printed message, which may not have arrived.") }
    let extent = [
      group,
      begin != .max
        ? "The earlier part of the logs and routine events are not drawn."
        : isStory ? nil : omission.note,
    ]
    .compactMap { $0 }.joined(separator: " ")
    if let count = beats?.hiddenServerCount, count > 0, isStory {
      remarks.append("\(Numerals.count(count, "more server is", "more servers are")) not drawn.")
    }
    return remarks + sentences.shortenedNames.asList + (extent.isEmpty ? [] : [extent])
  }
}
