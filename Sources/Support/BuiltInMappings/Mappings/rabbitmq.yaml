mapping: rabbitmq
title: RabbitMQ 3.8 to 4.x (Ra), quorum queues and other Raft groups, server log in text or JSON
tested: live
programs: [rabbitmq]

lines:
  # Each group member is its own Erlang process. A redeclared queue has a new process ID, even if no line shows the old queue's
  # end.
  - json: msg
    keys:
      time: "{time:date}"
      pid: "<{group.life}>"
  # The console is coloured by default; info lines only end with a colour code. Lines that other Erlang processes log about a
  # queue or store must not count as an incarnation of a member.
  - text: "{time:date} [{_:word}] <{_}> Added a replica of {message:line}"
  - text: "{time:date} [{_:word}] <{_}> Deleting server {message}"
  - text: "{time:date} [{_:word}] <{_}> Khepri clustering: {message}"
  - text: "{time:date} [{_:word}] <{_}> ** {message}"
  - text: "\e[{_:text}m{time:date} [{_:word}] <{group.life}> {message}\e[0m"
  - text: "{time:date} [{_:word}] <{group.life}> {message}\e[0m"
  - text: "{time:date} [{_:word}] <{group.life}> {message}"
  - text: "[{_:word}] <{group.life}> {message}"

messages:
  - text: "<{group.life}> {message}"
  - text: "{message}"

# Only a node's first lines name it.
servers:
  file: one

habits:
  logsShutdowns: true
  logsReconnections: true

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false
  # A member that was removed from a queue rejoins under its old name with an empty log.
  reusesIdentities: true

tables:
  roles: {follower: follower, pre_vote: preCandidate, candidate: candidate, leader: leader}

rules:
  # Raft lines do not name their node. The node's name appears in the banner and at the end of its data directory.
  - line:
      - " node           : {server}"
      - "\n node           : {server}\n{_}"
      - "Application lager started on node {server}"
      - "starting Ra system: quorum_queues in directory: {_:text}/quorum/{server}"
      - "starting Ra system: coordination in directory: {_:text}/coordination/{server}"
      # One kind of line begins with the member's own name instead of the queue's.
      - "{{{_:text},'{server:text}'}: follower request_vote_rpc for {_}"
      - "{{{_:text},{server:text}}: follower request_vote_rpc for {_}"

  # The node's start and end apply to all its groups.
  - line: "Logging: configured log handlers are now ACTIVE"
    event: start
  - line: ["SIGTERM received - shutting down{_}", "RabbitMQ is asked to stop..."]
    event: troubleReported
    set: {trouble: stopRequested}
  # The crash report of a process that writes the log.
  - line: "    exception exit: {{{{badmatch,{{error,enospc}},"
    event: troubleReported
    set: {trouble: diskFailed}
  - line: "Will remove all queues from node {peer:text}. The node is likely being removed from the cluster."
    event: troubleReported
    set: {trouble: memberRemoved}

  # The group is the whole text before the colon, because two virtual hosts may have queues with the same name.
  - line: "{group:text}: ra_log:init recovered last_index_term {{{after.lastLogIndex},{after.lastLogTerm}} first index {_:int}"
    event: start
    keep: {knowsLast: 1}
    # Only level debug logs this line, and with it every state change. A leader may step down through a state that is not a role.
    alwaysLogs: [becomeCandidate, becomeLeader]
  - line: "{group:text}: ra_log:init recovered last_index_term {{{after.lastLogIndex},{after.lastLogTerm}} snapshot_index_term {_}"
    event: start
    keep: {knowsLast: 1}
  # A forced configuration change, and a member whose data is gone.
  - line: "{group:text}: Forcing cluster change. New cluster {_}"
    event: troubleReported
    set: {trouble: membershipForced}
  - line: "Quorum queue recovery: configured member of {group:text} was not found on this node. {_}"
    event: start
    set: {currentTerm: 0, after.lastLogIndex: 0}
  # A redeclared queue reuses the old name and restarts at term 1. The line therefore yields the role and the term separately, and
  # does not claim that the server is that term's only leader.
  - line:
      - "{group:text}: {_:word} -> leader in term: {$term} machine version: {_}"
      - "{group:text}: {_:word} -> leader in term: {$term}"
    events:
      - event: observed
        set: {currentTerm: $term}
      - event: roleChanged
        set: {role: leader}
    forget: knowsLast
  - line:
      - "{group:text}: {_:word} -> {role:roles} in term: {currentTerm} machine version: {_}"
      - "{group:text}: {_:word} -> {role:roles} in term: {currentTerm}"
    event: roleChanged
  - line:
      - "{group:text}: {_:word} -> {_:word} in term: {currentTerm} machine version: {_}"
      - "{group:text}: {_:word} -> {_:word} in term: {currentTerm}"
    event: observed
  - line:
      - "{group:text}: terminating with reason '{_}"
      - "{group:text}: terminating with shutdown in state {_}"
      - "{group:text}: terminating with normal in state {_}"
      - "{group:text}: terminating with {{shutdown,{_}"
    event: stop
  - line: "{group:text}: leader not in new cluster - goodbye"
    events:
      - event: troubleReported
        set: {trouble: memberRemoved}
      - event: stop
  # A node has a store of its own until it joins others.
  - line: "rabbitmq_metadata and its data directory.{_}"
    group: RabbitMQ metadata store
    event: stop
  - line:
      - "Node {_:word} successfully added to cluster \"rabbitmq_metadata\" through node {_}"
      - "Khepri clustering: Node {_:word} successfully added to cluster \"rabbitmq_metadata\" through node {_}"
    group: RabbitMQ metadata store
    event: troubleReported
    set: {trouble: memberAdded}
  - line:
      - "Added a replica of quorum {group:text} on node {peer}"
      - "{_:date} [{_:word}] <{_}> Added a replica of quorum {group:text} on node {peer}"
    event: troubleReported
    set: {trouble: memberAdded}
  # A terminating member dumps its whole state over several lines.
  - line: "State machine '{group.alias:text}' terminating{_}"
  # Any other reason is an error.
  - line:
      - "{group:text}: terminating with {detail:text} in state {_}"
      - "{group:text}: leader saw {detail:text} this should not happen!"
    event: troubleReported
    set: {trouble: panic}

  # Elections. A pre-vote shows the current term, and an election the new one.
  - line: "{group:text}: pre_vote election called for in term {currentTerm}"
    event: observed
  - line: "{group:text}: election called for in term {currentTerm}"
    event: campaignStarted
  - line: "{group:text}: vote granted for term {currentTerm} votes {_:int}"
    event: observed

  # Votes. Erlang quotes a name that has characters other than letters, digits and @.
  - line:
      - "{group:text}: granting vote for {{{_:text},'{$voted:word}'} with last indexterm {{{lastLogIndex},{lastLogTerm}} for term {term} previous term was {before.currentTerm}"
      - "{group:text}: granting vote for {{{_:text},{$voted:word}} with last indexterm {{{lastLogIndex},{lastLogTerm}} for term {term} previous term was {before.currentTerm}"
      - "{group:text}: granting vote for {{{_:text},'{$voted:word}'} with last {{index, term} {{{lastLogIndex},{lastLogTerm}} for term {term} previous term was {before.currentTerm}"
      - "{group:text}: granting vote for {{{_:text},{$voted:word}} with last {{index, term} {{{lastLogIndex},{lastLogTerm}} for term {term} previous term was {before.currentTerm}"
    event: voteGranted
    set: {candidate: $voted}
  - line:
      - "{group:text}: declining vote for {{{_:text},'{candidate:text}'} for term {term}, candidate last log index term was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining vote for {{{_:text},{candidate:text}} for term {term}, candidate last log index term was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining vote for {{{_:text},'{candidate:text}'} for term {term}, candidate last log {{index, term} was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining vote for {{{_:text},{candidate:text}} for term {term}, candidate last log {{index, term} was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining vote to {{{_:text},'{candidate:text}'} for term {term}, current term {before.currentTerm}"
      - "{group:text}: declining vote to {{{_:text},{candidate:text}} for term {term}, current term {before.currentTerm}"
    event: voteRefused
  - line:
      - "{group:text}: granting pre-vote for {{{_:text},'{candidate:text}'} {_:text} with last indexterm {{{lastLogIndex},{lastLogTerm}} for term {_:int} previous term {before.currentTerm}"
      - "{group:text}: granting pre-vote for {{{_:text},{candidate:text}} {_:text} with last indexterm {{{lastLogIndex},{lastLogTerm}} for term {_:int} previous term {before.currentTerm}"
      - "{group:text}: granting pre-vote for {{{_:text},'{candidate:text}'} {_:text} with last {{index, term} {{{lastLogIndex},{lastLogTerm}} for term {_:int} previous term {before.currentTerm}"
      - "{group:text}: granting pre-vote for {{{_:text},{candidate:text}} {_:text} with last {{index, term} {{{lastLogIndex},{lastLogTerm}} for term {_:int} previous term {before.currentTerm}"
    event: preVoteGranted
  - line:
      - "{group:text}: declining pre-vote for {{{_:text},'{candidate:text}'} for term {_:int}, candidate last log index term was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining pre-vote for {{{_:text},{candidate:text}} for term {_:int}, candidate last log index term was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining pre-vote for {{{_:text},'{candidate:text}'} for term {_:int}, candidate last log {{index, term} was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining pre-vote for {{{_:text},{candidate:text}} for term {_:int}, candidate last log {{index, term} was: {{{lastLogIndex},{lastLogTerm}}{_}"
      - "{group:text}: declining pre-vote for {{{_:text},'{candidate:text}'} {_}"
      - "{group:text}: declining pre-vote for {{{_:text},{candidate:text}} {_}"
      - "{group:text} declining pre-vote to {{{_:text},'{candidate:text}'} for term {_:int}, current term {before.currentTerm}"
      - "{group:text} declining pre-vote to {{{_:text},{candidate:text}} for term {_:int}, current term {before.currentTerm}"
    event: preVoteRefused

  # The server whose entries a follower accepts, or would accept if it had the preceding ones, is the leader of its term.
  - line:
      - "{group:text}: follower did not have entry at {_:int} in {$sent}. Requesting {{{_:text},'{$leader:word}'} from {_:int}"
      - "{group:text}: follower did not have entry at {_:int} in {$sent}. Requesting {{{_:text},{$leader:word}} from {_:int}"
    event: leaderObserved
    set: {leader: $leader}
  # The sender of append_entries leads the message's term. An abdicating server was leader until now; term and role are separate
  # events, as above.
  - line:
      - "{group:text}: leader saw append_entries_rpc from {{{_:text},'{message.from:text}'} for term {message.term} abdicates term: {$led}!"
      - "{group:text}: leader saw append_entries_rpc from {{{_:text},{message.from:text}} for term {message.term} abdicates term: {$led}!"
    events:
      - event: observed
        set: {currentTerm: $led}
      - event: observed
        set: {after.role: leader}
      - event: messageReceived
        set: {message.type: AppendEntriesRequest, before.currentTerm: $led}
  - line:
      - "{group:text}: leader saw request_vote_rpc from {{{_:text},'{message.from:text}'} for term {message.term} abdicates term: {$led}!"
      - "{group:text}: leader saw request_vote_rpc from {{{_:text},{message.from:text}} for term {message.term} abdicates term: {$led}!"
    events:
      - event: observed
        set: {currentTerm: $led}
      - event: observed
        set: {after.role: leader}
      - event: messageReceived
        set: {message.type: RequestVoteRequest, before.currentTerm: $led}
  - line:
      - "{group:text}: leader saw append_entries_reply from {{{_:text},'{message.from:text}'} for term {message.term} abdicates term: {$led}!"
      - "{group:text}: leader saw append_entries_reply from {{{_:text},{message.from:text}} for term {message.term} abdicates term: {$led}!"
    events:
      - event: observed
        set: {currentTerm: $led}
      - event: observed
        set: {after.role: leader}
      - event: messageReceived
        set: {message.type: AppendEntriesResponse, before.currentTerm: $led}
  - line:
      - "{group:text}: leader saw {_:word} from {_:text} for term {_:int} abdicates term: {$led}!"
      - "{group:text}: leader saw {_:word} from {_:text} for term {_:int}, abdicates term: {$led}!"
      - "{group:text} leader saw heartbeat_reply from {_:text} for term {_:int} abdicates term: {$led}!"
    events:
      - event: observed
        set: {currentTerm: $led}
      - event: observed
        set: {after.role: leader}
  # A leader that has sent an entry of this very term is no old one.
  - line:
      - "{group:text}: detected a new leader {{{group.alias:text},'{$named:word}'} in term {$now}"
      - "{group:text}: detected a new leader {{{group.alias:text},{$named:word}} in term {$now}"
    where: {$named: $leader, $now: $sent}
    event: troubleReported
    set: {trouble: leaderAssumed, peer: $leader, currentTerm: $now}
  # A follower that entered a new term without hearing from its leader names the old leader here, so the line proves only its own
  # term. A member that does not know its queue's name yet begins its lines with its own name.
  - line:
      - "{group:text}: detected a new leader {{{group.alias:text},'{$named:word}'} in term {currentTerm}"
      - "{group:text}: detected a new leader {{{group.alias:text},{$named:word}} in term {currentTerm}"
    where: {$named: $leader}
    event: observed
  # After an abdication the old leader is the member itself, so the candidate for which it voted is a new one.
  - line:
      - "{group:text}: detected a new leader {{{group.alias:text},'{$leader:word}'} in term {currentTerm}"
      - "{group:text}: detected a new leader {{{group.alias:text},{$leader:word}} in term {currentTerm}"
    where: {$led: $led, $leader: $voted}
    event: troubleReported
    set: {trouble: leaderAssumed, peer: $leader}
    keep: {knowsLast: 1}
  # The named leader differs from the previous one.
  - line:
      - "{group:text}: detected a new leader {{{group.alias:text},'{$leader:word}'} in term {currentTerm}"
      - "{group:text}: detected a new leader {{{group.alias:text},{$leader:word}} in term {currentTerm}"
    where: {$knowsLast: 1}
    event: troubleReported
    set: {trouble: leaderAssumed, peer: $leader}
  - line:
      - "{group:text}: detected a new leader {{{group.alias:text},'{$leader:word}'} in term {currentTerm}"
      - "{group:text}: detected a new leader {{{group.alias:text},{$leader:word}} in term {currentTerm}"
    event: observed
    keep: {knowsLast: 1}
  - line:
      - "{group:text}: term mismatch - {detail:text}. Asking leader {{{_:text},'{leader:text}'} to resend from {_:int}"
      - "{group:text}: term mismatch - {detail:text}. Asking leader {{{_:text},{leader:text}} to resend from {_:int}"
      - "{group:text}: term mismatch - {detail:text}\nAsking leader {{{_:text},'{leader:text}'} to resend from {_:int}"
      - "{group:text}: term mismatch - {detail:text}\nAsking leader {{{_:text},{leader:text}} to resend from {_:int}"
    events:
      - event: leaderObserved
      - event: troubleReported
        set: {trouble: catchUpFailed}
  - line: "{group:text}: term mismatch - {detail}"
    event: troubleReported
    set: {trouble: catchUpFailed}
  - line: "{group:text}: candidate {_:word} with higher term received {before.currentTerm} -> {_:int}"
    event: observed
  - line:
      - "{group:text}: transfer leadership to {{{_:text},'{message.to:text}'} requested"
      - "{group:text}: transfer leadership to {{{_:text},{message.to:text}} requested"
    event: messageSent
    set: {message.type: TimeoutNow}

  # Node diagnostics. Any Erlang node may connect and disconnect; "rabbit on node … down" first identifies one that ran RabbitMQ.
  - line: ["rabbit on node '{$rabbit:word}' down", "rabbit on node {$rabbit:word} down"]
  - line: ["node '{peer:text}' down: {detail}", "node {peer:word} down: {detail}"]
    where: {peer: $rabbit}
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "node {_:word} down: connection_closed"
  - line:
      - "{group:text}: await_condition - Leader node '{peer:text}' might be down. {_}"
      - "{group:text}: await_condition - Leader node {peer:text} might be down. {_}"
      - "{group:text}: Leader node '{peer:text}' may be down, setting pre-vote timeout"
      - "{group:text}: Leader node {peer:text} may be down, setting pre-vote timeout"
      - "{group:text}: Leader monitor down with {detail:text}, setting election timeout"
      - "node '{peer:text}' down: {detail}"
      - "node {peer:word} down: {detail}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # A member that was wiped, or was removed and added again with an empty log.
  - line: "{group:text}: leader saw peer with last_index [{_:int} in {_:int}] lower than recorded match index {_}"
    event: troubleReported
    set: {trouble: entriesLost}
  - line: "{group:text}: leader cast - leader not known. Command is dropped."
    event: troubleReported
    set: {trouble: proposalDropped}

  # Known lines without events. A committed configuration need not be the one in use, and it also lists non-voters.
  - line:
      - "{group:text}: committing ra cluster change {_}"
      - "{group:text}: enabling ra cluster changes in {_:int}"
      - "ra: starting system {_}"
      - "ra: meta data store initialised for system {_}"
      - "Starting RabbitMQ {_}"
