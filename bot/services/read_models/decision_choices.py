"""The decisions to offer when a command does not say which one it means."""

from __future__ import annotations

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.services.common.permissions import PERMISSIONS, check_role, not_met
from bot.services.common.roles import Role
from bot.services.decisions.extending import check_may_extend
from bot.services.decisions.presence_counted import counted_as
from bot.services.people.on_decision import right_to_vote
from bot.services.people.presiding import presider
from bot.services.read_models.register import may_open_in
from bot.services.record.consensus_sought import at_consensus
from bot.services.record.presence_denials import denials
from bot.services.record.rules_input import load_facts
from bot.services.votes.my_votes import MeantQuery, check_officer, meant_here
from storage.facts import Decision, RecordedVote
from storage.transaction import Transaction


def list_choices(tx: Transaction, query: MeantQuery) -> list[tuple[Decision, Finding | None]]:
    """Return each candidate, with the reason why this person can't use the command on it, if there is one."""
    return [(decision, _check_choice(tx, query, decision)) for decision in meant_here(tx, query)]


def _check_choice(tx: Transaction, query: MeantQuery, decision: Decision) -> Finding | None:
    if not query.offered_for:
        return check_officer(tx, query, decision) if query.to else None
    if query.offered_for == "opening" and (body := tx.body(decision.body)):  # The terms decide this, not a role.
        finding = may_open_in(tx, body, query.act.person, Channel.REMOTE)
        return None if finding.met else finding
    if query.offered_for == "extension":
        return check_may_extend(tx, load_facts(tx, decision), tx.terms_on(decision), query.act.person)
    return _check_roles(tx, query, decision)


def _check_roles(tx: Transaction, query: MeantQuery, decision: Decision) -> Finding | None:
    person, terms, needed = query.act.person, tx.terms_on(decision), PERMISSIONS[query.offered_for].roles
    if query.offered_for in {"consensus", "vote-opening"} and not at_consensus(tx, terms, decision):
        return not_met(terms, "no-consensus-sought", "consensus", ref=decision.ref)
    if Role.HOLDER in needed:
        right = right_to_vote(tx, decision, terms, person, None)
        return right if isinstance(right, Finding) else None
    chair = presiding.person if (presiding := presider(tx, decision, terms)) else ""
    roles = {Role.PRESIDING} if person == chair else set()
    if Role.RECORDED_FOR in needed and _is_recorded_for(tx, decision, person):
        roles.add(Role.RECORDED_FOR)
    return check_role(query.offered_for, frozenset(roles), terms, presiding=chair)


def _is_recorded_for(tx: Transaction, decision: Decision, person: str) -> bool:
    has_vote = any(vote.decision == decision.id for vote in tx.all(RecordedVote, person=person))
    has_objected = any(denial.person == person for denial in denials(tx, decision.id))
    return has_vote or has_objected or bool(counted_as(tx, load_facts(tx, decision), person))
