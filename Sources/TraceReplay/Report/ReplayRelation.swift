/// How what is seen must relate to what a requirement expects.
public enum ReplayRelation: Hashable, Sendable {
  case equal
  case atMost
  case atLeast
  case above
}
