import RaftTraceChecker
import TraceFormat
import TraceScenes
import TraceWording

/// Two rounds of a loop between the blamed server and its peers, beside the conditions under which Raft makes progress.
struct LoopRounds {
  private enum Row {
    case arrow(LoopRecorder.Line)
    /// A mistake of the blamed server, or of its peer.
    case mistake(of: ServerID)
    case pause
  }

  private static let lifelines = (own: 200.0, other: 495.0)
  private static let boxLeft = 650.0
  private static let arrowMaximum = 3

  /// In order.
  let rounds: [LoopRecorder.Attempt]
  private var rows: [Row] = []
  private let says: LoopWords
  @Indirect private var loop: LoopRecorder

  /// Nil if the test failed without a step that is known to be missing.
  init?(_ loop: LoopRecorder, _ words: StatisticsSentences) {
    guard let failure = loop.failure else { return nil }
    self.loop = loop
    says = LoopWords(failure: failure, words: words)
    rounds = Self.rounds(of: loop, failure)
    if let opening = loop.opening,
      !rounds.contains(where: { $0.lines.contains { $0.position == opening.position } }),
      opening.position < rounds.first?.position ?? opening.position || rounds.isEmpty,
      Self.needsOpening(failure, loop.pattern)
    {
      rows = [.arrow(opening)]
    }
    for (i, round) in rounds.enumerated() {
      if i > 0 { rows.append(.pause) }
      var labels: Set<String> = []
      let lines = round.lines.filter { labels.insert(label($0.message)).inserted }
      let shown =
        loop.pattern == .campaigns && failure.kind == .votesNotCounted
        ? lines.prefix(1) + lines.filter(\.message.body.isResponse) : lines[...]
      var own = shown.prefix(Self.arrowMaximum).map(Row.arrow)
      if let culprit = culprit(in: round, isFirst: i == 0) {
        // A leader's mistake is in its request, and not in the reply.
        let isInRequest = round.request.source == culprit && round.request.body.comesFromLeader
        own.insert(.mistake(of: culprit), at: isInRequest ? 1 : own.count)
      }
      rows += own
    }
    if rounds.isEmpty { rows.append(.mistake(of: failure.server)) }
  }

  /// Whether the message from which the step was due is the other half of the argument.
  private static func needsOpening(_ failure: Stall, _ pattern: LoopRecorder.Pattern) -> Bool {
    if case .rejectedBy = pattern { return false }
    return pattern != .refusedVotes && failure.kind != .noElection
  }

  /// The first two; of elections, which may also fail for good reasons, those that the report cites.
  private static func rounds(of loop: LoopRecorder, _ failure: Stall) -> [LoopRecorder.Attempt] {
    let own = loop.attempts.filter {
      $0.request.source == failure.server || $0.request.destination == .known(failure.server)
    }
    switch loop.pattern {
    case .campaigns:
      let last = loop.lines.max()
      return own.filter {
        failure.warningKind == .timerNotReset
          ? $0.lines.contains { $0.position == last } : $0.request.term == .known(failure.term)
      }
      .suffix(1)
    case .refusedVotes where failure.warningKind == .voteRefused:
      let cited = own.filter { $0.lines.contains { loop.cited.contains($0.position) } }
      let refusals = own.filter {
        $0.request.source == failure.peer && $0.position < cited.first?.position ?? $0.position
      }
      return cited.count > 1 ? Array(cited.prefix(2)) : refusals.suffix(1) + cited
    case .refusedVotes: return Array(own.filter { $0.position >= loop.lines[0] }.prefix(2))
    default:
      func peer(_ message: Message) -> ServerID? {
        message.source == failure.server ? message.destination.value : message.source
      }
      let first = own.first { peer($0.request) == loop.opening.flatMap { peer($0.message) } } ?? own.first
      guard let round = own.first(where: { peer($0.request) == first.flatMap { peer($0.request) } }) else {
        return []
      }
      // Requests may overtake replies, but the rounds are drawn one after the other.
      let end = round.lines.map(\.position).max() ?? round.position
      return [round] + own.first { peer($0.request) == peer(round.request) && $0.position > end }.asList
    }
  }

  /// The server whose mistake the round shows; nil if the check has not judged this round, or if it only sets the scene.
  private func culprit(in round: LoopRecorder.Attempt, isFirst: Bool) -> ServerID? {
    let failure = says.failure
    let isCited = round.lines.contains { loop.cited.contains($0.position) }
    switch failure.kind {
    case .voteRefused: return isCited ? round.request.destination.value : nil
    case .splitVotes, .equalTimeouts, .nextIndexStuck, .slowBackoff:
      return isFirst && rounds.count > 1 ? nil : failure.server
    default: return failure.server
    }
  }

  private var peers: [ServerID] {
    let ends = rows.flatMap { row -> [ServerID] in
      guard case .arrow(let line) = row else { return [] }
      return [line.message.source] + line.message.destination.value.asList
    }
    return ends.uniqued.filter { $0 != says.failure.server }
  }

  private func label(_ message: Message) -> String {
    let isOwn = message.source == says.failure.server
    let peer = (isOwn ? message.destination.value : message.source).map(says.words.name) ?? ""
    return says.label(message) + " (\(isOwn ? "to" : "from") \(peer))"
  }

  /// The lines that are drawn.
  var lines: [SourcePosition] {
    let drawn = rows.compactMap { if case .arrow(let line) = $0 { line.position } else { nil } }
    return drawn.isEmpty ? loop.lines : drawn.sorted()
  }

  func draw(on page: inout Page) {
    let title =
      rounds.isEmpty ? "What happens" : (rounds.count == 1 ? "One round" : "Two rounds") + ", framed above"
    page.add(TextBlock(title, .strong, width: Page.textWidth, maximum: 1))
    let top = page.y + 6
    let peers = peers
    var arrows = Canvas()
    var y = top + 26
    for row in rows { y = draw(row, y: y, namesPeer: peers.count > 1, into: &arrows) }
    let names = [
      (says.words.name(says.failure.server), Self.lifelines.own),
      (says.words.names(peers), Self.lifelines.other),
    ]
    for (name, x) in names.prefix(peers.isEmpty ? 1 : 2) {
      page.canvas.label(
        TextStyle.strong.clipped(name, width: 240), x: x, y: top + 8, .strong, anchor: .middle)
      page.canvas.line(x1: x, y1: top + 20, x2: x, y2: y + 4, stroke: Palette.lifeline, width: 3)
    }
    page.canvas.add(arrows)
    page.y = max(y + 4, page.heading.isBare ? 0 : drawConditions(top: top - 6, into: &page.canvas)) + 14
  }

  /// - Returns: the y coordinate below the row.
  private func draw(_ row: Row, y: Double, namesPeer: Bool, into canvas: inout Canvas) -> Double {
    let (own, other) = Self.lifelines
    switch row {
    case .pause: return y + 10
    case .arrow(let line):
      let isOwn = line.message.source == says.failure.server
      let text = TextStyle.paragraph.clipped(
        namesPeer ? label(line.message) : says.label(line.message), width: other - own - 12)
      canvas.label(text, x: (own + other) / 2, y: y + 6, .paragraph, anchor: .middle)
      canvas.arrow(
        from: (isOwn ? own + 2 : other - 2, y + 16), to: (isOwn ? other - 3 : own + 3, y + 21),
        stroke: Palette.text)
      return y + 30
    case .mistake(let server):
      let isOwn = server == says.failure.server
      let block = TextBlock(
        says.mistake, .strong.coloured(Palette.wrong),
        width: isOwn ? own - Page.left - 14 : Self.boxLeft - other - 24, maximum: 3)
      DiagramSymbol.drawCross(x: isOwn ? own : other, y: y + 2, colour: Palette.wrong, into: &canvas)
      block.draw(x: isOwn ? own - 14 : other + 14, top: y - 6, anchor: isOwn ? .end : .start, into: &canvas)
      return y + max(block.height - 6, 12)
    }
  }

  private func drawConditions(top: Double, into canvas: inout Canvas) -> Double {
    let x = Self.boxLeft + 12
    let room = Page.right - Self.boxLeft - 24
    let (step, conditions) = says.progress
    let heading = TextBlock(step.asSentenceStart, .strong.coloured(Palette.wrong), width: room, maximum: 3)
    heading.draw(x: x, top: top + 10, into: &canvas)
    var y = top + 16 + heading.height
    for condition in conditions {
      let block = TextBlock(condition, .paragraph, width: room - 16, maximum: 6)
      canvas.shape([(x, y + 9), (x + 3, y + 12), (x + 9, y + 3)], stroke: Palette.text)
      block.draw(x: x + 16, top: y, into: &canvas)
      y += block.height + 5
    }
    let own = rounds.flatMap(\.lines).filter { $0.message.source == says.failure.server }.map(\.position)
    if let code = (loop.lines.reversed() + own).lazy.compactMap(\.caller).first {
      let style = TextStyle(size: 13, isCode: true)
      canvas.label("Look at", x: x, y: y + 10, .paragraph.coloured(Palette.darkGrey))
      canvas.label(style.clipped(says.words.text(code), width: room), x: x, y: y + 28, style)
      y += 40
    }
    canvas.frame(
      x: Self.boxLeft, y: top, width: Page.right - Self.boxLeft, height: y + 5 - top, stroke: Palette.wrong,
      thickness: 1.5)
    return y + 5
  }
}
