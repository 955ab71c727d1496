import TraceFormat

/// Keeps the sections of one screen, each with the limits that it read, so that a stage lays out only what it changes.
final class SectionCache {
  enum Section: Hashable {
    case screen, ending, repair, warnings
    case state, cause, steps, rule, conclusion
    case servers, faults, unexplained, earlier
    case chapters(GroupID)
  }

  /// Whether a budget has the value that a layout read for one limit.
  typealias Dependency = (ScreenBudget) -> Bool

  private struct Layout {
    let page: TextPage
    let dependencies: [Dependency]
  }

  private var layouts: [Section: [Layout]] = [:]
  /// What the section that is being laid out has read so far.
  private var dependencies: [Dependency] = []

  func noteDependency(_ dependency: @escaping Dependency) { dependencies.append(dependency) }

  /// A section may contain others, and then has their dependencies too.
  func page(_ section: Section, within budget: ScreenBudget, layout: () -> TextPage) -> TextPage {
    let known = layouts[section]?.last { $0.dependencies.allSatisfy { holds in holds(budget) } }
    if let known {
      dependencies += known.dependencies
      return known.page
    }
    let start = dependencies.count
    let page = layout()
    layouts[section, default: []].append(Layout(page: page, dependencies: Array(dependencies[start...])))
    return page
  }
}
