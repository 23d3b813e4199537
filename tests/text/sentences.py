"""The messages in a language's Fluent catalogue."""

from functools import cache

from fluent.syntax import ast as ftl
from fluent.syntax.visitor import Visitor

from tests.support.text.written import parsed


class Pattern(Visitor):
    """Collects a Fluent pattern's variables, the variant keys for each selector, and its literal text."""

    def __init__(self, pattern):
        self.facts, self.choices, self.words = set(), {}, ""
        if pattern is not None:
            self.visit(pattern)

    def visit_VariableReference(self, node):  # noqa: N802 - the name that the visitor looks for
        self.facts.add(node.id.name)

    def visit_SelectExpression(self, node):  # noqa: N802
        if isinstance(node.selector, ftl.VariableReference):
            keys = {getattr(variant.key, "name", None) or variant.key.value for variant in node.variants}
            self.choices.setdefault(node.selector.id.name, set()).update(keys)
        self.generic_visit(node)

    def visit_TextElement(self, node):  # noqa: N802
        self.words += node.value


@cache
def sentences(language):
    """Return the `Pattern` of every message and attribute in a language, keyed by its ID."""
    patterns = {}
    for name, entry in parsed(language).items():
        patterns[name] = Pattern(entry.value)
        patterns |= {f"{name}.{part.id.name}": Pattern(part.value) for part in entry.attributes}
    return patterns
