import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite struct SeparateRunsTests {
  /// A native trace in which each server becomes leader in the given term.
  private static func trace(_ path: String, _ leaders: KeyValuePairs<String, Int>) -> StoredFile {
    let lines = leaders.map {
      #"{"event":"roleChanged","server":"\#($0.key)","role":"leader","after":{"currentTerm":\#($0.value)}}"#
    }
    return StoredFile(path, text: lines.joined(separator: "\n") + "\n")
  }

  private static func logs(_ kind: InputSample.Kind, violates: Bool, in folder: String) -> [StoredFile] {
    InputSample.all.filter { $0.kind == kind && $0.violates == violates }.flatMap(\.logs).map {
      StoredFile($0).moved(to: "\(folder)\($0.server).log")
    }
  }

  /// The verdict with the notes, or the refusal.
  private func outcome(_ files: [StoredFile], _ path: String = "") throws -> String {
    let folder = try ScratchFolder(files)
    defer { withExtendedLifetime(folder) {} }
    let text: String
    do throws(ReadingError) {
      let result = try TraceChecker.check(paths: [folder.path + path])
      text = (["\(result.verdict)"] + result.omissions.map(\.description)).joined(separator: "\n")
    } catch {
      text = error.description
    }
    return text.replacing(folder.path, with: "DIR")
  }

  @Test func `Two runs of the same servers are refused, with a command that checks each`() throws {
    let runs = [Self.trace("runs/1/t", ["a": 1, "b": 2]), Self.trace("runs/2/t", ["b": 1, "a": 2])]
    let refusal = try outcome(runs)
    #expect(refusal.contains("separate runs or clusters in DIR/runs/1 and DIR/runs/2"))
    #expect(refusal.hasSuffix("raft-trace check --each DIR/runs/*"))
    let packed = try outcome([StoredFile("b.zip", .zip, of: runs)], "/b.zip")
    #expect(packed.hasSuffix("--each DIR/b.zip/runs/1 DIR/b.zip/runs/2"))
  }

  @Test func `Two runs of server logs are refused`() throws {
    let first = Self.logs(.etcd, violates: false, in: "1/")
    let second = first.map { file in
      let text = String(decoding: file.bytes, as: UTF8.self).replacing(#""ts":"20"#, with: #""ts":"21"#)
      return StoredFile("2/\(file.path.dropFirst(2))", text: text)
    }
    #expect(try outcome(first + second).contains("each has a history of"))
  }

  @Test func `Clusters that never mention each other are refused`() throws {
    let files = [Self.trace("x/t", ["a": 1, "b": 2]), Self.trace("y/t", ["c": 1, "d": 2])]
    #expect(try outcome(files).contains("their servers do not mention each other"))
  }

  @Test func `A folder per server and folders that continue each other keep their violations`() throws {
    #expect(try outcome([Self.trace("a/t", ["a": 1]), Self.trace("b/t", ["b": 1])]) == "violates")
    let days = [
      Self.trace("mon/t", ["a": 1, "b": 2]), Self.trace("tue/t", ["c": 3, "d": 3, "a": 4]),
    ]
    #expect(try outcome(days) == "violates")
  }

  @Test(arguments: TestScale.sample([InputSample.Kind.etcd, .hashicorp]))
  func `A shorter copy of the logs is not another run`(kind: InputSample.Kind) throws {
    let logs = Self.logs(kind, violates: true, in: "new/")
    let copies = logs.map { file in
      let lines = file.bytes.split(separator: 0x0a).dropLast()
      return StoredFile("copy/\(file.path.dropFirst(4))", Array(lines.joined(separator: [0x0a])) + [0x0a])
    }
    #expect(try outcome(logs + copies).hasPrefix("violates"))
  }

  @Test func `Sub-folders do not change the verdict of the logs beside them`() throws {
    let current = Self.trace("t", ["a": 1, "b": 2])
    let old = Self.trace("old/t", ["b": 1])
    let others = [
      old, Self.trace("out/small", ["s1": 1]),
      StoredFile("saved.zip", .zip, of: [Self.trace("t", ["b": 1, "a": 2])]),
    ]
    #expect(
      try outcome([current] + others)
        == "conforms\nDIR: skipped sub-folders that may be from another run: old, out, saved.zip; pass them as arguments to read them"
    )
    #expect(try outcome([StoredFile("b.tar", .tar, of: [current, old])], "/b.tar").hasPrefix("conforms\n"))
  }

  @Test func `A sub-folder with another server of the cluster is read`() throws {
    let logs = Self.logs(.etcd, violates: true, in: "")
    #expect(try outcome([logs[0], logs[1].moved(to: "peers/other.log")]) == "violates")
  }
}
