import TraceEvents

/// The member lists that a line shows.
struct MemberLists {
  private(set) var voters: [ServerID] = []
  private(set) var outgoingVoters: [ServerID] = []
  private(set) var learners: [ServerID] = []
  /// The members that a diagnostic on the line is about.
  private(set) var peers: [ServerID] = []
  /// The aliases that the list gives its members.
  private(set) var aliases: [(name: Int, server: ServerID)] = []

  var isEmpty: Bool { voters.isEmpty && outgoingVoters.isEmpty && learners.isEmpty }

  var configuration: Configuration {
    Configuration(voters: voters, outgoingVoters: outgoingVoters, learners: learners)
  }

  var count: Int { voters.count + outgoingVoters.count + learners.count }

  /// Adds the members of `other`; a server in both keeps the voter or learner status that `other` gives it.
  mutating func formUnion(_ other: MemberLists) {
    let newer = other.voters + other.learners
    voters = voters.filter { !newer.contains($0) } + other.voters
    learners = learners.filter { !newer.contains($0) } + other.learners
    outgoingVoters = outgoingVoters.filter { !other.outgoingVoters.contains($0) } + other.outgoingVoters
  }

  mutating func clear() {
    if !isEmpty || !peers.isEmpty { self = MemberLists() }
  }

  mutating func set(_ field: MappingField, to servers: [ServerID]) {
    switch field {
    case .event(.voters): voters = servers
    case .event(.outgoingVoters): outgoingVoters = servers
    case .event(.learners): learners = servers
    case .event, .message, .state, .time: break
    }
  }

  /// Parses a list of elements in these forms, separated by spaces or commas.
  ///
  /// An element in any other form discards the whole list, because a missing member would go unnoticed.
  mutating func read(_ text: Span<UInt8>, _ forms: [Template], _ names: ServerAliases) {
    var captures: [Capture] = []
    var position = text.endOfSeparator(from: 0)
    while position < text.count {
      guard let (form, end) = Self.element(in: text, at: position, forms, &captures) else { return clear() }
      add(forms[form], captures, text, names)
      position = text.endOfSeparator(from: end)
    }
  }

  /// The form and the end of the element that begins at `start`.
  private static func element(
    in text: Span<UInt8>, at start: Int, _ forms: [Template], _ captures: inout [Capture]
  ) -> (form: Int, end: Int)? {
    for form in forms.indices {
      captures.removeAll(keepingCapacity: true)
      var position: Int? = start
      for part in forms[form].parts.indices {
        position = position.flatMap { forms[form].end(of: part, in: text, at: $0, &captures) }
      }
      if let position, position > start { return (form, position) }
    }
    return nil
  }

  private mutating func add(
    _ form: Template, _ captures: [Capture], _ text: Span<UInt8>, _ names: ServerAliases
  ) {
    var server: ServerID?
    var name: Int?
    for (placeholder, capture) in zip(form.placeholders, captures) {
      switch placeholder.target {
      case .field(let field):
        guard let value = names.value(of: capture, as: .server, placeholder.type, in: text) else { continue }
        let member = ServerID(UInt32(value))
        server = member
        switch field {
        case .event(.outgoingVoters): outgoingVoters.append(member)
        case .event(.learners): learners.append(member)
        case .event(.peer): peers.append(member)
        default: voters.append(member)
        }
      case .alias: name = names.number(of: capture, placeholder.type, in: text)
      default: break
      }
    }
    if let server, let name { aliases.append((name, server)) }
  }
}
