"""What all handlers share: the parsed `Interaction`, the `HandlerContext`, incident reporting and common answers.

Start with `context` and `interactions`.
"""
