import ProtobufDecoding
import SwiftProtobuf
import TraceEvents
import TraceIO
import TraceReading

/// Reads the path in `nodes_errors.pb`, with the links from `adjacency_lists_errors.pb` beside it.
///
/// Nodes are numbered by position, and form a path only if each link leads to the next node. A run without a failure writes its
/// whole state graph, which is not a trace. The file counts as one line, and states are cited by number.
struct FizzBeeBundle: FizzBeePath {
  private(set) var failure: CheckedBehavior.Failure?
  private let name: String
  private let file: FileID
  /// The states, in JSON.
  private var nodes: [[UInt8]] = []
  private var links: [FizzLink] = []
  private var number = 0
  private var threads: [FizzBeeThread] = []

  /// - Throws: if the data is not a valid protobuf or not a path.
  init(_ bytes: [UInt8], name: String, file: FileID) throws(ReadingError) {
    self.name = name
    self.file = file
    nodes = try Self.read(FizzNodes.self, bytes, file: name).states.map { [UInt8]($0) }
    links = try Self.readLinks(beside: name)
    guard isPath else {
      throw ReadingError(
        file: name,
        kind: .malformed(
          found: "a graph of \(nodes.count) states, as written by a run that finds no failure",
          expected: "the path to a failure (nodes_errors.pb)"))
    }
  }

  mutating func next(_: inout ReadingTally) throws(ReadingError) -> FizzBeeLink? {
    guard number < nodes.count else { return nil }
    defer { number += 1 }
    let node: FizzBeeNode
    var scanner = JSONScanner(position: 0)
    let text = nodes[number]
    do throws(JSONError) {
      node = try FizzBeeNode(&scanner, text.span)
      try scanner.end(text.span)
    } catch {
      throw error.reading(file: name, line: 1)
    }
    let position = SourcePosition(file: file, line: 1, state: UInt32(clamping: number + 1))
    guard number > 0 else {
      threads = node.threads
      return FizzBeeLink(name: "Init", state: node.state, position: position)
    }
    let from = links[number - 1]
    var link = FizzBeeLink(
      name: from.name, state: node.state, position: position, isAction: from.type == "action",
      thread: FizzBeeThread.moved(from: threads, to: node.threads))
    if node.failsInvariant { failure = .init(.invariant) }
    link.findFunction(in: threads, labels: from.labels)
    link.crossesCall = !from.labels.isEmpty || !from.messages.isEmpty
    link.calls = from.messages.flatMap { $0.calls(in: node.state) }
    link.slot = from.slot
    threads = node.threads
    return link
  }

  private var isPath: Bool {
    guard !nodes.isEmpty, links.count >= nodes.count - 1 else { return false }
    return (0..<nodes.count - 1).allSatisfy {
      links[$0].source == $0 && links[$0].destination == $0 + 1
    } && links[(nodes.count - 1)...].allSatisfy { $0.source == $0.destination }
  }

  private static func readLinks(beside name: String) throws(ReadingError) -> [FizzLink] {
    let folder = name.lastIndex(of: "/").map { name[...$0] } ?? ""
    let base = name.dropFirst(folder.count)
    guard base.hasPrefix("nodes_") else {
      throw ReadingError(
        file: name,
        kind: .malformed(
          found: "states without their links", expected: "nodes_errors.pb under its original file name"))
    }
    let path = "\(folder)adjacency_lists_\(base.dropFirst("nodes_".count))"
    let bytes = try ByteSource(path: path).readToEnd(lengthMaximum: StateDocument.lengthMaximum)
    return try read(FizzLinks.self, bytes, file: path).links
  }

  private static func read<Content: SwiftProtobuf.Message>(
    _ type: Content.Type, _ bytes: [UInt8], file: String
  ) throws(ReadingError) -> Content {
    guard let content = Content(protobuf: bytes.span) else {
      throw ReadingError(
        file: file, kind: .malformed(found: "undecodable data", expected: "a protobuf message"))
    }
    return content
  }
}
