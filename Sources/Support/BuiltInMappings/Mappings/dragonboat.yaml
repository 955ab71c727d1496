mapping: dragonboat
title: Dragonboat 3 and 4, lines of its raft package in any layout; each shard is a group
tested: source

# Each message is preceded by the replica's state: first and last index, last log term, commit index and applied index. The last
# log term is 0 if that entry is only in the snapshot.
lines:
  - text: 'time="{time:date}" {_}[f:{_:int},l:{after.lastLogIndex},t:0,c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message:text}"{_}'
  - text: 'time="{time:date}" {_}[f:{_:int},l:{after.lastLogIndex},t:{after.lastLogTerm},c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message:text}"{_}'
  - text: 'time="{time:date}" {_} msg="[{group}:{server}] {message:text}"{_}'
  - text: "{time:date} {_}[f:{_:int},l:{after.lastLogIndex},t:0,c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message}"
  - text: "{time:date} {_}[f:{_:int},l:{after.lastLogIndex},t:{after.lastLogTerm},c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message}"
  - text: "{time:date} {_}: [{group}:{server}] {message}"
  - text: "[f:{_:int},l:{after.lastLogIndex},t:0,c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message}"
  - text: "[f:{_:int},l:{after.lastLogIndex},t:{after.lastLogTerm},c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message}"

messages:
  - text: "[f:{_:int},l:{after.lastLogIndex},t:0,c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message}"
  - text: "[f:{_:int},l:{after.lastLogIndex},t:{after.lastLogTerm},c:{_:int},a:{_:int}] [{group}:{server}] t{after.currentTerm} {message}"
  - text: "[{group}:{server}] {message}"

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

rules:
  # Starts. For a replica that is not new, the next line shows the recovered state.
  - line: "created, initial: {_:word}, new: true"
    event: start
    set: {currentTerm: 0}
  - line: "created, initial: {_:word}, new: false"
    event: start

  # Roles.
  - line: "became PreVote candidate"
    event: roleChanged
    set: {role: preCandidate}
  - line: "became candidate"
    events:
      - event: roleChanged
        set: {role: candidate}
      - event: voteGranted
        set: {candidate: $server}
  # A candidate becomes leader with the vote that completes its quorum; since 3.3, "became leader" is logged at a lower level.
  - line: "received {$votes} votes and {_:int} rejections, quorum is {$quorum}"
    where: {$votes: $quorum}
    event: roleChanged
    set: {role: leader}
  - line: "became leader"
    event: roleChanged
    set: {role: leader}
  - line: "became follower"
    event: roleChanged
    set: {role: follower}
  - line: ["became nonVoting", "became observer"]
    event: roleChanged
    set: {role: learner}
  - line: "has lost quorum"
    event: troubleReported
    set: {trouble: quorumLost}

  # Votes. A voter logs its line before it votes.
  - line: "cast vote from n{candidate} index {lastLogIndex} term {term}, log term: {lastLogTerm}"
    event: voteGranted
    showsStateBefore: true
  - line: "rejected vote n{candidate} index{lastLogIndex} term{term},logterm{lastLogTerm},{_}"
    event: voteRefused
    showsStateBefore: true
  - line: "cast preVote from n{candidate} index {lastLogIndex} term {_:int}, log term: {lastLogTerm}"
    event: preVoteGranted
    showsStateBefore: true
  - line: "rejected preVote n{candidate} index {lastLogIndex} term {_:int},logterm {lastLogTerm}, {_}"
    event: preVoteRefused
    showsStateBefore: true
  - line: "dropped RequestVote at term {_:int} from n{peer}, leader available"
    event: troubleReported
    set: {trouble: requestIgnored}
  - line: "sent RequestVote to n{message.to}"
    event: messageSent
    set: {message.type: RequestVoteRequest}
  - line: "sent RequestPreVote to n{message.to}"
    event: messageSent
    set: {message.type: PreVoteRequest}
  # A candidate logs its own vote in the same words.
  - line:
      - "received RequestVoteResp from n{message.from}"
      - "received RequestPreVoteResp from n{message.from}"
    where: {message.from: $server}
  - line: "received RequestVoteResp from n{message.from}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: true}
  - line: "received RequestVoteResp rejection from n{message.from}"
    event: messageReceived
    set: {message.type: RequestVoteResponse, message.voteGranted: false}
  - line: "received RequestPreVoteResp from n{message.from}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: true}
  - line: "received RequestPreVoteResp rejection from n{message.from}"
    event: messageReceived
    set: {message.type: PreVoteResponse, message.voteGranted: false}

  # Higher terms. Only leaders send heartbeats and entries.
  - line: "received RequestVote with higher term ({message.term}) from n{message.from}"
    event: messageReceived
    set: {message.type: RequestVoteRequest}
    showsStateBefore: true
  - line:
      - "received Heartbeat with higher term ({message.term}) from n{message.from}"
      - "received Replicate with higher term ({message.term}) from n{message.from}"
    event: messageReceived
    set: {message.type: AppendEntriesRequest}
    showsStateBefore: true

  # Diagnostics.
  - line: "dropped proposal, no leader"
    event: troubleReported
    set: {trouble: proposalDropped}
  - line: ["dropped ReadIndex, no leader", "dropped read index, no leader"]
    event: troubleReported
    set: {trouble: readDropped}
  - line: "had {count} LocalTick msgs in one batch"
    event: troubleReported
    set: {trouble: stalled}

  # Known lines without events.
  - line:
      - "received {_:int} votes and {_}"
      - "received {_:int} preVotes and {_}"
      - "received {_:word} with higher term ({_}"
      - "become {_:word} after receiving higher term from {_}"
      - "ignored {_}"
      - "dropped {_}"
      - "starts to restore snapshot index {_}"
      - "added bootstrap ConfigChangeAddNode, {_}"
