/// The words that reports print in capitals besides the verdicts, and the values of `--fail-on`.
enum OutcomeExplanations {
  static var all: [Explanation] {
    var result: [Explanation] = []
    result.add(
      states,
      "The state of a cluster when its logs end. It is separate from the verdict, which is about safety.",
      source: ManualPage.diagnosis)
    result.add(
      outcomes, "The first word of a report or of one of its lines.", source: ManualPage.commands)
    result.add(
      levels, "A value of --fail-on. A violation makes check exit with status 1 under every value.",
      source: ManualPage.commands)
    return result
  }

  private static let states = [
    ("OUTAGE", "too few voters work, no leader is elected, or the cluster refuses writes"),
    ("DEGRADED", "the cluster has a leader, but a server is out or impaired, or a fault keeps returning"),
    ("FAULT", "data is at risk, or something is wrong and the logs do not show whether there is a quorum"),
    ("NO FAULT", "no fault is open, and these logs are of a kind that would show one"),
    (
      "UNKNOWN",
      "the logs show neither a fault nor its absence, for example because they are only a few lines"
    ),
  ]

  private static let outcomes = [
    ("SUSPECTED", "check --follow has found a possible violation, which later lines may still explain"),
    (
      "WITHDRAWN",
      "later lines have explained what check --follow had reported as a violation or suspected to be one"
    ),
    ("ERROR", "check --each could not read this input"),
    ("DATA RACE", "Go's race detector has reported a race in the output of a test"),
    ("MINIMIZED", "minimize has found a smaller run that shows the same problem"),
    ("ALREADY MINIMAL", "minimize could remove nothing without losing the problem"),
    ("NOT MINIMIZED", "minimize has found no smaller run, although there may be one; the report says why"),
    ("SAME", "diff has found no difference in what both traces show"),
    ("DIFFER", "diff has found a difference between the traces, and shows the first"),
    ("NOTHING TO COMPARE", "the traces that diff was given have no events that it can compare"),
    (
      "HOLDS",
      "no state that explore has visited violates an invariant; the report says whether those are all within the bounds"
    ),
    ("NOTHING FOUND", "the search has ended without a violation, which does not prove that there is none"),
  ]

  private static let levels = [
    ("violation", "fail only if the trace proves a violation; this is the default"),
    ("step", "also fail on a wrong or missing step that has done no damage yet; use it for tests in CI"),
    ("warning", "also fail on any warning or deviation"),
    (
      "degraded",
      "also fail if the logs end in the state OUTAGE, DEGRADED or FAULT; exit with status 2 if it is UNKNOWN"
    ),
    ("outage", "also fail if the logs end in the state OUTAGE; exit with status 2 if it is FAULT or UNKNOWN"),
  ]
}
