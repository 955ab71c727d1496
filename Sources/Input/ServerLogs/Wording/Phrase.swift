import TraceEvents
import TraceIO

/// A message or a key as lowercase words; `lastLogIndex` and `last_log_index` are three words each.
struct Phrase {
  enum Token: Hashable {
    /// A word; `isJoined` if no space separates it from the previous word.
    case word(String, isJoined: Bool)
    /// `->` or a similar arrow.
    case arrow
    /// `<-` or a similar arrow.
    case backArrow
    /// A separator, such as a comma or a closing bracket.
    case stop
    /// A value, given by the index of its piece.
    case value(Int)
  }

  private(set) var tokens: [Token] = []

  init(_ pieces: [MessagePiece]) {
    for (number, piece) in pieces.enumerated() {
      switch piece {
      case .text(let text): add(Array(text.utf8))
      case .number, .word, .name, .command: tokens.append(.value(number))
      case .list: tokens.append(.stop)
      }
    }
  }

  init(text: String) { add(Array(text.utf8)) }

  var words: [String] { tokens.compactMap(\.word) }

  func has(_ words: Set<String>) -> Bool { tokens.has(words) }

  /// The word that labels a value.
  func word(before place: Int) -> String? {
    tokens.prefix { $0 != .value(place) }.suffix(2).last { $0 != .stop }?.word
  }

  private mutating func add(_ text: [UInt8]) {
    var position = 0
    var isJoined = false
    while position < text.count {
      if text[position].isLetter {
        let end = text.endOfCamelWord(from: position)
        let word = String(decoding: text[position..<end], as: UTF8.self).lowercased()
        tokens.append(.word(word, isJoined: isJoined))
        isJoined = true
        position = end
      } else if let (word, end) = ChineseWords.word(in: text, at: position) {
        tokens.append(word == "," ? .stop : .word(word, isJoined: false))
        isJoined = false
        position = end
      } else {
        position = addMark(text, position, &isJoined)
      }
    }
  }

  private mutating func addMark(_ text: [UInt8], _ position: Int, _ isJoined: inout Bool) -> Int {
    switch text[position] {
    case .escape:
      isJoined = false
      return text.endOfColour(from: position)
    case UInt8(ascii: "_"),
      UInt8(ascii: "-") where position + 1 < text.count && text[position + 1].isLetter:
      return position + 1
    case UInt8(ascii: ">"),
      // The last byte of `→` in UTF-8.
      0x92 where position > 1 && text[position - 2] == 0xe2:
      if tokens.last != .arrow { tokens.append(.arrow) }
    case UInt8(ascii: "<") where text.span.byte(position + 1).is("-"),
      // The last byte of `←`.
      0x90 where text[..<position].suffix(2) == [0xe2, 0x86]:
      tokens.append(.backArrow)
    case UInt8(ascii: "!"), UInt8(ascii: "|"), UInt8(ascii: "@"),
      UInt8(ascii: ".") where text.span.byte(position + 1).is(" "),
      UInt8(ascii: "-") where text.span.byte(position - 1).is(" ") && text.span.byte(position + 1).is(" "),
      // The last byte of a dash.
      0x93...0x94 where text[..<position].suffix(2) == [0xe2, 0x80]:
      if tokens.last != .stop { tokens.append(.stop) }
    case UInt8(ascii: ","), UInt8(ascii: ";"), UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"),
      UInt8(ascii: ":"):
      tokens.append(.stop)
    default: break
    }
    isJoined = text[position].isOne(of: ".'")
    return position + 1
  }
}

/// What a message is about, as far as a guess needs to know besides its `RaftStatement`.
extension Phrase {
  /// Looks for the words concatenated, because they have many spellings.
  var isAboutPreVote: Bool {
    let text = words.joined()
    return ["prevote", "prevoting", "precandidate", "preelection", "precampaign"].contains {
      text.contains($0)
    }
  }

  /// Whether the line shows a change to a state other than pre-vote, as in `pre_vote -> candidate`.
  var endsPreVote: Bool { tokens.firstIndex(of: .arrow).map { !tokens[$0...].has(["pre"]) } ?? false }

  var isAboutElection: Bool { has(Vocabulary.votes) || has(["election", "majority"]) }

  /// Whether the line is about a message, so that its term and its indices are the sender's.
  var isAboutMessage: Bool {
    has(Vocabulary.messages)
      || has(["received", "receive", "sent", "send", "sending", "from", "heartbeat", "append"])
  }

  /// Whether "elected" refers to the logging server, as in `Elected leader in term 3` but not `new leader`.
  var isElectedItself: Bool { has(["elected"]) && !has(["new"]) }

  /// Whether the line says what the server's role is, rather than that it changes: `its state is Leader`.
  var reportsRole: Bool {
    let words = words
    return zip(words, words.dropFirst()).contains { ["state", "role"].contains($0) && $1 == "is" }
      && !has(Vocabulary.becomes)
  }

  /// The role in `state=Leader` or `role: follower`.
  var labelledRole: Role? {
    let words = tokens.filter { $0 != .stop }
    for (i, token) in words.enumerated().dropLast() where token.isOne(of: ["state", "st", "role", "status"]) {
      guard i == 0 || !words[i - 1].isOne(of: ["old", "prev", "previous", "peer", "clear"]),
        let word = words[i + 1].word, word.count > 1,
        !words.dropFirst(i + 2).prefix(1).contains(where: { $0 == .arrow || $0.word == "to" }),
        i == 0 || words[i - 1].word.flatMap(Role.init(word:)) == nil
      else { continue }
      if let role = Role(word: word) { return role }
    }
    return nil
  }
}

extension Phrase.Token {
  var word: String? {
    if case .word(let word, _) = self { word } else { nil }
  }

  var place: Int? {
    if case .value(let place) = self { place } else { nil }
  }

  func isOne(of words: Set<String>) -> Bool { word.map(words.contains) ?? false }
}

extension Sequence<Phrase.Token> {
  /// Whether any token is one of the words.
  func has(_ words: Set<String>) -> Bool { contains { $0.isOne(of: words) } }
}

extension [UInt8] {
  /// The end of a word within a name in camel case: `last` of `lastLogIndex`, `RPC` of `RPCTerm`.
  fileprivate func endOfCamelWord(from start: Int) -> Int {
    var end = start + 1
    while end < count, self[end].isLetter {
      let isCapital = self[end] & 0x20 == 0
      if isCapital, self[end - 1] & 0x20 != 0 { break }
      if isCapital, end + 1 < count, self[end + 1].isLetter, self[end + 1] & 0x20 != 0 { break }
      end += 1
    }
    return end
  }
}
