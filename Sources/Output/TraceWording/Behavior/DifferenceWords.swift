import TraceFormat

/// Writes the differences of a step, as in `config[s2].learners: + s1; commitPoint[n1].term: 0 → 2`.
struct DifferenceWords {
  /// The most characters of one value, and of all differences.
  var valueMaximum: Int
  var lengthMaximum: Int

  /// The differences in the given order, as many as fit, and the number of the rest.
  func text(_ differences: [StateDifference]) -> String {
    var shown = [String]()
    var length = 0
    var rest = Self.groups(differences)[...]
    while let group = rest.first {
      let path = Self.path(of: group)
      let changes = changes(of: group)
      // The values have been masked already. After `token:`, the outputs would take a server or a sign for a secret.
      let isTakenForSecret = changes.hasPrefix(":") && SecretMask.masked(path + changes) != path + changes
      let text = path + changes.dropFirst(isTakenForSecret ? 1 : 0)
      length += text.count + 2
      guard shown.isEmpty || length <= lengthMaximum else { break }
      shown.append(text)
      rest.removeFirst()
    }
    if !rest.isEmpty { shown.append("\(rest.count) more") }
    return shown.joined(separator: "; ")
  }

  /// The differences for a table: each path, and how its value changes.
  func rows(_ differences: [StateDifference]) -> [(path: String, change: String)] {
    Self.groups(differences).map {
      (Self.path(of: $0), String(changes(of: $0).drop { $0 == ":" || $0 == " " }))
    }
  }

  /// Joins the changes of one collection, and equal changes at neighboring indices.
  private static func groups(_ differences: [StateDifference]) -> [[StateDifference]] {
    var groups: [[StateDifference]] = []
    for difference in differences where difference.kind != .copies || difference.gain != 0 {
      if let last = groups.last?.last, continues(last, with: difference) {
        groups[groups.count - 1].append(difference)
      } else {
        groups.append([difference])
      }
    }
    return groups
  }

  private static func continues(_ a: StateDifference, with b: StateDifference) -> Bool {
    guard a.kind == .value, b.kind == .value else { return a.kind == b.kind && a.path == b.path }
    return a.path.count > 1 && a.path.dropLast() == b.path.dropLast() && (a.old, a.new) == (b.old, b.new)
      && [a, b].allSatisfy { $0.path.last?.hasPrefix("[") == true }
  }

  private static func path(of group: [StateDifference]) -> String {
    var path = group[0].shownPath
    if group.count > 1, group[0].kind == .value {
      let indices = group.compactMap { $0.shownPath.last?.dropFirst().dropLast() }
      path[path.count - 1] = "[\(indices.joined(separator: "|"))]"
    }
    return path.map { shortened(VisibleText.escaped($0), to: 40) }.joined()
  }

  private func changes(of group: [StateDifference]) -> String {
    guard group[0].kind == .value else {
      let elements = group.filter { $0.added != nil } + group.filter { $0.added == nil }
      var texts = [String]()
      var length = 0
      for text in elements.lazy.map(element) {
        length += text.count + 2
        guard texts.isEmpty || length <= lengthMaximum else { break }
        texts.append(text)
      }
      let rest = elements.count - texts.count
      return ": " + texts.joined(separator: ", ") + (rest > 0 ? " and \(rest) more" : "")
    }
    return switch (group[0].old.map(StateDifference.shown), group[0].new.map(StateDifference.shown)) {
    case (let old?, let new?): change(from: old, to: new)
    case (nil, let new?): " = \(value(new))"
    case (_, nil): " is removed"
    }
  }

  /// Omits a common beginning that would leave no room for the change.
  private func change(from old: String, to new: String) -> String {
    let common = zip(old, new).prefix { $0 == $1 }.count
    let (start, omitted) = common > valueMaximum / 3 ? ("…", common - 8) : ("", 0)
    return
      ": \(value(start + old.dropFirst(omitted), maximum: valueMaximum / 2)) → \(value(start + new.dropFirst(omitted)))"
  }

  private func element(_ difference: StateDifference) -> String {
    let copies = difference.kind == .copies && abs(difference.gain) > 1 ? "\(abs(difference.gain))× " : ""
    return (difference.added == nil ? "- " : "+ ") + copies
      + value(StateDifference.shown(difference.added ?? difference.removed ?? ""))
  }

  private func value(_ text: String, maximum: Int? = nil) -> String {
    Self.shortened(VisibleText.escaped(text), to: maximum ?? valueMaximum)
  }

  /// Cuts a value after a whole element if possible, so that no number or name appears in part.
  static func shortened(_ text: String, to maximum: Int) -> String {
    guard text.dropFirst(maximum).first != nil else { return text }
    let start = text.prefix(maximum - 2)
    guard let comma = start.lastIndex(of: ",") else { return start + "…" }
    let closing = ["[": "]", "{": "}", "<": ">>"][String(text.prefix(1))] ?? ""
    return start[...comma] + " …" + closing
  }
}
