/// The budget within which a screen is being laid out, which shrinks in stages until the report fits.
@dynamicMemberLookup
struct ScreenLimits {
  static var standard: ScreenLimits { ScreenLimits(budget: .standard) }
  static var unlimited: ScreenLimits { ScreenLimits(budget: .unlimited) }

  private let budget: ScreenBudget
  /// Nil if the screen is laid out only once.
  private let cache: SectionCache?

  private init(budget: ScreenBudget, cache: SectionCache? = nil) {
    self.budget = budget
    self.cache = cache
  }

  subscript<Value: Equatable>(dynamicMember limit: KeyPath<ScreenBudget, Value>) -> Value {
    let value = budget[keyPath: limit]
    cache?.noteDependency { $0[keyPath: limit] == value }
    return value
  }

  /// Lays out a section, unless an earlier stage has done so with the same values of the limits that it reads.
  func cached(_ section: SectionCache.Section, layout: () -> TextPage) -> TextPage {
    cache?.page(section, within: budget, layout: layout) ?? layout()
  }

  /// Lays out the sections with the largest limits that fit a height.
  ///
  /// - Parameter refills: whether the room that the last cut leaves goes back to the parts that were cut before it.
  static func page(
    height: Int, width: Int, stages: [ScreenBudget.Stage] = ScreenBudget.stages, refills: Bool = false,
    sections: (ScreenLimits) -> [TextPage]
  ) -> TextPage {
    let cache = SectionCache()
    func layout(_ cuts: [Int]) -> TextPage {
      let budget = cuts.reduce(into: ScreenBudget.standard) { stages[$1](&$0) }
      let limits = ScreenLimits(budget: budget, cache: cache)
      return limits.cached(.screen) { TextPage(width: width, joining: sections(limits)) }
    }
    var cuts = [Int]()
    var page = layout([])
    while page.height > height, cuts.count < stages.count {
      cuts.append(cuts.count)
      page = layout(cuts)
    }
    for cut in cuts.dropLast().reversed() where refills && page.height < height {
      let fewer = cuts.filter { $0 != cut }
      if case let fuller = layout(fewer), fuller.height <= height {
        cuts = fewer
        page = fuller
      }
    }
    return page
  }
}
