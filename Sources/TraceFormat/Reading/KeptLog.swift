/// What the diagnosis reads of a server's log besides its events; a converted trace carries it along.
package struct KeptLog: Sendable {
  package let file: FileID
  /// The name of the mapping that read it.
  package var mapping = ""
  package var errors = FileErrors()
  package var mayShowLeader = false
  package var mayShowLostPeer = false
  /// Whether a converted trace names causes that only the user's mapping describes.
  package var lacksCauses = false
}

extension TraceInput.File {
  /// Whether any of its lines could have shown a leader.
  package var mayShowLeader: Bool {
    logs.isEmpty ? format.mayShowLeader : logs.contains(where: \.mayShowLeader)
  }

  /// Whether any of its lines could have shown the loss of a peer.
  package var mayShowLostPeer: Bool {
    logs.isEmpty ? format.mayShowLostPeer : logs.contains(where: \.mayShowLostPeer)
  }

  /// The warnings and errors of a server's log, once it has ended; nil for a trace.
  package var loggedErrors: FileErrors? { format.mapping == nil ? nil : logs.first?.errors }
}

extension TraceInput {
  /// What the reader of a file that has ended kept of its logs.
  func keptLogs(of number: Int) -> [KeptLog] {
    if let reader = sources[number].reader as? NativeTraceReader { return reader.logs }
    guard let reader = sources[number].reader as? any ErrorKeepingReader else { return [] }
    let format = files[number].format
    return [
      KeptLog(
        file: symbols.file(files[number].name), mapping: format.name, errors: reader.loggedErrors,
        mayShowLeader: format.mayShowLeader, mayShowLostPeer: format.mayShowLostPeer)
    ]
  }

  /// Assigns each side log to the main log in its folder, if there is exactly one.
  mutating func linkSideLogs() {
    let logs = files.indices.filter { files[$0].loggedErrors != nil }
    for folder in Dictionary(grouping: logs, by: { files[$0].name.split(separator: "/").dropLast() }).values {
      let mains = folder.filter { !isSideLog(files[$0]) }
      guard mains.count < folder.count, Set(mains.map { RotatedName(files[$0].name).log }).count == 1 else {
        continue
      }
      let main = files[mains[0]].loggedErrors?.first?.position.file
      for side in Set(folder).subtracting(mains) { files[side].logs[0].errors.mainLog = main }
    }
  }

  private func isSideLog(_ file: File) -> Bool {
    let name = file.name.split(separator: "/").last ?? ""
    return Program.all.contains {
      $0.formats.contains(file.format.name) && $0.sideLogs.contains(where: name.hasPrefix)
    }
  }
}
