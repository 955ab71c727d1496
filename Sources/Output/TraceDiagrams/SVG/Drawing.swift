/// A finished diagram, which can be written as SVG or painted by Graphviz.
package struct Drawing {
  let canvas: Canvas
  let width: Double
  let height: Double
  /// The title and the description are for screen readers.
  let title: String
  let description: String

  package var svg: String { SVGText(drawing: self).document }

  /// A DOT graph that paints the diagram (see `BackgroundDOT`); nil if the diagram is too large for a bitmap.
  package var dot: String? { BackgroundDOT(self)?.text }
}
