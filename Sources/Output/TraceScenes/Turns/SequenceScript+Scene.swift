import RaftTraceChecker
import TraceFormat

/// Completes the scene of a violation with the faults between its points, and the messages and quorums behind them.
extension SequenceScript {
  /// More faults than this between two points are counted.
  private static let namedMaximum = 4
  /// The most arrows of one point, each of which may be a broadcast.
  private static let fanMaximum = 4

  func scene(_ words: SequenceWords) -> Scene {
    var scene = beats
    for (number, beat) in beats.all.enumerated() {
      let previous = number > 0 ? beats.all[number - 1].place : nil
      let interlude = previous.map { self.interlude(between: $0, and: beat) } ?? earlierCut(before: beat)
      scene.interludes[number] = interlude.map { [$0] }
      scene.all[number].network = ordered.links[beat.place].network
      scene.all[number].restarted = beats.servers.filter { beat.values[$0]?.hasJustStarted == true }
      scene.all[number].losses[beat.server] = ordered.loss(of: beat.server, at: beat.position)
      addCauses(to: &scene.all[number], after: previous.map { interlude?.place ?? $0 }, words)
    }
    scene.dependsOnOrder = dependsOnOrder
    return scene
  }

  /// The stops and restarts between two places that no beat tells.
  func lifecycle(after start: Int, before end: Int) -> [Int] {
    let told = Set(beats.all.flatMap { $0.companions.map(\.place) + [$0.place] })
    return stride(from: start + 1, to: end, by: 1).filter { place in
      let selected = ordered.events[place]
      let isRestart = selected.event.kind == .start && !selected.isFirst && !selected.event.isUnseen
      let isStop = selected.event.kind == .stop || selected.event.kind == .crash
      return (isRestart || isStop) && !selected.isContinuation && !told.contains(place)
    }
  }

  /// The links that are already cut when the story begins.
  private func earlierCut(before first: Beat) -> Beat? {
    guard first.place > 0, case let links = ordered.links[first.place - 1], !links.cut.isEmpty else {
      return nil
    }
    let event = ordered.events[first.place - 1].event
    var beat = Beat(
      place: first.place - 1, position: event.position, server: event.server,
      caption: links.cut.sentence(sentences))
    beat.kind = .opening
    beat.values = ordered.values(at: beat.place)
    beat.network = links.network
    return beat
  }

  private func interlude(between start: Int, and next: Beat) -> Beat? {
    let faults = lifecycle(after: start, before: next.place)
    let links = ordered.links[next.place]
    let hasOtherCut = links.cut != ordered.links[start].cut
    guard !faults.isEmpty || hasOtherCut, next.place > start else { return nil }
    let change = (start..<next.place).last { ordered.links[$0].cut != links.cut }
    let place = max(faults.last ?? start, change ?? start)
    let position = ordered.events[place].event.position
    var beat = Beat(place: place, position: position, server: ordered.events[place].event.server, caption: "")
    beat.kind = faults.count > Self.namedMaximum ? .gap : .interlude
    beat.values = ordered.values(at: place)
    beat.network = hasOtherCut ? links.network : ordered.links[place].network
    let down = ordered.links[place].down
    let voters = Electorate(of: next.server, in: next.values, servers: ordered.servers, sentences.symbols).all
    let cutOff = links.network.cutOff(of: beats.servers, voters: voters, down: down)
    for server in beat.values.keys where hasOtherCut {
      beat.values[server]?.isCutOff = cutOff.contains(server)
    }
    beat.restarted =
      faults.map { ordered.events[$0].event }.filter { $0.kind == .start }.map(\.server).uniqued
    beat.subjects = beat.restarted
    beat.isFault = true
    let cut = hasOtherCut ? [links.cut.sentence(sentences)] : []
    beat.caption = (captions(of: faults) + cut).joined(separator: "; ")
    return beat
  }

  private func captions(of faults: [Int]) -> [String] {
    let events = faults.map { ordered.events[$0].event }
    guard faults.count <= Self.namedMaximum else {
      let stops = Numerals.count(events.count { $0.kind != .start }, "stop")
      let restarts = Numerals.count(events.count { $0.kind == .start }, "restart")
      return ["\(stops) and \(restarts) of \(sentences.names(events.map(\.server).uniqued))"]
    }
    return events.map(\.server).uniqued.map { server in
      let deeds = events.filter { $0.server == server }.map(\.kind.lifecycleVerb)
      return "\(sentences.name(server)) \(Numerals.list(deeds, "and"))"
    }
  }

  private func addCauses(to beat: inout Beat, after previous: Int?, _ words: SequenceWords) {
    let voters = Electorate(of: beat.server, in: beat.values, servers: ordered.servers, sentences.symbols)
    let counted = beat.part == .wrongStep ? beats.argument.supporters : nil
    if let term = ledTerm(at: beat), beat.valuesBefore[beat.server]?.leads != true {
      let granting = counted ?? granters(of: beat, in: term)
      let tally = voters.tally(of: granting + [beat.server], "votes", electing: term)
      if counted != nil || tally.isQuorum { beat.tallies = [tally] }
      let asked = (previous ?? 0) <= candidacy(of: beat, in: term) ?? 0
      if asked {
        beat.fans =
          ordered.voteFan(of: ServerTerm(server: beat.server, term: term), grantedBy: granting).asList
      }
      return
    }
    if let index = commitIndex(at: beat) {
      let copies = voters.copies(of: index, in: beat.values).flatMap { $0.isQuorum ? $0 : nil }
      beat.tallies = (counted.map { voters.tally(of: $0, "servers") } ?? copies).asList
    }
    let own = Set(ownMessages(of: beat).joined()).union(backings[beat.place] ?? [])
    for place in own.sorted() where place <= ordered.exchange(of: beat.place).last ?? beat.place {
      if let fan = fan(at: place, after: previous, words) { beat.fans.add(fan) }
    }
    for place in inferred.keys.sorted() where place > previous ?? -1 && place <= beat.place {
      for request in inferred[place] ?? [] where request.content != .vote || place == beat.place {
        // Either of two leaders of one term may have sent entries.
        let leaderCount = beat.values.values.count { $0.leads && $0.term == request.term }
        guard leaderCount < 2 || request.content == .vote else { continue }
        let end = Fan.End(receiver: request.receiver, fate: .arrived)
        let label = ChapterWords.label(of: request, isInferred: false)
        beat.fans.add(Fan(sender: request.sender, label: label, ends: [end], isInferred: true))
      }
    }
    // A capsule stands for the replies.
    if !beat.tallies.isEmpty, beat.part != .wrongStep { beat.fans.removeAll(where: \.isResponse) }
    beat.fans = beat.fans.suffix(Self.fanMaximum)
  }

  /// The other servers whose votes for a beat's server are shown by then.
  private func granters(of beat: Beat, in term: Term) -> [ServerID] {
    let election = ServerTerm(server: beat.server, term: term)
    let granted = ordered.events[...beat.place].filter { $0.election == election && $0.event.kind.grantsVote }
    let senders = Set(granted.map { $0.event.kind.message?.source ?? $0.event.server })
    return ordered.servers.filter { server in
      let hasVoted = beat.values[server].map { $0.term == term && $0.vote == .known(beat.server) } == true
      return server != beat.server && (hasVoted || senders.contains(server))
    }
  }

  private func candidacy(of beat: Beat, in term: Term) -> Int? {
    ordered.events[...beat.place].firstIndex { $0.event.server == beat.server && $0.after.term.value == term }
  }

  /// The arrow of a message that is received or sent at a place; nil for one that is over before the previous point.
  private func fan(at place: Int, after previous: Int?, _ words: SequenceWords) -> Fan? {
    let event = ordered.events[place].event
    guard let message = event.arrivingMessage ?? event.departingMessage,
      let receiver = message.destination.value,
      receiver != message.source
    else { return nil }
    let arrival = ordered.pairing.arrivals[place] ?? place
    let departure = ordered.pairing.departures[place] ?? place
    guard arrival > previous ?? -1 else { return nil }
    let isLost = ordered.events[arrival].event.kind.name == .messageDropped
    let content = ordered.message(at: departure) ?? message
    return Fan(
      sender: message.source,
      label: words.label(content) + (departure < previous ?? 0 ? ", sent earlier" : ""),
      ends: [Fan.End(receiver: receiver, fate: isLost ? .lost : .arrived)],
      isResponse: message.body.isResponse)
  }

  /// Whether a message behind the wrong step arrives after a later point, or its handler is interrupted.
  private var dependsOnOrder: Bool {
    guard let wrong = beats.all.first(where: { $0.part == .wrongStep }) else { return false }
    let behind = Array((ownMessages(of: wrong) + replies).joined()) + (backings[wrong.place] ?? [])
    let isOvertaken = behind.contains { place in
      guard let departure = ordered.pairing.departures[place] else { return false }
      return ordered.pairing.originals[departure] != nil
        || beats.all.contains { departure < $0.place && $0.place < place }
    }
    return isOvertaken || events.contains { $0.cue?.handlerEnd != nil }
  }
}

extension EventKind {
  /// What a server does at the line of a start, a stop or a crash.
  var lifecycleVerb: String { self == .start ? "restarts" : self == .crash ? "crashes" : "stops" }
}
