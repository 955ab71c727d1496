package import LoggedErrors
package import TraceEvents
package import TraceHistory

extension ProcessLines {
  /// Those of each server that has a log in a cluster's main group.
  package static func ofServers(of group: GroupRecord, in files: [FileErrors]) -> [ServerID: ProcessLines] {
    guard files.contains(where: { !$0.groups.isEmpty }) else { return [:] }
    let directory = PeerDirectory(group, files.map(\.withoutErrors))
    var errors: [ServerID: [ErrorGroup]] = [:]
    var places: [ServerID: Set<Int>] = [:]
    for (place, file) in files.enumerated() {
      for error in file.groups {
        guard let server = directory.reporter(of: error).server else { continue }
        errors[server, default: []].append(error)
        places[server, default: []].insert(place)
      }
    }
    var lines: [ServerID: ProcessLines] = [:]
    for (server, own) in errors {
      lines[server] = ProcessLines(own, in: places[server, default: []].map { files[$0] })
    }
    return lines
  }
}

extension FileErrors {
  /// Enough to tell which server wrote the file, without the cost of finding the peers that its errors name.
  fileprivate var withoutErrors: FileErrors {
    var file = self
    file.groups = []
    return file
  }
}
