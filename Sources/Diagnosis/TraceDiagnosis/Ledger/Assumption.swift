/// What a guess takes for granted; TraceWording says it, and how to confirm it.
package enum Assumption: Sendable {
  case connectionsAreLogged
  case ledUntilThen, noticedAtOnce, successorIsAnother, electionFollowsSilence
  case needsItsPort
  case sameFault
  case wasAsked, lastErrorIsFatal
  case membershipUnchanged
  case noLaterElection
  case oneFault, delayedHeartbeats
  case notUnsealed, collectedTogether
  case noOtherVoters, onlyVisibleFault
  case logIsWhole
  case oneServer, firstStillRuns
  case timelyLines
  case notRestarted, noEarlierInstance, failsAgain
  case recursAgain
  case hasListened, lostWithProcess
  case stillRunning
  case networkAtFault
  case sameEvent, clocksAgree
  case leaderWouldComplain, quietIsNormal
  case noRecovery
  case stoppedAgain
  case leaderCommits
  case isThatPeer
}
