/// A programming language for which reports have a print of a server's state.
package enum ProgramLanguage: String, CaseIterable, Sendable {
  case go = "Go"
  case python = "Python"
  case rust = "Rust"
  case java = "Java"
  case cpp = "C++"
  case javaScript = "JavaScript"
}
