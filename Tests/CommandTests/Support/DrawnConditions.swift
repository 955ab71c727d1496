import Foundation
import RaftTraceTestSupport
import Testing

/// What the views must agree on.
enum Standing {
  case leader, probablyLeader, down, probablyDown, cutOff, probablyCutOff, other

  /// From the words of a view, such as "probably down for 5 s".
  init(_ words: String) {
    let beginnings: [(String, Standing)] = [
      ("leader", .leader), ("probably leader", .probablyLeader), ("down", .down),
      ("probably down", .probablyDown),
      ("unreachable", .cutOff), ("probably unreachable", .probablyCutOff), ("cut off", .cutOff),
      ("probably cut off", .probablyCutOff),
    ]
    self = beginnings.first { words.hasPrefix($0.0) }?.1 ?? .other
  }
}

/// The servers' bars in the viewer's timeline, with times in microseconds from midnight.
struct DrawnTimeline {
  struct Bar {
    let server: String
    let words: String
    let from: Int
    let to: Int

    var standing: Standing { Standing(words) }
  }

  let bars: [Bar]
  let outageCount: Int
  /// Rows are ordered by the servers' own clocks, which differ by up to this much from the timeline's.
  private let skew: Int

  init(_ run: JSONValue, _ page: ViewerPageData) {
    let rows = run["timeline"]?.list("rows") ?? []
    let servers = Set(run.list("lanes").compactMap { $0["name"]?.text })
    let texts = page.trace.list("texts").map { $0.text ?? "" }
    bars = rows.flatMap { row -> [Bar] in
      guard let name = row["name"]?.text, servers.contains(name) else { return [] }
      // An incident is no condition; its words follow those of the fault that it explains.
      return row.list("bars").map(\.items).filter { $0[2] != .string("problem") }.map {
        Bar(
          server: name,
          words: String(texts[$0[5].number ?? 0].dropFirst(name.count + 2).prefix { $0 != ";" }),
          from: $0[0].number ?? 0,
          to: $0[1].number ?? 0)
      }
    }
    outageCount = rows.flatMap { $0.list("bars") }.count { $0.items[2] == .string("outage") }
    skew = run.list("lanes").map { abs($0["shift"]?.number ?? 0) }.reduce(0, +)
  }

  /// Expects that each moment of a view shows every server as the timeline does at that time.
  func expect(_ moments: [DrawnMoment], _ view: String) {
    #expect(
      moments.contains { !$0.standings.isEmpty } || bars.allSatisfy { $0.standing == .other },
      "\(view) shows no moment")
    var latest = Int.min
    let wrong = moments.enumerated().flatMap { i, moment in
      // An event may be drawn after one with a later timestamp, if it depends on that.
      latest = max(latest, moment.time + moment.unit - 1)
      let earliest = moments[i...].lazy.map(\.time).min() ?? moment.time
      let from = earliest - skew
      let to = latest + skew
      return moment.standings.compactMap { server, standing -> String? in
        let own = bars.filter { $0.server == server }
        let near = own.filter { $0.from <= to && $0.to >= from }.map(\.standing)
        let allowed = near + (from <= own.first?.from ?? .max ? [.other] : [])
        return allowed.contains(standing) ? nil : "\(server) is \(standing) at \(moment.time), not \(near)"
      }
    }
    #expect(wrong.count == 0, "\(view): \(wrong.prefix(3))")
  }
}

/// What a view shows of the servers at one time, in microseconds from midnight.
struct DrawnMoment {
  let time: Int
  /// The last digit that the view prints.
  var unit = 1000
  let standings: [String: Standing]

  /// The lanes and the table at each step.
  static func all(inViewer run: JSONValue) -> [DrawnMoment] {
    let names = run.list("lanes").map { $0["name"]?.text ?? "" }
    let states = run.list("states").map(\.items).map {
      Standing(($0.last?.text == "guess" ? "probably " : "") + ($0[0].text ?? ""))
    }
    let resumptions = Dictionary(grouping: run.list("resumptions").map { $0.items.map { $0.number ?? 0 } }) {
      $0[1]
    }
    let columns = ["lane", "state", "time"].map { run["steps"]?.list($0).map(\.number) ?? [] }
    var standings: [String: Standing] = [:]
    return columns[0].indices.compactMap { step in
      for row in resumptions[step] ?? [] { standings[names[row[0]]] = states[row[2]] }
      standings[names[columns[0][step] ?? 0]] = states[columns[1][step] ?? 0]
      return columns[2][step].map { DrawnMoment(time: $0, unit: 1, standings: standings) }
    }
  }

  /// The bands at the height of each timestamp, by their colors.
  static func all(inSpaceTimeDiagram svg: String) -> [DrawnMoment] {
    let colors: [Substring: Standing] = [
      "#27496D": .leader, "#A9B6C5": .probablyLeader, "#E6E6E6": .probablyDown,
      "#E69F00": .cutOff, "#FDF3DC": .probablyCutOff,
    ]
    var lanes: [Double: String] = [:]
    var labels: [(time: Int, y: Double)] = []
    var bands: [(x: Double, heights: Range<Double>, standing: Standing)] = []
    for line in svg.split(separator: "\n") {
      let values = line.split(separator: "\"", omittingEmptySubsequences: false)
      guard values.count > 8 else { continue }
      let a = Double(values[1]) ?? 0
      let b = Double(values[3]) ?? 0
      let c = Double(values[5]) ?? 0
      let d = Double(values[7]) ?? 0
      let text = (values.last ?? "").dropFirst().dropLast("</text>".count)
      if line.hasPrefix("<text"), c == 15, line.contains("middle") {
        lanes[a] = String(text)
      } else if line.hasPrefix("<text"), let time = time(text) {
        labels.append((time, b - c * 0.35 + 0.2))
      } else if line.hasPrefix("<rect"), values.count > 9, let standing = colors[values[9]], c <= 18 {
        bands.append((a + c / 2, b..<b + d, standing))
      } else if line.hasPrefix("<line"), a == c, values[9] == "18" {
        bands.append((a, b..<d, .leader))
      } else if line.hasPrefix("<line"), a == c, b < d, line.contains("#E69F00") {
        // The left side of a dashed outline.
        bands.append((a + 8, b..<d, .down))
      }
    }
    return labels.map { time, y in
      let standings = lanes.map { x, name in
        (name, bands.first { abs($0.x - x) < 1 && $0.heights.contains(y) }?.standing ?? .other)
      }
      return DrawnMoment(time: time, standings: Dictionary(uniqueKeysWithValues: standings))
    }
  }

  /// The roles in each state that stands for a short time.
  static func all(inStateGraph dot: String) -> [DrawnMoment] {
    let rows = dot.split(separator: "\n").filter { $0.contains("<TR>") }.map { line in
      line.split(separator: "<").compactMap { $0.split(separator: ">").dropFirst().first.map(String.init) }
    }
    var states: [(time: Int?, standings: [String: Standing])] = []
    for cells in rows {
      if let title = cells.first, title.hasPrefix("State ") {
        states.append((title.split(separator: " ").last.flatMap(time), [:]))
      } else if !states.isEmpty, cells.count > 1 {
        states[states.count - 1].standings[cells[0]] = Standing(cells[1])
      }
    }
    return states.compactMap { state in state.time.map { DrawnMoment(time: $0, standings: state.standings) } }
  }

  /// Reads "07:00:43.239".
  private static func time(_ text: Substring) -> Int? {
    let parts = text.split(separator: ":").map { Double($0) }
    guard parts.count == 3, let hours = parts[0], let minutes = parts[1], let seconds = parts[2] else {
      return nil
    }
    return Int(((hours * 60 + minutes) * 60 + seconds) * 1000 + 0.5) * 1000
  }
}
