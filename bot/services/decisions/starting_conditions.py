"""Check a decision that is reported as spending against what that type of spending needs before it can start."""

from dataclasses import dataclass

from bot.rules.conduct.actors import unconsulted, wrong_meeting
from bot.rules.conduct.meetings import check_named_support, enough_ask, seconders
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import DecisionClass, Terms, as_for
from bot.services.agenda.summons import check_motion_notice
from bot.services.decisions.costs import at_own_cost
from bot.services.participants.meeting_facts import date_decision
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.facts import get_body
from bot.services.results.outcomes import list_versions
from bot.services.results.status import not_its_turn
from bot.services.votes.petitions import asking
from storage.facts import Decision
from storage.facts.petitions import Petition
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Tabling:
    """The agenda item under which a motion is put, with its proposer and seconders."""

    item: str
    supporters: tuple[str, ...]
    may_have_unnamed: bool = False
    """The motion is only being recorded, and its supporters were not all minuted."""


def could_have_started_as(
    tx: Transaction, decision: Decision, kind: DecisionClass, tabling: Tabling | None = None
) -> bool:
    """Return whether a decision met the class's rules on meetings, notice, seconders, consulting and earlier defeats.

    `tabling` is for a motion that is still being put.
    """
    if tabling is None and (tabled := tx.tabled(decision.id)) is not None:
        tabling = Tabling(item=tabled.item, supporters=tuple((tabled.supported_by or "").split(",")))
    terms, body = tx.terms(decision.terms), get_body(tx, decision)
    at = date_decision(tx, decision)
    if unconsulted(terms, kind.id, decision.channel, decision.consulted or ""):
        return False
    if not_its_turn(tx, body, terms, kind.id, decision.text, matter=decision.matter, at=at):
        return False
    if tabling is not None and not _suits_meeting(tx, kind, tabling):
        return False
    return _had_support(tx, terms, decision, kind, tabling)


def _suits_meeting(tx: Transaction, kind: DecisionClass, tabling: Tabling) -> bool:
    item = tx.item(tabling.item) if kind.at_meetings or kind.notice else None
    meeting = None if item is None else load_meeting(tx, item.meeting, lock=False)
    if item is None or meeting is None:
        return True
    if wrong_meeting(kind, meeting.meeting.kind) is not None:
        return False
    return kind.notice is None or check_motion_notice(tx, meeting, item, kind.notice) is None


def _had_support(
    tx: Transaction, terms: Terms, decision: Decision, kind: DecisionClass, tabling: Tabling | None
) -> bool:
    rule = seconders(terms, kind.id, decision.channel)
    if rule is None or rule == seconders(at_own_cost(terms, decision), decision.decision_class, decision.channel):
        return True
    terms, electors = as_for(terms, kind.id), tx.electorate(decision.id)
    vacant = [elector.seat for elector in electors if elector.person is None]
    if tabling is None:
        own = {elector.seat for elector in electors if elector.person == decision.opened_by}
        return bool(enough_ask(terms, rule, _list_backers(tx, decision) or own, vacant).met)
    item = tx.item(tabling.item)
    there = {} if item is None else tx.present_seats(item.meeting, until=decision.opened_at)
    named = [seat for seat, person in there.items() if person in tabling.supporters]
    if tabling.may_have_unnamed:
        return check_named_support(terms, rule, named, list(there), vacant) is None
    return bool(enough_ask(terms, rule, named, vacant).met)


def _list_backers(tx: Transaction, decision: Decision) -> set[str]:
    """Return the seats that proposed and seconded these words between meetings."""
    if decision.channel is not Channel.REMOTE:
        return set()
    same = {decision.id, *(version.id for version in list_versions(tx, decision) if version.text == decision.text)}
    petitions = (petition for petition in tx.all(Petition, body=decision.body) if petition.became in same)
    return {seat for petition in petitions for seat in asking(tx, petition)}
