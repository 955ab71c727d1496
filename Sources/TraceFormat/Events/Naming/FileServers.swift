/// Names servers after their log files if no line names them.
///
/// `n1.log.gz` and `n1.log.2` of one folder are the log of one server, `n1.log`. Where several folders hold a file of
/// the same name, the folder names the server.
package struct FileServers {
  /// The prefix of such a server's identity, which keeps it recognizable in a written trace: `file:n1.log`.
  package static let prefix = "file:"

  /// The suffix of the identity for one source in a file: `/pod/etcd-0`, or `?c14` if the name is a guess.
  static func part(_ source: LineSource) -> String {
    let name = String(decoding: source.name, as: UTF8.self)
    let place = name.isEmpty ? "" : (source.kind == .word ? "?" : "/") + name
    return place + (source.program.isEmpty ? "" : "?" + source.programName)
  }

  /// The path components of each log, without what rotation and compression add.
  private var logs: Set<[String]> = []
  /// For each path suffix, the number of logs that end in it.
  private var suffixCounts: [[String]: Int] = [:]
  /// For each path component, the number of logs that have it.
  private var componentCounts: [String: Int] = [:]

  /// Registers a file; all files must be added before the first name is requested.
  mutating func add(_ path: String) {
    let log = Self.log(path)
    guard logs.insert(log).inserted else { return }
    for count in 1...log.count { suffixCounts[Array(log.suffix(count)), default: 0] += 1 }
    for component in Set(log) { componentCounts[component, default: 0] += 1 }
  }

  /// Forgets a file that turned out to be a copy or a continuation of a log with another name.
  mutating func remove(_ path: String, continuing other: String) {
    let log = Self.log(path)
    guard log != Self.log(other), logs.remove(log) != nil else { return }
    for count in 1...log.count { suffixCounts[Array(log.suffix(count)), default: 0] -= 1 }
    for component in Set(log) { componentCounts[component, default: 0] -= 1 }
  }

  /// The shortest name of the log that no other log has: its file name, a folder of its own, or the end of its path.
  func name(of path: String) -> String {
    let log = Self.log(path)
    // A name is unique if its count comes from this log alone.
    let own = logs.contains(log) ? 1 : 0
    let unshared = (1...log.count).first { suffixCounts[Array(log.suffix($0)), default: 0] == own }
    if unshared != 1,
      let folder = log.dropLast().last(where: { componentCounts[$0, default: 0] == own && !$0.hasPrefix(".") }
      )
    {
      return folder
    }
    return log.suffix(unshared ?? log.count).joined(separator: "/")
  }

  /// The display name of an identity: `n1` for `file:n1.log`; other identities are unchanged.
  static func displayName(_ identity: String) -> String {
    guard identity.hasPrefix(prefix) else { return identity }
    let name = String(identity.dropFirst(prefix.count))
    guard let ending = RotatedName.endings.first(where: { name.hasSuffix($0) }) else { return name }
    let plain = name.dropLast(ending.count)
    return plain.isEmpty || plain.hasSuffix("/") ? name : String(plain)
  }

  private static func log(_ path: String) -> [String] {
    var parts = path.split(separator: "/").map(String.init)
    guard let last = parts.popLast() else { return [path] }
    let name = RotatedName(last)
    return parts + [pod(of: name.log, in: parts)?.name ?? (name.keepsStem ? name.log : last)]
  }

  /// The namespace of a file that kubelet wrote.
  package static func namespace(of path: String) -> String? {
    var parts = path.split(separator: "/").map(String.init)
    return parts.popLast().flatMap { pod(of: RotatedName($0).log, in: parts) }?.namespace
  }

  /// The pod in kubelet's `NAMESPACE_POD_UID/CONTAINER/0.log`, where the number counts the restarts of the container.
  private static func pod(of file: String, in folders: [String]) -> (namespace: String, name: String)? {
    guard file.hasSuffix(".log"), UInt32(file.dropLast(4)) != nil, let folder = folders.dropLast().last else {
      return nil
    }
    let words = folder.split(separator: "_")
    guard words.count == 3, words[2].count >= 32, words[2].allSatisfy({ $0.isHexDigit || $0 == "-" }) else {
      return nil
    }
    return (String(words[0]), String(words[1]))
  }
}
