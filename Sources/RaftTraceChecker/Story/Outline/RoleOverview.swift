/// Who leads and who is down over a whole run; a place is the fraction of the run's steps that precede it.
package struct RoleOverview: Sendable {
  package struct Period: Sendable {
    package let server: ServerID
    /// False if the server leads.
    package let isDown: Bool
    package var places: ClosedRange<Double>
  }

  /// Periods that are closer than this are joined, because a picture cannot tell them apart.
  private static let resolution = 0.001

  package private(set) var periods: [Period] = []
  /// The places of the turning points.
  package let points: [Double]

  init(_ steps: RunSteps, points: [Int]) {
    let count = Double(max(steps.all.count, 1))
    self.points = points.map { Double($0) / count }
    var open: [ServerID: Int] = [:]
    var latest: [ServerID: Int] = [:]
    for (order, step) in steps.all.enumerated() {
      if case .link = step.kind { continue }
      let place = Double(order) / count
      let state = steps.state(of: step)
      let isDown = state == nil
      if let number = open.removeValue(forKey: step.server) {
        periods[number].places = periods[number].places.lowerBound...place
      }
      guard isDown || state?.leads == true else { continue }
      let number = latest[step.server].flatMap {
        continues(periods[$0], isDown: isDown, at: place) ? $0 : nil
      }
      if number == nil { periods.append(Period(server: step.server, isDown: isDown, places: place...place)) }
      open[step.server] = number ?? periods.count - 1
      latest[step.server] = open[step.server]
    }
    for number in open.values { periods[number].places = periods[number].places.lowerBound...1 }
  }

  private func continues(_ period: Period, isDown: Bool, at place: Double) -> Bool {
    period.isDown == isDown && place - period.places.upperBound < Self.resolution
  }
}
