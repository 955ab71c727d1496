/// How an observed value must relate to the one that a requirement expects.
package enum ReplayRelation: Hashable, Sendable {
  case equal
  case atMost
  case atLeast
  case above
}
