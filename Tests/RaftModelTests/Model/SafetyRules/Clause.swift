/// A rule, or a part of one, that a test can count or waive.
enum Clause: CaseIterable {
  // Rule 1.
  case risingTerm
  case singleVote
  // Rule 2.
  case upToDateVote
  // Rule 3.
  case electionQuorum
  // Rule 4.
  case leaderAddition
  case leaderRemoval
  case followerAddition
  case followerRemoval
  // Rule 5.
  case learnedCommit
  // Rule 6.
  case ownTermCommit
  case commitQuorum
}
