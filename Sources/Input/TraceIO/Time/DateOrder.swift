import TraceEvents

/// The order of the fields in a date such as `03/02/26`, from the most to the least preferred reading.
enum DateOrder: CaseIterable {
  case yearFirst, monthFirst, dayFirst
}

/// For each order of a date's fields, the days from the preferred reading to that one; nil if the order gives no date.
///
/// A spelling that fixes the order, such as ISO 8601, has 0 for all of them.
struct DateInterpretations: Equatable {
  var yearFirst: Int32? = 0
  var monthFirst: Int32? = 0
  var dayFirst: Int32? = 0

  subscript(order: DateOrder) -> Int32? {
    switch order {
    case .yearFirst: yearFirst
    case .monthFirst: monthFirst
    case .dayFirst: dayFirst
    }
  }

  /// The order of day and month if the date shows it, as `23/11/2026` does.
  var onlyOrder: DateOrder? {
    guard yearFirst == nil, (monthFirst == nil) != (dayFirst == nil) else { return nil }
    return monthFirst == nil ? .dayFirst : .monthFirst
  }

  /// Whether two possible orders give different days.
  var differ: Bool {
    yearFirst.isKnownToDiffer(from: 0) || monthFirst.isKnownToDiffer(from: 0)
      || dayFirst.isKnownToDiffer(from: 0)
  }
}
