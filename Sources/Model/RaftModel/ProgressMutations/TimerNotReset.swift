/// AppendEntries does not reset the election timer.
package struct TimerNotReset: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package var resetsTimerOnAppendEntries: Bool { false }
}
