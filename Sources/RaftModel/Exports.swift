// `import RaftModel` offers the rule for quorums, which is part of the vocabulary.
@_exported public import enum TraceCore.Quorum
