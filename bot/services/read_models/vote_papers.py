"""List the uploaded papers of a vote, or of a proposal for one, that a reader may have."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.upload_readers import can_read_upload, list_signatory_uploads
from bot.services.common.decided_alone import get_body
from bot.services.common.looking import find_visible_decision, get_viewer_roles
from bot.services.decisions.paper_changes import check_may_change_papers, is_party_to
from bot.services.people.confidence import can_read_decision
from bot.services.people.seats import signs_for
from bot.services.read_models.uploads import ItemPaper
from storage.facts import Act, DecisionState
from storage.facts.proposals import Proposal

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Body, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class VotePapersQuery:
    """`subject` is the ID of a decision or a proposal."""

    act: Act
    subject: str


@dataclass(frozen=True, slots=True, kw_only=True)
class VotePapers:
    """A proposal has no `ref`, and no `opened_at`."""

    subject: str
    body: Body
    title: str
    zone: str
    papers: tuple[ItemPaper, ...]
    can_remove: bool
    ref: str = ""
    opened_at: datetime | None = None


def read_vote_papers(tx: Transaction, query: VotePapersQuery) -> VotePapers | None:
    """Return the papers, or None if the user may not have them. Being in the channel gives no access to uploads."""
    person = query.act.person
    if (proposal := tx.get(Proposal, query.subject)) is not None:
        return _read_proposal(tx, proposal, person) if is_party_to(tx, proposal, person) else None
    decision = tx.decision(query.subject)
    if decision is None or not person or not _can_read(tx, decision, person):
        return None
    from_agenda = (
        ItemPaper(item=decision.id, upload=upload, is_open=can_read_upload(tx, upload, ""))
        for upload in list_signatory_uploads(tx, decision, person)
    )
    return VotePapers(
        subject=decision.id,
        body=get_body(tx, decision),
        title=decision.title,
        zone=decision.zone,
        papers=(*_list_readable(tx, decision, person), *from_agenda),
        can_remove=check_may_change_papers(tx, decision, tx.terms_on(decision), person) is None,
        ref=decision.ref,
        opened_at=decision.opened_at,
    )


def _can_read(tx: Transaction, decision: Decision, person: str) -> bool:
    """Someone with no role in the committee, such as a deputy for this vote alone, reads them while it is open."""
    has_part = (
        bool(get_viewer_roles(tx, decision.body, person))
        or signs_for(tx, decision, tx.terms_on(decision), person)
        or (decision.state is DecisionState.OPEN and find_visible_decision(tx, decision.id, person) is not None)
    )
    return has_part and can_read_decision(tx, decision, person)


def _read_proposal(tx: Transaction, proposal: Proposal, person: str) -> VotePapers | None:
    """Once its vote has started, a proposal leads to that vote's papers."""
    if proposal.decision is not None:
        return read_vote_papers(tx, VotePapersQuery(act=tx.act, subject=proposal.decision))
    if (body := tx.body(proposal.body)) is None:
        return None
    return VotePapers(
        subject=proposal.id,
        body=body,
        title=proposal.title,
        zone=tx.terms(body.terms).time_zone,
        papers=_list_readable(tx, proposal, person),
        can_remove=proposal.answered_at is None,
    )


def _list_readable(tx: Transaction, subject: Decision | Proposal, person: str) -> tuple[ItemPaper, ...]:
    return tuple(
        ItemPaper(item=subject.id, upload=upload, is_open=upload.decision is None or can_read_upload(tx, upload, ""))
        for upload in filter(None, map(tx.upload, (subject.uploads or "").split()))
        if upload.decision is None or can_read_upload(tx, upload, person)
    )
