"""Evaluate a condition from the terms by brute force, looking at every seat and trying each number in turn.

Like the rest of the brute-force implementation, it shares no code with the engine.
"""

import itertools

THE_CASTING_VOTE = "the casting vote"


def holds(form, terms, sets):
    if "all" in form:
        return all(holds(part, terms, sets) for part in form["all"])
    if "any" in form:
        return any(holds(part, terms, sets) for part in form["any"])
    if "not" in form:
        return not holds(form["not"], terms, sets)
    counted, base = narrowed(form["count"], form.get("who"), terms, sets), whole(form, terms, sets)
    if THE_CASTING_VOTE in counted | base and not terms["tie"].get("only_vote") and of_members(form, terms):
        counted, base = counted - {THE_CASTING_VOTE}, base - {THE_CASTING_VOTE}
    if form.get("each") == "organisation":
        homes = {seat["id"]: seat.get("organisations", []) for seat in terms["seats"] if seat.get("votes", True)}
        names = {home for own in homes.values() if len(own) == 1 for home in own}
        groups = [{seat for seat in homes if homes[seat] == [name]} for name in names]
        return all(passes(form, len(counted & group), weight(base & group, None, terms, {})) for group in groups)
    return passes(form, weight(counted, form.get("by"), terms, form), weight(base, form.get("by"), terms, form))


def of_members(form, terms):
    """Return whether a condition counts members only, so that a casting vote can't help to meet it.

    That is true of a turnout, and of a share that the narrowest majority in a large body would not meet.
    """
    if form["count"] in ("votes_cast", "responded"):
        return True
    if terms["tie"]["casting_vote"] and form.get("of") in ("for", "against", "votes_cast", "responded"):
        return False
    shares = {words: form[words] for words in OPERATORS if isinstance(form.get(words), str) and "table" not in form}
    large = {"for": 501, "against": 500}
    return bool(shares) and not passes(shares, large.get(str(form["count"]), 501), large.get(str(form["of"]), 1001))


def passes(form, number, base):
    """Return whether `number` meets the comparison. Fractions are cross-multiplied to keep them exact."""
    ((operator, threshold),) = [(operator, form[operator]) for operator in OPERATORS if operator in form]
    if threshold == "table":
        threshold = next(row["number"] for row in form["table"] if base <= row.get("up_to", base))
    offset = form.get("plus", 0) - form.get("minus", 0)
    if isinstance(threshold, int):
        return OPERATORS[operator](number, threshold + (offset if "table" in form else 0))
    p, q = (1, 1) if threshold == "all" else map(int, threshold.split("/"))
    if form.get("root"):  # compare number - offset with p/q of the root by squaring both sides, keeping the sign
        left = number - offset
        return OPERATORS[operator](q * q * left * abs(left), p * p * base)
    if form.get("rounded") == "down":
        floor = max(k for k in range(base + 1) if k * q <= p * base)
        return OPERATORS[operator](number, floor + offset)
    return OPERATORS[operator](q * (number - offset), p * base)


OPERATORS = {
    "at_least": lambda left, right: not left < right,
    "more_than": lambda left, right: right < left,
    "at_most": lambda left, right: not right < left,
    "fewer_than": lambda left, right: left < right,
}


def whole(form, terms, sets):
    """Return the set of seats that a condition's share is taken of."""
    return narrowed(form["of"], form.get("of_who"), terms, sets) if "of" in form else set()


def narrowed(name, who, terms, sets):
    units = set().union(*(sets[key] for key in ([name] if isinstance(name, str) else name)))
    chair = {office["seat"] for office in terms["offices"]}
    left_out = {seat["id"] for seat in terms["seats"] if who and not fits(seat, who, terms)}
    units -= left_out
    if who and who.get("in_person"):
        units &= sets["in_person"]
    if "who" in terms["tie"]:  # the casting vote counts only in conditions on that group alone
        counted = [seat for seat in terms["seats"] if seat["id"] not in left_out]
        if not who or not all(fits(seat, terms["tie"]["who"], terms) for seat in counted):
            units.discard(THE_CASTING_VOTE)
    elif terms["tie"]["casting_vote"] and chair & left_out and electorate(terms) & left_out:
        # the casting vote counts only where the Chair's vote does, or where every vote does
        units.discard(THE_CASTING_VOTE)
    return units


def fits(seat, who, terms):
    return bool(
        ("office" not in who or seat["id"] in {office["seat"] for office in terms["offices"]})
        and ("seats" not in who or seat["id"] in who["seats"])
        and ("votes" not in who or seat.get("votes", True) is who["votes"])
        and ("classes" not in who or set(who["classes"]) & set(seat.get("classes", ["core"])))
        and ("organisations" not in who or set(who["organisations"]) & set(seat.get("organisations", [])))
    )


def electorate(terms):
    """Return the seats that have a vote on this class of decision."""
    own = terms["classes"][0].get("voters", {})
    return {seat["id"] for seat in terms["seats"] if seat.get("votes", True) and fits(seat, own, terms)}


def weight(units, by, terms, form):
    """Return the units' total: their number, their weights, or their number capped for each organisation."""
    cap = form.get("each_organisation_at_most")
    if by is None and cap is None:
        return len(units)
    listed = {entry["id"]: entry for entry in [*terms["seats"], *terms.get("organisations", [])]}
    if by is not None:
        return sum(listed.get(unit, {"weights": {by: 1}}).get("weights", {}).get(by, 0) for unit in units)
    homes = [listed.get(unit, {}).get("organisations", [unit]) for unit in units]
    alone = [str(home) if len(home) != 1 else home[0] for home in homes]
    return sum(min(cap, alone.count(home)) for home in set(alone))


def needed_for(form, terms, sets, *, fewest=1):
    """Return the votes needed and their base if the rule is one comparison of votes in favour, or else {}."""
    if not asks_enough(form, "for") or form.get("by") != terms["ballots"].get("by"):
        return {}
    least, base = smallest(form, terms, sets)
    return {"needed": max(least, fewest), "base": base if "of" in form else None}


def heads_for(terms, sets, rules):
    """Return the number present and the largest quorum required, if every quorum is a simple minimum.

    The quorum is None if all of them are weighted.
    """
    forms = [rule["rule"] for rule in rules]
    if not forms or not all(asks_enough(form, "present") for form in forms):
        return {}
    heads = [form for form in forms if "by" not in form]
    if not heads:
        return {"present": len(sets["present"]), "quorum": None}
    most = max(heads, key=lambda form: smallest(form, terms, sets)[0])
    return {"present": weight(sets["present"], None, terms, most), "quorum": smallest(most, terms, sets)[0]}


def asks_enough(form, what):
    """Return whether a condition is a simple minimum on the set named `what`."""
    plain = not {"who", "each"} & set(form) and (what == "present" or "each_organisation_at_most" not in form)
    return form.get("count") == what and plain and bool({"at_least", "more_than"} & set(form))


def smallest(form, terms, sets):
    base = weight(whole(form, terms, sets), form.get("by"), terms, form)
    return next(number for number in itertools.count() if passes(form, number, base)), base
