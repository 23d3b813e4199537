"""Test cases for terms of reference: YAML files that state a situation and its expected outcome.

A case runs against `bot.rules` alone, without a database or Slack. Start with `run`. The file format is defined in
`form`.
"""
