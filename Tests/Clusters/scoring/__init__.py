"""Compares the reports of raft-trace with the truth of recordings."""
