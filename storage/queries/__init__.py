"""The SQL queries, in one module for each subject.

Most are methods of mixins that make up `Transaction`, and are limited to one workspace. Start with `scope`, their base
class.
"""
