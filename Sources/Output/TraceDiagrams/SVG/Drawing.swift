/// A finished diagram, which can be written as SVG or painted by Graphviz.
package struct Drawing {
  let canvas: Canvas
  let width: Double
  let height: Double
  /// The title and the description are for screen readers.
  let title: String
  let description: String

  package var svg: String { SVGText(drawing: self).document }

  /// A DOT graph that draws the diagram (see `BackgroundDOT`).
  package var dot: String { BackgroundDOT(self).text(scale: 1) }

  /// The same at the resolution of a bitmap; nil if the diagram is too large for one.
  package var bitmapDOT: String? {
    let graph = BackgroundDOT(self)
    return graph.bitmapScale.map(graph.text)
  }
}
