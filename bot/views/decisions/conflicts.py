"""Describe the interests declared in a decision and the rulings on them. Only the register gives details."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.text import Words, body_words, holder_of, own, person
from storage.facts import InError

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.interests.register import DeclaredOn
    from bot.services.read_models.decision import DecisionBrief
    from storage.facts import Conflict, ItemConflict, Nomination

NAME = 100
NATURE = 500
MAX_DECLARATIONS = 10
"""The most declarations on individual decisions and agenda items that the register shows for a person."""


def declared(brief: DecisionBrief, words: Words) -> list[str]:
    """List who declared an interest in a decision, each with the ruling."""
    declared = [conflict.declaration for conflict in brief.conflicts]
    non_members = {
        conflict.declared_by: _format_name(conflict.declared_by, brief.names)
        for conflict in declared
        if not conflict.bars_seat
    }
    return interests(declared, brief.nominations, brief.terms, words, brief.decision.closed_at, others=non_members)


def list_interest_rulings(brief: DecisionBrief, words: Words) -> list[str]:
    """List each interest with its type and ruling, for Details: "Huw Bevan: financial, can speak only"."""
    lines = []
    for conflict in brief.conflicts:
        ruling = words.say(_get_ruling_key(conflict.declaration, brief.decision.closed_at), **body_words(brief.terms))
        kind = "" if conflict.declaration.raised_by else words.say(f"conflict-kind-{conflict.declaration.kind}").lower()
        name = _format_name(conflict.declaration.declared_by, brief.names)
        lines.append(words.say("colon", label=name, said=f"{kind}, {ruling}" if kind else ruling))
    return list(dict.fromkeys(lines))


def _format_name(who: str, names: Mapping[str, str]) -> str:
    return own(names[who], NAME) if names.get(who) else person(who)


def interests(
    conflicts: Iterable[Conflict | ItemConflict],
    nominations: Iterable[Nomination],
    terms: Terms,
    words: Words,
    closed: datetime | None = None,
    *,
    others: Mapping[str, str] | None = None,
) -> list[str]:
    """List each declared interest with its ruling.

    `others` names the people who declared one without holding the seat, such as alternates and former members.
    """
    alternates = {(nomination.seat, nomination.person) for nomination in nominations}
    own_words = body_words(terms)
    lines = []
    for conflict in conflicts:
        name = (others or {}).get(conflict.declared_by)
        is_unnamed_alternate = name is None and (conflict.seat, conflict.declared_by) in alternates
        key = "declared-alternate" if is_unnamed_alternate else "declared"
        ruling = words.say(_get_ruling_key(conflict, closed), **own_words)
        lines.append(words.say(key, seat=name or holder_of(terms, conflict.seat, words), ruling=ruling, **own_words))
    return list(dict.fromkeys(lines))


def _get_ruling_key(conflict: Conflict | ItemConflict, closed: datetime | None) -> str:
    """Return the message key for a conflict's ruling, or for the chair's request that a member abstain."""
    if conflict.in_error is InError.AGREED:
        return "declared-in-error"
    if conflict.raised_by and conflict.ruling is not None:
        return "declared-asked" if conflict.ruling.recuses else "declared-asked-no-more"
    return after_close(conflict, closed) or f"declared-{conflict.ruling or 'unruled'}"


def after_close(one: Conflict | ItemConflict, closed: datetime | None) -> str:
    """Return the message key for a ruling given after the vote closed, or "" if there was no late ruling.

    A late ruling only settles whether the member is counted.
    """
    if one.ruling is None or one.ruled_at is None or closed is None or one.ruled_at <= closed:
        return ""
    return "ruled-late-out" if one.ruling.recuses else "ruled-late-in"


def on_matters(found: Sequence[DeclaredOn], terms: Terms, words: Words) -> list[str]:
    """List a person's declarations on individual decisions and agenda items, in full and with each ruling."""
    lines = [_describe_declaration(declaration, terms, words) for declaration in found[:MAX_DECLARATIONS]]
    return [*lines, words.say("interests-cut")] if len(found) > MAX_DECLARATIONS else lines


def _describe_declaration(declaration: DeclaredOn, terms: Terms, words: Words) -> str:
    kind = words.say(
        "conflict-asked-to-abstain" if declaration.made.raised_by else f"conflict-kind-{declaration.made.kind}"
    )
    title = own(declaration.title, 150)
    if declaration.is_confidential:
        title = words.say("confidential-marked", title=title)
    if declaration.held_at is None:
        about = words.say("named", ref=declaration.ref, title=title)
    else:
        about = words.say("interests-item", title=title, date=words.past(declaration.held_at, terms.time_zone))
    line = words.say(
        "interests-on-matter",
        entry=words.say("interest-entry", kind=kind, nature=own(declaration.made.nature, NATURE).removesuffix(".")),
        date=words.past(declaration.declared_at, terms.time_zone),
        about=about,
        ruling=words.say(_get_ruling_key(declaration.made, declaration.closed_at), **body_words(terms)),
    )
    return (
        f"{line} {words.say('change-ruling-because', reason=own(declaration.reason, NATURE))}"
        if declaration.reason
        else line
    )


def declared_line(brief: DecisionBrief, words: Words) -> str:
    """Return all of a decision's declared interests in one labelled line, or "" if there are none."""
    lines = declared(brief, words)
    return f"{words.say('declared-label')} {words.listing(lines)}." if lines else ""


def member_barred(brief: DecisionBrief, seat: str) -> bool:
    """Return whether the seat's member was ruled unable to vote but may send an alternate instead."""
    return any(
        conflict.declaration.seat == seat
        and conflict.declaration.bars_seat
        and conflict.declaration.ruling is Ruling.SEND_ALTERNATE
        for conflict in brief.conflicts
    )


def many_recused(brief: DecisionBrief, words: Words) -> str:
    """Return the warning that more than a third of members are recused, or "" if it does not apply."""
    outcome = brief.outlook or brief.outcome
    warning = next(
        (finding for finding in (outcome.findings if outcome else ()) if finding.code == "many-recused"), None
    )
    return words.finding(warning, brief.terms) if warning else ""
