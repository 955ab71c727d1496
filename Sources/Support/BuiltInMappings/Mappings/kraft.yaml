mapping: kraft
title: Kafka 3.3 to 4.3 without ZooKeeper (KRaft), log of a controller or broker
tested: publicLogs
companions: true
programs: [kafka]

lines:
  - text: "[{time:date}] {_:word} {message}"
  - text: "[{time:date}] {_:word}  {message}"
  # Strimzi's Log4j layout, Spring's Logback layout, and Strimzi's Log4j 2 layout for Kafka 4.
  - text: "{time:date} {_}[{_}] {_:word}:{_:int} - {message}"
  - text: "{time:date} INFO {message}"
  - text: "{time:date} WARN {message}"
  - text: "{time:date} ERROR {message}"
  - text: "{time:date}  {_:word} {_:int} --- [{_}] {_} : {message}"
  # The first line of a stack trace.
  - text: "java.{message:line}"
  # Its later lines, whose first words are not the name of another host.
  - text: "Caused by: {message:line}"

messages:
  - text: "{message}"

# The voters of a VoterSet, and those of an election with their responses.
members:
  - "{_:int}=VoterNode(voterKey=ReplicaKey(id={voters}, {_}supportedKRaftVersion={_:word} {_:word}])"
  - "{voters}=VoterState(replicaKey=ReplicaKey(id={peer}, directoryId={_:word} state=UNRECORDED)"
  - "{voters}=VoterState(replicaKey=ReplicaKey(id={_:int}, directoryId={_:word} state={_:word})"
  - "{voters}=GRANTED"
  - "{voters}=REJECTED"
  - "{voters}=UNRECORDED"

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

# An epoch is a term. "Attempting durable transition" comes before the state is on disk, "Completed" after it.
rules:
  # The first state of a new process, with the vote that it recovered. Before 3.5 a line does not name the previous state.
  # A placeholder takes the first match, so "votedKey=" and "voters=" belong to the new state, not to the one after "from".
  - line:
      - "[RaftManager id={server}] Completed transition to {_:text}epoch={currentTerm}, {_:text}votedKey={_:word}(id={after.votedFor}, {_:text}voters=[{voters}]{_:text} from null{_:rest}"
      - "[RaftManager id={server}] Completed transition to {_:text}epoch={currentTerm}, {_:text}voters=[{voters}]{_:text} from null{_:rest}"
    events:
      - event: start
      - event: configurationInUse
  - line: "[RaftManager id={server}] Completed transition to {_:text}epoch={currentTerm}, {_:text}votedKey={_:word}(id={after.votedFor}, {_:text} from null{_:rest}"
    event: start
  - line: "[RaftManager id={server}] Completed transition to Unattached{_:text}epoch={$stored}, {_:text}voters=[], {_:text} from null{_:rest}"
    events:
      - event: start
        set: {currentTerm: $stored}
      - event: troubleReported
        set: {trouble: noVoters}
  - line:
      - "[RaftManager id={server}] Completed transition to {_:text}epoch={currentTerm}, {_:text} from null{_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to {_:text}epoch={currentTerm}, {_:text} from null{_:rest}"
    event: start

  - line:
      - "[RaftManager id={server}] Completed transition to Leader({_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to Leader({_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to LeaderState({_:text}epoch={currentTerm}, {_:rest}"
    event: roleChanged
    set: {role: leader}
  - line: "[RaftManager id={server}] Completed transition to CandidateState(localId={_:int}, epoch={currentTerm}, retries={_:int}, voteStates={{{members}}, highWatermark={_:rest}"
    events:
      - event: configurationInUse
      - event: roleChanged
        set: {role: candidate}
  - line:
      - "[RaftManager id={server}] Completed transition to CandidateState({_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to CandidateState({_:text}epoch={currentTerm}, {_:rest}"
    event: roleChanged
    set: {role: candidate}
  # Since Kafka 4, a round of pre-votes comes first. A server that votes during its round stays in that round.
  - line: "[RaftManager id={server}] Completed transition to ProspectiveState(epoch={$epoch}, leaderId={_:word} {_:text}votedKey={_:word}(id={candidate}, {_:text} from ProspectiveState({_:rest}"
    event: voteGranted
    set: {term: $epoch, currentTerm: $epoch}
  - line:
      - "[RaftManager id={server}] Completed transition to ProspectiveState(epoch={currentTerm}, leaderId={_:word} {_:text}votedKey={_:word}(id={after.votedFor}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to ProspectiveState({_:text}epoch={currentTerm}, {_:rest}"
    events:
      - event: campaignStarted
      - event: roleChanged
        set: {role: preCandidate}
    keep: {inRound: 1}
  # A leader that is shutting down announces its preferred successors.
  - line: "[RaftManager {_:word}={server}] Beginning {$stops:word} shutdown{_:rest}"
  - line:
      - "[RaftManager id={server}] Completed transition to ResignedState({_:text}epoch={$epoch}, {_:text} from Leader({_:text}epoch={$led}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to ResignedState({_:text}epoch={$epoch}, {_:text} from Leader({_:text}epoch={$led}, {_:rest}"
    where: {$stops: $stops}
    events:
      - event: messageSent
        set: {message.type: TimeoutNow, message.term: $led}
      - event: roleChanged
        set: {role: follower, currentTerm: $epoch}
  # The previous state proves that the server led that epoch, even if the log begins later.
  - line:
      - "[RaftManager id={server}] Completed transition to ResignedState({_:text}epoch={$epoch}, {_:text} from Leader({_:text}epoch={message.term}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to ResignedState({_:text}epoch={$epoch}, {_:text} from Leader({_:text}epoch={message.term}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to Unattached({_:text}epoch={$epoch}, {_:text} from Leader({_:text}epoch={message.term}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to UnattachedState({_:text}epoch={$epoch}, {_:text} from Leader({_:text}epoch={message.term}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to Unattached({_:text}epoch={$epoch}, {_:text} from Leader({_:text}epoch={message.term}, {_:rest}"
    events:
      - event: messageSent
        set: {message.type: AppendEntriesRequest}
      - event: roleChanged
        set: {role: follower, currentTerm: $epoch}
  # A leader that is stopping, or that was leader before a restart, has lost leadership.
  - line:
      - "[RaftManager id={server}] Completed transition to ResignedState({_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to ResignedState({_:text}epoch={currentTerm}, {_:rest}"
    event: roleChanged
    set: {role: follower}
  - line:
      - "[RaftManager id={server}] Completed transition to Voted(epoch={term}, votedId={candidate}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to Voted(epoch={term}, votedId={candidate}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to Voted(epoch={term}, votedKey=ReplicaKey(id={candidate}, {_:rest}"
      # Kafka 3.9 has no Voted state.
      - "[RaftManager id={server}] Completed transition to Unattached(epoch={term}, votedKey=ReplicaKey(id={candidate}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to Unattached(epoch={term}, leaderId={_:word} votedKey=Optional[ReplicaKey(id={candidate}, {_:rest}"
    event: voteGranted
  # Kafka 4 keeps the vote as a field of the unattached, prospective and follower states. After a failed round it is not new.
  - line: "[RaftManager id={server}] Completed transition to UnattachedState(epoch={currentTerm}, leaderId={_:word} votedKey=Optional[ReplicaKey(id={after.votedFor}, {_:text} from ProspectiveState({_:rest}"
    event: observed
  - line: "[RaftManager id={server}] Completed transition to UnattachedState(epoch={$epoch}, leaderId={_:word} votedKey=Optional[ReplicaKey(id={candidate}, {_:rest}"
    event: voteGranted
    set: {term: $epoch, currentTerm: $epoch}
  - line:
      - "[RaftManager id={server}] Completed transition to FollowerState(fetchTimeoutMs={_:int}, epoch={currentTerm}, leader={leader}, leaderEndpoints={_:text}), votedKey={_:word}(id={after.votedFor}, {_:text}voters=[{voters}]{_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState(fetchTimeoutMs={_:int}, epoch={currentTerm}, leader={leader}, {_:text}voters=[{voters}]{_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState(fetchTimeoutMs={_:int}, epoch={currentTerm}, leaderId={leader}, voters=[{voters}]{_:rest}"
    events:
      - event: leaderObserved
      - event: configurationInUse
  - line:
      - "[RaftManager {_:word}={server}] Vote request {_:text}candidateEpoch={term}, candidateId={candidate}, {_:text}lastOffsetEpoch={lastLogTerm}, lastOffset={lastLogIndex})]{_:text} is rejected{_:rest}"
      - "[RaftManager {_:word}={server}] Vote request {_:text}replicaEpoch={term}, replicaId={candidate}, {_:text}lastOffsetEpoch={lastLogTerm}, lastOffset={lastLogIndex}, preVote=false)]{_:text} is rejected{_:rest}"
    event: voteRefused
  - line: "[RaftManager {_:word}={server}] Vote request {_:text}replicaEpoch={_:int}, replicaId={candidate}, {_:text}lastOffsetEpoch={lastLogTerm}, lastOffset={lastLogIndex}, preVote=true)]{_:text} is rejected{_:rest}"
    event: preVoteRefused
  - line: "[RaftManager {_:word}={server}] Vote request {_:text}replicaEpoch={_:int}, replicaId={candidate}, {_:text}lastOffsetEpoch={lastLogTerm}, lastOffset={lastLogIndex}, preVote=true)]{_:text} is granted{_:rest}"
    event: preVoteGranted
  - line:
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leaderId={leader}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leaderId={leader}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leader={leader}, leaderEndpoints={_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leader={leader}, endpoints={_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leader={_:text} (id: {leader} {_:rest}"
    event: leaderObserved
  # Any other state. A broker is not a voter, and has the same states as a follower.
  - line:
      - "[RaftManager id={server}] Completed transition to {_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to {_:text}epoch={currentTerm}, {_:rest}"
    event: observed

  # Voter sets in the log. A new process first logs the sets that it has stored, before the line of its start.
  - line: "[RaftManager id={server}] Reading KRaft snapshot and log as part of the initialization{_:rest}"
    keep: {loading: 1}
  - line: "[RaftManager id={server}] Latest set of voters is {_:rest}"
    where: {$loading: 1}
  - line: "[RaftManager id={server}] Latest set of voters is VoterSet(voters={{{members}}) at offset {_:rest}"
    event: configurationInUse

  # Failed elections.
  - line:
      - "[RaftManager {_:word}={server}] Election has timed out, {_:rest}"
      - "[RaftManager id={server}] Election was not granted, transitioning to prospective{_:rest}"
    event: observed
    set: {after.role: candidate}
  - line: "[RaftManager {_:word}={server}] Insufficient remaining votes to become leader{_:rest}"
    events:
      - event: observed
        set: {after.role: candidate}
      - event: troubleReported
        set: {trouble: quorumRefused}
  - line: "[RaftManager id={server}] Insufficient remaining votes to become candidate{_:rest}"
    events:
      - event: observed
        set: {after.role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumRefused}
    forget: [inRound]
  # This line ends a round of pre-votes, and names the voters that did not answer. An excerpt may lack the round's beginning.
  - line: "[RaftManager id={server}] Election timed out before receiving sufficient vote responses to become candidate. Current epoch election state: EpochElection(voterStates={{{members}}){_:rest}"
    where: {$inRound: 1}
    events:
      - event: configurationInUse
        set: {after.role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumMissing}
    forget: [inRound]
  - line: "[RaftManager id={server}] Election timed out before receiving sufficient vote responses to become candidate. Current epoch election state: EpochElection(voterStates={{{members}}){_:rest}"
    events:
      - event: configurationInUse
      - event: campaignStarted
      - event: roleChanged
        set: {role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumMissing}
  - line: "[RaftManager id={server}] Election timed out before receiving sufficient vote responses{_:rest}"
    event: troubleReported
    set: {trouble: quorumMissing}
  - line: "[RaftManager {_:word}={server}] Did not receive fetch request from the majority of the voters within {_:rest}"
    event: troubleReported
    set: {trouble: quorumLost}

  # A broker whose start fails shuts down in the usual steps, although nobody asked it to.
  - line: "[BrokerServer id={server}] Fatal error during broker startup{_:rest}"
    event: troubleReported
    set: {trouble: panic}
    keep: {failed: 1}
  - line:
      - "[BrokerServer id={server}] Transition from STARTED to SHUTTING_DOWN{_:rest}"
      - "[ControllerServer id={server}] shutting down{_:rest}"
      - "[RaftManager {_:word}={server}] Graceful shutdown {_:rest}"
    where: {$failed: 1}
  # Before 3.5, no line is a start, which would clear the variable.
  - line: "[BrokerServer id={server}] Transition from SHUTDOWN to STARTING{_:rest}"
    forget: [failed]
  # The line about the signal names no server, and several servers may share a file.
  - line:
      - "[BrokerServer id={server}] Transition from STARTED to SHUTTING_DOWN{_:rest}"
      - "[ControllerServer id={server}] shutting down{_:rest}"
    event: troubleReported
    set: {trouble: stopRequested}
  # A server that finds no new leader gives up waiting for one.
  - line:
      - "[RaftManager {_:word}={server}] Graceful shutdown completed{_:rest}"
      - "[RaftManager {_:word}={server}] Graceful shutdown timed out after {_:rest}"
    event: stop

  # Offsets begin at 0, so the entry at offset N has index N + 1.
  - line: "[RaftManager {_:word}={server}] Truncated to offset {$end} from Fetch response from leader {_:rest}"
    event: logTruncated
    set: {index: $end+1}

  # Connections. A bootstrap server, of which only the address is known, has a negative ID.
  - line:
      - "[RaftManager {_:word}={server}] Connection to node -{_:int} ({detail}) {_:rest}"
      - "[RaftManager {_:word}={server}] Error connecting to node {detail} (id: -{_:rest}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "[RaftManager {_:word}={server}] Disconnecting from node -{_:rest}"
  - line:
      - "[RaftManager {_:word}={server}] Connection to node {peer} ({_}) could not be established.{_:rest}"
      - "[RaftManager {_:word}={server}] Connection to node {peer} ({_}) failed authentication due to: {detail} (org.apache{_:rest}"
      - "[RaftManager {_:word}={server}] Connection to node {peer} ({_}) failed authentication due to: {detail}"
      - "[RaftManager {_:word}={server}] Connection to node {peer} ({_:word}) {detail}. This may happen {_:rest}"
      - "[RaftManager {_:word}={server}] Disconnecting from node {peer} due to {detail}.{_:rest}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  # The exception on the next line gives the cause.
  - line: "[RaftManager {_:word}={server}] Error connecting to node {_:word} (id: {$unreachable:word} {_:rest}"
    event: troubleReported
    set: {trouble: peerUnreachable, peer: $unreachable}
  - line: "java.net.{detail}"
    where: {$unreachable: $unreachable}
    event: troubleReported
    set: {trouble: peerUnreachable, peer: $unreachable}
    forget: [unreachable]
  - line: "java.{_:rest}"
    forget: [unreachable]
  - line:
      - "[RaftManager {_:word}={server}] Unexpected error INCONSISTENT_CLUSTER_ID in {_}, source={detail} (id: -{_:rest}"
      - "[RaftManager {_:word}={server}] Unexpected error INCONSISTENT_CLUSTER_ID in {_}, source={_:word} (id: {peer} {_:rest}"
      - "[RaftManager {_:word}={server}] Unexpected error INCONSISTENT_CLUSTER_ID in {_}, sourceId={peer}){_:rest}"
      - "[RaftManager {_:word}={server}] Unexpected error INCONSISTENT_CLUSTER_ID in {_:rest}"
      - "[RaftManager id={server}] A replica {peer} sent a voter key ({_} doesn't match the local key {_:rest}"
      - "[RaftManager id={server}] {_:word} sent a voter key ({_} doesn't match the local key {_:rest}"
    event: troubleReported
    set: {trouble: misdirected}
  - line:
      - "Encountered fatal fault: {detail} (org.apache.kafka.server.fault.{_:rest}"
      - "Encountered fatal fault: {detail}"
    event: troubleReported
    set: {trouble: panic}

  # Lines that identify the log, and produce no event.
  - line:
      - "[RaftManager id={_:int}] {_:rest}"
      - "[RaftManager nodeId={_:int}] {_:rest}"
      - "[KafkaRaftServer nodeId={_:int}] {_:rest}"
