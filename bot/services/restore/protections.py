"""Keep in force whatever was erased, hidden, withdrawn or refused after the backup was made."""

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from bot.services.agenda.automatic_items import update_agendas
from bot.services.agenda.confidentiality import set_confidentiality
from bot.services.agenda.later_business import hide_decision, keep_from
from bot.services.bodies.erasure import ERASED, PAPER_ERASED, Erase, ErasePaper
from bot.services.bodies.profiles import unlink_account
from bot.services.bodies.publishing import change_attaching
from bot.services.decisions.chairs_action import withdraw_action
from bot.services.decisions.interests import request_rulings
from bot.services.decisions.opening import take_back
from bot.services.decisions.ratification import record_answer
from bot.services.decisions.signature import store_signature
from bot.services.interests.publication import CHOICES, find_publication, lapse_notices, record_disclosure
from bot.services.participants.confidentiality import list_kept_from
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.viewers import get_viewer_roles
from bot.services.restore.rulings import Bar, keep_bar, list_lost_bars
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.restored_bodies import PROTECTION_KEPT
from storage.facts import Act, Body, Contact, Decision, DecisionState, PersonKind, Ratification, Signature
from storage.facts.addresses import Address
from storage.facts.around_meetings import InvitationChange, InvitationState
from storage.facts.disclosures import DisclosureKind
from storage.facts.feeds import Feed
from storage.proof.erasing import TYPED
from storage.proof.scope import Scope
from storage.proof.text_columns import PERSONAL, SUBJECT_COLUMNS, is_about
from storage.snapshot import Row, Snapshot, get_key_columns
from storage.transaction import Transaction

_DERIVED_TABLES = frozenset({"outbox", "toldlines"})
_OWNER_COLUMNS = ("id", "body", "decision", "meeting", "item", "interest", *SUBJECT_COLUMNS)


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
    bodies_without_attachments: tuple[str, ...]
    confidential_items: tuple[Row, ...]
    confidential_decisions: tuple[Row, ...]
    kept_business: tuple[Row, ...]
    """The items and decisions that were kept from someone."""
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
    decisions = replaced.rows("decisions", "id", "confidential", team=team)
    bodies = replaced.rows("bodies", team=team)
    return Protections(
        act=act,
        stopped_feeds=tuple(row for row in replaced.rows("feeds", team=team) if row["ended_at"]),
        withheld_interests=_read_withheld(team, replaced),
        private_bodies=tuple(row["id"] for row in bodies if row.get("public") is False),
        bodies_without_attachments=tuple(row["id"] for row in bodies if row.get("attaches_files") is False),
        confidential_items=tuple(row for row in items if row.get("confidential")),
        confidential_decisions=tuple(row for row in decisions if row.get("confidential")),
        kept_business=tuple(_read_kept(team, replaced)),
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


def _read_kept(team: str, replaced: Snapshot) -> Iterator[Row]:
    for table in ("agendaitems", "decisions"):
        yield from (row for row in replaced.rows(table, "id", "matter", "kept_from", team=team) if row.get("kept_from"))


def _read_withheld(team: str, replaced: Snapshot) -> dict[str, str]:
    """Return the body of each withheld interest, by the interest's ID.

    Earlier versions are included, because the restore may put one of them back in force.
    """
    disclosures = replaced.rows("disclosures", team=team)
    choices = {row["interest"]: row for row in disclosures if row["kind"] in CHOICES}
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
    applied += [*_keep_people_out(tx, command), *_end_ways_in(tx, command), *_keep_bars(tx, command)]
    for body, kind, ident in applied:
        tx.log(body, PROTECTION_KEPT, {"kind": kind, "id": ident})
    return len(applied)


def end_sign_ins(tx: Transaction, _command: EndSignIns) -> None:
    """Sign every browser out, because the backup may have some that were ended later."""
    tx.end_all_sign_ins()


def close_public_access(tx: Transaction, body: Body) -> set[str]:
    """Stop a body's publishing, attachments and calendar links, as no one knows which were stopped after the backup.

    Return the people whose links have ended.
    """
    if body.public:
        _stop_publishing(tx, body)
    change_attaching(tx, body, attaches_files=False)
    lapse_notices(tx, body.id)
    feeds = [feed for feed in tx.all(Feed) if feed.ended_at is None and _covers(tx, feed, body)]
    for feed in feeds:
        tx.end_feed(feed.id, tx.now())
        tx.log(feed.body or "", PROTECTION_KEPT, {"kind": "calendar-link", "id": feed.id})
    return {feed.person for feed in feeds}


def _covers(tx: Transaction, feed: Feed, body: Body) -> bool:
    return feed.body == body.id if feed.body else bool(get_viewer_roles(tx, body.id, feed.person))


def _stop_publishing(tx: Transaction, body: Body) -> None:
    tx.update(Body, body.id, public=False)
    tx.log(body.id, "slack:publishing:set", {"public": False})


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
        kept = [(bar, subject) for bar in command.bars for subject in keep_bar(tx, bar)]
    for matter in sorted({subject.matter for bar, subject in kept if bar.ruling is None}):
        request_rulings(tx, matter)
    return [(subject.body, "bar", subject.matter) for _, subject in kept]


def _keep_people_out(tx: Transaction, command: Protections) -> list[tuple[str, str, str]]:
    """If the backup lacks the item or decision, it may have an earlier occasion of the same matter."""
    applied = []
    for row in command.kept_business:
        people, stored = set(row["kept_from"].split()), tx.item(row["id"]) or tx.decision(row["id"])
        business = stored or tx.item(row["matter"]) or tx.decision(row["matter"])
        if business is not None and not people <= list_kept_from(tx, business):
            keep_from(tx, business, people)
            applied.append((business.body, "kept-from", business.id))
    return applied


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
            _stop_publishing(tx, public)
            applied.append((public.id, "publishing", public.id))
        if public.attaches_files and public.id in command.bodies_without_attachments:
            change_attaching(tx, public, attaches_files=False)
            applied.append((public.id, "attaching", public.id))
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
    for row in command.confidential_decisions:
        if (decision := tx.decision(row["id"])) is not None and decision.confidential is None:
            hide_decision(tx, decision, row["confidential"])
            applied.append((decision.body, "decision", decision.id))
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


# Work out what was erased after a backup, so that it can be erased again.
# The log never holds the erased words. They are found by comparing each text in the backup with the same text in the
# replaced database, where a marker such as "[Erased on 3 May 2027: reason]" has taken their place.


@dataclass(frozen=True, slots=True)
class _TextPair:
    """One typed text, in the backup and in the replaced database."""

    table: str
    column: str
    row: Row
    before: str
    after: str


@dataclass(slots=True)
class Erasures:
    """The erasures to repeat in one body."""

    commands: list[Erase] = field(default_factory=list)
    texts: set[str] = field(default_factory=set)
    """The commitments of the logged texts that were erased. Any that remain afterwards show that words were missed."""
    has_unmatched: bool = False
    """Whether a text was both edited and erased, so that the erased words cannot be recovered."""


def find_erasures(
    act: Act, events: Mapping[str, Sequence[dict[str, Any]]], restored: Snapshot, replaced: Snapshot
) -> dict[str, Erasures]:
    """Return the erasures among each body's lost `events`, by body."""
    erasures = {
        body: [event for event in lost if event["type"].endswith(ERASED) and "places" in event["data"]]
        for body, lost in events.items()
    }
    people = {event["data"].get("person") for lost in erasures.values() for event in lost} - {None}
    texts = _pair_texts(act.team, people, restored, replaced) if any(erasures.values()) else {}
    by_body = {}
    for body in (body for body, lost in erasures.items() if lost):
        by_body[body] = _find_in_body(act, body, erasures[body], texts.get(body, []), replaced)
        by_body[body].texts = {commitment for event in events[body] for commitment in event.get("erased", ())}
    return by_body


def find_paper_erasures(
    act: Act, events: Mapping[str, Sequence[dict[str, Any]]], replaced: Snapshot
) -> Iterator[ErasePaper]:
    """Yield a command for each uploaded paper that one of the lost `events` erased."""
    for body, lost in events.items():
        for event in (event for event in lost if event["type"].endswith(PAPER_ERASED)):
            data = event["data"]
            rows = replaced.rows("texts", "words", team=act.team, commitment=data["reason"])
            reason = rows[0]["words"] if rows else "…"
            yield ErasePaper(act=act, body=body, paper=data["upload"], reason=reason, first_by=event["actor"]["user"])


def _find_in_body(
    act: Act, body: str, events: Sequence[dict[str, Any]], texts: Sequence[_TextPair], replaced: Snapshot
) -> Erasures:
    erasures, by_reason = Erasures(), defaultdict[str, list[Erase]](list)
    for data in (event["data"] for event in events):
        rows = replaced.rows("texts", "words", team=act.team, commitment=data.get("reason"))
        reason = rows[0]["words"] if rows else "…"
        erasures.has_unmatched |= not rows
        command = _build_erasure(act, body, reason, data)
        by_reason[reason].append(command)
        if person := data.get("person"):
            names = replaced.rows("people", "name", team=act.team, id=person)
            instead = next((row["name"] for row in names if reason in row["name"]), f"[{reason}]")
            erasures.commands.append(replace(command, person=person, instead=instead))
    marker = re.compile(rf"(\[[^\[\]:]+: (?:{'|'.join(map(re.escape, sorted(by_reason)))})\])")
    markers: dict[tuple[str, str], None] = {}
    for text in texts:
        if text.before != text.after and marker.search(text.after):
            replacements = recover_words(text.before, marker.split(text.after))
            erasures.has_unmatched |= replacements is None
            markers |= dict.fromkeys((replacements or {}).items())
    repeats = []
    for words, instead in markers:
        reason = next(reason for reason in sorted(by_reason) if f": {reason}]" in instead)
        if (first := _find_first_erasure(words, by_reason[reason], texts)) is not None:
            repeats.append(replace(first, words=words, instead=instead))
    erasures.commands += sorted(repeats, key=lambda repeat: (len(repeat.words), len(repeat.hidden)), reverse=True)
    return erasures


def _build_erasure(act: Act, body: str, reason: str, logged: Mapping[str, Any]) -> Erase:
    """Return a command with a logged erasure's scope, which still lacks what to erase."""
    return Erase(
        act=act,
        body=body,
        words="",
        person="",
        reason=reason,
        instead="",
        is_repeat=True,
        hidden=tuple(logged.get("hidden", ())),
        partly_hidden=tuple(logged.get("partly_hidden", ())),
    )


def _find_first_erasure(words: str, erasures: Iterable[Erase], texts: Sequence[_TextPair]) -> Erase | None:
    """Return the widest of these erasures that left the words nowhere in its scope, or else the narrowest.

    Return None if each left them in an unchanged text. They were then edited out, and what replaced them was erased.
    """
    pattern = re.compile(rf"(?<!\w){re.escape(words)}(?!\w)")
    kept = [text for text in texts if pattern.search(text.before) and pattern.search(text.after)]
    narrowest = None
    for erasure in sorted(erasures, key=lambda erasure: len(erasure.hidden)):
        scope = Scope(hidden=frozenset(erasure.hidden), partly_hidden=frozenset(erasure.partly_hidden))
        left = [text for text in kept if scope.has_whole_cell(text.table, text.column, text.row, erasure.body)]
        if not left:
            return erasure
        if all(text.before != text.after for text in left):  # The words may have been typed again since.
            narrowest = erasure
    return narrowest


def recover_words(before: str, parts: Sequence[str]) -> dict[str, str] | None:
    """Return what replaced each erased phrase of `before`, or None if the text was also edited.

    `parts` is the later text, split so that its odd entries are the markers.
    """
    first, *middle, last = parts
    if not (before.startswith(first) and before.endswith(last) and len(before) > len(first) + len(last)):
        return None
    span, markers, separators = before[len(first) : len(before) - len(last)], middle[::2], middle[1::2]
    phrases = _split(span, separators)
    if phrases is None:
        return None
    from_right = _split(span[::-1], [separator[::-1] for separator in reversed(separators)]) or []
    if phrases != [phrase[::-1] for phrase in reversed(from_right)]:
        return {span: "".join(middle)}  # It is unclear where one phrase ends, so the whole passage is replaced.
    return {phrase: marker for phrase, marker in zip(phrases, markers, strict=True) if phrase != marker}


def _split(text: str, separators: Sequence[str]) -> list[str] | None:
    """Split at the first occurrence of each separator in turn, leaving no part empty."""
    phrases = []
    for separator in separators:
        if (position := text.find(separator, 1)) < 0:
            return None
        phrases.append(text[:position])
        text = text[position + len(separator) :]
    return [*phrases, text] if text else None


def _pair_texts(team: str, people: set[str], restored: Snapshot, replaced: Snapshot) -> dict[str, list[_TextPair]]:
    """Return each body's typed texts."""
    owners = {
        row["id"]: row["body"]
        for table in ("decisions", "meetings")
        for row in restored.rows(table, "id", "body", team=team)
    }
    interests = {
        row["id"]
        for table in ("conflicts", "item_conflicts")
        for row in restored.rows(table, "id", "declared_by", team=team)
        if row["declared_by"] in people
    }
    pairs: dict[str, list[_TextPair]] = defaultdict(list)
    for table, columns in TYPED.items():
        for before, after in () if table in _DERIVED_TABLES else _pair_rows(team, table, restored, replaced):
            # Erasing a person clears what was recorded about them. It does not erase the same words elsewhere.
            cleared = PERSONAL[table] if table in PERSONAL and is_about(table, before, people, interests) else ()
            body = before.get("body") or owners.get(before.get("decision")) or owners.get(before.get("meeting"), "")
            for column in (column for column in columns if column not in cleared):
                old, new = _list_strings(before.get(column)), _list_strings(after.get(column))
                if len(old) == len(new):
                    pairs[body] += (_TextPair(table, column, before, *pair) for pair in zip(old, new, strict=True))
                elif old:
                    pairs[body].append(_TextPair(table, column, before, "\n".join(old), "\n".join(new)))
    return pairs


def _pair_rows(team: str, table: str, restored: Snapshot, replaced: Snapshot) -> Iterator[tuple[Row, Row]]:
    key, typed = get_key_columns(table), TYPED[table]
    names = dict.fromkeys((*key, *_OWNER_COLUMNS, *typed))
    later = {tuple(map(row.get, key)): row for row in replaced.rows(table, *names, as_text=typed, team=team)}
    for row in restored.rows(table, *names, as_text=typed, team=team):
        if (match := later.get(tuple(map(row.get, key)))) is not None:
            yield row, match


def _list_strings(stored: str | None) -> list[str]:
    """Return a column's text or, if it holds JSON, the strings in it."""
    try:
        return list(_walk(json.loads(stored))) if stored and stored[0] in "[{" else [stored] if stored else []
    except ValueError:
        return [stored or ""]


def _walk(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _walk(item)


@dataclass(frozen=True, slots=True, kw_only=True)
class Stop:
    """What had stopped one decision in the replaced database."""

    decision: str
    withdrawn_by: str | None = None
    """Who withdrew it, or "" if Quorate did. None if it was not withdrawn."""
    reason: str = ""
    withdrawn_at: datetime | None = None
    """When it was withdrawn, if it is a chair's action."""
    declined: Row | None = None
    """The signatory's last answer, if that was no."""
    not_ratified: Row | None = None
    """A meeting's last answer, if that was no."""

    @property
    def stands(self) -> bool:
        return self.withdrawn_by is not None or bool(self.declined or self.not_ratified)


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepStops:
    act: Act
    stops: tuple[Stop, ...]


def read_stops(act: Act, events: Iterable[Mapping[str, Any]], replaced: Snapshot) -> KeepStops:
    """Find the withdrawals and refusals among the lost events that still stood in the replaced database."""
    stops: dict[str, Stop] = {}
    for event in events:
        name, data = event["type"].partition(":")[2], event["data"]
        stop = stops.get(data.get("decision")) or Stop(decision=data.get("decision"))
        # A vote that was withdrawn by accepting an earlier restore can still be started again.
        if name in ("chairs-action:withdrawn", "decision:withdrawn") and not data.get("restored"):
            texts = replaced.rows("texts", "words", team=act.team, commitment=data.get("reason", ""))
            by, reason = data.get("by") or event["actor"]["user"], texts[0]["words"] if texts else ""
            rows = replaced.rows("decisions", "withdrawn_at", team=act.team, id=stop.decision)
            at = rows[0].get("withdrawn_at") if rows else None
            stops[stop.decision] = replace(stop, withdrawn_by=by, reason=reason, withdrawn_at=at)
        elif name == "signature:declined":
            stops[stop.decision] = replace(stop, declined=_find_refusal(act, replaced, "signatures", stop, "signed"))
        elif name == "ratification:recorded":
            answer = _find_refusal(act, replaced, "ratifications", stop, "ratified")
            stops[stop.decision] = replace(stop, not_ratified=answer)
    return KeepStops(act=act, stops=tuple(stops.values()))


def _find_refusal(act: Act, replaced: Snapshot, table: str, stop: Stop, answer: str) -> Row | None:
    rows = replaced.rows(table, team=act.team, decision=stop.decision)
    return next((row for row in rows[-1:] if not (row[answer] or row.get("voided_by") or row.get("waits"))), None)


def keep_stops(tx: Transaction, command: KeepStops) -> int:
    """Apply the withdrawals and refusals that the backup lacks, and return how many. People were told at the time."""
    count = 0
    for stop in command.stops:
        decision = tx.lock_decision(stop.decision, exclusive=True)
        if decision is not None and decision.current_state is not DecisionState.WITHDRAWN:
            with tx.without_messages():
                is_applied = _apply(tx, decision, stop)
                update_agendas(tx, decision.body)  # Once the hold ends, this would be announced again.
            if is_applied:
                tx.log(decision.body, PROTECTION_KEPT, {"kind": "stop", "id": decision.id})
                count += 1
    return count


def _apply(tx: Transaction, decision: Decision, stop: Stop) -> bool:
    is_open = decision.state is DecisionState.OPEN
    if stop.withdrawn_by is not None:
        if is_open:
            take_back(tx, decision, by=stop.withdrawn_by, reason=stop.reason)
        else:
            withdraw_action(tx, decision, by=stop.withdrawn_by, reason=stop.reason, at=stop.withdrawn_at)
        return True
    if is_open:
        return False
    is_applied, signature = False, tx.signature(decision.id)
    if (row := stop.declined) and (signature is None or (not signature.signed and signature.at < row["at"])):
        fields = {name: row[name] for name in ("team", "decision", "person", "signed", "reason", "at")}
        store_signature(tx, load_facts(tx, decision), Signature(**fields))
        is_applied = True
    if (row := stop.not_ratified) and not tx.ratification(decision.id) and (meeting := tx.meeting(row["meeting"])):
        # Its count is left out, because the backup may lack the attendance.
        fields = {name: row[name] for name in ("team", "decision", "meeting", "ratified", "recorded_by", "note", "at")}
        record_answer(tx, decision, meeting, Ratification(**fields))
        is_applied = True
    return is_applied
