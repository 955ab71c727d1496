/// Lets analyses use `TraceSymbols` on other threads while the input is read.
///
/// Before the reading thread changes a table, it waits until all earlier events have been analyzed. Each analysis therefore sees
/// exactly the tables that it would see on one thread. Changes are rare after the first lines, so the threads seldom wait.
package final class ChangeGate {
  /// Returns when all events so far have been analyzed; nil while there is only one thread.
  package var wait: (() -> Void)?
  /// Whether a report will print the text of commands that were already read, so that these must not be forgotten.
  ///
  /// An analysis sets it. The reading thread looks at it only after it has waited.
  package var keepsOldCommands = false

  package func waitForAnalyses() { wait?() }

}
