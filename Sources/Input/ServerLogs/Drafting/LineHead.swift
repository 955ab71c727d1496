/// A prefix of all of a program's lines that shows the server's term: `[Id: 1, Term: 3] …`, `S0 T3 …`.
///
/// This is always the logging server's term, so one catch-all rule can capture it.
struct LineHead {
  /// The maximum number of bytes between the server and its term.
  private static let gapMaximum = 12

  /// The pieces up to the term, and the text that follows it in every line.
  private let pieces: [MessagePiece]
  /// The position of the server; the term is two pieces later, after the text between them.
  private let server: Int
  private let forms: [MessageForm]

  /// Nil unless more than 80% of the lines that name a server show its term directly after it.
  init?(_ shapes: [MessageForm], server place: (MessageForm) -> Int?) {
    var lines = 0
    var forms: [MessageForm] = []
    var found: Int?
    for shape in shapes {
      guard let server = place(shape) else { continue }
      lines += shape.count
      guard server == found ?? server, Self.hasTerm(shape, after: server) else { continue }
      found = server
      forms.append(shape)
    }
    guard let server = found, let first = forms.first,
      forms.reduce(0, { $0 + $1.count }) * 5 > lines * 4, forms.count > 1
    else { return nil }
    let texts = forms.map { form -> Substring in
      guard server + 3 < form.pieces.count, case .text(let text) = form.pieces[server + 3] else { return "" }
      return text[...]
    }
    let end = texts.dropFirst().reduce(texts[0]) { $0.commonPrefix(with: $1) }
    guard !end.isEmpty else { return nil }
    pieces = first.pieces[...(server + 2)] + [.text(String(end)), .word("")]
    self.server = server
    self.forms = forms
  }

  private static func hasTerm(_ shape: MessageForm, after server: Int) -> Bool {
    let place = server + 2
    guard place < shape.pieces.count, shape.pieces[place].isNumber,
      case .text(let text) = shape.pieces[place - 1],
      text.utf8.count <= gapMaximum
    else { return false }
    let meaning = ValueMeaning(after: Phrase(Array(shape.pieces[..<place])))
    return meaning == .term || meaning == .ownTerm
  }

  /// The position of the term in a shape; nil if the shape lacks this prefix.
  func term(in shape: MessageForm) -> Int? {
    shape.pieces.starts(with: pieces[..<server]) && Self.hasTerm(shape, after: server) ? server + 2 : nil
  }

  /// The catch-all rule for lines that no other rule matches.
  var rule: DraftRule {
    var form = MessageForm(pieces, keys: [], file: forms[0].file, line: forms[0].line, text: forms[0].text)
    form.count = forms.reduce(0) { $0 + $1.count }
    var rule = DraftRule(
      shape: form, placeholders: [server: "{server}", server + 2: "{currentTerm}"], event: .observed)
    rule.takesAnyLine = true
    rule.hints = ["Every line contains the current term of the server that logs it."]
    return rule
  }
}

extension Substring {
  fileprivate func commonPrefix(with other: Substring) -> Substring {
    prefix(zip(self, other).prefix { $0 == $1 }.count)
  }
}
