"""The source of `verify.py`, which checks an audit bundle's log and recounts its decisions.

This is a second implementation of the counting rules on purpose. It must run on Python 3.9 with only the standard
library, and must import nothing else from Quorate. Start with `main`.
"""
