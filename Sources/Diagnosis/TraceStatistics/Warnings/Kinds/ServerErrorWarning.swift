import LoggedErrors

extension WarningKind {
  /// A server logged an error that does not pass by itself.
  public static let serverError = WarningKind(
    name: "ServerError", category: .unstableLeader,
    summary: "a server logged a serious error",
    meaning:
      "A server logged an error of its disk, its configuration or its certificates, which affected the cluster.",
    causes: "Such an error does not pass by itself, and may return even if it has ended.",
    remedy: "Follow the advice for the incident. Documentation/Causes.md lists the causes.",
    holdsForGuess: true, title: Incident.title, outcome: Incident.title,
    rule: { evidence in
      evidence.incidents.filter { incident in
        guard let cause = incident.cause, [.stops, .excludes, .empty, .cuts].contains(cause.effect) else {
          return false
        }
        return !incident.isPlanned && incident.impact != .none
          && incident.evidence.all(Problem.self).contains { $0.cause == cause }
      }
    })
}
