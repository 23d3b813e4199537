"""Ask those who set the agenda to agree to it. Late items that arrive before they answer share one message."""

from datetime import datetime
from itertools import pairwise

from bot.rules.conduct.meetings import may_set_agenda, sets_agenda
from bot.services.agenda.items import is_other_business, list_links
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import add_deputies
from bot.services.shared_writes.meeting_messages import retell_at, tell_at
from bot.services.shared_writes.sittings import change
from storage.facts import AgendaItem, Agreement, Consent, ItemKind, ItemState
from storage.message_keys import make_key, name_agenda, name_late_item
from storage.transaction import Transaction


def ask_setters(tx: Transaction, house: MeetingFacts, about: str) -> None:
    """Ask those who set the agenda to agree to its current version.

    While one late item awaits their answer, the next brings a message that lists them all, which is then updated.
    """
    for person in setters(tx, house):
        ask_setter(tx, house, about, person)


def ask_setter(tx: Transaction, meeting: MeetingFacts, about: str, person: str) -> None:
    first = next((item.id for item in proposed(tx, meeting) if item.late), about)
    if first == about:
        tell_at(tx, "agenda-asked", meeting, person, name_late_item(meeting.meeting.id, about), item=about)
    else:
        listed = name_late_item(meeting.meeting.id, first, with_later=True)
        retell_at(tx, "agenda-asked", meeting, person, listed, after=first)


def has_unanswered_request(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether the person has been asked to agree the agenda as it now is, and has not done so."""
    ident = meeting.meeting.id
    changed_at = max(map(get_change_time, tx.items(ident)), default=tx.now())
    since = [row for row in tx.all(Agreement, meeting=ident) if row.about is Consent.AGENDA and row.at >= changed_at]
    if any(row.person == person for row in since):
        return False
    if has_late_request(tx, meeting, person):
        return True
    moments = (changed_at, *(row.at for row in since))
    return any(tx.has_message(make_key("agenda-asked", name_agenda(ident, at), person)) for at in moments)


def has_late_request(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether the last change is a late item, about which the person has an unanswered request.

    A request from before their last agreement does not count. It is edited to ask again, which notifies no one.
    """
    ident, changed_at = meeting.meeting.id, find_last_change(tx, meeting)
    late = sorted((item for item in tx.items(ident) if item.late), key=lambda item: (item.proposed_at, item.place))
    newest = [item for item in late if item.state is ItemState.PROPOSED and item.proposed_at == changed_at]
    if not newest:
        return False
    requests = {name_late_item(ident, item.id): item.proposed_at for item in newest}
    requests |= {
        name_late_item(ident, first.id, with_later=True): second.proposed_at for first, second in pairwise(late)
    }
    agreed = [
        row.at for row in tx.all(Agreement, meeting=ident) if row.about is Consent.AGENDA and row.person == person
    ]
    unanswered = (about for about, asked_at in requests.items() if all(at < asked_at for at in agreed))
    return any(tx.has_message(make_key("agenda-asked", about, person)) for about in unanswered)


def setters(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return the people who set the agenda: those named in the terms, or else the Chair, with officers' deputies.

    A vacant chair passes to the next who may preside. If they may not set this agenda, return the members who may.
    """
    terms, kind = house.terms, house.meeting.kind
    seats = sets_agenda(terms)
    if not seats:
        chair = tuple(seat for seat in terms.may_preside if house.in_post.get(seat))[:1]
        allowed = tuple(seat.id for seat in terms.seats if may_set_agenda(terms, by=seat.id, kind=kind).met)
        seats = allowed if allowed and set(chair).isdisjoint(allowed) else chair
    return add_deputies(tx, house.body.id, terms, filter(None, map(house.in_post.get, seats)))


def list_up_to_date(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return who has agreed the agenda since it last gained an item, a title or a paper."""
    items = tx.items(meeting.meeting.id)
    uploads = {ident for item in items for ident in item.uploads.split()}
    changes = [get_change_time(item) for item in items]
    changes += [added_at for item in items for _, added_at in list_links(item) if added_at]
    if uploads:
        changes += [upload.added_at for upload in tx.uploads(meeting.body.id) if upload.id in uploads]
    return tuple(
        agreement.person
        for agreement in tx.all(Agreement, meeting=meeting.meeting.id)
        if agreement.about is Consent.AGENDA and all(at <= agreement.at for at in changes)
    )


def asked_about(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return the key part of every request that agenda setters may have had, for late items and agreements."""
    ident = house.meeting.id
    items = [name_late_item(ident, item.id, with_later=later) for item in tx.items(ident) for later in (False, True)]
    moments = [agreement.at for agreement in tx.all(Agreement, meeting=ident) if agreement.about is Consent.AGENDA]
    moments += map(get_change_time, tx.items(ident))
    return tuple(dict.fromkeys((*items, *(name_agenda(ident, at) for at in moments))))


def proposed(tx: Transaction, house: MeetingFacts) -> tuple[AgendaItem, ...]:
    """Return the meeting's items that are proposed but not yet accepted."""
    return tuple(item for item in tx.items(house.meeting.id) if item.state is ItemState.PROPOSED)


def anything_on(tx: Transaction, house: MeetingFacts) -> bool:
    """Return whether the agenda has anything to agree to, besides declarations and the standing items."""
    return any(
        item.kind not in (ItemKind.DECLARATIONS, ItemKind.STANDING) and item.state is not ItemState.NOT_TAKEN
        for item in tx.items(house.meeting.id)
    )


def get_change_time(item: AgendaItem) -> datetime:
    """Return when an item was added or last renamed. An agreement from before then does not cover it."""
    return item.renamed_at or item.proposed_at


def find_last_change(tx: Transaction, meeting: MeetingFacts) -> datetime | None:
    """Return when the agenda last changed in a way that needs agreement.

    A late item that was left off again leaves an agreed agenda as it was, and so does other business.
    """
    items = [item for item in tx.items(meeting.meeting.id) if item.kind is ItemKind.MATTER or item.renamed_at]
    items = [item for item in items if not is_other_business(item)]
    if meeting.sitting.agenda_agreed_at is not None:
        items = [item for item in items if not (item.late and item.left_off_by and item.notified_at is None)]
    return max(map(get_change_time, items), default=None)


def has_unagreed_changes(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether a late item or a new title awaits agreement."""
    listed = (item for item in tx.items(meeting.meeting.id) if item.state is ItemState.ACCEPTED)
    return bool(proposed(tx, meeting)) or any(item.proposed_title for item in listed)


def note_edit(tx: Transaction, meeting: MeetingFacts) -> None:
    """If the agenda has been sent, correct the messages that show it and remember that an update is due."""
    if meeting.sitting.agenda_agreed_at is not None:
        change(tx, meeting, agenda_edited_at=tx.now())
