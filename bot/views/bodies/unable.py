"""Warn the author of a set-up about people who would be unable to do their job."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.by_email import list_invitees
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.seats import signing_office
from bot.text import own

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from bot.text import Words
    from bot.views.bodies.summary import Summary

_MAX_NAMED = 10


def list_unable(summary: Summary, words: Words, *, can_email: bool) -> Iterator[str]:
    """Name those who can't be emailed, and contacts whose office has tasks."""
    terms = summary.terms
    if terms is None:
        return
    if not can_email:
        if signatories := list_invitees(summary.officers.get(signing_office(terms), ())):
            yield words.say("email-off.sign", who=_join([*map(summary.name, signatories)], words))
        if others := [summary.name(who) for who in summary.by_email if who not in signatories]:
            yield words.say("email-off", who=_join(others, words))
    with_tasks = {SECRETARIAT, *(duty.owner for duty in terms.duties)}
    contacts = [
        own(name, 100) for office, people in summary.outside.items() if office in with_tasks for name, _ in people
    ]
    if contacts:
        yield words.say("contact-cannot-act", who=_join(contacts, words))


def _join(names: Sequence[str], words: Words) -> str:
    rest = [words.say("email-off.more", count=len(names) - _MAX_NAMED)] if len(names) > _MAX_NAMED else []
    return words.listing([*names[:_MAX_NAMED], *rest])
