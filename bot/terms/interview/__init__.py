"""The interview that turns a committee's own document into terms of reference and test cases.

`documents` reads a file into sentences, and `finding` picks out those that state rules. The other modules ask the
questions and build the result. Both `/quorate setup` and `quorate new-terms` start with `steps`.
"""
