import TraceFormat

/// The part of a specification's state graph that TLC has computed so far.
///
/// States and values are numbers, and a state shares its unchanged values with the one before.
final class TLCStateSpace {
  /// The states that an action leads to.
  struct Successors {
    var states: [Int] = []
    /// TLC's message if it could not evaluate the action.
    var error: String?
  }

  /// What TLC finds in a step.
  struct Evaluation {
    /// The invariants and action properties that fail.
    var violated: [String] = []
    /// Whether a state constraint or an action constraint excludes the step.
    var isExcluded = false
    var error: String?
    /// The property in which the error arises.
    var undefined: String?
  }

  let variables: [String]
  /// Each action as TLC prints it: `<Vote(n1) line 12, col 5 to line 14, col 9 of module M>`.
  let labels: [String]
  let properties: [String]
  let process: TLCProcess
  private var texts: [[UInt8]] = []
  private var values: [Int: SpecValue] = [:]
  private var states: [[Int]] = []
  private var successors: [[Int]: Successors] = [:]
  private var evaluations: [[Int]: Evaluation] = [:]

  init(_ model: TLCModel, mayContinue: @escaping () -> Bool) throws(TLCError) {
    process = try TLCProcess(model, mayContinue: mayContinue)
    let lines = try process.load()
    variables = lines.text(after: "variable")
    properties = lines.text(after: "property")
    labels = lines.text(after: "action").map { $0.split(separator: " ").joined(separator: " ") }
  }

  func initialStates() throws(TLCError) -> Successors { take(try process.ask("init")) }

  /// - Parameter level: the state's number in its behavior, which few actions read.
  /// - Parameter isExact: whether an answer for the same state at another level will not do.
  func successors(of state: Int, by action: Int, level: Int, isExact: Bool = false) throws(TLCError)
    -> Successors
  {
    if let known = successors[isExact ? [state, action, level] : [state, action]] { return known }
    let found = take(try process.ask("next\t\(state)\t\(level)\t\(action)"))
    successors[[state, action]] = found
    successors[[state, action, level]] = found
    return found
  }

  /// - Parameter level: the number of `state` in its behavior.
  func evaluate(from previous: Int?, to state: Int, level: Int) throws(TLCError) -> Evaluation {
    let key = [previous ?? -1, state, level]
    if let known = evaluations[key] { return known }
    let lines = try process.ask("check\t\(key[0])\t\(state)\t\(level)")
    let evaluation = Evaluation(
      violated: lines.text(after: "violated"), isExcluded: !lines.text(after: "excluded").isEmpty,
      error: lines.text(after: "error").first, undefined: lines.text(after: "undefined").first)
    evaluations[key] = evaluation
    return evaluation
  }

  /// The number of each variable's value.
  subscript(state: Int) -> [Int] { states[state] }

  func value(_ number: Int) -> SpecValue {
    if let known = values[number] { return known }
    let text = texts[number]
    let value = SpecValue(printed: text.span)
    values[number] = value
    return value
  }

  /// The state as TLC prints it.
  func text(of state: Int) -> String {
    zip(variables, states[state]).map { "/\\ \($0) = \(String(decoding: texts[$1], as: UTF8.self))\n" }
      .joined()
  }

  private func take(_ lines: [TLCProcess.Line]) -> Successors {
    var found = Successors(error: lines.text(after: "error").first)
    for line in lines where line.count > 1 {
      if line[0].elementsEqual("value".utf8) { texts.append(Array(line[1])) }
      guard line[0].elementsEqual("state".utf8) else { continue }
      let numbers = line.dropFirst().compactMap { Int(String(decoding: $0, as: UTF8.self)) }
      guard numbers.count == variables.count + 1 else { continue }
      if numbers[0] == states.count { states.append(Array(numbers.dropFirst())) }
      found.states.append(numbers[0])
    }
    found.states = found.states.uniqued
    return found
  }
}
