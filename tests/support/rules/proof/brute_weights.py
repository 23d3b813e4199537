"""Work out which comparisons in a rule are weighted when the ballots name a weight and the rule does not."""

VOTES = ("for", "against", "abstain", "votes_cast", "responded", "silent", "eligible", "entitled")
MEMBERS = {"office", "classes", "organisations", "seats"}


def spelled_out(form, terms):
    """Return the rule with the ballots' weight added wherever it applies, unless it already names a weight."""
    weight = terms["ballots"].get("by")
    return form if weight is None or "'by'" in repr(form) else written(form, weight)


def written(form, weight):
    for name in ("all", "any"):
        if name in form:
            return {name: [written(part, weight) for part in form[name]]}
    if "not" in form:
        return {"not": written(form["not"], weight)}
    so_many_members = "of" not in form and MEMBERS & set(form.get("who", {}))
    counted = form["count"] if isinstance(form["count"], str) else form["count"][0]
    plain = counted in VOTES and not {"each", "each_organisation_at_most"} & set(form)
    return form | {"by": weight} if plain and not so_many_members else form
