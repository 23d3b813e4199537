"""A matter is one piece of business, from its first proposal to its final outcome.

Every vote, agenda item, ratification and chair's action is an occasion of exactly one matter. This package reads what
belongs to the matter as a whole. Start with `interests`.
"""
