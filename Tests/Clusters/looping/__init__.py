"""Crash loops of real servers, with their logs cut at every second."""
