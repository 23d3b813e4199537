"""Play two versions of a story, and compare what came of them. Business is named by subject, never by its words."""

from typing import Any

from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.disputes import is_in_force
from bot.services.results.earlier_matters import can_read
from bot.services.results.outcomes import ended
from bot.services.results.roll import take_roll
from storage.facts import ItemKind
from tests.model.product import SIGNATORY, read_agenda, read_balances
from tests.model.reference import SECRETARY
from tests.write_ups.entering import NEWCOMER, name_deputy
from tests.write_ups.player import Player

Differences = dict[str, tuple[Any, Any]]
RULES_BROKEN = frozenset({"inquorate", "inquorate-on-item", "proxy-against"})
"""The refusals that a random story can deserve. Any other is a question that `Player` has yet to answer."""


def compare_plays(control: Player, variant: Player) -> Differences:
    """Return both versions of each part of the record in which the two differ."""
    control.play()
    unanswered = [codes for _, *codes in control.entry.refusals if RULES_BROKEN.isdisjoint(codes)]
    assert not unanswered, f"both plays would skip a step: {unanswered}"
    expected = read_consequences(control)
    variant.play()
    found = read_consequences(variant)
    pairs = {part: (expected.get(part), found.get(part)) for part in expected | found}
    return {part: pair for part, pair in pairs.items() if pair[0] != pair[1]}


def read_consequences(player: Player) -> dict[str, Any]:
    entry = player.entry
    tx = entry.database.read()
    record = {
        "refusals": sorted(entry.refusals),
        "balances": read_balances(tx, entry.body),
        "members": tx.holders(entry.body),
        "next agenda": _read_next_agenda(player),
    }
    for business in player.story.business:
        record[f"readers of {business.subject}"] = _list_readers(player, tx.item(player.items[business.subject]))
    for subject, motion in player.motions.items():
        record[f"result of {subject}"] = _read_result(player, motion)
        record[f"readers of {subject}"] = _list_readers(player, tx.decision(motion))
    if entry.to_ratify:
        record["ratification"] = _read_result(player, entry.to_ratify)
    return record


def _read_result(player: Player, decision_id: str) -> dict[str, Any]:
    tx = player.entry.database.read()
    decision = tx.decision(decision_id)
    outcome = ended(tx, decision)
    subjects = {motion: subject for subject, motion in player.motions.items()}
    return {
        "result": outcome.result.value,
        "waits for": sorted(waiting.value for waiting in outcome.waiting_for),
        "votes": (outcome.votes_for, outcome.votes_against, outcome.abstentions),
        "needed": (outcome.needed, outcome.base),
        "present": outcome.present,
        "in force": is_in_force(tx, decision),
        "attempt": decision.attempt,
        "replaces": subjects.get(decision.again_of, bool(decision.again_of)),
    }


def _list_readers(player: Player, occasion) -> list[str]:
    tx, meeting = player.entry.database.read(), player.story.meeting
    people = (*meeting.committee.seats, *map(name_deputy, meeting.deputised), SECRETARY, SIGNATORY, NEWCOMER)
    return [person for person in people if can_read(tx, occasion, person)]


def _read_next_agenda(player: Player) -> list[tuple]:
    """Return each item's subjects, who is barred from it and who can read it. Headings are left out."""
    tx, story = player.entry.database.read(), player.story
    subjects = {business.subject for business in (*story.business, story.later)}
    matters = {key: tx.item(item).matter for key, item in player.items.items()}
    rows = []
    for listed in read_agenda(tx, player.next_meeting):
        item = tx.item(listed.id)
        keys = [key for key, matter in matters.items() if matter == item.matter]
        if item.kind is ItemKind.MATTER and keys and subjects.isdisjoint(keys):
            continue
        roll = take_roll(tx, load_meeting(tx, item.meeting, lock=False), item)
        rows.append((item.kind.value, keys, sorted(roll.ruled_out), _list_readers(player, item)))
    return sorted(rows)
