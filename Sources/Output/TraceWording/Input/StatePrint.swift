package import TraceFormat

/// The function that prints a server's state, as reports and `explain printing` show it.
///
/// Each writes its line at once, so that threads do not mix their lines, and to standard error, which no buffer
/// delays. None lets a newline in a command end the line. Tests/Printing compiles and runs them.
package struct StatePrint {
  /// The name under which `explain` shows all of them.
  package static let topic = "printing"
  /// The words of the command that checks their output.
  package static let command = ["raft-trace", "check", EveryStep.option]

  package let language: ProgramLanguage

  package init(_ language: ProgramLanguage) { self.language = language }

  package var lines: [String] { code.split(separator: "\n").map(String.init) }

  /// What else the code needs; nil if it needs nothing.
  package var requirement: String? {
    switch language {
    case .go: "import fmt, log and strings; if the log holds pointers, print their values"
    case .python: "import sys"
    case .rust: "derive Debug for the role and the entries"
    case .java: "make the entry a record, or give it toString"
    case .cpp: "include <iomanip>, <iostream> and <sstream>"
    case .javaScript: nil
    }
  }

  private var code: String {
    switch language {
    case .go:
      #"""
      func (rf *Raft) trace(event string) {
          if rf.killed() {
              return
          }
          roles := []string{
              Follower: "follower", Candidate: "candidate", Leader: "leader"}
          entries := strings.ReplaceAll(fmt.Sprintf("%+v", rf.log), "\n", `\n`)
          log.Printf("node=%v event=%s term=%d role=%s vote=%v commit=%d "+
              "applied=%d log=%s", rf.me, event, rf.currentTerm, roles[rf.role],
              rf.votedFor, rf.commitIndex, rf.lastApplied, entries)
      }
      """#
    case .python:
      #"""
      def trace(self, event):
          log = [(entry.term, entry.command) for entry in self.log]
          sys.stderr.write(
              f"node={self.id} event={event} term={self.current_term} "
              f"role={self.role} vote={self.voted_for} commit={self.commit_index} "
              f"applied={self.last_applied} log={log}\n")
      """#
    case .rust:
      #"""
      fn trace(&self, event: &str) {
          let line = format!("node={} event={event} term={} role={:?} vote={:?} \
              commit={} applied={} log={:?}\n", self.id, self.current_term,
              self.role, self.voted_for, self.commit_index, self.last_applied,
              self.log);
          eprint!("{line}");
      }
      """#
    case .java:
      #"""
      void trace(String event) {
          System.err.println("node=" + id + " event=" + event
              + " term=" + currentTerm + " role=" + role + " vote=" + votedFor
              + " commit=" + commitIndex + " applied=" + lastApplied
              + " log=" + log.toString().replace("\n", "\\n"));
      }
      """#
    case .cpp:
      #"""
      void trace(const char* event) const {
        std::ostringstream line;
        line << "node=" << id << " event=" << event << " term=" << currentTerm
             << " role=" << (role == Role::Leader ? "leader"
                 : role == Role::Candidate ? "candidate" : "follower")
             << " vote=" << votedFor << " commit=" << commitIndex
             << " applied=" << lastApplied << " log=[";
        for (const auto& entry : log)
          line << "(" << entry.term << "," << std::quoted(entry.command) << "),";
        std::string text;
        for (char c : line.str()) text += c == '\n' ? "\\n" : std::string(1, c);
        std::cerr << text + "]\n";
      }
      """#
    case .javaScript:
      #"""
      trace(event) {
        console.error(JSON.stringify({
          node: this.id, event, term: this.currentTerm, role: this.role,
          vote: this.votedFor ?? null, commit: this.commitIndex,
          applied: this.lastApplied, log: this.log }));
      }
      """#
    }
  }
}
