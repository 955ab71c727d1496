mapping: kraft
title: Kafka 3.3 to 4 without ZooKeeper (KRaft), log of a controller or broker

lines:
  - text: "[{time:date}] {_:word} {message}"
  - text: "[{time:date}] {_:word}  {message}"
  # Log4j, as Strimzi sets it up, and Logback, as Spring does; Log4j 2, as Strimzi sets it up for Kafka 4.
  - text: "{time:date} {_}[{_}] {_:word}:{_:int} - {message}"
  - text: "{time:date} INFO {message}"
  - text: "{time:date} WARN {message}"
  - text: "{time:date} ERROR {message}"
  - text: "{time:date}  {_:word} {_:int} --- [{_}] {_} : {message}"

dialect:
  durability: onEvidence
  configurationUse: onAppend
  isComplete: false

# An epoch is a term. "Attempting durable transition" comes before the state is on disk, "Completed" behind it.
rules:
  # The first state of a new process, with the vote that it recovered. Before 3.5 a line does not name the previous state.
  # A hole takes the first match, so "votedKey=" is that of the new state, never that of the state after "from".
  - line: "[RaftManager id={server}] Completed transition to {_:text}epoch={currentTerm}, {_:text}votedKey={_:word}(id={after.votedFor}, {_:text} from null{_:rest}"
    event: start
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
  - line:
      - "[RaftManager id={server}] Completed transition to CandidateState({_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to CandidateState({_:text}epoch={currentTerm}, {_:rest}"
    event: roleChanged
    set: {role: candidate}
  - line: "[RaftManager id={server}] Completed transition to ProspectiveState(epoch={currentTerm}, leaderId={_:word} {_:text}votedKey={_:word}(id={after.votedFor}, {_:rest}"
    event: roleChanged
    set: {role: preCandidate}
  - line: "[RaftManager id={server}] Completed transition to ProspectiveState({_:text}epoch={currentTerm}, {_:rest}"
    event: roleChanged
    set: {role: preCandidate}
  # A leader that is stopped names its successors to the others.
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
  # What it came from is told too: it has led that epoch, whatever the log shows of it.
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
  # A leader that stops, or one that was leader before a restart: it leads no longer.
  - line:
      - "[RaftManager id={server}] Completed transition to ResignedState({_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to ResignedState({_:text}epoch={currentTerm}, {_:rest}"
    event: roleChanged
    set: {role: follower}
  - line:
      - "[RaftManager id={server}] Completed transition to Voted(epoch={term}, votedId={candidate}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to Voted(epoch={term}, votedId={candidate}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to Voted(epoch={term}, votedKey=ReplicaKey(id={candidate}, {_:rest}"
      # Kafka 3.9 has no state for it.
      - "[RaftManager id={server}] Completed transition to Unattached(epoch={term}, votedKey=ReplicaKey(id={candidate}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to Unattached(epoch={term}, leaderId={_:word} votedKey=Optional[ReplicaKey(id={candidate}, {_:rest}"
    event: voteGranted
  # Kafka 4 keeps the vote as a field of the unattached, prospective and follower states.
  - line: "[RaftManager id={server}] Completed transition to UnattachedState(epoch={$epoch}, leaderId={_:word} votedKey=Optional[ReplicaKey(id={candidate}, {_:rest}"
    event: voteGranted
    set: {term: $epoch, currentTerm: $epoch}
  - line: "[RaftManager id={server}] Completed transition to FollowerState(fetchTimeoutMs={_:int}, epoch={currentTerm}, leader={leader}, leaderEndpoints={_:text}), votedKey={_:word}(id={after.votedFor}, {_:rest}"
    event: leaderObserved
  - line:
      - "[RaftManager {_:word}={server}] Vote request {_:text}candidateEpoch={term}, candidateId={candidate}, {_:text}lastOffsetEpoch={lastLogTerm}, lastOffset={lastLogIndex})]{_:text} is rejected{_:rest}"
      - "[RaftManager {_:word}={server}] Vote request {_:text}replicaEpoch={term}, replicaId={candidate}, {_:text}lastOffsetEpoch={lastLogTerm}, lastOffset={lastLogIndex}, preVote=false)]{_:text} is rejected{_:rest}"
    event: voteRefused
  - line: "[RaftManager {_:word}={server}] Vote request {_:text}replicaEpoch={_:int}, replicaId={candidate}, {_:text}lastOffsetEpoch={lastLogTerm}, lastOffset={lastLogIndex}, preVote=true)]{_:text} is rejected{_:rest}"
    event: preVoteRefused
  - line:
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leaderId={leader}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leaderId={leader}, {_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leader={leader}, leaderEndpoints={_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leader={leader}, endpoints={_:rest}"
      - "[RaftManager id={server}] Completed transition to FollowerState({_:text}epoch={currentTerm}, leader={_:text} (id: {leader} {_:rest}"
    event: leaderObserved
  # Brokers are no voters, and their states are those of followers.
  - line:
      - "[RaftManager id={server}] Completed transition to {_:text}epoch={currentTerm}, {_:rest}"
      - "[RaftManager nodeId={server}] Completed transition to {_:text}epoch={currentTerm}, {_:rest}"
    event: observed

  # Campaigns that come to nothing; since Kafka 4 a pre-vote round comes first.
  - line: "[RaftManager {_:word}={server}] Election has timed out, {_:rest}"
    event: observed
    set: {after.role: candidate}
  - line: "[RaftManager {_:word}={server}] Insufficient remaining votes to become leader{_:rest}"
    event: observed
    set: {after.role: candidate}
  - line: "[RaftManager {_:word}={server}] Election timed out before receiving sufficient vote responses to become candidate{_:rest}"
    events:
      - event: observed
        set: {after.role: preCandidate}
      - event: troubleReported
        set: {trouble: quorumMissing}
  - line: "[RaftManager {_:word}={server}] Election timed out before receiving sufficient vote responses to become leader{_:rest}"
    events:
      - event: observed
        set: {after.role: candidate}
      - event: troubleReported
        set: {trouble: quorumMissing}
  - line: "[RaftManager {_:word}={server}] Did not receive fetch request from the majority of the voters within {_:rest}"
    event: troubleReported
    set: {trouble: quorumLost}
  - line: "[RaftManager {_:word}={server}] Graceful shutdown completed{_:rest}"
    event: stop

  # Connections. A server that it knows by its address only has a number below 0.
  - line: "[RaftManager {_:word}={server}] Connection to node -{_:int} ({detail}) could not be established.{_:rest}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line:
      - "[RaftManager {_:word}={server}] Connection to node {peer} ({_}) could not be established.{_:rest}"
      - "[RaftManager {_:word}={server}] Connection to node {peer} ({_}) failed authentication due to: {detail} (org.apache{_:rest}"
      - "[RaftManager {_:word}={server}] Disconnecting from node {peer} due to {detail}. {_:rest}"
    event: troubleReported
    set: {trouble: peerUnreachable}
  - line: "Encountered fatal fault: {detail} (org.apache.kafka.server.fault.{_:rest}"
    event: troubleReported
    set: {trouble: panic}

  # Known, and no events: they tell that a log is Kafka's.
  - line:
      - "[RaftManager id={_:int}] {_:rest}"
      - "[RaftManager nodeId={_:int}] {_:rest}"
      - "[KafkaRaftServer nodeId={_:int}] {_:rest}"
