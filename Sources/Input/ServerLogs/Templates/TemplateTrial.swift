/// Matches a series of templates against one text, reusing the leading parts that each shares with the previous one.
///
/// Most of a system's messages begin in a few ways, such as `{group}: `. If that fails, templates that begin alike are skipped.
struct TemplateTrial {
  /// The captures of the latest template; anything that a caller appends is discarded by the next match.
  var captures: [Capture] = []
  /// The end offsets of the parts that the latest template matched.
  private var ends: [Int] = []

  /// Whether the template matches the whole text.
  ///
  /// `shared` is the number of leading parts in common with the previous template (see `partsShared(with:)`); pass 0 for a new
  /// text.
  mutating func matches(_ template: Template, sharing shared: Int, _ text: Span<UInt8>) -> Bool {
    // The previous template failed within the shared parts, so this one would fail there too.
    guard shared <= ends.count else { return false }
    while ends.count > shared { ends.removeLast() }
    let placeholderCount = template.placeholderCount(inFirst: shared)
    while captures.count > placeholderCount { captures.removeLast() }
    var position = ends.last ?? 0
    for i in shared..<template.parts.count {
      guard let end = template.end(of: i, in: text, at: position, &captures) else { return false }
      ends.append(end)
      position = end
    }
    return position == text.count
  }
}

extension Template {
  /// The number of leading parts that match identically in both templates, on any text.
  func partsShared(with other: Template) -> Int {
    var count = 0
    while count < min(parts.count, other.parts.count), isEqual(count, other) { count += 1 }
    // A placeholder's end depends on the following literal, which differs here.
    guard count > 0, count < max(parts.count, other.parts.count) else { return count }
    if parts[count - 1].isPlaceholder { return count - 1 }
    // If that literal ends one template, the placeholder before it extends to the literal's last occurrence.
    let ends = count == min(parts.count, other.parts.count)
    return ends && count > 1 && parts[count - 2].isPlaceholder ? count - 2 : count
  }

  private func isEqual(_ number: Int, _ other: Template) -> Bool {
    let a = parts[number]
    let b = other.parts[number]
    guard a.isPlaceholder == b.isPlaceholder else { return false }
    // Only at the end of a template does the syntax of a value matter.
    if a.syntax != b.syntax, number >= min(parts.count, other.parts.count) - 2 { return false }
    if a.isPlaceholder {
      return placeholders[Int(a.placeholder)].type == other.placeholders[Int(b.placeholder)].type
    }
    return literal(a) == other.literal(b)
  }

  fileprivate func placeholderCount(inFirst count: Int) -> Int {
    for i in (0..<count).reversed() where parts[i].isPlaceholder { return Int(parts[i].placeholder) + 1 }
    return 0
  }
}

/// How many parts each of a list of templates shares with the one before it.
struct SharedParts: Sendable {
  private let counts: [Int]

  init(_ templates: [Template]) {
    counts = templates.indices.map { $0 == 0 ? 0 : templates[$0].partsShared(with: templates[$0 - 1]) }
  }

  /// A lower bound on the parts that a template shares with an earlier one; 0 if `earlier` is nil.
  @inline(__always)
  func count(of number: Int, with earlier: Int?) -> Int {
    guard let earlier else { return 0 }
    var shared = Int.max
    var i = number
    while i > earlier, shared > 0 {
      shared = min(shared, counts[i])
      i -= 1
    }
    return shared
  }
}
