package import TraceCore

/// Lines about Raft that name no server, in a file that several servers share.
package struct UnattributedLines: Fact {
  package var file: FileID
  package var count: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(file)) has \(words.count(count, "line")) about Raft without a server name. They were skipped, "
      + "because the file may hold several servers' logs. Pass each server's log as a separate file."
  }
}
