from bot.rules.facts.findings import Refusal
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.motions import record_show_of_hands
from bot.services.results.disputes import dispute_on
from bot.services.votes.show_of_hands import RecordHands
from tests.model.counting import PMG_VOTERS
from tests.model.life import Life
from tests.model.product import SECRETARY, enter_hands, find_hands, read_outcome
from tests.model.reference import NO_PART

MATTER = "Falls pilot"
CHAIRS = {"cluster": "lead", "pcpg": "director-of-public-health", "pmg": "chief-operating-officer"}
OTHER_LEADS = ("director-of-social-services", "cluster-lead", "cvc-chief-officer", "chc-representative")
CCG, COUNCIL = PMG_VOTERS


class Motion:
    """An open motion at a meeting that the secretary marked everyone into, except those listed."""

    def __init__(self, committee="cluster", *, amount=None, absent=(), deputies=(), without_authority=(), proxy=None):
        self.life = life = Life(committee)
        self.database, self.chair = life.database, CHAIRS[committee]
        assert life.add_item(MATTER)
        assert proxy is None or life.give_proxy("meeting", *proxy)
        assert life.open_meeting([*absent], [*deputies], [*without_authority])
        assert life.put_motion("motion", MATTER, amount, False)
        self.id = life.ids[life.decisions["motion"]]

    def list_seats(self):
        return [tuple(voter.seat for voter in hand.voters) for hand in find_hands(self.database, self.id).hands]

    def enter(self, most="for", **exceptions):
        answers = {seat: answer for answer, seats in exceptions.items() for seat in seats}
        return enter_hands(self.database, self.id, most, answers)

    def record(self, entered, by=None):
        return self.database.run(record_show_of_hands, RecordHands, by or self.chair, decision=self.id, entered=entered)

    def rule_out(self, person):
        assert self.life.declare(MATTER, person)
        assert self.life.rule(MATTER, person, NO_PART)

    def mark(self, seat, state):
        self.life.run(note_others, NoteOthers, SECRETARY, meeting=self.life.meeting_id, seats={seat: state})

    def dispute(self, person, seat=None):
        ballot = next((vote.ballot for vote in self.database.read().recorded_votes(self.id) if vote.seat == seat), "")
        return self.database.run(object_to_vote, ObjectToVote, person, decision=self.id, ballot=ballot)

    @property
    def tally(self):
        outcome = read_outcome(self.database.read(), self.id)
        return outcome.result.value, outcome.votes_for, outcome.votes_against, outcome.abstentions

    @property
    def is_disputed(self):
        tx = self.database.read()
        dispute = dispute_on(tx, tx.decision(self.id))
        return dispute is not None and not dispute.stands

    @property
    def ballots(self):
        return {ballot.seat: ballot.choice.value for ballot in self.database.read().ballots(self.id)}


def get_code(response):
    if isinstance(response, FieldErrors):
        return next(iter(response.errors.values())).code
    assert isinstance(response, Refusal), response
    return response.finding.code
