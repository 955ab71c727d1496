/// Tracks one server's role and term through lines that often show only one of them.
///
/// A server adopts every higher term that it sees, so its current term is the highest one in its lines.
struct GuessedServer {
  /// The terms in one line: the one marked as the server's own, and the highest of all.
  struct Terms {
    var own: Term?
    var highest: Term?
  }

  typealias Event = (kind: EventKind, term: Term?)

  /// The vote request on the server's previous line, which gives its term to a vote without one.
  var request: (candidate: String?, term: Term)?

  private var role: Role?
  private var term: Term?
  /// The term of the election in progress, if a line has shown it.
  private var electionTerm: Term?
  /// The shape of the line that began the election; the next such line begins another.
  private var campaignShape: Int?
  /// The last term that the server led.
  private var ledTerm: Term?
  /// The last term in which the server received AppendEntries.
  private var followedTerm = Term.zero
  /// Whether the server became leader in a line without a term, and no line has shown the term since.
  private var leadsUnknownTerm = false
  /// The last term that an event showed.
  private var shownTerm: Term?
  /// The last role that a line showed as the server's state.
  private var shownRole: Role?

  /// Handles a line that says that the server takes a role.
  mutating func take(_ new: Role, _ terms: Terms, shape: Int) -> Event? {
    if new == .candidate { shownRole = new }
    switch new {
    case .leader: return lead(terms.own ?? terms.highest)
    case .candidate: return campaign(terms.own ?? terms.highest, shape: shape)
    case .follower, .preCandidate, .learner:
      let isNew = role != new || terms.highest.map { $0 != shownTerm } ?? false
      (role, electionTerm, campaignShape, leadsUnknownTerm) = (new, nil, nil, false)
      // The term may have decreased after a restart.
      term = terms.highest ?? term
      return isNew ? show(.roleChanged(new), terms.highest) : nil
    }
  }

  /// Handles any other line, with the role that it shows as the server's state.
  mutating func observe(_ terms: Terms, role shown: Role?, isAboutElection: Bool) -> Event? {
    // A leader that adopts a higher term may log that before it changes its role.
    let isElected = shownRole != .leader && terms.own.map { $0 > ledTerm ?? .zero } ?? false
    shownRole = shown ?? shownRole
    if let shown, shown != role, shown != .leader || isElected {
      return take(shown, Terms(own: terms.own, highest: terms.own), shape: -1)
    }
    if leadsUnknownTerm, let own = terms.own { return lead(own) }
    if let seen = terms.highest, seen >= term ?? .zero {
      term = seen
      if role == .candidate || isAboutElection && role != .leader { electionTerm = seen }
    }
    guard let own = terms.own, own > shownTerm ?? .zero else { return nil }
    return show(.observed, own)
  }

  /// Handles AppendEntries sent by the server, which implies that it is the leader of that term.
  mutating func replicate(in sent: Term) -> Event? {
    sent > ledTerm ?? .zero && sent >= term ?? .zero ? lead(sent) : nil
  }

  /// Handles AppendEntries received by the server; a request from an earlier term shows nothing about the current one.
  mutating func follow(_ leader: ServerID, in received: Term) -> Event? {
    guard received > followedTerm, received >= term ?? .zero else { return nil }
    followedTerm = received
    return show(.leaderObserved(leader), received)
  }

  /// Records that the server voted for another candidate and so cannot win this term.
  mutating func voteForOther() { electionTerm = nil }

  /// Makes the server leader of the stated term, or else of its election's term; nil for a repetition.
  private mutating func lead(_ stated: Term?) -> Event? {
    let led = (stated ?? electionTerm).flatMap { $0 > .zero ? $0 : nil }
    let isRepeated = role == .leader && (led == nil || led == ledTerm)
    (role, electionTerm, campaignShape) = (.leader, nil, nil)
    guard !isRepeated else { return nil }
    leadsUnknownTerm = led == nil
    if let led { (term, ledTerm) = (led, led) }
    return show(.roleChanged(.leader), led)
  }

  /// A line about a new election shows either the term before it or its own; only a higher term must be its own.
  private mutating func campaign(_ stated: Term?, shape: Int) -> Event? {
    let begins = role != .candidate || shape == campaignShape
    (role, leadsUnknownTerm) = (.candidate, false)
    if begins { (campaignShape, electionTerm) = (shape, nil) }
    guard let stated, stated > term ?? .zero else { return begins ? (.campaignStarted, nil) : nil }
    (term, electionTerm) = (stated, stated)
    return show(.roleChanged(.candidate), stated)
  }

  private mutating func show(_ kind: EventKind, _ term: Term?) -> Event {
    shownTerm = term ?? shownTerm
    return (kind, term)
  }
}
