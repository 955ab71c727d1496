/// Every election timeout has the same length.
package struct FixedTimeout: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package var randomizesTimeout: Bool { false }
}
