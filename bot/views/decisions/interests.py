"""Describe the interests in a decision and the rulings on them, and ask whether an interest concerns a vote.

Only the register gives the details of an interest.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from bot.rules.facts.record import Ruling
from bot.rules.terms.parts import Terms
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.interest_notes import InterestNote, Reason
from bot.services.interests.declarations import OpenVote
from bot.services.interests.register import DeclaredOn
from bot.services.interests.suggestions import RegisterMatch
from bot.text import Words, body_words, holder_of, own, person, strong
from bot.views.components import fields, form, pages
from bot.views.components.blocks import Block, Message, asking_first, button, message, section
from bot.views.decisions.layout import MAX_NAME, Private, some
from bot.views.decisions.same_matter import name_occasion
from storage.facts import Conflict, InError, ItemConflict, Nomination

NAME = 100
NATURE = 500
MAX_DECLARATIONS = 10
"""The most declarations on individual decisions and agenda items that the register shows for a person."""

ASK, AGREE, REFUSE = "conflict.in-error", "conflict.in-error.agree", "conflict.in-error.refuse"

FIELD = "open_votes"
NO_VOTE = "none"
MAX_TITLE_LENGTH = 150
MAX_OFFERS = 3

MAX_MATCHES = 8

InterestNotes = Mapping[str, tuple[InterestNote, ...]]

Reasons = tuple[tuple[Reason, tuple[str, ...]], ...]

_ABOUT_OTHER_BUSINESS = (Reason.DIFFERENT_MATTER, Reason.OTHER_ITEM)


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


def render_ask_button(conflict: str, words: Words) -> Block:
    return button(ASK, words.say("button-in-error"), conflict)


def render_answer_buttons(conflict: str, words: Words) -> list[Block]:
    """Return the two answers. Each is final, so asks first."""
    title, close = words.say("ruling-title"), words.say("close-form")
    return [
        asking_first(button(action, label, conflict), title, words.say(f"{key}.sure"), label, close)
        for action, key in ((AGREE, "in-error-agree"), (REFUSE, "in-error-refuse"))
        for label in [words.say(key)]
    ]


def describe_withdrawal(answer: str, who: str, words: Words) -> tuple[str, str]:
    """Return the outcome and the explanation for the member. `who` names the person who answered."""
    if answer == InError.AGREED:
        return words.say("in-error-agreed"), words.say("in-error-agreed.detail")
    return words.say("in-error-refused"), words.say("in-error-refused.detail", who=who)


class DeclaredIn(NamedTuple):
    """A new interest's ID, and the vote or agenda item that it is in."""

    conflict: str
    title: str
    is_vote: bool


def render_question(votes: Sequence[OpenVote], words: Words) -> list[Block]:
    """Ask which of the open votes an interest concerns. Nothing is preselected, so that it cannot be skipped."""
    if not votes:
        return []
    choices = [(vote.decision.id, _name_vote(vote, words)) for vote in votes]
    no_vote = (NO_VOTE, words.say("open-votes-none", count=len(votes)))
    field = form.Field(name=FIELD, label=words.say("open-votes", count=len(votes)), hint=words.say("open-votes.hint"))
    if len(votes) == 1:
        question = form.picked(field, [(*choices[0], own(votes[0].committee, MAX_TITLE_LENGTH)), (*no_vote, "")])
    else:
        question = form.several(field, [no_vote, *choices])
    return [question]


def render_own_ruling(votes: Sequence[OpenVote], words: Words) -> list[Block]:
    """Ask whether the member will still vote, if the terms of any of the votes leave that to them."""
    return [fields.own_ruling(words)] if any(vote.own_ruling for vote in votes) else []


def render_confirmation(
    lines: Sequence[str], uncovered: Sequence[OpenVote], words: Words, declared: Sequence[DeclaredIn] = ()
) -> Message:
    """Say what was recorded, and offer a declaration on the open votes that it does not cover."""
    key = "interest-not-covered.other" if any(entry.is_vote for entry in declared) else "interest-not-covered"
    warning = words.say(key, count=len(uncovered)) if uncovered else ""
    label = words.say("interest-not-covered.button")
    offers = [
        section(
            strong(
                vote.decision.ref
                if vote.decision.confidential is not None
                else own(words.called(vote.decision.title), MAX_TITLE_LENGTH)
            ),
            accessory=button(
                "conflict.declare", label, vote.decision.id, words.say("colon", label=label, said=vote.decision.ref)
            ),
        )
        for vote in uncovered[:MAX_OFFERS]
    ]
    if not declared:
        return message([*lines, warning], [section(*lines, warning), *offers])
    titles = {entry: own(words.called(entry.title), MAX_TITLE_LENGTH) for entry in declared}
    subjects = [
        section(strong(title), accessory=render_ask_button(entry.conflict, words)) for entry, title in titles.items()
    ]
    return message(
        [*lines, *titles.values(), warning],
        [section(*lines), *subjects, *([section(warning)] if warning else []), *offers],
    )


def render_problems(lines: list[str], words: Words) -> Block:
    """Say which parts of a declaration were recorded and which were not."""
    return pages.page(words, "interest", lines)


def _name_vote(vote: OpenVote, words: Words) -> str:
    """Put the reference first: it names the committee, and survives when a long option is cut."""
    return words.say("colon", label=vote.decision.ref, said=own(vote.decision.title, MAX_TITLE_LENGTH))


def describe_matches(matches: Sequence[RegisterMatch], words: Words) -> str:
    """Name each person, with any organisation, or return "". Never put this in a notification's text."""
    registered = [_name_match(match, words) for match in matches if not match.is_by_role]
    representatives = [_name_match(match, words) for match in matches if match.is_by_role]
    lines = (
        words.say(key, entries=_list_first(entries, words))
        for key, entries in (("register-matches", registered), ("contractor-matches", representatives))
        if entries
    )
    return " ".join(lines)


def _name_match(match: RegisterMatch, words: Words) -> str:
    name = own(match.name, MAX_NAME)
    if not match.organisation:
        return name
    return words.say("register-match", name=name, organisation=own(match.organisation, MAX_NAME))


def _list_first(entries: list[str], words: Words) -> str:
    if len(entries) > MAX_MATCHES:
        entries = [*entries[: MAX_MATCHES - 1], words.say("console-others", count=len(entries) - MAX_MATCHES + 1)]
    return words.listing(entries)


def render_interest_notes(notes: InterestNotes, subject: str, words: Words) -> Private:
    """Return the lines as a part of a message, which keeps them out of its notification."""
    return Private("\n".join(describe_interest_notes(notes, subject, words)))


def describe_interest_notes(notes: InterestNotes, subject: str, words: Words) -> list[str]:
    """Return one line about each person, with every reason. People with the same reasons share a line."""
    by_person: dict[str, list[InterestNote]] = {}
    for note in notes.get(subject, ()):
        by_person.setdefault(note.person, []).append(note)
    groups: dict[Reasons, list[str]] = {}
    for theirs in by_person.values():
        name = own(theirs[0].name, MAX_NAME) or person(theirs[0].person)
        if theirs[0].through_deputy:
            name = words.say("took-part-through-deputy", who=name)
        groups.setdefault(_list_reasons(theirs, words), []).append(name)
    return [_describe_people(sorted(names), reasons, words) for reasons, names in groups.items()]


def _list_reasons(notes: Sequence[InterestNote], words: Words) -> Reasons:
    """Return each reason with the business that it cites, starting with the reasons about this matter."""
    cited: dict[Reason, list[str]] = {}
    for note in sorted(notes, key=lambda note: note.reason in _ABOUT_OTHER_BUSINESS):
        cited.setdefault(note.reason, []).append(name_occasion(note.business, words))
    return tuple((reason, tuple(dict.fromkeys(business))) for reason, business in cited.items())


def _describe_people(names: Sequence[str], reasons: Reasons, words: Words) -> str:
    sentences = (
        words.say(
            f"took-part-{reason}.also" if position else f"took-part-{reason}",
            who=some(names, words),
            count=len(names),
            business=some(business, words),
            items=len(business),
        )
        for position, (reason, business) in enumerate(reasons)
    )
    return " ".join(sentences)
