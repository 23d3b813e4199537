"""Put a new vote, motion or chair's action into the earlier matters that it continues."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.agenda.later_business import choose_confidentiality
from bot.services.common.fields import TEXT_LIMIT, TITLE_LIMIT, clean_text
from bot.services.decisions.form import in_both
from bot.services.decisions.matter_interests import join_matters
from bot.services.decisions.reopening import find_waiting_in_words
from bot.services.decisions.rescinding import follow_last_attempt
from bot.services.matters.resemblance import Wording
from bot.services.record.matter_links import Links, NewBusiness, find_in_force, find_links
from bot.services.record.outcomes import can_replace
from bot.services.record.referrals import is_referred
from bot.services.record.replaceable import build_question, find_chosen, is_waiting, list_answers, needs_answer
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.services.common.fields import FieldErrors
    from bot.services.decisions.proposal import OpenDecision
    from storage.facts import Decision
    from storage.transaction import Transaction


def link_form(tx: Transaction, form: OpenDecision) -> tuple[OpenDecision, Links]:
    """Return the form of a vote or chair's action with its matter and the decision that it replaces, and its links."""
    form = replace(form, after=form.withdraws or form.after)
    earlier = tx.decision(form.after) if form.after else None
    matter = form.matter or (earlier.matter if earlier is not None and earlier.body == form.body else "")
    title, text = in_both(form, clean_text(form.title)[:TITLE_LIMIT], clean_text(form.text)[:TEXT_LIMIT], {})
    new = NewBusiness(
        body=form.body,
        person=form.act.person,
        wording=Wording(title, text),
        answers=form.same_matter,
        can_ask=form.can_ask,
        matter=matter,
        can_replace=not form.after,
        is_chairs_action=form.channel is Channel.URGENT,
    )
    links = find_links(tx, new)
    replaced = tx.decision(links.replaces) if new.is_chairs_action and links.replaces else None
    if replaced is not None and replaced.state is DecisionState.CLOSED:  # An open vote is only the same spending.
        form = replace(form, withdraws=replaced.id)
    form = replace(form, matter=matter or links.matter)
    after = form.after or links.replaces or _choose_earlier(tx, form, links, text)
    rescinds = form.rescinds or links.rescinds
    after = follow_last_attempt(tx, form.after or links.replaces) if rescinds else after
    reason = choose_confidentiality(tx, form, links, form.copied_from, form.after, after)
    return replace(form, after=after, rescinds=rescinds, confidential=reason), links


def list_waiting(tx: Transaction, form: OpenDecision, links: Links) -> list[Decision]:
    """Return the decisions on a form's matters that have closed with no result yet, and that it could replace."""
    return [decision for decision in _list_related(tx, form, links) if is_waiting(tx, decision)]


def _list_undecided(tx: Transaction, form: OpenDecision, links: Links) -> list[Decision]:
    """Return what is waiting or referred. A referred rescission is continued by proposing to rescind again."""
    related = _list_related(tx, form, links)
    return [row for row in related if is_waiting(tx, row) or (is_referred(tx, row) and not row.rescinds)]


def _list_related(tx: Transaction, form: OpenDecision, links: Links) -> list[Decision]:
    matters = sorted({form.matter, *(earlier.id for earlier in links.same)} - {""})
    decisions = (decision for matter in matters for decision in tx.matter_decisions(matter))
    return [decision for decision in decisions if decision.body == form.body and can_replace(form.channel, decision)]


def ask_if_restarting(tx: Transaction, form: OpenDecision, links: Links) -> FieldErrors | None:
    """Return the question of whether a linked form replaces an undecided proposal, if it needs an answer."""
    if not form.can_ask or form.after:
        return None
    undecided = _list_undecided(tx, form, links)
    return build_question(tx, undecided, undecided) if needs_answer(form.same_matter, undecided) else None


def _choose_earlier(tx: Transaction, form: OpenDecision, links: Links, text: str) -> str:
    """Return the ID of the decision that a form puts again. Only an answer ends a wait, if anyone can be asked."""
    linked = [decision for earlier in links.same for decision in earlier.decisions]
    if list_answers(form.same_matter):  # The chosen decision may have got its result since.
        return find_chosen(form.same_matter, (*tx.matter_decisions(form.matter), *linked))
    if form.can_ask and _list_undecided(tx, form, links):
        return ""
    attempt = _find_last_attempt(tx, links) if links.matter in form.same_matter else ""
    return attempt or find_waiting_in_words(tx, list_waiting(tx, form, links), text)


def _find_last_attempt(tx: Transaction, links: Links) -> str:
    """Return the ID of the decision that a linked proposal puts again, unless something was carried in the matter."""
    decisions = links.same[0].decisions if links.same else ()
    closed = [decision.id for decision in decisions if decision.state is DecisionState.CLOSED]
    return closed[-1] if closed and find_in_force(tx, decisions) is None else ""


def join_linked(tx: Transaction, links: Links, matter: str = "") -> str:
    """Merge `matter` and the linked matters into one, and return its ID."""
    for source in dict.fromkeys((*(earlier.id for earlier in links.same), matter)):
        if links.matter and source not in ("", links.matter):
            join_matters(tx, source, links.matter)
    return links.matter or matter
