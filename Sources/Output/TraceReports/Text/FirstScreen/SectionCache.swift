import TraceFormat

/// Keeps the costly sections of a screen, which is laid out once for each stage of `ScreenLimits` that it needs.
final class SectionCache {
  /// A section, with all limits on which it depends.
  enum Key: Hashable {
    case chapters(GroupID, lines: Int)
    case ending(remarks: Int, wrapsCommand: Bool)
  }

  private var pages: [Key: TextPage] = [:]

  func page(_ key: Key, layout: () -> TextPage) -> TextPage {
    if let page = pages[key] { return page }
    let page = layout()
    pages[key] = page
    return page
  }
}
