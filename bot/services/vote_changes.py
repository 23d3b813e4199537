"""Edit proposal: its title, its deadline and its papers, with a note to members. The votes are kept."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.currency import get_currency
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.looking import find_visible_decision
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decision_corrections import may_correct, may_restart
from bot.services.decisions.extending import (
    ExtendVote,
    ExtensionQuery,
    VoteExtended,
    check_may_extend,
    extend_vote,
    find_extension_limit,
)
from bot.services.decisions.paper_changes import check_may_change_papers, record_changed_papers, tell_of_change
from bot.services.decisions.papers import attach_papers, check_room, store_files
from bot.services.decisions.titles import EditTitle, check_new_title, check_title_editable, edit_title
from bot.services.people.on_decision import offices
from bot.services.record.rules_input import load_facts
from bot.services.record.withdrawals import check_free_to_end, check_withdrawal
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.agenda.uploads import CheckedFile
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeVote:
    """The submitted form. A title or deadline is None if the form had no such field, and is ignored if unchanged."""

    act: Act
    decision: str
    title: str | None = None
    deadline: tuple[str, str] | None = None
    """The date and time as they were entered, in the vote's time zone."""
    files: tuple[CheckedFile, ...] = ()
    note: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteChanged:
    """What changed. `closes_at` is empty unless it was extended, and it and the next two are as in `VoteExtended`."""

    decision: str
    closes_at: str = ""
    zone: str = ""
    passed_meeting: str = ""
    is_retitled: bool = False
    papers_added: int = 0
    has_note: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeQuery:
    act: Act
    decision: str
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeOptions:
    """What one person may change now. `latest` is the latest deadline that they can choose, or why there is none."""

    title_bar: Finding | None
    latest: datetime | Finding | None = None
    adds_papers: bool = False
    sends_note: bool = False
    corrects: bool = False
    restarts: bool = False
    """They can't correct the wording, because others have voted, but can start again with new wording."""
    withdraws: bool = False


def read_change_options(tx: Transaction, query: ChangeQuery) -> ChangeOptions | None:
    """Return what the user may change, or None if they can't see the decision. Read-only."""
    person = query.act.person
    if (decision := find_visible_decision(tx, query.decision, person, query.channel)) is None:
        return None
    facts, terms = load_facts(tx, decision), tx.terms_on(decision)
    roles = offices(tx, decision, terms, person)
    return ChangeOptions(
        title_bar=check_title_editable(tx, facts, terms, roles, person),
        latest=find_extension_limit(tx, ExtensionQuery(act=query.act, decision=decision.id, channel=query.channel)),
        adds_papers=check_may_change_papers(tx, decision, terms, person) is None,
        sends_note=_check_may_send_note(tx, facts, terms, person) is None,
        corrects=may_correct(tx, facts, terms, roles, person) and check_free_to_end(facts, terms, person) is None,
        restarts=may_restart(tx, facts, terms, roles, person),
        withdraws=check_withdrawal(tx, facts, terms, person, roles) is None,
    )


def change_vote(tx: Transaction, command: ChangeVote) -> VoteChanged | Refusal | FieldErrors:
    """Make every change on the form, or none of them."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or find_visible_decision(tx, decision.id, command.act.person) is None:
        return refuse_unknown("no-such-decision")
    title, note = clean_text(command.title or ""), clean_text(command.note, lines=True)
    new_title = None if command.title is None or title == decision.title else title
    if (obstacle := _check_change(tx, decision, command, new_title, note)) is not None:
        return obstacle
    extended = _extend_if_moved(tx, decision, command)  # It is the last step that can fail, and the first to write.
    if isinstance(extended, Refusal | FieldErrors):
        return extended
    if new_title is not None:
        edit_title(tx, EditTitle(act=command.act, decision=decision.id, title=new_title))
    uploads = store_files(tx, decision.body, command.files)
    attach_papers(tx, decision, uploads)
    record_changed_papers(tx, decision, uploads, is_removal=False)
    if note:
        data = {"ref": decision.ref, "note": tx.text(note)}
        tx.log(decision.body, "slack:decision:note-sent", data, decision=decision.id)
    if note or command.files:
        tell_of_change(tx, decision, added=len(command.files), note=note)
    return VoteChanged(
        decision=decision.id,
        closes_at=extended.closes_at if extended else "",
        zone=decision.zone,
        passed_meeting=extended.passed_meeting if extended else "",
        is_retitled=new_title is not None,
        papers_added=len(command.files),
        has_note=bool(note),
    )


def _check_change(
    tx: Transaction, decision: Decision, command: ChangeVote, title: str | None, note: str
) -> Refusal | FieldErrors | None:
    """Check everything but the deadline. `title` is None if it is unchanged."""
    facts, terms, person = load_facts(tx, decision), tx.terms_on(decision), command.act.person
    roles = offices(tx, decision, terms, person)
    if title is not None and (finding := check_title_editable(tx, facts, terms, roles, person)) is not None:
        return refuse(tx, "title", finding, decision)
    finding = check_may_change_papers(tx, decision, terms, person) if command.files else None
    if (finding := finding or (_check_may_send_note(tx, facts, terms, person) if note else None)) is not None:
        return refuse(tx, "vote-paper", finding, decision)
    errors = {
        "title": None if title is None else check_new_title(decision, title, get_currency(tx, decision.body)),
        "note": check_words(note, name="note", limit=REASON_LIMIT, required=False),
    }
    return wrong_fields(errors) or check_room(len((decision.uploads or "").split()) + len(command.files))


def _check_may_send_note(tx: Transaction, facts: DecisionFacts, terms: Terms, person: str) -> Finding | None:
    """A note explains a change, so it is for those who can make one. It gives no voice to someone with an interest."""
    if person in facts.ruled.people or person in facts.unruled.people:
        return Finding(code="note-with-interest", met=False, reading="state")
    finding = check_may_change_papers(tx, facts.decision, terms, person)
    return finding if finding and check_may_extend(tx, facts, terms, person) else None


def _extend_if_moved(
    tx: Transaction, decision: Decision, command: ChangeVote
) -> VoteExtended | Refusal | FieldErrors | None:
    current = (decision.closes_at or decision.opened_at).astimezone(ZoneInfo(decision.zone))
    if command.deadline is None or command.deadline == (f"{current:%Y-%m-%d}", f"{current:%H:%M}"):
        return None
    date, time = command.deadline
    return extend_vote(tx, ExtendVote(act=command.act, decision=decision.id, date=date, time=time))
