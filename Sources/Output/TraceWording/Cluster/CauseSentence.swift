package import RaftTraceChecker
import TraceFormat

/// What a row of the table of causes says about particular servers, in the right tense and number.
struct CauseSentence {
  private static let pluralVerbs = [
    "is": "are", "was": "were", "has": "have", "does": "do", "tries": "try", "reaches": "reach",
  ]

  /// The first words that lose their capital inside a sentence; any other may be a name.
  private static let commonWords = ["A", "An", "The", "Two", "Another", "Only", "Requests", "Connections"]

  let cause: Cause
  let subjects: [Party]
  let reporters: [Party]
  var address: String?
  var isCurrent = false
  var isGuess = false
  let words: StatisticsSentences

  /// The first sentence without its full stop.
  var opening: String { sentence(templates.first ?? "", isGuess: isGuess) }

  /// The sentences after the first; the values of one line are stated only if it is about a single server.
  var remarks: [String] {
    let detail = cause.detail.map { $0.isValue ? words.quotation($0.text) : words.escaped($0.text) }.joined()
    return templates.dropFirst().map { sentence($0, isGuess: false) + "." }
      + (subjects.count > 1 || detail.isEmpty ? [] : [detail])
  }

  /// Whether the first sentence says what the subjects did.
  var beginsWithSubject: Bool { cause.says.hasPrefix("{subject} ") }

  /// The first sentence as a clause, with a pronoun for the servers that the sentence around it has just named.
  func clause(after named: [Party] = []) -> String {
    var template = conjugated(templates.first ?? "", isGuess: isGuess)
    for (hole, parties) in holes where !named.isEmpty && Set(parties) == Set(named) && !isMutual {
      let (they, their, them) = isPlural(parties) ? ("they", "their", "them") : ("it", "its", "it")
      if template.hasPrefix(hole + " ") {
        template = they + template.dropFirst(hole.count)
      } else if template.hasPrefix("the "), let owner = template.firstRange(of: " of \(hole)"),
        !template[..<owner.lowerBound].contains("{")
      {
        template = their + template[..<owner.lowerBound].dropFirst(3) + template[owner.upperBound...]
      }
      template = template.replacing("from \(hole)", with: "from \(them)")
    }
    return filled(template)
  }

  private var holes: [(String, [Party])] { [("{subject}", subjects), ("{reporter}", reporters)] }

  private var isMutual: Bool {
    subjects.count > 1 && Set(subjects) == Set(reporters) && holes.allSatisfy { cause.says.contains($0.0) }
  }

  /// The row's sentences without their full stops.
  private var templates: [String] {
    (words.escaped(cause.says(isCurrent: isCurrent)) + " ").split(separator: ". ").map {
      $0.hasSuffix(" ") ? String($0.dropLast()) : String($0)
    }.reduce(into: []) { sentences, piece in
      // An abbreviation ends no sentence.
      let continues = piece.first?.isLowercase == true && !sentences.isEmpty
      sentences.append(continues ? sentences.removeLast() + ". " + piece : piece)
    }
  }

  private func sentence(_ template: String, isGuess: Bool) -> String {
    let text = filled(conjugated(template, isGuess: isGuess))
    return template.first?.isUppercase == true ? text.withCapital : text.asSentenceStart
  }

  private func isPlural(_ parties: [Party]) -> Bool { words.distinctNames(parties).count > 1 }

  /// Makes the verb agree with the servers that the sentence begins with, and puts "probably" beside it.
  private func conjugated(_ template: String, isGuess: Bool) -> String {
    var parts = template.split(separator: " ").map(String.init)
    guard let first = parts.first else { return template }
    if Self.commonWords.contains(first) { parts[0] = first.lowercased() }
    let isOwned = parts.count > 4 && parts[2] == "of" && ["disk", "certificate", "clock"].contains(parts[1])
    let verb = isOwned ? 4 : 1
    let needsProbably = isGuess && !template.contains("probably")
    guard verb < parts.count, let parties = holes.first(where: { $0.0 == parts[verb - 1] })?.1 else {
      return (needsProbably ? "probably " : "") + parts.joined(separator: " ")
    }
    let isCopula = ["is", "was"].contains(parts[verb])
    if isPlural(parties) {
      if isOwned { parts[1] += "s" }
      for i in verb..<parts.count where i == verb || ["and", "but", "or", "it"].contains(parts[i - 1]) {
        let isPresent = i == verb && parts[i].hasSuffix("s") && cause.says.contains("[\(parts[i])")
        parts[i] = Self.pluralVerbs[parts[i]] ?? (isPresent ? String(parts[i].dropLast()) : parts[i])
      }
      parts = parts.map { ["its": "their", "it": "they"][$0] ?? $0 }
    }
    if needsProbably { parts.insert("probably", at: isCopula ? verb + 1 : verb) }
    return parts.joined(separator: " ")
  }

  private func filled(_ template: String) -> String {
    let isNamedByAddress =
      cause.says.contains("{subject}") && subjects.contains { words.name($0) == address.map(words.quotation) }
    var subject = words.names(subjects)
    var reporter = words.names(reporters)
    var template = isPlural(subjects) ? template.replacing("host name of", with: "host names of") : template
    if isMutual {
      template = template.replacing("between {reporter} and {subject}", with: "between {reporter}")
      let isSubjectFirst = template.drop { $0 != "{" }.hasPrefix("{subject}")
      if isSubjectFirst { reporter = "each other" } else { subject = "each other" }
    } else if subjects.count > 1, subjects.contains(where: reporters.contains),
      template.hasPrefix("{reporter}")
    {
      subject = "some peers"
    }
    return Cause.fill(
      template, subject: subjects.isEmpty ? "a peer" : subject,
      reporter: reporters.isEmpty ? "a peer" : reporter,
      address: isNamedByAddress ? nil : address.map(words.quotation))
  }
}

extension Cause {
  /// What the row says, about no particular server.
  package var meaning: String { general(says(isCurrent: true)) }

  /// The row's text with one tense of each `[is|was]` outside backquotes.
  fileprivate func says(isCurrent: Bool) -> String {
    let pieces = says.split(separator: "[", omittingEmptySubsequences: false)
    return pieces.dropFirst().reduce(String(pieces[0])) { text, piece in
      let inner = piece.prefix { $0 != "]" }
      let tenses = inner.split(separator: "|")
      guard tenses.count == 2, inner != piece, text.count(where: { $0 == "`" }).isMultiple(of: 2) else {
        return "\(text)[\(piece)"
      }
      return "\(text)\(tenses[isCurrent ? 0 : 1])\(piece.dropFirst(inner.count + 1))"
    }
  }
}

extension String {
  /// The text with a capital letter if it begins with a generic word; a server's name keeps its case.
  package var asSentenceStart: String {
    [
      "a peer", "all servers ", "each of ", "its peers", "the ", "one more", "writes ", "probably ",
      "server ",
    ].contains(where: hasPrefix) ? withCapital : self
  }

  var withCapital: String { prefix(1).uppercased() + dropFirst() }

  /// A sentence as a part of another one: without the capital letter of its article.
  var asClause: String {
    ["The ", "All servers "].contains(where: hasPrefix) ? prefix(1).lowercased() + dropFirst() : self
  }
}
