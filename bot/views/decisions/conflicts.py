"""Who declared an interest in a decision, and what was ruled on it; what exactly it is, the register says."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.text import HOME_ZONE, Words, body_words, holder_of, own, person

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.interests.register import DeclaredOn
    from bot.services.read_models.decision import ConflictBrief, DecisionBrief
    from storage.facts import Conflict, ItemConflict, Nomination

NAME = 100
NATURE = 500
MAX_DECLARATIONS = 10
"""Declarations of one person on single matters that the register shows."""


def declared(brief: DecisionBrief, words: Words) -> list[str]:
    """List who declared an interest in a decision, each with the ruling."""
    others = {
        conflict.declared_by: _name(conflict.declared_by, brief.names)
        for conflict in brief.conflicts
        if not conflict.of_member
    }
    return interests(brief.conflicts, brief.nominations, brief.terms, words, brief.closed_at, others=others)


def list_interest_rulings(brief: DecisionBrief, words: Words) -> list[str]:
    """List each interest with its type and ruling, for Details: "Huw Bevan: financial, can speak only"."""
    lines = []
    for conflict in brief.conflicts:
        ruling = words.say(_ruled(conflict, brief.closed_at), **body_words(brief.terms))
        kind = "" if conflict.raised_by else words.say(f"conflict-kind-{conflict.kind}").lower()
        name = _name(conflict.declared_by, brief.names)
        lines.append(words.say("colon", label=name, said=f"{kind}, {ruling}" if kind else ruling))
    return list(dict.fromkeys(lines))


def _name(who: str, names: Mapping[str, str]) -> str:
    return own(names[who], NAME) if names.get(who) else person(who)


def interests(
    conflicts: Iterable[ConflictBrief | Conflict | ItemConflict],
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
        ruling = words.say(_ruled(conflict, closed), **own_words)
        lines.append(words.say(key, seat=name or holder_of(terms, conflict.seat, words), ruling=ruling, **own_words))
    return list(dict.fromkeys(lines))


def _ruled(one: ConflictBrief | Conflict | ItemConflict, closed: datetime | None) -> str:
    """The key of the words for its ruling, or for what whoever presides asked of a member who declared nothing."""
    if one.raised_by and one.ruling is not None:
        return "declared-asked" if one.ruling.recuses else "declared-asked-no-more"
    return after_close(one, closed) or f"declared-{one.ruling or 'unruled'}"


def after_close(one: ConflictBrief | Conflict | ItemConflict, closed: datetime | None) -> str:
    """The key of the words for a ruling that came after the close: it settles only who is counted. Else nothing."""
    if one.ruling is None or one.ruled_at is None or closed is None or one.ruled_at <= closed:
        return ""
    return "ruled-late-out" if one.ruling.recuses else "ruled-late-in"


def on_matters(found: Sequence[DeclaredOn], terms: Terms, words: Words) -> list[str]:
    """For the register: what somebody declared on single decisions and agenda items, word for word, with the ruling."""
    said = [_on_matter(one, terms, words) for one in found[:MAX_DECLARATIONS]]
    return [*said, words.say("interests-cut")] if len(found) > MAX_DECLARATIONS else said


def _on_matter(one: DeclaredOn, terms: Terms, words: Words) -> str:
    kind = words.say("conflict-asked-to-abstain" if one.made.raised_by else f"conflict-kind-{one.made.kind}")
    title = own(one.title, 150)
    if one.held_at is None:
        about = words.say("named", ref=one.ref, title=title)
    else:
        about = words.say("interests-item", title=title, date=words.past(one.held_at, terms.time_zone))
    line = words.say(
        "interests-on-matter",
        entry=words.say("interest-entry", kind=kind, nature=own(one.made.nature, NATURE).removesuffix(".")),
        date=words.past(one.made.declared_at, HOME_ZONE),
        about=about,
        ruling=words.say(_ruled(one.made, one.closed_at), **body_words(terms)),
    )
    return f"{line} {words.say('change-ruling-because', reason=own(one.reason, NATURE))}" if one.reason else line


def declared_line(brief: DecisionBrief, words: Words) -> str:
    """All of them in one line; empty where nobody declared anything."""
    found = declared(brief, words)
    return f"{words.say('declared-label')} {words.listing(found)}." if found else ""


def member_barred(brief: DecisionBrief, seat: str) -> bool:
    """Whether the seat's member may not vote, and an alternate who is free of the conflict may."""
    return any(one.seat == seat and one.of_member and one.ruling is Ruling.SEND_ALTERNATE for one in brief.conflicts)


def many_recused(brief: DecisionBrief, words: Words) -> str:
    """The warning that more than a third are ruled to have a conflict; empty where they are not."""
    told = brief.outlook or brief.outcome
    found = next((one for one in (told.findings if told else ()) if one.code == "many-recused"), None)
    return words.finding(found, brief.terms) if found else ""
