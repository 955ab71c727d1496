import RaftModel

/// Uses a name that moved out of `RaftModel`, in a file that imports nothing else.
func majority(of voters: Int) -> Int { Quorum.majority(of: voters) }
