/// Why TLC cannot shorten a behavior.
package enum TLCError: Error, Equatable {
  case noJava(reason: String)
  /// The Java runtime cannot run a source file.
  case noCompiler(output: String)
  case noJar
  /// A file that the user named does not exist; `role` is `specification`, `configuration` or `jar`.
  case missingFile(String, role: String)
  case incompatibleJar(String, output: String)
  case missingModule(String)
  /// TLC's message about a model that it cannot load.
  case invalidModel(output: String)
  case ended(output: String)
  case noFolder(reason: String)
  case unsupported(failure: String)
  case noSharedVariable
  /// No action leads to the state of that number; `variables` differ in the closest successor.
  case departs(state: Int, variables: [String], evaluationError: String?)
  case gap(beforeState: Int)
  case excluded(state: Int)
  /// The configuration does not have the property, or has none that fails in the last state if the name is nil.
  case notConfigured(property: String?)
  case holds(property: String, state: Int)
  /// The printed assertion or error does not arise.
  case noException(state: Int)
  /// The budget ran out, or the user interrupted the search.
  case stopped
}
