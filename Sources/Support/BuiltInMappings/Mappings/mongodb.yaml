mapping: mongodb
title: MongoDB replica sets, the JSON log of 4.4 and later
tested: live

# MongoDB elects its primary as Raft does, with a dry run as the pre-vote. Its oplog has timestamps in place of indices, secondaries
# pull it from any member, and a former primary rolls entries back. So no rule reads a log position or a commit point.

lines:
  - json: msg
    keys: {t.$date: "{time:date}"}

servers:
  file: one

tables:
  one: {"1": 1}
  zero: {"0": 0}

# A new member has no vote until it has caught up.
members:
  - '{{"_id":{_:int},"host":{learners:quoted},"arbiterOnly":false,"newlyAdded":true,{_:text}"votes":{_:int}}'
  - '{{"_id":{_:int},"host":{voters:quoted},{_:text}"votes":{_:one}}'
  - '{{"_id":{_:int},"host":{learners:quoted},{_:text}"votes":{_:zero}}'

habits:
  logsLostFollowers: true
  logsReconnections: true

dialect:
  durability: onEvidence
  configurationUse: onApply
  isComplete: false
  # The documented way to synchronize a member anew is to empty its data directory.
  reusesIdentities: true
  # Each shard is a replica set with terms of its own.
  mixesClusters: true

rules:
  # The process. It recovers its storage before it listens, which can take minutes, so its start is that of replication.
  - line: "Attempting to load local voted for document"
    event: start
    ownerFollows: true
  - line: "Found self in config"
    keys: {attr.hostAndPort: "{server}"}
  - line: ["Received signal", "Terminating via shutdown command"]
    event: troubleReported
    set: {trouble: stopRequested}
  - line: "Shutting down"
    keys: {attr.exitCode: "0"}
    event: stop
  - line:
      - "Error during global initialization"
      - "DBException in initAndListen, terminating"
      - "std::exception in initAndListen, terminating"
      - "Error setting up listener"
      - "Fatal assertion"
      - "Invariant failure"
    event: troubleReported
    set: {trouble: panic}

  # The membership. A vote names its candidate by the position in this list, so the first five hosts are kept.
  - line: "New replica set config in use"
    keys:
      attr.config: '{_:text}"members":{_:text}{{"_id":{_:int},"host":"{$m0:text}"{_:text}{{"_id":{_:int},"host":"{$m1:text}"{_:text}{{"_id":{_:int},"host":"{$m2:text}"{_:text}{{"_id":{_:int},"host":"{$m3:text}"{_:text}{{"_id":{_:int},"host":"{$m4:text}"{_:rest}'
      attr.config.version: "{$version}"
      attr.config.term: "{$configTerm}"
      attr.config.members: "[{members}]"
    event: configurationInUse
  - line: "New replica set config in use"
    keys:
      attr.config: '{_:text}"members":{_:text}{{"_id":{_:int},"host":"{$m0:text}"{_:text}{{"_id":{_:int},"host":"{$m1:text}"{_:text}{{"_id":{_:int},"host":"{$m2:text}"{_:rest}'
      attr.config.version: "{$version}"
      attr.config.term: "{$configTerm}"
      attr.config.members: "[{members}]"
    event: configurationInUse
    forget: [m3, m4]
  - line: "New replica set config in use"
    keys: {attr.config.term: "{$configTerm}", attr.config.members: "[{members}]"}
    event: configurationInUse
    forget: [version]
  # A forced configuration has no term.
  - line: "New replica set config in use"
    keys: {attr.config.members: "[{members}]"}
    where: {$configTerm: "> 0"}
    events:
      - event: troubleReported
        set: {trouble: membershipForced}
      - event: configurationInUse
    forget: [version, configTerm]
  - line: "New replica set config in use"
    keys: {attr.config.members: "[{members}]"}
    event: configurationInUse
    forget: [version]
  - line: "This node is not a member of the config"
    event: troubleReported
    set: {trouble: notVoter}

  # Terms and elections.
  - line: "Updating term"
    keys: {attr.newTerm: "{currentTerm}"}
    event: observed
  - line: "Conducting a dry run election to see if we could be elected"
    keys: {attr.currentTerm: "{currentTerm}"}
    event: roleChanged
    set: {role: preCandidate}
  - line: "Storing last vote document in local storage for my election"
    keys: {attr.lastVote.term: "{$term}"}
    events:
      - event: roleChanged
        set: {role: candidate, currentTerm: $term}
      - event: voteGranted
        set: {candidate: $server, term: $term}
  # The position means the same to the voter only if both have the same configuration.
  - line: "Responding to vote request"
    keys: &grant
      attr.request: "{_:text}dryRun: false, term: {term}, candidateIndex: {$position}, configVersion: {=version}, configTerm: {=configTerm},{_:rest}"
      attr.response: "{_:text}voteGranted: true{_:rest}"
    where: {$position: 0}
    event: voteGranted
    set: {candidate: $m0}
  - line: "Responding to vote request"
    keys: *grant
    where: {$position: 1}
    event: voteGranted
    set: {candidate: $m1}
  - line: "Responding to vote request"
    keys: *grant
    where: {$position: 2}
    event: voteGranted
    set: {candidate: $m2}
  - line: "Responding to vote request"
    keys: *grant
    where: {$position: 3}
    event: voteGranted
    set: {candidate: $m3}
  - line: "Responding to vote request"
    keys: *grant
    where: {$position: 4}
    event: voteGranted
    set: {candidate: $m4}
  - line: "VoteRequester processResponse"
    keys: {attr.dryRun: "false", attr.vote: "yes", attr.term: "{message.term}", attr.from: "{message.from}"}
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "Election succeeded, assuming primary role"
    keys: {attr.term: "{currentTerm}"}
    event: roleChanged
    set: {role: leader}
  - line: ["Not running for primary, {_:rest}", "Not becoming primary, {_:rest}"]
    event: roleChanged
    set: {role: follower}
  - line: "Not starting an election, since we are not electable"
    keys: {attr.reason: "{_:text}cannot see a majority{_:rest}"}
    event: troubleReported
    set: {trouble: quorumMissing}
  - line: "Replica set state transition"
    keys: {attr.oldState: PRIMARY}
    event: roleChanged
    set: {role: follower}
  - line: "Handing off election"
    keys: {attr.target: "{message.to}"}
    event: messageSent
    set: {message.type: TimeoutNow}
  - line: "Can't see a majority of the set, relinquishing primary"
    event: troubleReported
    set: {trouble: quorumLost}
  - line: "Stepping down from primary, because a new term has begun"
    event: troubleReported
    set: {trouble: laterTerm}

  # Peers.
  - line: "Member is in new state"
    keys: {attr.newState: PRIMARY, attr.hostAndPort: "{peer}"}
    event: troubleReported
    set: {trouble: leaderAssumed}
  - line: "Heartbeat failed after max retries"
    keys: {attr.target: "{peer}", attr.error.errmsg: "{detail}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "Member is now in state DOWN"
    keys: {attr.hostAndPort: "{peer}", attr.heartbeatMessage: "{detail}"}
    event: troubleReported
    set: {trouble: peerUnreachable}
