import Foundation
import RaftTraceTestSupport
import Testing
import TraceFormat

/// The data of one trace in a page of the viewer.
struct ViewerPageData {
  private static let packed = #"<script id="data" type="application/gzip">"#

  let trace: JSONValue

  init(page: String) throws {
    let tag = try #require(
      page.range(of: #"<script id="data" type="application/json">"#) ?? page.range(of: Self.packed))
    let end = try #require(page.range(of: "</script>", range: tag.upperBound..<page.endIndex)).lowerBound
    var json = String(page[tag.upperBound..<end])
    if page[tag] == Self.packed {
      let source = ByteSource(bytes: Array(try #require(Data(base64Encoded: json))))
      json = String(decoding: try source.readToEnd(lengthMaximum: 1 << 30), as: UTF8.self)
    }
    trace = try #require(try JSONValue(json).list("traces").first)
  }

  func text(_ number: JSONValue) -> String { trace.list("texts")[number.number ?? 0].text ?? "" }

  /// The place and the sentence of a step, for the message of a failure.
  func describe(_ step: Int, of run: JSONValue) -> String {
    func cell(_ column: String) -> JSONValue { run["steps"]?.list(column)[step] ?? .null }
    let file = trace.list("files")[cell("file").number ?? 0]["name"]?.text ?? ""
    return "\(file):\(cell("line").number ?? 0) \(text(cell("text")))"
  }
}
