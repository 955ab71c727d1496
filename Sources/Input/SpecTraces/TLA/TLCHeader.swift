import TraceEvents
import TraceIO

/// The line that begins a state in TLC's text: `State 2: <Next line 12, col 5 to line 14, col 9 of module M>`.
///
/// With `-tool` the word State is left out; a file of `-simulate` has `STATE_2 ==`, and the action in a comment before it.
struct TLCHeader: Equatable {
  var number: Int
  /// Nil if the line names no action, as for the first state.
  var action: BehaviorState.Action?
  var isInitial = false

  /// Nil for any other line.
  init?(_ line: Span<UInt8>) {
    let text = line.decoded
    if text.hasPrefix("STATE_") {
      let words = text.dropFirst(6).split(whereSeparator: \.isWhitespace)
      guard words.count == 2, words[1] == "==", let number = Int(words[0]) else { return nil }
      self.number = number
      return
    }
    if text.hasSuffix(" is violated by the initial state:") {
      number = 1
      isInitial = true
      return
    }
    let rest = text.hasPrefix("State ") || text.hasPrefix("STATE ") ? text.dropFirst(6) : Substring(text)
    guard let colon = rest.firstIndex(of: ":"), let number = Int(rest[..<colon]), number > 0 else {
      return nil
    }
    let label = rest[rest.index(after: colon)...].drop { $0 == " " }
    // With `-dfid`, and in the simulation of older versions, no action follows.
    let lacksAction = label.allSatisfy(\.isWhitespace)
    guard lacksAction || label.hasPrefix("<") else { return nil }
    self.number = number
    if !lacksAction { take(label.dropFirst()) }
  }

  /// The action in a comment, without a number: `\* <Next line 12, col 5 to line 14, col 9 of module M>`.
  init?(comment line: Span<UInt8>) {
    guard line.matches(#"\* <"#) else { return nil }
    number = 0
    take(line.decoded.dropFirst(4))
  }

  /// Takes the action from the label after `<`.
  private mutating func take(_ label: Substring) {
    isInitial = label.hasPrefix("Initial pred")
    if !isInitial { action = BehaviorState.Action(label: label) }
  }
}
