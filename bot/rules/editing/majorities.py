"""The forms for the ordinary majority, for spending, and for business that needs a different majority."""

from collections.abc import Iterator
from copy import deepcopy
from fractions import Fraction

from bot.rules.editing.questions import (
    CLAUSE,
    KEEP,
    NO,
    OWN_LIMIT,
    YES,
    Answers,
    Data,
    Question,
    Source,
    Topic,
    UnfitAnswerError,
    add_class,
    ask_number,
    ask_share,
    ask_whether,
    choose,
    ensure_spending,
    get_comparison,
    get_ordinary,
    get_rule,
    is_planned,
    list_spending,
    make_id,
    name_typed,
    put,
    read_remote_mode,
    read_share,
    remove_limits,
    reshaping,
)
from bot.rules.facts.conditions import JUST_OVER_HALF
from bot.rules.parsing.money import PENCE, STERLING, format_sum
from bot.rules.parsing.numbers import MAJORITY as SIMPLE_MAJORITY
from bot.rules.parsing.numbers import Share
from bot.rules.schema.basics import OWN_RULE
from bot.rules.terms.parts import DecisionClass, Terms

_SHARES = ("majority", "three-fifths", "two-thirds", "three-quarters", "all")
_BASES: dict[str, Data] = {
    "voting": {"of": "votes_cast"},
    "present": {"of": "votes_present"},
    "members": {"of": "eligible"},
    "roles": {"of": "entitled"},
}
_VOTERS_PRESENT: Data = {"of": "present", "of_who": {"votes": True}}
"""How earlier versions wrote a majority of those present."""
_TIES: dict[str, Data] = {
    "falls": {"casting_vote": False},
    "casting": {"casting_vote": True},
    "only-vote": {"casting_vote": True, "only_vote": True},
}
_REFERRAL: Data = {"first": "referred", "then": "disputed"}
_OWN_LIMIT = "Spending over {amount} needs approval from outside this committee."
ALWAYS, OWN, PARENT = "always", "own", "parent"

MAX_TYPES, MAX_NAME = 12, 60


def _read_vote(kind: Data, source: Source) -> tuple[Share | None, str | None]:
    """Return the share and the base of a type's majority. Each is None if the form can't say it."""
    rule = get_rule(kind["vote"])
    condition = source.terms.classes[kind["id"]].vote.condition
    if getattr(condition, "number", None) is not None:  # The committee has filled in a fixed number instead.
        return None, None
    base = _get_base(rule)
    share = read_share(rule)
    if share is None or rule != {"count": "for", **share.comparison, **base}:
        return None, None
    if Fraction(share.top, share.bottom) == JUST_OVER_HALF:
        share = SIMPLE_MAJORITY
    if base == _VOTERS_PRESENT or (base == {"of": "present"} and all(seat.votes for seat in source.terms.seats)):
        base = _BASES["present"]
    return share, next((name for name, keys in _BASES.items() if keys == base), None)


def _get_base(rule: Data) -> Data:
    return {key: rule[key] for key in ("of", "of_who") if key in rule}


def ask_vote(kind: Data | None, source: Source) -> Iterator[Question]:
    """Ask for the share and the base of a type's majority. A new type has neither preset."""
    if kind is None:
        yield from ask_share("share", "", _SHARES)
        yield Question(name="base", kind="choice", options=tuple(_BASES))
        return
    share, base = _read_vote(kind, source)
    yield from ask_share("share", share, _SHARES)
    yield choose("base", base, _BASES)


def has_new_vote(answers: Answers) -> bool:
    return answers.has_changed("share", name_typed("share"), "base")


def build_vote(kind: Data, answers: Answers) -> Data:
    if answers["share"] == KEEP:
        raise UnfitAnswerError("share", "replace-whole")
    base = _BASES.get(answers["base"]) or _get_base(kind["vote"]["rule"])
    if not base:
        raise UnfitAnswerError("base", "replace-whole")
    return answers.cite(rule={"count": "for", **get_comparison(answers, "share"), **base})


def _ask_majority(source: Source) -> Iterator[Question]:
    terms = source.terms
    tie = terms.tie.model_dump(include={"only_vote", "who", "otherwise", "casting_vote"}, exclude_defaults=True)
    failure = terms.failure and terms.failure.model_dump(include={"first", "in_between", "then"}, exclude_defaults=True)
    yield from ask_vote(get_ordinary(source.data), source)
    yield choose("tie", next((name for name, keys in _TIES.items() if keys == tie), None), _TIES)
    yield choose("failure", "returns" if failure == _REFERRAL else None if failure else "falls", ("falls", "returns"))
    yield ask_whether("consensus", terms.consensus)
    yield ask_whether("deferral", terms.deferral)


def _write_majority(source: Source, answers: Answers) -> None:
    data = source.data
    if has_new_vote(answers):
        with reshaping(data):
            old, vote = get_rule(get_ordinary(data)["vote"]), build_vote(get_ordinary(data), answers)
            for kind in (kind for kind in data["classes"] if not kind.get("special")):
                kind["vote"] = deepcopy(vote) if get_rule(kind["vote"]) == old else kind["vote"]
    if answers.has_changed("tie"):
        data["tie"] = answers.cite(**_TIES[answers["tie"]])
        if answers["tie"] == "falls" and "clause" not in data["tie"]:  # Otherwise it reads as a gap in the rules.
            data["tie"]["reading"] = OWN_RULE
    if answers.has_changed("failure"):
        put(data, "failure", answers["failure"] == "returns" and answers.cite(**_REFERRAL))
    for name in ("consensus", "deferral"):
        if answers.has_changed(name):
            data.pop(name, None)
            data |= {name: answers.cite()} if answers[name] == YES else {}


def _read_spending(data: Data) -> tuple[str | None, Data]:
    """Return when spending needs a larger majority, and the type that has it."""
    ordinary, kinds = get_ordinary(data), list_spending(data)
    bands, rules = [kind for kind in kinds if "cost" in kind], [get_rule(kind["vote"]) for kind in kinds]
    below = rules[: len(kinds) - len(bands)]
    if all(rule == get_rule(ordinary["vote"]) for rule in below) and len(bands) <= 1:
        return (next(iter(bands[0]["cost"])), bands[0]) if bands else (NO, ordinary)
    return (ALWAYS, kinds[0]) if not bands and all(rule == rules[0] for rule in rules) else (None, kinds[-1])


def _ask_spending(source: Source) -> Iterator[Question]:
    data = deepcopy(source.data)
    limits = remove_limits(data)
    larger, kind = _read_spending(data)
    signature, signed = (
        source.terms.signature,
        {row.needs_signature for row in source.terms.classes.values() if row.financial},
    )
    has_parent = bool(data.get("parent") or (signature and signature.of_body != data["id"]))
    signer = NO if True not in signed or not signature else OWN if signature.of_body == data["id"] else PARENT
    yield choose("larger", larger, (NO, ALWAYS, "over", "at_least"))
    yield ask_number("amount", next(iter(kind.get("cost", {}).values()), None) if larger else None)
    yield from ask_vote(kind, source)
    yield choose("signatory", signer if len(signed) <= 1 else None, (NO, OWN, *([PARENT] if has_parent else [])))
    yield ask_number("limit", limits.own)


def _write_spending(source: Source, answers: Answers) -> None:
    with reshaping(source.data) as limits:
        if answers.has_changed("larger", "amount") or has_new_vote(answers):
            _write_larger(source.data, answers)
        if answers.has_changed("signatory"):
            _write_signatory(source.data, answers)
        if answers.has_changed("limit"):
            limits.own = answers.get_amount("limit", source.terms.currency)
            _write_own_limit(source, answers, limits.own)


def _write_own_limit(source: Source, answers: Answers, limit: int | None) -> None:
    """Hold larger spending until the Chair confirms that it has been approved. `reshaping` gives the rule its band."""
    data, wording = source.data, source.phrases.get("own-limit", _OWN_LIMIT)
    rules = [rule for rule in data.get("unchecked", ()) if rule["id"] != OWN_LIMIT]
    if limit is not None:
        words = wording.replace("{amount}", format_sum(limit * PENCE, source.terms.currency))
        rules.append({**answers.cite(), "id": OWN_LIMIT, "words": words, "applies": "class", "of_class": ""})
    put(data, "unchecked", rules)


def _write_larger(data: Data, answers: Answers) -> None:
    larger, amount = answers["larger"], answers.get_amount("amount", data.get("currency", STERLING))
    is_band = larger in ("over", "at_least")
    if larger == KEEP:
        raise UnfitAnswerError("larger", "replace-whole")
    if is_band and amount is None:
        raise UnfitAnswerError("amount", "no-amount")
    if not is_band and (
        (amount and answers.has_changed("amount")) or (larger == NO and not answers.has_changed("larger"))
    ):
        raise UnfitAnswerError("larger", "when-larger")
    ordinary, below = get_ordinary(data), ensure_spending(data)
    vote = ordinary["vote"] if larger == NO else build_vote(_read_spending(data)[1], answers)
    if larger != NO and get_rule(vote) == get_rule(ordinary["vote"]):
        raise UnfitAnswerError("share", "not-larger")
    bands = [kind for kind in list_spending(data) if "cost" in kind]
    data["classes"] = [kind for kind in data["classes"] if kind not in bands[is_band:]]
    for kind in data["classes"]:
        wanted = ordinary["vote"] if is_band else vote
        if kind["financial"] and "cost" not in kind and get_rule(kind["vote"]) != get_rule(wanted):
            kind["vote"] = answers.cite(deepcopy(wanted))
            put(
                kind,
                "vote_by_channel",
                deepcopy(ordinary.get("vote_by_channel")) if wanted is ordinary["vote"] else None,
            )
    if is_band:
        band = bands[0] if bands else add_class(data, below, "larger-spending", "Larger spending", vote_by_channel={})
        band |= {"cost": {larger: amount}, "vote": vote}
        put(band, "vote_by_channel", band.get("vote_by_channel"))


def _write_signatory(data: Data, answers: Answers) -> None:
    signer, old = answers["signatory"], data.get("signature") or {}
    if signer != NO:
        ensure_spending(data)
        of_body = data["id"] if signer == OWN else data.get("parent") or old["of_body"]
        data["signature"] = old if old.get("of_body") == of_body else answers.cite(old, of_body=of_body, alone=None)
    for kind in data["classes"]:
        if kind["financial"] or is_planned(kind):
            put(kind, "needs_signature", signer != NO)
    if not any(kind.get("needs_signature") for kind in data["classes"]):
        data.pop("signature", None)


MAJORITY, SPENDING = Topic(_ask_majority, _write_majority), Topic(_ask_spending, _write_spending)


def list_business(terms: Terms) -> list[DecisionClass]:
    """Return the types of decision that are neither ordinary business nor spending."""
    others = [kind for kind in terms.classes.values() if not kind.financial]
    ordinary = next((kind for kind in others if not kind.special), None)
    return [kind for kind in others if kind is not ordinary]


def _find_type(source: Source) -> Data | None:
    is_listed = any(kind.id == source.subject for kind in list_business(source.terms))
    return next((kind for kind in source.data["classes"] if is_listed and kind["id"] == source.subject), None)


def _ask(source: Source) -> Iterator[Question]:
    kind = _find_type(source)
    yield Question(name="name", kind="text", value=kind["title"] if kind else "", optional=kind is not None)
    yield from ask_vote(kind, source)
    yield Question(name=CLAUSE, kind="text", value=str(kind["vote"].get("clause", "")) if kind else "", optional=True)


def _write(source: Source, answers: Answers) -> None:
    data, kind = source.data, _find_type(source)
    if kind is not None and not answers["name"]:
        return _remove(data, kind)
    if answers.has_changed("name"):
        _check_name(source, answers["name"], kind)
    has_own_remote_rule = read_remote_mode(data) is None
    with reshaping(data):
        if kind is None:
            name = make_id(f"business {answers['name']}", source.terms.classes)
            kind = {"id": name, "financial": False, "special": True, "only_in": ["meeting", "remote"]}
            data["classes"].append(kind)
        if answers.has_changed("name"):
            kind["title"] = answers["name"]
        if has_new_vote(answers):
            kind["vote"] = _exclude_casting_vote(build_vote(kind, answers))
        elif answers.has_changed(CLAUSE):
            kind["vote"] = answers.cite(kind["vote"])
        if has_own_remote_rule and kind.get("special"):
            _add_remote_rule(data, kind, answers)
    return None


def _check_name(source: Source, name: str, kind: Data | None) -> None:
    if len(name) > MAX_NAME:
        raise UnfitAnswerError("name", "too-long", most=MAX_NAME)
    if any(other is not kind and other["title"].casefold() == name.casefold() for other in source.data["classes"]):
        raise UnfitAnswerError("name", "name-taken")
    if kind is None and len(list_business(source.terms)) >= MAX_TYPES:
        raise UnfitAnswerError("name", "too-many-rules", most=MAX_TYPES)


def _exclude_casting_vote(vote: Data) -> Data:
    """A casting vote is not another member, so half of the members and a casting vote are not a majority of them."""
    rule = vote["rule"]
    if rule.get("more_than") != "1/2" or rule["of"] not in ("eligible", "entitled"):
        return vote
    return {**vote, "rule": {"count": "for", "at_least": str(JUST_OVER_HALF), "of": rule["of"]}}


def _add_remote_rule(data: Data, kind: Data, answers: Answers) -> None:
    """What any vote between meetings needs still applies, even if that rule is too complex for its own form."""
    if (usual := get_ordinary(data).get("vote_by_channel", {}).get("remote")) is not None:
        kind["vote_by_channel"] = {"remote": answers.cite(rule={"all": [get_rule(kind["vote"]), get_rule(usual)]})}


def _remove(data: Data, kind: Data) -> None:
    if rule := next((rule for rule in data.get("unchecked", ()) if rule.get("of_class") == kind["id"]), None):
        raise UnfitAnswerError("name", "type-in-use", line=rule["words"][:100])
    data["classes"].remove(kind)


BUSINESS = Topic(_ask, _write)
