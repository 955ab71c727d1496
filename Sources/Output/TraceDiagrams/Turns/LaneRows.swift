import RaftTraceChecker
import TraceFormat

/// Draws the rows of a `SequenceBoard` from top to bottom.
///
/// Within a row come the faults, the sender's log, the arrows, the votes, the new roles, the other logs and the copies.
struct LaneRows {
  private typealias Look = LaneBands.Look

  /// A few words beside a lane.
  private struct Tag {
    let lane: Int
    let text: String
    var colour = Palette.leader
  }

  private let words: RowWords
  private let lanes: Lanes
  /// Whether the diagram has no prose.
  private let isBare: Bool
  /// The y coordinate from which the diagram is free.
  private(set) var y: Double
  private(set) var messages: LaneMessages
  private var bands: LaneBands
  private var cells = CellDrawing()
  private var backdrop = Canvas()
  private var rules = Canvas()
  private var canvas = Canvas()
  /// Each server's values when its log, and when its vote and term, were last drawn.
  private var drawnLogs: [ServerID: ServerValues] = [:]
  private var drawnInRow: Set<ServerID> = []
  private var drawnVotes: [ServerID: String] = [:]
  private var network = TestNetwork()
  private var isFirstRow = true

  init(_ words: RowWords, _ lanes: Lanes, top: Double, isBare: Bool) {
    self.isBare = isBare
    self.words = words
    self.lanes = lanes
    y = top
    messages = LaneMessages(lanes)
    bands = LaneBands(lanes, top: top)
  }

  private var scene: Scene { words.scene }

  var legend: Legend {
    var legend = Legend(width: Page.textWidth, itemMaximum: .max)
    cells.explain(in: &legend)
    bands.explain(in: &legend)
    messages.explain(in: &legend)
    return legend
  }

  mutating func finish() -> Canvas {
    let (shades, lines) = bands.finish(at: y)
    var all = backdrop
    for layer in [shades, rules, lines, canvas] { all.add(layer) }
    return all
  }

  mutating func add(_ beat: Beat) {
    if beat.kind == .gap {
      addGap(beat)
      // The closing has the same state.
      if beat.position == scene.closing?.position { return }
    }
    let top = y
    drawnInRow = []
    if !isFirstRow { rules.line(x1: Page.left, y1: y, x2: Page.right, y2: y, stroke: Palette.paleGrey) }
    var caption = beat
    if beat.kind == .gap { caption.caption = "afterward" }
    if beat.kind == .closing, isBare { caption.caption = "at the end" }
    let textBottom = words.draw(caption, top: top + 8, right: Lanes.left - 22, into: &canvas)
    addBeginning(of: beat)
    let commits = beat.tallies.contains { $0.term == nil && $0.isQuorum }
    let appends = !commits && beat.tallies.contains { $0.term == nil }
    if appends { addLogs(of: [beat.server], in: beat) }
    addFans(of: beat)
    y = messages.draw(beat.tallies.filter { $0.term != nil }, top: y, into: &canvas)
    addRoles(after: beat)
    addLosses(in: beat)
    addLogs(of: lanes.servers.filter { !commits || $0 != beat.server }, in: beat)
    y = messages.draw(beat.tallies.filter { $0.term == nil }, top: y, into: &canvas)
    if commits { addLogs(of: [beat.server], in: beat, isForced: true) }
    y = max(y + 2, textBottom + 8)
    if beat.part == .wrongStep {
      backdrop.rectangle(
        x: Page.left - 6, y: top, width: Page.textWidth + 12, height: y - top, fill: Palette.paleWrong)
    }
    isFirstRow = false
  }

  /// A stripe with the counts, through which no role is drawn.
  private mutating func addGap(_ beat: Beat) {
    let text = (isFirstRow ? "Earlier: " : "Left out: ") + beat.caption
    let block = TextBlock(text, .remark, width: Page.textWidth - 20, maximum: 4)
    for lane in lanes.servers.indices { bands.set(.absent, of: lane, at: y) }
    bands.setPartition(cuttingOff: [], walls: [], at: y)
    canvas.rectangle(
      x: Page.left, y: y + 4, width: Page.textWidth, height: block.height + 10, fill: Palette.faintGrey)
    block.draw(x: Page.left + 10, top: y + 9, into: &canvas)
    y += block.height + 18
    drawnLogs = [:]
    isFirstRow = true
  }

  /// Draws what has happened before the row's messages: stops, restarts, cuts, and earlier changes of role.
  private mutating func addBeginning(of beat: Beat) {
    let start = isFirstRow ? y : y + 8
    var tags = addPartition(of: beat, at: start)
    for (lane, server) in lanes.servers.enumerated() {
      let earlier = bands.looks[lane]
      let look = lookAtBeginning(of: server, in: beat, after: earlier)
      if look == .down, earlier != .down {
        tags.append(Tag(lane: lane, text: "down", colour: Palette.warning))
      } else if !isFirstRow, look != .down, earlier == .down || beat.restarted.contains(server) {
        tags.append(Tag(lane: lane, text: "restarts", colour: Palette.warning))
        bands.set(.down, of: lane, at: start)
        bands.set(look, of: lane, at: start + 9)
      } else if look != earlier {
        tags += role(look, of: lane, after: isFirstRow ? .line : earlier, beat.valuesBefore[server]).asList
      }
      bands.set(look, of: lane, at: start)
    }
    y += 8
    add(tags)
  }

  private func lookAtBeginning(of server: ServerID, in beat: Beat, after earlier: Look) -> Look {
    let final = scene.isCorrectRun || beat.values[server] != nil ? Look(beat.values[server]) : .line
    let sends = beat.fans.contains { $0.sender == server }
    let campaigns = beat.tallies.contains { $0.server == server && $0.term != nil }
    if campaigns || sends && final.leads && beat.valuesBefore[server]?.leads != true && beat.tallies.isEmpty {
      return campaigns || beat.valuesBefore[server]?.role == .role(.candidate) ? .candidate : final
    }
    let hasCause = !beat.fans.isEmpty || !beat.tallies.isEmpty || beat.part == .wrongStep
    guard hasCause, final != .down, final != .absent || earlier != .absent, !beat.restarted.contains(server),
      !sends || final == earlier
    else {
      return final
    }
    if scene.isCorrectRun { return isFirstRow || earlier == .down || earlier == .absent ? .line : earlier }
    return beat.valuesBefore[server].map { Look($0) }.flatMap { $0 == .down ? nil : $0 } ?? .line
  }

  private mutating func addPartition(of beat: Beat, at start: Double) -> [Tag] {
    let cutOff = lanes.servers.indices.filter { beat.values[lanes.servers[$0]]?.isCutOff == true }
    let earlier = bands.cutOff
    bands.setPartition(cuttingOff: cutOff, walls: lanes.walls(in: beat), at: start)
    let hasFewerCuts = !network.cutLinks.isSubset(of: beat.network.cutLinks)
    network = beat.network
    let healed = earlier.filter {
      hasFewerCuts && !cutOff.contains($0) && beat.values[lanes.servers[$0]]?.role != .down
    }
    return cutOff.filter { !earlier.contains($0) }.map {
      Tag(lane: $0, text: "cut off", colour: Palette.warning)
    }
      + healed.map { Tag(lane: $0, text: "connected", colour: Palette.warning) }
  }

  private func role(_ look: Look, of lane: Int, after earlier: Look, _ values: ServerValues?) -> Tag? {
    if case .leader(let term) = look {
      return Tag(lane: lane, text: "leader" + (term.map { ", term \($0)" } ?? ""))
    }
    if values?.isOutsider == true, look == .absent {
      return Tag(lane: lane, text: "no member", colour: Palette.darkGrey)
    }
    return earlier.leads && look == .line ? Tag(lane: lane, text: "steps down") : nil
  }

  private mutating func addFans(of beat: Beat) {
    for fan in beat.fans {
      let isWrong = beat.part == .wrongStep && fan.sender == beat.server && beat.tallies.isEmpty
      y = messages.draw(fan, top: y, walls: bands.walls, isWrong: isWrong, into: &canvas)
    }
  }

  private mutating func addRoles(after beat: Beat) {
    var tags: [Tag] = []
    for (lane, server) in lanes.servers.enumerated() {
      let values = beat.values[server]
      let look = scene.isCorrectRun || values != nil ? Look(values) : .line
      if look != bands.looks[lane] { tags += role(look, of: lane, after: bands.looks[lane], values).asList }
      bands.set(look, of: lane, at: y - 4)
      guard let vote = values.flatMap(voteAndTerm), vote != drawnVotes[server] else { continue }
      drawnVotes[server] = vote
      let isCompared = beat.part == .wrongStep && server == beat.server
      tags.append(Tag(lane: lane, text: vote, colour: isCompared ? Palette.wrong : Palette.darkGrey))
    }
    add(tags + clashingCommand(in: beat).asList)
  }

  /// The command of a step's entry, if another row has a different one at that index and term.
  private func clashingCommand(in beat: Beat) -> Tag? {
    guard let index = beat.statement?.logIndex, let entry = beat.values[beat.server]?.log[index],
      let command = entry.payload.value, let lane = lanes.lane(of: beat.server)
    else { return nil }
    let others = scene.all.flatMap(\.values.values).map { $0.log[index] }
    guard others.contains(where: { $0.term == entry.term && !$0.payload.agrees(with: entry.payload) }) else {
      return nil
    }
    let text = "entry \(index): \(ClippedText.middle(words.sentences.phrase(command), limit: 14))"
    return Tag(lane: lane, text: text, colour: beat.part == .origin ? Palette.text : Palette.wrong)
  }

  /// Nil unless the broken rule reads them.
  private func voteAndTerm(_ values: ServerValues) -> String? {
    guard !scene.argument.isAboutLogs, values.role != .down, let term = values.term else { return nil }
    guard scene.argument.subject == .votes, let vote = values.vote.value else {
      return values.leads ? nil : "term \(term)"
    }
    return "term \(term), " + (vote.map { "vote: " + words.sentences.name($0) } ?? "no vote")
  }

  private mutating func add(_ tags: [Tag]) {
    var bottom = y
    for (lane, own) in Dictionary(grouping: tags, by: \.lane).sorted(by: { $0.key < $1.key }) {
      var block = TextBlock(width: lanes.room + 4)
      for tag in own {
        block.add(tag.text, TextStyle(colour: tag.colour, isBold: tag.colour != Palette.darkGrey), maximum: 3)
      }
      block.draw(x: lanes.textLeft(of: lane), top: y, into: &canvas)
      bottom = max(bottom, y + block.height + 3)
    }
    y = bottom
  }

  private func boxes(of server: ServerID, in beat: Beat) -> [CellDrawing.Box] {
    beat.values[server].map { LaneLogs(room: lanes.room).boxes(of: $0, since: drawnLogs[server]) } ?? []
  }

  /// Strikes out the dropped entries, above those that take their place.
  private mutating func addLosses(in beat: Beat) {
    guard scene.argument.isAboutLogs else { return }
    let losers = lanes.servers.enumerated().filter { beat.losses[$0.element] != nil }
    for (lane, server) in losers {
      guard let entries = beat.losses[server] else { continue }
      let kept = boxes(of: server, in: beat).prefix {
        $0.cell.indices.upperBound < entries.indices.lowerBound
      }
      let offset = kept.reduce(0) { $0 + $1.width }
      let dropped = LaneLogs(room: lanes.room).boxes(dropping: entries, room: lanes.room - offset)
      let x = max(min(offset, dropped.reduce(lanes.room) { $0 - $1.width }), 0)
      cells.drawDropped(dropped, x: lanes.textLeft(of: lane) + x, top: y, into: &canvas)
    }
    if !losers.isEmpty { y += CellDrawing.height + 4 }
  }

  /// Draws the logs that differ from their last drawing, and those that the argument compares.
  private mutating func addLogs(of servers: [ServerID], in beat: Beat, isForced: Bool = false) {
    guard scene.argument.isAboutLogs else { return }
    let due = servers.filter { isDue($0, in: beat) || isForced && beat.values[$0]?.hidesLog == false }
    for server in due {
      guard let lane = lanes.lane(of: server), let values = beat.values[server] else { continue }
      let boxes = boxes(of: server, in: beat)
      let left = lanes.textLeft(of: lane)
      cells.draw(boxes, x: left, top: y + 1, isFaded: values.role == .down, into: &canvas)
      if boxes.isEmpty { canvas.label("empty log", x: left, y: y + 10, .remark) }
      frameComparedEntries(of: server, in: beat, boxes, x: left)
      drawnLogs[server] = values
      drawnInRow.insert(server)
    }
    if !due.isEmpty { y += CellDrawing.height + 10 }
  }

  private func isDue(_ server: ServerID, in beat: Beat) -> Bool {
    guard let values = beat.values[server], !values.hidesLog, !drawnInRow.contains(server) else {
      return false
    }
    guard let earlier = drawnLogs[server] else { return true }
    let hasOtherEntries =
      values.firstChange(since: earlier) != nil || values.log.lastKnownIndex != earlier.log.lastKnownIndex
    guard !scene.isCorrectRun else {
      return beat.kind == .closing || hasOtherEntries && concerns(beat, logOf: server)
    }
    let isCompared = beat.part != .origin && (server == beat.server || !compared(at: server).isEmpty)
    let commitsAnew = server == beat.server && values.commit != earlier.commit
    return hasOtherEntries || commitsAnew || isCompared
  }

  /// Whether a row of a correct run is about a server's log; routine replication is not drawn.
  private func concerns(_ beat: Beat, logOf server: ServerID) -> Bool {
    let takesPart = beat.fans.contains {
      $0.sender == server || $0.receivers(with: .arrived).contains(server)
    }
    let isElection = beat.tallies.contains { $0.term != nil }
    let holdsCopy = beat.tallies.contains { $0.supporters.contains(server) }
    return !isElection && (beat.subjects.contains(server) || takesPart || holdsCopy)
  }

  /// The entries of a server that the argument compares.
  private func compared(at server: ServerID) -> [ServerValues.Value] {
    (scene.argument.sides + scene.argument.details).filter { $0.server == server }.compactMap(\.value)
  }

  private mutating func frameComparedEntries(
    of server: ServerID, in beat: Beat, _ boxes: [CellDrawing.Box], x left: Double
  ) {
    guard beat.part == .wrongStep else { return }
    let indices = compared(at: server).filter { beat.values[server]?.shows($0) == true }.compactMap(\.index)
    var x = left
    for box in boxes {
      if indices.contains(where: box.cell.indices.contains) {
        canvas.frame(
          x: x, y: y + 1, width: box.width, height: CellDrawing.height, stroke: Palette.wrong, thickness: 2.5)
      }
      x += box.width
    }
  }
}
