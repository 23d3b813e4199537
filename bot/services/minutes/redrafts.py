"""A corrected draft goes to everybody who has the one before: as a file to whoever has that, to others as a message."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.common.files import Tongue, Wanted, send_file
from bot.services.common.visibility import Shown, can_see
from bot.services.people.at_meeting import members, roles_at, tell_at
from storage.facts import MinutesState

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Correction
    from storage.facts.issued import Issued
    from storage.transaction import Transaction


def send_redraft(tx: Transaction, house: MeetingFacts, asked: Correction, answer: str, items: Iterable[str]) -> None:
    """Once for each correction that was accepted; `items`: whose notes are not as they were.

    Whoever asked for it is told of it anyway, and gets nothing besides but the file in place of the one they have.
    """
    if house.sitting.minutes is not MinutesState.DRAFT:
        return
    changed = {"correction": asked.id, "items": " ".join(items)}
    files = _files(tx, house)
    for person, had in files.items():
        forms = tuple(dict.fromkeys(one.form for one in had))
        tongue = _tongue(tx, person, {one.language for one in had})
        wanted = Wanted(document="minutes", about=house.meeting.id, forms=forms, tongue=tongue, changed=changed)
        send_file(tx, house.body.id, person, wanted, once=answer)
    for person in members(house):
        sent = tx.parcel(f"minutes-draft:{house.meeting.id}:{person}") is not None
        if sent and person not in files and person != asked.person:
            tell_at(tx, "minutes-redrafted", house, person, answer, **changed)


def _files(tx: Transaction, house: MeetingFacts) -> dict[str, list[Issued]]:
    """Which files of these minutes people have, who may still read them."""
    day = house.meeting.held_at.astimezone(ZoneInfo(house.terms.time_zone)).date().isoformat()
    found: dict[str, list[Issued]] = {}
    for one in tx.issued(house.body.id, "minutes", day):
        if one.person:
            found.setdefault(one.person, []).append(one)
    return {person: had for person, had in found.items() if can_see(Shown.MINUTES, roles_at(tx, house, person))}


def _tongue(tx: Transaction, person: str, languages: set[str]) -> Tongue:
    """The languages in which they have them, as they stand to their own."""
    known = tx.person(person)
    mine = known.language if known is not None else "en"
    if len(languages) > 1:
        return Tongue.BOTH
    return Tongue.MINE if mine in languages else Tongue.OTHER
