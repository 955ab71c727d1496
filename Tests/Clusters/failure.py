"""The error that the command line shows without a backtrace."""


class Failure(Exception):
    """A problem whose message says what is wrong and, if possible, what to do."""
