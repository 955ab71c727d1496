/// Samples with their meanings, in as many rows as a width requires.
///
/// A diagram labels most things in place, and adds the rest in the order of importance.
struct Legend {
  /// Further items are dropped.
  static let itemMaximum = 6
  private static let sampleWidth = 26.0
  private static let rowHeight = 22.0

  /// Draws a sample between two x coordinates, around a y coordinate.
  typealias Sample = (_ left: Double, _ right: Double, _ y: Double, _ canvas: inout Canvas) -> Void

  let width: Double
  private(set) var entries: [(text: String, sample: Sample, x: Double, row: Int)] = []
  /// The x coordinate at which the last row is free.
  private var end = 0.0

  private let itemMaximum: Int

  init(width: Double, itemMaximum: Int = itemMaximum) {
    self.width = width
    self.itemMaximum = itemMaximum
  }

  var height: Double { entries.last.map { Double($0.row + 1) * Self.rowHeight } ?? 0 }

  mutating func add(_ text: String, _ sample: @escaping Sample) {
    guard entries.count < itemMaximum else { return }
    let length = Self.sampleWidth + 6 + TextStyle.remark.width(of: text)
    var row = entries.last?.row ?? 0
    if end > 0, end + length > width {
      row = row + 1
      end = 0
    }
    entries.append((text, sample, end, row))
    end += length + 12
  }

  mutating func add(_ text: String, symbol: DiagramSymbol) {
    add(text) { _, right, y, canvas in symbol.draw(x: right - 7, y: y, into: &canvas) }
  }

  func draw(x: Double, top: Double, into canvas: inout Canvas) {
    for entry in entries {
      let left = x + entry.x
      let y = top + (Double(entry.row) + 0.5) * Self.rowHeight
      entry.sample(left, left + Self.sampleWidth, y, &canvas)
      canvas.label(entry.text, x: left + Self.sampleWidth + 6, y: y, .remark)
    }
  }
}
