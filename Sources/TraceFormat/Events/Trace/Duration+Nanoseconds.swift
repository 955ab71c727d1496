extension Duration {
  /// Longer than the time between any two timestamps; it never stands for an unknown duration, which is nil.
  package static var unbounded: Duration { .nanoseconds(Int64.max) }

  package static var day: Duration { .seconds(86_400) }

  /// The form that files and the public API use; rounded toward zero, and clamped to its range.
  package var nanoseconds: Int64 { Int64(clamping: attoseconds / 1_000_000_000) }

  package var magnitude: Duration { self < .zero ? -self : self }

  package static prefix func - (duration: Duration) -> Duration { .zero - duration }
}

/// Comparisons of a duration that may be unknown; all are false if it is.
extension Duration? {
  package func isUnder(_ limit: Duration) -> Bool { if let self { self < limit } else { false } }
  package func isAtMost(_ limit: Duration) -> Bool { if let self { self <= limit } else { false } }
  package func isOver(_ limit: Duration) -> Bool { if let self { self > limit } else { false } }
  package func isAtLeast(_ limit: Duration) -> Bool { if let self { self >= limit } else { false } }
}
