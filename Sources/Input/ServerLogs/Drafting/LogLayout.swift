/// The line formats of an unknown log, as the `lines` section of a mapping describes them.
struct LogLayout {
  enum Form: Hashable {
    case json(message: String)
    case logfmt(message: String)
    case text(template: String)
  }

  /// Ordered by decreasing frequency, with a catch-all form last.
  private(set) var forms: [Form]
  /// The key templates that apply to every line: `ts: "{time:date}"`.
  var keys: [(key: String, template: String)] = []
  /// The kind of line that begins a test; if set, its format is the first of `forms`.
  private(set) var testBeginning: TestBeginning?

  /// Counts line formats and keeps those of at least 1% of the lines.
  struct Survey {
    private var counts: [Form: Int] = [:]
    private var times: [String: (template: String, count: Int)] = [:]
    private var lines = 0
    private var testBeginnings: Set<TestBeginning> = []

    mutating func add(_ line: Span<UInt8>) {
      guard !line.isEmpty else { return }
      if let beginning = TestBeginning.allCases.first(where: { $0.isBegun(by: line.copied) }) {
        testBeginnings.insert(beginning)
        return
      }
      lines += 1
      var form = form(of: line.copied)
      if let contents = LinePrefix.contents(of: line) {
        let inner = self.form(of: line.extracting(contents).copied)
        let isCollected = LineEnvelope.source(of: line, before: contents.lowerBound)?.kind == .collector
        if !Self.isDistinctive(form) || (isCollected && Self.isDistinctive(inner)) { form = inner }
      }
      counts[form, default: 0] += 1
    }

    /// Whether a form is distinctive: JSON, logfmt, or text with a time.
    private static func isDistinctive(_ form: Form) -> Bool {
      guard case .text(let template) = form else { return true }
      return template.contains("{time}")
    }

    private mutating func form(of line: [UInt8]) -> Form {
      if line.first == UInt8(ascii: "{"), let keyed = KeyedLine(json: line.span),
        let key = keyed.messageKey ?? keyed.pairs.first?.key
      {
        noteTime(keyed)
        return .json(message: key)
      }
      if let keyed = KeyedLine(logfmt: line), let key = keyed.messageKey {
        noteTime(keyed)
        return .logfmt(message: key)
      }
      return .text(template: HeaderTemplate.template(of: line))
    }

    private mutating func noteTime(_ line: KeyedLine) {
      for key in KeyedLine.timeKeys {
        guard let value = line.value(of: key), let type = LogLayout.timeType(of: value) else { continue }
        times[key, default: ("{time:\(type)}", 0)].count += 1
        return
      }
    }

    func layout() -> LogLayout {
      let sorted = counts.sorted { a, b in
        a.value != b.value ? a.value > b.value : "\(a.key)" < "\(b.key)"
      }
      let kept = sorted.filter {
        $0.value * 100 >= lines && ($0.key != .text(template: "{message}") || $0.value * 2 > lines)
      }
      var forms = kept.prefix(6).map(\.key).filter(\.isReadable)
      forms = forms.enumerated().filter { number, form in !forms[..<number].contains { $0.hides(form) } }
        .map(\.element)
      if forms.isEmpty { forms = [.text(template: "{message}")] }
      var layout = LogLayout(forms: forms.filter { !$0.takesAll } + forms.filter(\.takesAll))
      layout.testBeginning = TestBeginning.allCases.first(where: testBeginnings.contains)
      if let beginning = layout.testBeginning { layout.forms.insert(.text(template: beginning.shape), at: 0) }
      if let time = times.max(by: { ($0.value.count, $1.key) < ($1.value.count, $0.key) }) {
        layout.keys.append((time.key, time.value.template))
      }
      return layout
    }
  }

  /// The placeholder type for a time value; the unit of a Unix time follows from its number of digits.
  private static func timeType(of value: [UInt8]) -> String? {
    if let time = Template.date(in: value.span, at: 0, endsText: true), time.end == value.count,
      !value.allSatisfy(\.isDigit)
    {
      return "date"
    }
    let digits = value.prefix { $0.isDigit }.count
    guard digits >= 9, value.dropFirst(digits).allSatisfy({ $0.isDigit || $0 == UInt8(ascii: ".") }) else {
      return nil
    }
    return digits <= 11
      ? "seconds" : digits <= 14 ? "milliseconds" : digits <= 17 ? "microseconds" : "nanoseconds"
  }
}

extension LogLayout.Form {
  fileprivate var takesAll: Bool { self == .text(template: "{message}") }

  /// Whether this form shadows `other`, because its header is a prefix of the other's.
  fileprivate func hides(_ other: Self) -> Bool {
    let message = "{message}"
    guard case .text(let template) = self, case .text(let longer) = other, template != message,
      template.hasSuffix(message)
    else { return false }
    return longer.hasPrefix(template.dropLast(message.count))
  }

  /// Whether the template is valid in a mapping.
  fileprivate var isReadable: Bool {
    guard case .text(let template) = self else { return true }
    var parser = TemplateParser()
    return (try? parser.template(template, at: .prefix)) != nil
  }
}
