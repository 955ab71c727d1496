# Draft mapping: how raft-trace reads Documentation/Mappings/n1.log, Documentation/Mappings/n2.log, Documentation/Mappings/n3.log without a mapping.
# With a mapping, that guess becomes a verdict. Compare each rule with its sample line.
mapping: draft
title: drafted from a log

# Times, fields, tests and the server of each file are found as in a guess.
lines: auto

# With this key, messages and entries are read from their fields. Add names as for --field: {index: pos}.
fields: {}

rules:

  # n1.log:8, 4 times: [INFO] [1-0(c)] on_start called
  - line: "[{_:word}] [{server}-{_:int}({_:word})] on_start called"
    event: start

  # n1.log:14, 4 times: [INFO] [1-11(c)] on_follower called
  - line: "[{_:word}] [{server}-{_:int}({_:word})] on_follower called"
    event: roleChanged
    set: {role: follower}

  # n1.log:15, 2 times: [INFO] [1-11(f)] on_candidate called
  - line: "[{_:word}] [{server}-{_:int}({_:word})] on_candidate called"
    event: campaignStarted

  # n2.log:10, 2 times: [INFO] [2-1(c)] 2 is a leader
  - line: "[{_:word}] [{server}-{_:int}({_:word})] {leader} is a leader"
    event: leaderObserved

  # n2.log:11, 2 times: [INFO] [2-1(c)] on_leader called
  - line: "[{_:word}] [{server}-{_:int}({_:word})] on_leader called"
    event: roleChanged
    set: {role: leader}

  # The following lines were not understood. If the answer is yes, uncomment the rule and complete it.
  # If it is no, uncomment it as it is: a rule without an event skips the line.

  # n1.log:17, 2 times: [INFO] [1-22(f)] apply snapshot to 22-23
  # ? Does the server apply an entry? Add event: applied, with {index} and {payload:rest}.
  #- line: "[{_:word}] [{server}-{_:int}({after.role})] apply snapshot to {_:int}-{_:int}"

  # n1.log:17, 2 times: [INFO] [1-22(f)] apply snapshot to 22-23
  - line: "[{_:word}] [{server}-{_:int}({after.role})] apply snapshot to {_:int}-{_:int}"
    event: observed

  # n2.log:9, 2 times: [INFO] [2-1(c)] get 2. voters: ['2', '3']
  - line: "[{_:word}] [{server}-{_:int}({after.role})] get {_:int}. voters: ['{_:int}', '{_:int}']"
    event: observed

  # n2.log:28, 2 times: [INFO] [2-1(c)] get 1. voters: ['2']
  - line: "[{_:word}] [{server}-{_:int}({after.role})] get {_:int}. voters: ['{_:int}']"
    event: observed

  # n3.log:19, 2 times: [INFO] [3-22(l)] send snapshot to 1(0)
  - line: "[{_:word}] [{server}-{_:int}({after.role})] send snapshot to {_:int}({_:int})"
    event: observed

# Next:  raft-trace formats --test THIS.yaml LOG      shows each line's events and the unmatched lines
#        raft-trace check --mapping THIS.yaml LOG…   shows the verdict and what could not be checked
