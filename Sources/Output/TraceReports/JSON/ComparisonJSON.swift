package import RaftTraceChecker
import TraceFormat
import TraceWording

/// The report on two traces for programs: one JSON document of the schema `Documentation/comparison.schema.json`.
///
/// Stable: within one version of the schema members may be added, but neither removed nor given another meaning.
package struct ComparisonJSON {
  /// The contract's name and version, the first member of every document.
  package static let schema = "raft-trace/comparison/1"

  private let report: ComparisonReport
  @Indirect private var context: ComparisonContext
  @Indirect private var words: ComparisonWords
  private let names: Sides<UniqueNames>

  package init(_ report: ComparisonReport, context: ComparisonContext) {
    self.report = report
    self.context = context
    words = ComparisonWords(context)
    names = context.sides.map { UniqueNames($0.symbols) }
  }

  /// The document, ended by a newline.
  package var text: String {
    JSONWriter.document { writer in
      writer.member("schema", Self.schema)
      writer.member("verdict", report.verdict.rawValue)
      writer.member("first", report.first.map { words.name(report.servers[$0]) })
      write(report.eventCount, as: "events", to: &writer)
      writeServers(to: &writer)
      writeLeftOut(to: &writer)
    }
  }

  private func write(_ counts: Sides<Int>, as key: StaticString, to writer: inout JSONWriter) {
    writer.object(key) { writer in
      writer.member("a", counts.a)
      writer.member("b", counts.b)
    }
  }

  private func write(_ names: Sides<[String]>, as key: StaticString, to writer: inout JSONWriter) {
    writer.object(key) { writer in
      writer.member("a", names.a)
      writer.member("b", names.b)
    }
  }

  private func writeServers(to writer: inout JSONWriter) {
    writer.objects("servers", report.servers) { writer, server in
      writer.member("name", words.name(server))
      for side in ComparedSide.allCases {
        guard let id = server.server[side], let group = server.group[side] else { continue }
        writer.member(side == .a ? "nameInA" : "nameInB", names[side][id])
        writer.member(side == .a ? "groupInA" : "groupInB", context.sides[side].symbols[group])
      }
      writer.member("equalAtBeginning", server.equalCount)
      write(server.eventCount, as: "events", to: &writer)
      write(server.ownCount, as: "onlyIn", to: &writer)
      if let divergence = server.divergence { write(divergence, of: server, to: &writer) }
      writeStretches(of: server, to: &writer)
    }
  }

  private func write(_ divergence: ServerDivergence, of server: ServerComparison, to writer: inout JSONWriter)
  {
    writer.object("divergence") { writer in
      writer.member("afterAnother", divergence.isCaused)
      writer.member("term", divergence.time.term.value?.rawValue)
      writer.member("index", divergence.time.index.value?.rawValue)
      for side in ComparedSide.allCases {
        writer.object(side == .a ? "a" : "b") { writer in
          if let event = divergence.event[side] {
            writer.place(of: event.position, context.sides[side].symbols, stateKey: "stateNumber")
          }
          writer.member("says", words.sentence(divergence.event[side], side, of: server))
          writer.object("state") { writer in
            for column in ComparedColumn.allCases {
              guard let text = words.text(column, divergence.state[side], side) else { continue }
              writer.key(text: column.rawValue)
              writer.value(text)
            }
          }
        }
      }
      writer.member("differingState", divergence.differingColumns.map(\.rawValue))
      writeFields(divergence.fields, to: &writer)
    }
  }

  private func writeFields(_ fields: [FieldDifference], to writer: inout JSONWriter) {
    writer.objects("differingFields", fields) { writer, difference in
      writer.member("field", difference.field.name)
      writer.member("a", words.text(difference.values.a, .a))
      writer.member("b", words.text(difference.values.b, .b))
    }
  }

  private func writeStretches(of server: ServerComparison, to writer: inout JSONWriter) {
    writer.member("stretchCount", server.stretchCount)
    writer.objects("stretches", server.stretches) { writer, stretch in
      for side in ComparedSide.allCases {
        writer.object(side == .a ? "a" : "b") { writer in
          writer.member("events", stretch.count[side])
          if let first = stretch.first[side], let last = stretch.last[side] {
            write(first.position, as: "first", side, to: &writer)
            write(last, as: "last", side, to: &writer)
          }
          if let place = stretch.resumesAt { write(place[side], as: "equalFrom", side, to: &writer) }
        }
      }
      writer.member("equalBehind", stretch.equalBehind)
    }
  }

  private func write(
    _ position: SourcePosition, as key: StaticString, _ side: ComparedSide, to writer: inout JSONWriter
  ) {
    writer.object(key) { $0.place(of: position, context.sides[side].symbols) }
  }

  private func writeLeftOut(to writer: inout JSONWriter) {
    writer.objects("leftOut", report.leftOut) { writer, part in
      writer.member("event", part.event.rawValue)
      writer.member("server", words.name(report.servers[part.server]))
      writer.member("reason", part.reason.rawValue)
      writer.member("a", part.count.a)
      writer.member("b", part.count.b)
    }
    write(report.ownFields, as: "onlyInFields", to: &writer)
    write(report.ownEvents.map { $0.map(\.rawValue) }, as: "onlyInEvents", to: &writer)
    if !report.ignoredFields.isEmpty { writer.member("ignoredFields", report.ignoredFields) }
    if !report.partlyComparedFields.isEmpty {
      writer.member("partlyComparedFields", report.partlyComparedFields)
    }
    writer.member("comparesPayloads", report.payloadsAreCompared)
    writer.member("pairsByOrder", report.isPairedByOrder)
    write(report.eventsWithoutRoom, as: "eventsWithoutRoom", to: &writer)
  }
}
