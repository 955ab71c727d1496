import TraceFormat

/// A wrong step as a unit test needs it: the server's state, what reached it, what Raft does then, and what it did.
///
/// 1. `StepTrigger` finds the inputs, and `GivenState` the state before them. `ActualEffects` reads what the server did.
/// 2. `CaseScale` renumbers servers, terms and indices to fit the model. `GivenCompletions` and `MessageCompletion` try values for
///    what is unknown.
/// 3. `HandlerRun` runs the model's handlers on each completion. `ExpectedResult` keeps an effect that no outcome has; without one,
///    there is no case.
/// 4. `ExpectedWords` states only values that all outcomes share.
package struct FailingCase {
  @Indirect package private(set) var story: ViolationStory
  package let step: Witness
  /// "Given" and "When".
  package private(set) var setting: CaseSetting
  /// One result for each alternative of "When".
  package let expected: [ExpectedResult]
  package let result: KnownState
  /// The message that the step's line sends.
  package let sent: Message?
  /// Whether the step is certainly wrong, and lines show its inputs and the state on which it depends.
  ///
  /// Otherwise the faulty code may pass the test, because the bug has changed an assumed value earlier.
  package let isCertain: Bool

  /// Nil unless the story blames one step, and a correct server does something else on the same inputs.
  init?(of story: ViolationStory, _ record: StepRecord) {
    // A test of this server would pass if the fault is that of another.
    guard story.traced?.values.hasAlternative != true, var setting = CaseSetting(record) else { return nil }
    let effects = ActualEffects(of: story, record, in: setting)
    var found = ExpectedResult.ofAlternatives(in: setting, against: effects)
    if found.isEmpty, setting.given.mayHaveLongerLog {
      setting.given.assumesLogEnd = true
      found = ExpectedResult.ofAlternatives(in: setting, against: effects)
    }
    guard !found.isEmpty else { return nil }
    setting.keepAlternatives(found.map(\.inputs))
    self.story = story
    self.setting = setting
    step = record.step
    expected = found
    result = record.result
    sent = record.sent
    let assumesTally = found.contains(where: \.dependsOnTally) && !record.showsTally
    let namesEntry = found.flatMap(\.differences).flatMap(\.effects).contains { $0.index != nil }
    let restsOnLog = namesEntry || !setting.given.runs.isEmpty
    let assumesLog = setting.given.assumesLogEnd || restsOnLog && !record.showsLog
    let assumesInput = setting.inputs.contains(where: \.isInferred)
    // Other steps may lie between a restart and a line that is not the first to show its result.
    let skipsSteps = setting.inputs.last?.isRestart == true && record.restartPlace == nil
    // No line shows the indices that a candidate has kept from an earlier office.
    let takesOffice = setting.given.known.state.ledTerm == nil && record.breach?.follower != nil
    let assumesValue = assumesTally || assumesLog || assumesInput || takesOffice
    isCertain = story.told.blame == .wrong && !assumesValue && !skipsSteps
  }
}
