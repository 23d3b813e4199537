"""Writes the first terms of a body from its ten answers: a file that goes on being edited by hand."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.rules.parsing.sums import sum_typed
from bot.terms.asked.questions import BASES, QUESTIONS, SAME, SHARES, Answers, named
from bot.terms.asked.yaml import flow

if TYPE_CHECKING:
    from bot.text import Words

ORDINARY, MONEY = "ordinary", "spending"


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Where the body is: whose clocks and whose bank holidays it keeps."""

    time_zone: str = "Europe/London"
    holidays: str = "Wales"


def clause(question: str) -> str:
    """The number of a question is that of its clause."""
    return str(QUESTIONS.index(question) + 1)


def first_terms(answers: Answers, said: Words, place: Place = Place()) -> str:
    """The terms as a file, each rule under a sentence in these words."""
    return "\n".join(_lines(answers, said, place)) + "\n"


def _lines(answers: Answers, said: Words, place: Place) -> Iterator[str]:
    yield f"# {said.say('asked-comment')}"
    yield f"id: {named(answers.name)}"
    yield f"title: {flow(answers.name)}"
    yield f"time_zone: {place.time_zone}"
    yield f"holidays: {flow(place.holidays)}"
    yield from _people(answers, said)
    quorum = _said("quorum", said, share=_word(answers.quorum), count=_number(answers.quorum))
    yield "quorum:"
    yield f"  to_meet: {flow({**quorum, 'rule': _quorum_rule(answers)})}"
    yield "ballots: {}"
    counted = {"counts_as_present": True} if answers.conflicts == "counted" else {}
    yield f"conflicts: {flow({**counted, **_said('conflicts', said, counts=answers.conflicts)})}"
    yield "classes:"
    for name, title, question, carries in classes(answers, said):
        yield f"  - id: {name}"
        yield f"    title: {flow(title)}"
        yield f"    financial: {flow(name == MONEY)}"
        share, base = split(carries)
        words = _said(question, said, what=title, share=said.say("asked-share", share=share, base=base))
        yield f"    vote: {flow({**words, 'rule': _vote_rule(answers, share, base)})}"
    casting = answers.tie == "casting"
    yield f"tie: {flow({'casting_vote': casting, **_said('tie', said, casting='yes' if casting else 'no')})}"
    yield from _channels(answers, said)
    yield from _meetings(answers, said)


def _said(question: str, said: Words, **facts: str | int) -> dict[str, Any]:
    return {"clause": clause(question), "words": said.say(f"asked-words-{question}", **facts)}


def _word(answer: str) -> str:
    return "number" if answer.isdecimal() else answer


def _number(answer: str) -> int:
    return int(answer) if answer.isdecimal() else 0


def _people(answers: Answers, said: Words) -> Iterator[str]:
    presiding = [one for one in (answers.chair, answers.stands_in) if one is not None]
    seats = [one for one in answers.members if one.votes or one in presiding]
    yield "seats:"
    for one in seats:
        voteless = {} if one.votes else {"votes": False}
        yield f"  - {flow({'id': one.id, 'title': one.title, **voteless})}"
    others = [one for one in answers.members if one not in seats]
    if others:
        yield "attendees:"
        yield from (f"  - {flow({'id': one.id, 'title': one.title})}" for one in others)
    yield "offices:"
    for office, one in zip(("chair", "vice-chair"), presiding, strict=False):
        yield f"  - {flow({'office': office, 'seat': one.id, 'clause': clause('chair')})}"
    yield f"membership: {flow(_said('members', said))}"
    yield f"attendance: {flow({'clause': clause('members')})}"


def _quorum_rule(answers: Answers) -> Mapping[str, Any]:
    """How many have to be there; members without a vote are left out."""
    who = _narrowed(answers, "who")
    if answers.quorum.isdecimal():
        return {"count": "present", **who, "at_least": int(answers.quorum)}
    how, share = SHARES[answers.quorum]
    return {"count": "present", **who, how: share, "of": "in_post", **_narrowed(answers, "of_who")}


def _vote_rule(answers: Answers, share: str, base: str) -> Mapping[str, Any]:
    how, part = SHARES[share]
    return {"count": "for", how: part, "of": BASES[base], **(_narrowed(answers, "of_who") if base == "present" else {})}


def _narrowed(answers: Answers, key: str) -> dict[str, Any]:
    """Whoever presides may have a seat and no vote: then those who have one are counted."""
    all_vote = answers.chair.votes and (answers.stands_in is None or answers.stands_in.votes)
    return {} if all_vote else {key: {"votes": True}}


def split(carries: str) -> tuple[str, str]:
    """What carries a vote: a share, and the base of which it is taken."""
    share = next(name for name in sorted(SHARES, key=len, reverse=True) if carries.startswith(name))
    return share, carries.removeprefix(share).removeprefix("-") or "voting"


def classes(answers: Answers, said: Words) -> Iterator[tuple[str, str, str, str]]:
    """Each class of decisions: its name, its title, the question that it answers, and what carries it."""
    yield ORDINARY, said.say("asked-title-ordinary"), "vote", answers.vote
    if answers.money != SAME:
        typed = answers.money_from
        worth = sum_typed(typed) if typed else None
        what = "sum" if isinstance(worth, int) else "class" if typed else "any"
        shown = said.money(worth) if isinstance(worth, int) else typed
        yield MONEY, said.say("asked-title-money", what=what, sum=shown), "money", answers.money


def _channels(answers: Answers, said: Words) -> Iterator[str]:
    yield "channels:"
    yield "  meeting: {allowed: true, opened_by: [member, secretariat]}"
    words = _said("between", said, days=answers.between)
    open_for = {"at_least_days": answers.between, "clause": clause("between")}
    how = {"allowed": True, "opened_by": ["member", "secretariat"], "open_for": open_for} if answers.between else {}
    yield f"  remote: {flow({'allowed': False, **how, **words})}"
    yield "  urgent: {allowed: false}"


def _meetings(answers: Answers, said: Words) -> Iterator[str]:
    presiding = ["chair", *(["vice-chair"] if answers.stands_in is not None else [])]
    notice = {"clear_days": answers.notice} if answers.notice else {}
    words = _said("notice", said, days=answers.notice)
    yield "meetings:"
    yield f"  kinds: {flow({'ordinary': {'called_by': [*presiding, 'secretariat'], **notice, **words}})}"
    yield f"  stand_down: {flow({'agreed_by': ['chair']})}"
    yield f"  closing: {flow({'closed_by': presiding})}"
