import TLCBridge
import TraceFormat

/// A JVM that has loaded a model and answers requests; Successors.java describes them.
///
/// All its files are in one temporary folder. If raft-trace is killed, the JVM sees the end of its input, removes the folder
/// and ends.
final class TLCProcess {
  /// The fields of one line of an answer.
  typealias Line = [ArraySlice<UInt8>]

  private let model: TLCModel
  private let folder: String
  private var child: Platform.Child?
  var mayContinue: () -> Bool
  private var isAwaiting = false
  private var unread: ArraySlice<UInt8> = []
  private var buffer = [UInt8](repeating: 0, count: 1 << 16)

  /// - Parameter mayContinue: called while an answer is awaited, which can take any time.
  init(_ model: TLCModel, mayContinue: @escaping () -> Bool) throws(TLCError) {
    self.model = model
    self.mayContinue = mayContinue
    do { folder = try Platform.makeTemporaryFolder() } catch { throw .noFolder(reason: error.reason) }
    let errors = try prepareFolder()
    defer { try? Platform.close(errors) }
    let home = Platform.environment("JAVA_HOME").map { $0 + "/bin/java" }
    // A search is short, so a JVM that starts quickly beats one that optimizes. TLC evaluates recursively.
    let words = [
      home.flatMap { Platform.status(of: $0) == nil ? nil : $0 } ?? "java", "-XX:TieredStopAtLevel=1",
      "-XX:-UsePerfData", "-Xss64m", "-Djava.io.tmpdir=\(folder)",
      "-XX:ErrorFile=\(folder)/crash.log", "-Dtlc2.tool.impl.Tool.cdot=true", "-cp", model.classPath,
      "\(folder)/Successors.java", model.folder, model.module, folder, model.libraries,
    ]
    do { child = try Platform.start(words, errors: errors) } catch { throw .noJava(reason: error.reason) }
  }

  deinit {
    // A second Ctrl-C can end this process while it waits for the JVM, which may write until it is stopped.
    Platform.removeFolder(folder)
    if let child { Platform.stop(child) }
    Platform.removeFolder(folder)
  }

  /// Writes the Java source and the configuration, and returns the file for the JVM's messages.
  private func prepareFolder() throws(TLCError) -> CInt {
    // TLC finds a configuration only by the extension `.cfg`.
    guard let configuration = model.configurationText else {
      throw .missingFile(model.configuration, role: "configuration")
    }
    let sources = (0..<rt_tlc_source_count()).map(rt_tlc_source_at).map {
      (String(cString: $0.name), Array(UnsafeBufferPointer(start: $0.bytes, count: $0.length)))
    }
    do throws(Platform.Failure) {
      for (name, bytes) in sources + [("raft-trace-model.cfg", Array(configuration.utf8))] {
        let file = try Platform.create("\(folder)/\(name)", like: nil)
        defer { try? Platform.close(file) }
        try Platform.write(bytes, to: file)
      }
      return try Platform.create("\(folder)/output", like: nil)
    } catch {
      throw .noFolder(reason: error.reason)
    }
  }

  /// The lines that describe the model; throws if it cannot be loaded.
  func load() throws(TLCError) -> [Line] {
    do throws(TLCError) {
      let lines = try answer()
      guard let message = lines.text(after: "error").first else { return lines }
      throw modelError(message)
    } catch .ended(let output) {
      throw startError(output)
    }
  }

  func ask(_ request: String) throws(TLCError) -> [Line] {
    // The answer to a request that was given up comes first.
    if isAwaiting { _ = try answer() }
    guard let child, (try? Platform.write(Array("\(request)\n".utf8), to: child.input)) != nil else {
      throw .ended(output: lastMessage)
    }
    isAwaiting = true
    let lines = try answer()
    isAwaiting = false
    return lines
  }

  private func answer() throws(TLCError) -> [Line] {
    var lines: [Line] = []
    while case let line = try nextLine(), !line.elementsEqual("end".utf8) {
      lines.append(line.split(separator: UInt8(ascii: "\t"), omittingEmptySubsequences: false))
    }
    if let message = lines.text(after: "incompatible").first {
      throw .incompatibleJar(model.jar, output: message)
    }
    return lines
  }

  private func nextLine() throws(TLCError) -> ArraySlice<UInt8> {
    var searched = 0
    while true {
      if let end = unread.dropFirst(searched).firstIndex(of: UInt8(ascii: "\n")) {
        defer { unread = unread[(end + 1)...] }
        return unread[..<end]
      }
      searched = unread.count
      guard let child, mayContinue() else { throw .stopped }
      guard Platform.waitForInput([child.output], milliseconds: 100) else { continue }
      let count = (try? Platform.read(child.output, into: &buffer)) ?? 0
      guard count > 0 else { throw .ended(output: lastMessage) }
      unread += buffer[..<count]
    }
  }

  /// What Java and TLC have printed, without TLC's progress.
  private var messages: [String] {
    let bytes = (try? ByteSource(path: "\(folder)/output").readToEnd(lengthMaximum: 1 << 24)) ?? []
    let routine = ["Parsing file", "Semantic processing", "Linting of", "Picked up", "Starting...", "\tat "]
    return String(decoding: bytes, as: UTF8.self).replacing("\(folder)/", with: "").split(separator: "\n")
      .filter { line in !routine.contains(where: line.hasPrefix) && !line.allSatisfy(\.isWhitespace) }
      .map(String.init)
  }

  private var lastMessage: String { messages.suffix(3).joined(separator: " ") }

  private func modelError(_ message: String) -> TLCError {
    let text = (messages.prefix(12) + (message == "null" ? [] : [message])).joined(separator: " ")
    guard let start = text.firstRange(of: "Cannot find source file for module ") else {
      // The parser prints its errors, and its exception only says that there were some.
      let cause = message == "null" || message.contains("Parsing or semantic") ? text : message
      return .invalidModel(output: cause.replacing("raft-trace-model.cfg", with: model.configuration))
    }
    return .missingModule(
      String(text[start.upperBound...].prefix { $0.isLetter || $0.isNumber || $0 == "_" }))
  }

  /// Explains a JVM that ended before the model was loaded.
  private func startError(_ output: String) -> TLCError {
    let messages = messages
    if let complaint = messages.first(where: { $0.contains("Successors.java:") || $0.hasPrefix("error:") }) {
      return .incompatibleJar(model.jar, output: complaint)
    }
    let lacksCompiler = messages.first { $0.contains("jdk.compiler") || $0.contains("load main class") }
    return lacksCompiler.map { .noCompiler(output: $0) } ?? .ended(output: output)
  }
}

extension [TLCProcess.Line] {
  /// The further fields of the lines that begin with a word.
  func fields(after word: String) -> [[String]] {
    filter { $0.count > 1 && $0[0].elementsEqual(word.utf8) }.map { line in
      line.dropFirst().map { String(decoding: $0, as: UTF8.self) }
    }
  }

  /// The second field of those lines.
  func text(after word: String) -> [String] { fields(after: word).map { $0[0] } }
}
