"""What people type or paste, read in one place for each kind of word.

What can mean one thing only is taken; what can mean two is left to whoever typed it.
"""
