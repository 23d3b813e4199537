"""Reopen an ended matter as a new decision, and notify a decision's participants."""

from collections.abc import Collection, Mapping, Sequence

from bot.rules.facts.findings import Finding, Result
from bot.rules.facts.record import Channel
from bot.services.checks.permissions import not_met
from bot.services.decisions.spending_notices import report_lost_vote
from bot.services.matters.interests import list_interests, list_ruled_out
from bot.services.matters.resemblance import is_bare_verdict
from bot.services.participants.contacts import is_crowd
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.results.earlier_matters import has_conflict, is_awaiting_answer
from bot.services.results.facts import seeks_consensus
from bot.services.results.outcomes import A_WORD, ended, list_versions, opened_again
from bot.services.results.rules_input import load_facts
from bot.services.results.status import bare, is_open_spending_vote
from bot.services.shared_writes.messages import list_deputies, notify, refresh_result
from storage.facts import Decision, DecisionState, Step, StepKind
from storage.message_keys import make_key
from storage.transaction import Transaction


def again_of(tx: Transaction, decision: Decision, after: str) -> Decision | None:
    """Return the decision with ID `after`, if it has ended, so that a new one reopens it.

    A chair's action can also follow a vote that is still open, if both are for the same spending.
    """
    earlier = tx.decision(after) if after and decision.channel is Channel.URGENT else None
    if earlier is not None and earlier.body == decision.body and is_open_spending_vote(tx, earlier):
        return earlier
    return find_reopened(tx, decision.body, after)


def find_reopened(tx: Transaction, body: str, after: str) -> Decision | None:
    """Return the decision with ID `after`, if it is this body's and has ended."""
    earlier = tx.decision(after) if after else None
    if earlier is None or earlier.body != body or earlier.state is DecisionState.OPEN:
        return None
    return earlier


def find_waiting_in_words(tx: Transaction, decisions: Sequence[Decision], text: str) -> str:
    """Return the ID of the last of a matter's decisions that is waiting and has this text, for a caller with no form.

    A wording such as "No objections" matches nothing.
    """
    if is_bare_verdict(text):
        return ""
    alike = (decision for decision in reversed(decisions) if bare(decision.text) == bare(text))
    return next((decision.id for decision in alike if is_awaiting_answer(tx, decision)), "")


def check_free_to_restart(tx: Transaction, earlier: Decision | None, person: str) -> Finding | None:
    """Return a finding if someone who is or may be ruled out would discard a vote whose result is still to come."""
    if earlier is None or not has_conflict(list_interests(tx, earlier.matter), person):
        return None
    is_ruled_out = person in list_ruled_out(tx, earlier.matter)
    code = "ruled-out-of-withdrawing" if is_ruled_out else "ruling-before-withdrawing"
    for version in list_versions(tx, earlier):
        outcome = ended(tx, version)
        if outcome is not None and not outcome.waiting_for.isdisjoint(A_WORD) and not opened_again(tx, version):
            return not_met(tx.terms_on(version), code, "conflicts")
    return None


def redraw_earlier(tx: Transaction, decision: Decision, *, left_out: Collection[str] = ()) -> None:
    """Follow a change of result: refresh the versions that it may replace or revive."""
    others = [version for version in list_versions(tx, decision) if version.id != decision.id]
    for version in others:
        if version.state is DecisionState.CLOSED and version.id not in left_out:
            tx.unsettle(version.id)
            _refresh_version(tx, version)
    if others:
        report_lost_vote(tx, tx.decision(decision.id) or decision)


def _refresh_version(tx: Transaction, version: Decision) -> None:
    """A motion that came to nothing is not news when it is put again, so it gets no result message of its own."""
    outcome = ended(tx, version) if version.channel is Channel.MEETING else None
    if outcome is not None and outcome.has_failed and not tx.has_message(make_key("result", version.id)):
        tx.changed(decision=version.id)
    else:
        refresh_result(tx, version)


def skip_consensus(tx: Transaction, decision: Decision, earlier: Decision) -> None:
    """Start a reopened decision at the voting stage if the earlier one failed to reach consensus."""
    outcome = ended(tx, earlier)
    tried = outcome is not None and outcome.result is Result.NO_CONSENSUS
    if not tried or not seeks_consensus(tx.terms_on(decision), decision):
        return
    step = Step(
        team=decision.team,
        decision=decision.id,
        kind=StepKind.VOTE,
        seat=next(iter(tx.elector_seats(decision.id, decision.opened_by)), ""),
        person=decision.opened_by,
        at=decision.opened_at,
    )
    tx.add(step)
    tx.log(decision.body, "slack:vote:opened", {"seat": step.seat, "after": earlier.id}, decision=decision.id)


def tell_everybody(tx: Transaction, kind: str, decision: Decision, data: Mapping[str, object] | None = None) -> None:
    """Send a direct message to every member, deputy and secretary, except the person who opened the decision."""
    for person in sorted(list_everybody(tx, decision) - {decision.opened_by}):
        notify(tx, kind, decision, person, decision.id, data=data)


def list_everybody(tx: Transaction, decision: Decision) -> set[str]:
    """Return the members, deputies and secretaries. In a very large body, members rely on the channel instead."""
    members = {elector.person for elector in tx.electorate(decision.id) if elector.person}
    others = {*tx.officers(decision.body, SECRETARIAT), *list_deputies(tx, decision)}
    return others if is_crowd(members) else others | members


def tell_those_who_acted(
    tx: Transaction,
    kind: str,
    decision: Decision,
    data: Mapping[str, object],
    *,
    besides: Collection[str] = (),
    about: str = "",
) -> None:
    """Notify everyone, except the actor, who voted, responded, deputises, or gave or holds a proxy on a decision.

    `besides` adds other recipients. `about` is the deduplication key, for an event that can happen more than once.
    """
    facts = load_facts(tx, decision)
    people = {ballot.cast_by for ballot in facts.ballots} | {statement.person for statement in facts.statements}
    people |= set(facts.alternates.values())
    people.update(() if facts.room else list_deputies(tx, decision))
    people |= {person for proxy in facts.proxies_in_force for person in (proxy.lodged_by, proxy.holder_person)}
    for person in sorted(people.union(besides) - {tx.act.person}):
        notify(tx, kind, decision, person, about or decision.id, data=data)
