/// How large a graph may be, so that Graphviz can lay it out.
package struct LayoutBudget: Hashable, Sendable {
  package let nodeMaximum: Int
  /// Why an earlier, larger graph was given up, such as "the layout of 300 nodes took more than 10 s".
  package let failure: String?

  /// Graphviz needs seconds for more nodes, and no reader follows them.
  package static let full = LayoutBudget(nodeMaximum: 500, failure: nil)
  /// A longer path would be too high for a bitmap.
  package static let bitmap = LayoutBudget(nodeMaximum: 100, failure: nil)
  /// A graph of this size is laid out at once.
  package static let safeNodeCount = 50

  package init(nodeMaximum: Int, failure: String?) {
    self.nodeMaximum = nodeMaximum
    self.failure = failure
  }

  /// After a failed layout, an unfolded graph is folded by roles.
  func applied(to fold: StateFold) -> StateFold { failure != nil && fold == .whole ? .roles : fold }

  /// The clause that a summary ends with after a failed layout; otherwise empty.
  package var remark: String { failure.map { "; folded further because \($0)" } ?? "" }
}
