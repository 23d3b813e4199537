"""Detect a tie by brute force, using each unmet comparison that sets a minimum of votes in favour."""

from tests.support.rules.proof.brute_conditions import holds, narrowed, weight

ENOUGH, FEW = {"at_least", "more_than"}, {"at_most", "fewer_than"}


def as_many(vote, terms, sets):
    minimums = [(form, met) for form, met in leaves(vote, terms, sets) if form["count"] == "for" and "each" not in form]
    judged = [form for form, met in minimums if not met] or [form for form, _ in minimums]
    judged = judged or [{"by": terms["ballots"].get("by")}]
    sides = [tuple(votes(form, side, terms, sets) for side in ("for", "against")) for form in judged]
    return all(in_favour == against for in_favour, against in sides) and any(in_favour for in_favour, _ in sides)


def votes(form, side, terms, sets):
    return weight(narrowed(side, form.get("who"), terms, sets), form.get("by"), terms, form)


def leaves(form, terms, sets, *, turned=False):
    """Yield each comparison that sets a minimum, and whether it is met. A negated maximum is a minimum."""
    for part in form.get("all", []) + form.get("any", []):
        yield from leaves(part, terms, sets, turned=turned)
    if "not" in form:
        yield from leaves(form["not"], terms, sets, turned=not turned)
    if "count" in form and (FEW if turned else ENOUGH) & set(form):
        yield form, holds(form, terms, sets) is not turned
