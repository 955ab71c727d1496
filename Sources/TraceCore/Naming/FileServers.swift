/// The servers that files are the logs of where no line says so, named by their files.
///
/// `n1.log.gz` and `n1.log.2` of one folder are the log of one server, `n1.log`. Two files of one name in different
/// folders are told apart by as many folders as it takes.
package struct FileServers {
  /// How the identity of such a server begins, so that it stays one in a trace that is written: `file:n1.log`.
  package static let prefix = "file:"

  /// How the identity ends of the server of one source in a file: `/pod/etcd-0`, or `?c14` where the name is a guess.
  static func part(_ source: LineSource) -> String {
    let name = String(decoding: source.name, as: UTF8.self)
    let place = name.isEmpty ? "" : (source.kind == .word ? "?" : "/") + name
    return place + (source.program.isEmpty ? "" : "?" + source.programName)
  }

  /// The parts of the path of each log, in the order of appearance, without what rotation and compression add.
  private var logs: [[String]] = []

  /// Takes note of a file; to be called for all files before the first name is asked for.
  mutating func add(_ path: String) {
    let log = Self.log(path)
    if !logs.contains(log) { logs.append(log) }
  }

  /// The shortest name of the log that no other log has.
  func name(of path: String) -> String {
    let log = Self.log(path)
    for count in 1...log.count {
      let isShared = logs.contains { $0 != log && $0.suffix(count) == log.suffix(count) }
      if !isShared || count == log.count { return log.suffix(count).joined(separator: "/") }
    }
    return path
  }

  /// The name for people of a server's identity: `n1` of `file:n1.log`; any other is its own.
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
    return parts + [name.keepsStem ? name.log : last]
  }
}
