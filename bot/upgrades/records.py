"""Ask the officers of a committee from before 0.8.0, once, to check what those releases could have got wrong.

A pasted list could give a vote on a guess, an unrelated committee could appoint a signatory, and business that followed
from confidential business could stay public. Each may also be what the committee meant, so nothing is changed.
"""

import json
from typing import TYPE_CHECKING, Any
from zoneinfo import ZoneInfo

from bot.services.agenda.later_business import find_open_followers
from bot.services.matters.headings import label_items
from bot.services.participants.body_roles import in_charge
from bot.services.participants.seats import signing_office
from bot.services.results.signatories import naming_body
from bot.services.shared_writes.messages import notify_about_body
from storage.facts import AppointmentState, PlaceKind

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem, Body
    from storage.transaction import Transaction

KIND = "check-records"
_SAVED_BY_A_LIST = {"listed", "officers"}
"""Only taking a pasted list saved both of these parts of a draft at once."""


def ask_to_check_records(tx: Transaction, body_id: str) -> None:
    """Send the Chair and the secretaries what there is to check, if anything."""
    body = tx.lock_body(body_id)
    if body is None:
        return
    terms = tx.terms(body.terms)
    doubts = {
        **_describe_voters(tx, body, terms),
        "signatories": _list_misnamed_signatories(tx, body, terms),
        **_describe_public_business(tx, body, terms),
    }
    found = {name: entries for name, entries in doubts.items() if entries}
    if not found:
        return
    tx.log(body.id, "sweep:records:check-asked", {"about": sorted(found)})
    for officer in sorted(frozenset().union(*in_charge(tx, body.id, terms))):
        notify_about_body(tx, KIND, body, officer, body.id, data={"body_name": body.name, "body_id": body.id, **found})


def _describe_voters(tx: Transaction, body: Body, terms: Terms) -> dict[str, list[str]]:
    if not _was_listed(tx, body):
        return {}
    holders = tx.holders(body.id)
    people = (holders.get(seat.id) for seat in terms.seats if seat.id in terms.voters)
    organisations = terms.units if terms.ballots.unit == "organisation" else ()
    return {
        "organisations": [terms.organisations[unit] for unit in organisations],
        "voters": [person for person in people if person],
    }


def _was_listed(tx: Transaction, body: Body) -> bool:
    """Return whether a pasted list went into a draft that was approved. A new committee's is in the workspace's log."""
    approved = {answer["draft"] for answer in _read_log(tx, body.id, "setup:draft:answered") if answer["activated"]}
    changes = (change for log in ("", body.id) for change in _read_log(tx, log, "setup:draft:changed"))
    return any(change["draft"] in approved and _SAVED_BY_A_LIST.issubset(change["parts"]) for change in changes)


def _read_log(tx: Transaction, body: str, kind: str) -> list[dict[str, Any]]:
    return [json.loads(event.bytes)["data"] for event in tx.entries_of(body, kind)]


def _list_misnamed_signatories(tx: Transaction, body: Body, terms: Terms) -> list[str]:
    """Earlier releases let any committee appoint them that had the short name which the terms give their owner."""
    namesake = tx.body_by_key(terms.signature.of_body) if terms.signature else None
    entitled = naming_body(tx, body, terms)
    if namesake is None or namesake.id == entitled.id:
        return []
    officers = frozenset().union(*in_charge(tx, entitled.id, tx.terms(entitled.terms)))
    office = PlaceKind.OFFICE, signing_office(terms)
    posts = (post for post in tx.appointments(body.id) if post.state is not AppointmentState.ENDED)
    return [post.person for post in posts if (post.kind, post.place) == office and post.entered_by not in officers]


def _describe_public_business(tx: Transaction, body: Body, terms: Terms) -> dict[str, list[str] | list[list[str]]]:
    """Give references and dates only. A title may have the very words that should be confidential."""
    public = find_open_followers(tx, body.id)
    return {
        "decisions": [decision.ref for decision in sorted(public.decisions.values(), key=lambda row: row.opened_at)],
        "items": sorted(_locate(tx, item, ZoneInfo(terms.time_zone)) for item in public.items.values()),
    }


def _locate(tx: Transaction, item: AgendaItem, zone: ZoneInfo) -> list[str]:
    """Return the day of an item's meeting and its number. Either is "" if it has none."""
    meeting, label = tx.meeting(item.meeting), label_items(tx.items(item.meeting)).get(item.id)
    day = meeting.held_at.astimezone(zone).date().isoformat() if meeting else ""
    return [day, label.cited if label and label.is_numbered else ""]
