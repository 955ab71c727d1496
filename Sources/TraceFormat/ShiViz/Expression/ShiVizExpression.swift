/// A compiled regular expression, as found in the header of a ShiViz log, that matches bytes.
///
/// It supports characters, `.`, classes, escapes, named and unnamed groups, alternatives, greedy and lazy repetition, `^` and
/// `$`. Lookaround, backreferences and word boundaries are rejected. Non-ASCII bytes match individually.
struct ShiVizExpression {
  /// An instruction of the matcher; numbers are indices into `program`.
  enum Instruction: Equatable {
    case byte(ByteSet)
    case split(first: Int, second: Int)
    case jump(Int)
    /// Saves the current position: slot 2n begins group n, and slot 2n + 1 ends it.
    case mark(Int)
    case lineStart
    case lineEnd
    case match
  }

  /// The longest program: `(a{100}){100}` is refused.
  static let lengthMaximum = 4096

  let program: [Instruction]
  /// The named groups, in order; slot n belongs to group n / 2.
  let names: [String]
  /// How many lines a match spans.
  let lineCount: Int

  /// - Throws: the unsupported construct and its column, without file and line.
  init(_ text: Span<UInt8>) throws(ReadingError) {
    var parser = ShiVizExpressionParser(text)
    let tree = try parser.parse()
    var compiler = ShiVizExpressionCompiler()
    try compiler.append(tree)
    program = compiler.program + [.match]
    names = parser.names
    lineCount = tree.newlineCount + 1
  }
}

/// The syntax tree of an expression.
indirect enum ShiVizExpressionTree {
  case byte(ByteSet)
  case sequence([ShiVizExpressionTree])
  case alternatives([ShiVizExpressionTree])
  case repetition(ShiVizExpressionTree, from: Int, through: Int?, isLazy: Bool)
  /// A capturing group.
  case group(ShiVizExpressionTree, number: Int)
  case lineStart
  case lineEnd

  /// The number of newlines in the expression; for alternatives, the maximum.
  var newlineCount: Int {
    switch self {
    case .lineStart, .lineEnd: 0
    case .byte(let set): set == ByteSet(0x0a) ? 1 : 0
    case .sequence(let parts): parts.reduce(0) { $0 + $1.newlineCount }
    case .alternatives(let parts): parts.map(\.newlineCount).max() ?? 0
    case .repetition(let part, let least, let most, _): part.newlineCount * min(most ?? max(least, 1), 16)
    case .group(let part, _): part.newlineCount
    }
  }
}

/// Turns a tree into a program.
private struct ShiVizExpressionCompiler {
  var program: [ShiVizExpression.Instruction] = []
  /// Repeating an empty group adds no instruction, so the visits to the tree's nodes need a limit of their own.
  var visitsLeft = 16 * ShiVizExpression.lengthMaximum

  mutating func append(_ tree: ShiVizExpressionTree) throws(ReadingError) {
    visitsLeft -= 1
    guard program.count < ShiVizExpression.lengthMaximum, visitsLeft > 0 else {
      throw NativeScanner.malformed("too many repetitions", expected: "a shorter expression", column: 1)
    }
    switch tree {
    case .byte(let set): program.append(.byte(set))
    case .sequence(let parts): for part in parts { try append(part) }
    case .alternatives(let parts): try append(alternatives: parts[...])
    case .group(let part, let number):
      program.append(.mark(2 * number))
      try append(part)
      program.append(.mark(2 * number + 1))
    case .repetition(let part, let least, let most, let isLazy):
      for _ in 0..<least { try append(part) }
      guard let most else { return try append(optional: part, repeats: true, isLazy: isLazy) }
      for _ in least..<most { try append(optional: part, repeats: false, isLazy: isLazy) }
    case .lineStart: program.append(.lineStart)
    case .lineEnd: program.append(.lineEnd)
    }
  }

  private mutating func append(
    alternatives parts: ArraySlice<ShiVizExpressionTree>
  ) throws(ReadingError) {
    guard let first = parts.first else { return }
    guard parts.count > 1 else { return try append(first) }
    let split = reserve()
    try append(first)
    let jump = reserve()
    program[split] = .split(first: split + 1, second: program.count)
    try append(alternatives: parts.dropFirst())
    program[jump] = .jump(program.count)
  }

  /// Appends `part?`, or `part*` if it `repeats`.
  private mutating func append(optional part: ShiVizExpressionTree, repeats: Bool, isLazy: Bool)
    throws(ReadingError)
  {
    let split = reserve()
    try append(part)
    if repeats { program.append(.jump(split)) }
    let inside = split + 1
    let after = program.count
    program[split] = isLazy ? .split(first: after, second: inside) : .split(first: inside, second: after)
  }

  /// Appends a placeholder that the caller overwrites once the jump target is known.
  private mutating func reserve() -> Int {
    program.append(.match)
    return program.count - 1
  }
}
