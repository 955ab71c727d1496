import TraceFormat

/// The lines of a trace by history, which is the lines of one server in one file.
struct LineHistories {
  /// For each line, the number of its history.
  private(set) var numbers: [Int] = []
  /// For each history, the places of its lines.
  private(set) var places: [[Int]] = []
  /// For each line, its index in its history.
  private var offsets: [Int] = []

  init(_ trace: RecordedTrace) {
    var known: [HistoryKey: Int] = [:]
    for (place, line) in trace.lines.enumerated() {
      let key = HistoryKey(line.event, input: line.input)
      let number = known[key] ?? places.count
      if number == places.count {
        known[key] = number
        places.append([])
      }
      numbers.append(number)
      offsets.append(places[number].count)
      places[number].append(place)
    }
  }

  /// The earlier lines of the same history.
  func lines(before place: Int) -> ArraySlice<Int> { places[numbers[place]][..<offsets[place]] }

  func lines(after place: Int) -> ArraySlice<Int> { places[numbers[place]][(offsets[place] + 1)...] }

  /// The lines of a history strictly between two places.
  func lines(of history: Int, after start: Int?, before end: Int) -> ArraySlice<Int> {
    let first = places[history].partitioningIndex { $0 > start ?? -1 }
    return places[history][first..<max(first, places[history].partitioningIndex { $0 >= end })]
  }
}
