import TraceEvents
import TraceIO

/// The shapes of the lines that a guess has read, each with its first line and its rule.
struct DraftShapes {
  struct Shape {
    let line: GuessedLine
    let rule: LineRule?
    let place: String
    var count = 0

    var appliesWithoutCommand: Bool {
      rule?.events[0].name == .applied && rule?.slots.contains(.field(.event(.payload))) == false
    }

    /// The sort key; the most informative rules have the lowest weight.
    var weight: Int {
      switch rule?.events[0].name {
      case .start, .crash: 0
      case .campaignStarted, .roleChanged, .leaderObserved: 1
      case .voteGranted, .preVoteGranted: 2
      case .committed, .applied: 3
      case .observed: rule?.showsRole == true ? 4 : 6
      default: 5
      }
    }
  }

  /// In the order of their first lines.
  private(set) var all: [Shape] = []
  /// The lines with a rule whose shape was one too many.
  private(set) var omittedLineCount = 0
  private var numbers: [String: Int] = [:]

  mutating func read(_ reader: GuessingLogReader, path: String, consider: (TraceEvent) -> Void)
    throws(ReadingError)
  {
    var reader = reader
    reader.records = []
    while true {
      var events: [TraceEvent] = []
      do throws(ReadingError) {
        guard try reader.readLine(into: &events) else { return }
      } catch {
        guard error.linesBehindAreReadable else { throw error }
      }
      for event in events { consider(event) }
      for record in reader.records ?? []
      where record.rule?.isPart != true && record.rule?.isFromFields != true {
        add(record, place: "\(DraftText.shortName(of: path)):\(reader.lineOfFile)")
      }
    }
  }

  private mutating func add(_ record: GuessingLogReader.Record, place: @autoclosure () -> String) {
    let name = record.line.pieces.shape
    // Half of the room is kept for the shapes that have a rule.
    if numbers[name] == nil, all.count < RuleBook.shapeCountMaximum / (record.rule == nil ? 2 : 1) {
      numbers[name] = all.count
      all.append(Shape(line: record.line, rule: record.rule, place: place()))
    }
    if let number = numbers[name] {
      all[number].count += 1
    } else if record.rule != nil {
      omittedLineCount += 1
    }
  }
}

extension GuessedLine {
  /// The template that matches the lines of this shape, without their secrets.
  func template(_ slots: [LineRule.Slot]) -> String {
    var slots = slots[...]
    var template = ""
    var sample = HiddenText(pieces.text)
    for (place, piece) in pieces.enumerated() {
      if let text = piece.text {
        template += sample.template(ofNext: text)
        continue
      }
      sample.skip(piece.value ?? "")
      switch slots.popFirst() ?? .ignored {
      case .ignored:
        template += piece.isNumber ? "{_:int}" : piece.isCommand || piece == .list ? "{_}" : "{_:word}"
      case .mention(let variable): template += "{$\(variable.rawValue)}"
      case .field(.event(.payload)):
        template += place + 1 == pieces.count ? "{payload:rest}" : "{payload:text}"
      case .field(let field): template += "{\(field.shortName)}"
      }
    }
    return sample.hasPlaceholders ? HiddenText.joiningPlaceholders(template) : template
  }
}

extension MappingField {
  /// The name without `after.`, where that is not needed.
  var shortName: String {
    guard case .state(let field, .after) = self, EventField(rawValue: field.rawValue) == nil else {
      return name
    }
    return field.rawValue
  }
}
