import TraceEvents

/// The sections of a bundle, such as the output of `minikube logs`, which lists the newest container of a program first.
package struct LogSections {
  private struct Section {
    /// Equal for the containers of one program, and for the rotated files of one log.
    let log: String
    /// The index of its heading.
    let start: Int
    var firstStamp: Timestamp?
  }

  private var sections: [Section] = []

  /// The name in a heading such as `==> n1.log <==`; older versions of minikube put a bullet first.
  package static func name(inHeading line: Span<UInt8>) -> [UInt8]? {
    guard line.matches("==> ") || line.matches("* ==> ") else { return nil }
    let start = line[0].is("*") ? 6 : 4
    let end = line.skippingBack(from: line.count) { $0 <= UInt8(ascii: " ") } - 4
    guard start < end, line.count <= LinePrefix.lengthMaximum, line.matches(" <==", at: end) else {
      return nil
    }
    return line.extracting(start..<end).copied
  }

  @inline(__always)
  mutating func consider(_ line: Span<UInt8>, at index: Int) {
    if line.byte(0).isOne(of: "=*"), let name = Self.name(inHeading: line) {
      let program = String(decoding: name.prefix { !$0.is("[") }, as: UTF8.self)
      sections.append(Section(log: RotatedName(program).log, start: index))
    } else if !sections.isEmpty, sections[sections.count - 1].firstStamp == nil {
      sections[sections.count - 1].firstStamp = Timestamp.first(in: line)
    }
  }

  /// The lines of each section, with those of one log oldest first; nil if they are in that order already.
  func ordered(lineCount: Int) -> [Range<Int>]? {
    var order = Array(sections.indices)
    let dated = order.filter { sections[$0].firstStamp?.hasDate == true }
    for places in Dictionary(grouping: dated, by: { sections[$0].log }).values {
      let stamps = places.compactMap { sections[$0].firstStamp }
      let times = stamps.compactMap(stamps[0].distance)
      guard times.count == places.count else { continue }
      for (place, section) in zip(places, zip(times, places).sorted { $0.0 < $1.0 }) {
        order[place] = section.1
      }
    }
    guard !order.elementsEqual(sections.indices) else { return nil }
    let bounds = sections.map(\.start) + [lineCount]
    return [0..<bounds[0]] + order.map { bounds[$0]..<bounds[$0 + 1] }
  }
}
