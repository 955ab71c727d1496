"""Starts real clusters, injects faults and records what happens."""
