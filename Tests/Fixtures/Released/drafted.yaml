# A first mapping, drafted from the words of Documentation/Mappings/n1.log, Documentation/Mappings/n2.log, Documentation/Mappings/n3.log (76 lines).
# Each rule says what its lines seem to prove, and no more. Read it against what the program does.
mapping: draft
title: drafted from a log

lines:
  - text: "{time} [{_:word}] {message}"

# Each file is the log of one server. Where one file has the lines of several, each line must name its own: {server}.
servers:
  file: one

rules:

  # n1.log:8, 4 times: [1-0(c)] on_start called
  # Taken for a line that each new process prints, once, before it tells of its state.
  - line: "[{server}-{_:int}({_:word})] on_start called"
    event: start

  # n1.log:15, 2 times: [1-11(f)] on_candidate called
  # If "11" is the term of the election, and never that of a pre-vote, write {currentTerm} for it; if it is the term before, {before.currentTerm}.
  - line: "[{server}-{_:int}({_:word})] on_candidate called"
    event: campaignStarted

  # n1.log:14, 4 times: [1-11(c)] on_follower called
  # If "11" is the term of who prints the line, write {currentTerm} for it.
  - line: "[{server}-{_:int}({_:word})] on_follower called"
    event: roleChanged
    set: {role: follower}

  # n2.log:10, 2 times: [2-1(c)] 2 is a leader
  # If "1" is the term of who prints the line, write {currentTerm} for it.
  - line: "[{server}-{_:int}({_:word})] {_:int} is a leader"
    event: roleChanged
    set: {role: leader}

  # n2.log:11, 2 times: [2-1(c)] on_leader called
  # If "1" is the term of who prints the line, write {currentTerm} for it.
  - line: "[{server}-{_:int}({_:word})] on_leader called"
    event: roleChanged
    set: {role: leader}

# Next:  raft-trace formats --test THIS.yaml LOG                    what each line becomes, and which are left
#        raft-trace check --mapping THIS.yaml LOG…                 the verdict, and what was not observable
#        raft-trace stats --mapping THIS.yaml LOG…                 who led which term
