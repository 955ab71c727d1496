import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Writes a board as the JSON that the page draws; `Answer` in `api.js` describes it.
struct BoardJSON {
  let board: Board

  var bytes: [UInt8] {
    var json = JSONWriter()
    json.object { json in
      json.object("board", writeBoard)
      json.key("trace")
      json.value(json: viewer)
    }
    return json.bytes
  }

  /// The data of the viewer's diagram and tables.
  private var viewer: [UInt8] {
    let result = CheckResult(board.report, symbols: board.trace.symbols)
    var recording = ViewerRecording(of: result, selectsStory: false)
    recording.add(board.trace.events, dialect: board.trace.dialect)
    return ViewerTrace(recording, title: RunTrace.fileName).json
  }

  private func writeBoard(to json: inout JSONWriter) {
    json.member("base", board.address.base)
    json.member("title", board.title)
    json.member("summary", board.summary)
    json.object("setup") { CatalogueJSON.write(board.address.setup, to: &$0) }
    json.member("position", board.position)
    json.objects("steps", board.steps) { json, step in
      json.member("name", step.name)
      json.member("sentence", step.sentence)
      json.member("departure", orNull: step.departure)
    }
    json.member("effects", board.accounts.last?.effects ?? [])
    json.objects("accounts", board.accounts) { json, account in
      json.member("effects", account.effects)
      json.member("reason", orNull: account.reason)
    }
    json.member("changes", board.changes)
    json.member("automaticStep", orNull: board.automaticStep)
    json.member("down", board.faults.down.map(\.modelName))
    json.member("separated", board.faults.separated.map(\.modelName))
    json.objects("servers", Array(zip(board.servers, board.controls.rows))) { write($1.0, $1.1, to: &$0) }
    json.objects("shortcuts", board.controls.shortcuts) { write($1, to: &$0) }
    json.objects("properties", board.properties) { write($1.status, $1.facts, to: &$0) }
    json.member("escapesCheck", board.escapesCheck)
    json.member("lineSteps", board.trace.lineSteps)
    if let scenario = board.address.scenario { json.object("guide") { write(scenario, to: &$0) } }
  }

  private func write(_ server: ServerSummary, _ rows: [Controls.Row], to json: inout JSONWriter) {
    json.member("name", server.name)
    json.member("role", server.role)
    json.member("term", server.term)
    json.member("votes", server.votes)
    json.objects("progress", server.progress) { json, progress in
      json.member("follower", progress.follower)
      json.member("next", progress.next)
      json.member("match", progress.match)
    }
    json.objects("rows", rows) { json, row in
      json.member("kind", row.kind.rawValue)
      json.member("label", row.label)
      json.member("detail", row.detail)
      json.objects("buttons", row.buttons) { write($1, to: &$0) }
    }
  }

  private func write(_ button: Controls.Button, to json: inout JSONWriter) {
    json.member("step", button.step)
    json.member("label", button.label)
    json.member("sentence", button.sentence)
    json.member("obstacle", orNull: button.obstacle)
    json.member("code", button.code)
  }

  private func write(_ status: InvariantStatus, _ facts: [Board.Fact], to json: inout JSONWriter) {
    json.member("name", status.summary.name)
    json.member("rule", status.summary.sentence)
    json.member("reference", status.summary.reference)
    json.member("status", status.violation != nil ? "violated" : status.isTested ? "held" : "untested")
    json.member("isGuarantee", status.isGuarantee)
    guard let violation = status.violation else { return }
    json.object("violation") { json in
      json.member("step", violation.step)
      json.member("reason", violation.reason)
      json.objects("facts", facts) { json, fact in
        json.member("step", fact.step)
        json.member("text", fact.text)
      }
    }
  }

  private func write(_ scenario: GuidedScenario, to json: inout JSONWriter) {
    json.member("title", scenario.title)
    json.member("followed", scenario.countFollowed(by: board.steps.map(\.name)))
    var end = 0
    json.objects("beats", scenario.beats) { json, beat in
      end += beat.steps.count
      json.member("end", end)
      json.member("text", beat.text)
    }
  }
}

extension JSONWriter {
  mutating func member(_ key: StaticString, orNull text: String?) {
    self.key(key)
    optional(text)
  }
}
