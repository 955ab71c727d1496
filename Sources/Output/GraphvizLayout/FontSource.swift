#if Graphviz

  import CGraphviz

  /// The source of the text widths that a layout uses.
  enum FontSource {
    /// The fonts installed here; the picture holds their shapes.
    case installed

    /// The width tables compiled into Graphviz; the picture leaves drawing the text to its viewer.
    case tables

    /// Contexts in use, for the life of the process; touched only under the lock of `GraphvizSession`.
    ///
    /// They are never freed: Graphviz's Pango plugin keeps its last font name across contexts and reads it
    /// after it was freed, so it may draw in the font of an earlier picture. Freeing a context also leaks its
    /// configuration (3.6 KB in Graphviz 2.42).
    nonisolated(unsafe) private static var contexts: [FontSource: OpaquePointer] = [:]

    /// The context for these fonts; the caller holds the lock of `GraphvizSession`.
    func context() -> OpaquePointer? {
      if let context = Self.contexts[self] { return context }
      let context =
        switch self {
        case .installed: gvContext()
        case .tables: rt_context_without_fonts()
        }
      Self.contexts[self] = context
      return context
    }

    /// Makes the next call create a new context, because a failed write leaves an unfinished job in this one.
    func retireContext() {
      Self.contexts[self] = nil
    }
  }

#endif
