"""Work out what an erasure must leave alone, because its user may not read it, and who can search that instead."""

from collections.abc import Iterable, Iterator, Mapping

from bot.rules.decision.rights import needs_reason
from bot.services.agenda.papers import can_read_upload
from bot.services.checks.visibility import Shown, can_see
from bot.services.matters.notices import list_readable_rows
from bot.services.participants.body_roles import get_officer_roles, in_charge
from bot.services.participants.confidentiality import (
    can_read_decision,
    can_read_form,
    can_read_in_confidence,
    is_item_hidden,
    list_cited_refs,
)
from bot.services.participants.meeting_roles import load_meeting, roles_at
from storage.facts import AgendaItem, Body, Decision, DecisionState
from storage.facts.around_meetings import ViewShared
from storage.facts.between import SentUp
from storage.facts.interests import MatterRuling
from storage.facts.matter_questions import MatterQuestion
from storage.facts.petitions import Petition
from storage.facts.proposals import Proposal
from storage.facts.stating import Comment
from storage.proof.scope import Scope, name_unseen
from storage.transaction import Transaction

ALL = 1_000_000


def find_scope(tx: Transaction, bodies: Iterable[Body], person: str) -> Scope:
    """Return what a person may not search in these bodies. An administrator, who is no person, searches everything."""
    hidden, partly_hidden = set[str](), set[str]()
    for body in bodies if person else ():
        if in_body := _find_hidden(tx, body.id, person):
            hidden |= in_body
            partly_hidden |= {body.id, *_list_meetings_with(tx, body.id, in_body)}
        hidden.update(_list_unseen(tx, body.id, person))
    return tx.add_dependent_rows(build_scope(tx, hidden, partly_hidden))


def build_scope(tx: Transaction, hidden: Iterable[str], partly_hidden: Iterable[str]) -> Scope:
    """Return the scope with these IDs, which an earlier erasure may have logged."""
    hidden, partly_hidden = frozenset(hidden), frozenset(partly_hidden)
    notices = {}
    for sitting in filter(None, map(tx.sitting, partly_hidden)):
        notices[sitting.meeting] = list_readable_rows(sitting.matters, tx.items(sitting.meeting), hidden)
    return Scope(hidden=hidden, partly_hidden=partly_hidden, notices=notices)


def list_searchers(tx: Transaction, body: Body, scope: Scope) -> tuple[str, ...]:
    """Return the names of the body's other officers who may read all of its business that the scope leaves out."""
    terms = tx.terms(body.terms)
    chairs, secretaries = in_charge(tx, body.id, terms)
    others = (chairs | secretaries) - {tx.act.person}
    officers = [person for person in others if get_officer_roles(tx, body.id, terms, person)]
    if body.id in scope.partly_hidden:
        officers = [person for person in officers if scope.hidden.isdisjoint(_find_hidden(tx, body.id, person))]
    return tuple(sorted(person.name for person in tx.people(officers).values()))


def _find_hidden(tx: Transaction, body: str, person: str) -> set[str]:
    decisions, items = (*tx.decisions(body=body, limit=ALL), *tx.removed_motions(body)), _list_items(tx, body)
    business: list[Decision | AgendaItem] = [row for row in decisions if not can_read_decision(tx, row, person)]
    restricted = (item for item in items if item.confidential is not None or item.motion_covers is not None)
    business += [item for item in restricted if is_item_hidden(tx, item.id, person)]
    hidden = {row.id for row in business}
    hidden.update(_list_hidden_sources(tx, body, person, business))
    hidden.update(_list_hidden_sequels(tx, body, business))
    hidden.update(upload.id for upload in tx.uploads(body) if not can_read_upload(tx, upload, person))
    known = {decision.id: decision for decision in decisions}
    for comment in tx.all(Comment, is_confidential=True):
        if comment.decision in known and not can_read_in_confidence(tx, known[comment.decision], person):
            hidden.add(comment.id)
    return hidden


def _list_unseen(tx: Transaction, body: str, person: str) -> Iterator[str]:
    """Yield the reasons for votes that can't be seen, and the views that only a meeting's chair has read so far.

    These don't make the body partly hidden, or the reply would show whether anyone had given one.
    """
    for decision in tx.decisions(body=body, limit=ALL):
        terms = tx.terms_on(decision)
        shown = terms.ballots.shown
        is_shown = shown == "as-cast" or (shown == "after-the-close" and decision.state is DecisionState.CLOSED)
        if not is_shown and needs_reason(terms, "against"):
            yield name_unseen("ballots", decision.id)
    for ident in {view.meeting for view in tx.all(ViewShared)}:
        meeting = load_meeting(tx, ident, lock=False)
        if meeting is None or meeting.body.id != body or meeting.sitting.closed_at is not None:
            continue
        if not can_see(Shown.VIEWS, roles_at(tx, meeting, person)):
            yield name_unseen("viewsshared", ident)


def _list_hidden_sources(
    tx: Transaction, body: str, person: str, business: list[Decision | AgendaItem]
) -> Iterator[str]:
    """Yield the proposals, requests and questions that are confidential, or that may have become hidden business.

    A proposal that was accepted without a vote doesn't say which items it became, so any that was added since counts.
    """
    hidden = {row.id for row in business}
    hidden |= {row.meeting for row in business if isinstance(row, AgendaItem)}
    added = [row.proposed_at for row in business if isinstance(row, AgendaItem)]

    def is_trusted(form: Mapping[str, object] | None) -> bool:
        """Business that has not started yet may continue any that is hidden."""
        return not business and can_read_form(tx, body, form, person)

    for proposal in tx.all(Proposal, body=body):
        is_confidential = bool(proposal.get_answer("confidential")) or proposal.has_confidential_lines
        if proposal.decision:
            is_hidden = proposal.decision in hidden
        elif proposal.answered_at and not proposal.reason and any(at >= proposal.proposed_at for at in added):
            is_hidden = True
        else:
            is_hidden = is_confidential and not is_trusted(proposal.form)
        if is_hidden:
            yield proposal.id
    for petition in tx.all(Petition, body=body):
        form = petition.form or {}
        if hidden & {petition.decision, petition.became, form.get("after")} or (
            form.get("confidential") and not is_trusted(form)
        ):
            yield petition.id
    for question in tx.all(MatterQuestion, body=body):
        is_confidential = bool((question.form or {}).get("confidential"))
        if hidden & {question.earlier, question.later} or (is_confidential and not is_trusted(question.form)):
            yield question.id


def _list_hidden_sequels(tx: Transaction, body: str, business: list[Decision | AgendaItem]) -> Iterator[str]:
    """Yield the rulings on hidden business, and the reports that cite it."""
    matters = {row.matter for row in business}
    refs = {row.ref for row in business if isinstance(row, Decision)}
    yield from (ruling.id for ruling in tx.all(MatterRuling, body=body) if ruling.matter in matters)
    yield from (sent.id for sent in tx.all(SentUp, body=body) if not refs.isdisjoint(list_cited_refs(sent)))


def _list_items(tx: Transaction, body: str) -> list[AgendaItem]:
    return [item for meeting in tx.meetings(body) for item in tx.items(meeting.id)]


def _list_meetings_with(tx: Transaction, body: str, hidden: set[str]) -> Iterator[str]:
    yield from (item.meeting for item in _list_items(tx, body) if hidden & {item.id, item.decision})
    yield from (tabled.meeting for tabled in map(tx.tabled, hidden) if tabled is not None)
