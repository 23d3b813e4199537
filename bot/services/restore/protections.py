"""Keep in force what was withdrawn or hidden for someone's protection after the backup. Erasures are separate."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.agenda.confidences import set_confidentiality
from bot.services.bodies.outside_addresses import unlink_account
from bot.services.interests.publication import find_publication, record_disclosure
from bot.services.people.at_meeting import load_meeting
from bot.services.record.restored import PROTECTION_KEPT
from bot.services.restore.bars import Bar, keep_bar
from bot.services.restore.rulings import list_lost_bars
from storage.facts import Act, Body, Contact, PersonKind
from storage.facts.addresses import Address
from storage.facts.around_meetings import InvitationChange, InvitationState
from storage.facts.disclosures import DisclosureKind

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.snapshot import Row, Snapshot
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Protections:
    """The privacy protections that were in force in the replaced database.

    A protection is skipped if the backup already has it, or lacks the thing that it protects.
    """

    act: Act
    stopped_feeds: tuple[Row, ...]
    withheld_interests: Mapping[str, str]
    """The body of each interest whose details are withheld."""
    private_bodies: tuple[str, ...]
    confidential_items: tuple[Row, ...]
    bars: tuple[Bar, ...]
    ended_contacts: tuple[Row, ...]
    ended_invitations: tuple[Row, ...]
    deactivated_people: tuple[str, ...]
    ended_ways_in: frozenset[str] = frozenset()
    """The IDs of the email addresses and account links that had ended."""
    installations: tuple[Row, ...]
    """Slack may have replaced or revoked the tokens in the backup."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndSignIns:
    act: Act


def read_protections(act: Act, restored: Snapshot, replaced: Snapshot) -> Protections:
    team = act.team
    invitations = {row["invitation"]: row for row in replaced.rows("invitationchanges", team=team)}
    people = replaced.rows("people", "id", team=team, kind=PersonKind.DEACTIVATED)
    items = replaced.rows("agendaitems", "id", "confidential", "inherits_confidentiality", team=team)
    return Protections(
        act=act,
        stopped_feeds=tuple(row for row in replaced.rows("feeds", team=team) if row["ended_at"]),
        withheld_interests=_read_withheld(team, replaced),
        private_bodies=tuple(row["id"] for row in replaced.rows("bodies", team=team) if row.get("public") is False),
        confidential_items=tuple(row for row in items if row.get("confidential")),
        bars=tuple(list_lost_bars(team, restored, replaced)),
        ended_contacts=tuple(row for row in replaced.rows("contacts", team=team) if row["ended_at"]),
        ended_invitations=tuple(row for row in invitations.values() if row["state"] is InvitationState.TAKEN_BACK),
        deactivated_people=tuple(row["id"] for row in people),
        ended_ways_in=frozenset(
            row["id"]
            for table in ("addresses", "accountlinks")
            for row in replaced.rows(table, team=team)
            if row["ended_at"]
        ),
        installations=tuple(replaced.rows("installations", team=team)),
    )


def _read_withheld(team: str, replaced: Snapshot) -> dict[str, str]:
    """Return the body of each withheld interest, by the interest's ID.

    Earlier versions are included, because the restore may put one of them back in force.
    """
    disclosures = replaced.rows("disclosures", team=team)
    choices = {row["interest"]: row for row in disclosures if row["kind"] is not DisclosureKind.NOTIFIED}
    earlier = {row["id"]: row["replaces"] for row in replaced.rows("interests", "id", "replaces", team=team)}
    withheld: dict[str, str] = {}
    for choice in (row for row in choices.values() if row["kind"] is DisclosureKind.WITHHELD):
        interest = choice["interest"]
        while interest and interest not in withheld:
            withheld[interest], interest = choice["body"], earlier.get(interest)
    return withheld


def keep_protections(tx: Transaction, command: Protections) -> int:
    """Apply the protections that the backup lacks, and return how many there were."""
    for installation in command.installations:
        tx.replace_installation(installation)
    for person in tx.people(command.deactivated_people).values():
        if person.kind is not PersonKind.DEACTIVATED:
            tx.put_person(replace(person, kind=PersonKind.DEACTIVATED))
    applied = [*_stop_feeds(tx, command), *_hide_from_public(tx, command), *_hide_from_outsiders(tx, command)]
    applied += [*_end_ways_in(tx, command), *_keep_bars(tx, command)]
    for body, kind, ident in applied:
        tx.log(body, PROTECTION_KEPT, {"kind": kind, "id": ident})
    return len(applied)


def end_sign_ins(tx: Transaction, _command: EndSignIns) -> None:
    """Sign every browser out, because the backup may have some that were ended later."""
    tx.end_all_sign_ins()


def _end_ways_in(tx: Transaction, command: Protections) -> list[tuple[str, str, str]]:
    addresses = [address for address in tx.addresses() if address.id in command.ended_ways_in]
    links = [link for link in tx.account_links() if link.id in command.ended_ways_in]
    for address in addresses:
        tx.update(Address, address.id, ended_at=tx.now())
    for link in links:
        unlink_account(tx, link.person)
    return [*(("", "address", address.id) for address in addresses), *(("", "account-link", link.id) for link in links)]


def _keep_bars(tx: Transaction, command: Protections) -> list[tuple[str, str, str]]:
    with tx.without_messages():  # The members were told at the time, and no one has to rule again.
        return [(subject.body, "bar", subject.matter) for bar in command.bars for subject in keep_bar(tx, bar)]


def _stop_feeds(tx: Transaction, command: Protections) -> list[tuple[str, str, str]]:
    applied = []
    for feed in command.stopped_feeds:
        if any(live.id == feed["id"] for live in tx.feeds_of(feed["person"])):
            tx.end_feed(feed["id"], feed["ended_at"])
            applied.append((feed["body"] or "", "calendar-link", feed["id"]))
    return applied


def _hide_from_public(tx: Transaction, command: Protections) -> list[tuple[str, str, str]]:
    applied = []
    for interest, body in command.withheld_interests.items():
        if not find_publication(tx, interest).is_withheld and tx.has_id(interest):
            record_disclosure(tx, body, interest, DisclosureKind.WITHHELD)
            applied.append((body, "interest", interest))
    for public in tx.bodies():
        if public.public and public.id in command.private_bodies:
            tx.update(Body, public.id, public=False)
            tx.log(public.id, "slack:publishing:set", {"public": False})
            applied.append((public.id, "publishing", public.id))
    return applied


def _hide_from_outsiders(tx: Transaction, command: Protections) -> list[tuple[str, str, str]]:
    applied = []
    # Headings go first, so that a part that only followed its heading does so again.
    for row in sorted(command.confidential_items, key=lambda row: bool(row.get("inherits_confidentiality"))):
        item = tx.item(row["id"])
        if item is None:
            continue
        lacks_own = item.inherits_confidentiality and not row.get("inherits_confidentiality")
        if (item.confidential is None or lacks_own) and (facts := load_meeting(tx, item.meeting)) is not None:
            set_confidentiality(tx, facts, item, row["confidential"])
            applied.append((item.body, "item", item.id))
    for row in command.ended_contacts:
        if any(contact.id == row["id"] for contact in tx.contacts(row["body"])):
            tx.update(Contact, row["id"], ended_at=row["ended_at"])
            applied.append((row["body"], "contact", row["id"]))
    for row in command.ended_invitations:
        meeting = tx.meeting(row["meeting"])
        if meeting is not None and any(live.id == row["invitation"] for live in tx.invitations(meeting.id)):
            tx.add(InvitationChange(**{name: row[name] for name in row if name != "number"}))
            applied.append((meeting.body, "invitation", row["invitation"]))
    return applied
