"""A decision's fields are copied in several places. Each place must carry a field over, or be listed as leaving it."""

import json
from collections import defaultdict
from dataclasses import replace
from types import SimpleNamespace

import pytest

from bot.handlers.decisions import opening as opening_handlers
from bot.services.agenda import automatic_items
from bot.services.agenda.unfinished_business import Move
from bot.services.checks.fields import DETAIL_FIELDS, FieldErrors
from bot.services.console.changing_motions import list_entered
from bot.services.decisions.form_data import Draft, OpenDecision
from bot.services.decisions.opening import check_opening, text_digest
from bot.services.meetings.motions import PutDecision
from bot.services.participants.meeting_facts import ItemQuery
from bot.services.restore import acceptance
from bot.views.votes import editing
from storage.facts import AgendaItem, Decision
from storage.proof.matching import list_json_text
from storage.proof.text_columns import SEARCHED
from tests.services.running.helpers.missed_quorums import all_of, due, where_missed
from tests.support.services.bodies.budgets import enters
from tests.support.services.meeting_world import LEAD, gathered, put
from tests.support.services.world import DEADLINE, PEOPLE
from tests.support.type_graph import field_names
from tests.support.views import handed_in

TEXT_FIELDS = ("title", "text", "reason", "confidential", *DETAIL_FIELDS)
"""Free text that has the same name on the form, in `Draft` and in `Decision`."""
SAMPLE = {name: f"Sample {name}" for name in (*TEXT_FIELDS, "project")}

OTHER_FIELDS = {
    OpenDecision: """
        withdraws withdrawal_reason hours
        files uploads papers_from dropped is_reason_preset copied_from kept_from
        act body decision_class channel amount date time which zone budget project money under agreed after proposal
        elsewhere title_there text_there matter same_matter can_ask confirmed rescinds replaces
    """,
    Draft: """
        decision_class channel amount_pence closes_at entered zone budget project opened_by holders matter rescinds
        replaced_pence cost_confirmed_by named_pence lacks_cost was_asked kept_from
    """,
    Decision: """
        agreed correction hold rescinds uploads
        withdrawn_at withdrawn_by withdrawn_reason
        team id ref body decision_class channel opened_by opened_at terms text_sha electorate_sha amount_pence attempt
        again_of closes_at closes_as_entered zone state closed_at processed_at outcome card_ts result_ts money_class
        committed_pence committed_at
        reminded_at corrected_as extended_at votes_from asked_at veto_until unopposed_at edition translated matter
        casting_until downtime_seconds
        replaced_pence reported_pence named_pence cost_confirmed_by lacks_cost was_asked had_slip is_removed
        has_changed_papers is_out_of_order stand_in stand_in_seat departures later_departures new_officers
        title_history chair_extended_by chair_extended_at kept_from
    """,
}


def missing_from(record):
    return [name for name in TEXT_FIELDS if getattr(record, name, None) != SAMPLE[name]]


@pytest.fixture
async def decision(world):
    """Open a decision with every text field filled in."""
    await enters(world)
    decision_id = await world.opened(**SAMPLE)
    return await world.look(lambda tx: tx.decision(decision_id))


@pytest.mark.parametrize("cls", OTHER_FIELDS, ids=lambda cls: cls.__name__)
def test_every_field_is_known_to_these_tests(cls):
    differences = field_names(cls) ^ {*TEXT_FIELDS, *OTHER_FIELDS[cls].split()}
    assert not differences, f"Add {differences} to DecisionDetails if people type it, or else to OTHER_FIELDS"


def test_the_handler_reads_every_field_from_the_submitted_form():
    entered = defaultdict(str, SAMPLE)
    submission = SimpleNamespace(act=None, view={}, all_entered=entered, entered=entered.__getitem__)
    assert missing_from(opening_handlers._parse_form(submission)) == []


async def test_every_field_is_stored_and_reaches_the_card(world, decision):
    assert missing_from(decision) == []
    assert missing_from((await world.brief(decision.id, PEOPLE["gp"])).decision) == []


async def test_every_field_is_part_of_the_frozen_text(decision):
    unhashed = {name for name in TEXT_FIELDS if text_digest(replace(decision, **{name: "x"})) == text_digest(decision)}
    assert unhashed == {"confidential", "consulted"}


def test_details_are_hashed_as_in_earlier_releases():
    stored = handed_in.decision(plan_line="4.2", consulted="The GP", papers="Rota")
    assert text_digest(stored) == "77c611e49247fda1f1bb0be078f70609236fc784f6a6580c1ade901b9704b34e"


@pytest.mark.parametrize("name", DETAIL_FIELDS)
async def test_every_detail_has_a_limit(world, name):
    form = {"body": world.body, "title": "Clinic", "text": "Run it.", "decision_class": "ordinary", "can_ask": True}
    refusal = await world.ask(check_opening, OpenDecision, LEAD, **form, **{name: "word " * 1000})
    assert isinstance(refusal, FieldErrors)
    assert refusal.errors[name].code.endswith("too-long")


@pytest.mark.parametrize("name", DETAIL_FIELDS)
def test_every_detail_can_be_erased_from_a_decision_and_from_a_stored_form(name):
    assert name in SEARCHED["decisions"]
    assert list_json_text(json.dumps({name: "anne", "state": "open"})) == ["anne"]


async def test_a_vote_that_is_started_again_after_a_restore_has_every_field(world, decision):
    assert missing_from(await world.look(lambda tx: acceptance._copy_form(tx, tx.act, decision))) == []


async def test_a_second_vote_after_a_missed_quorum_has_every_field(world):
    await where_missed(world, "again", days=7)
    await due(world, await world.opened(**SAMPLE))
    first, second = await all_of(world)
    assert missing_from(second) == []
    differing = {
        name for name in field_names(Draft) & field_names(Decision) if getattr(first, name) != getattr(second, name)
    }
    assert differing == {"closes_at"}
    assert (await world.brief(second.id, PEOPLE["gp"])).funding.project == SAMPLE["project"]


async def test_the_form_for_a_correction_has_every_field(world, decision):
    opening = SimpleNamespace(earliest_of={}, earliest=DEADLINE, zone=decision.zone)
    entered = editing.to_correct(await world.brief(decision.id, PEOPLE["lead"]), opening)
    assert {name: entered.get(name) for name in SAMPLE} == SAMPLE


async def test_the_form_for_reopening_has_every_field_but_those_about_the_first_attempt(world, decision):
    entered = editing.to_open_again(await world.brief(decision.id, PEOPLE["lead"]))
    assert {name for name in TEXT_FIELDS if entered.get(name) != SAMPLE[name]} == {"reason", "consulted"}


def test_a_motion_has_every_field_but_urgency_and_what_its_agenda_item_decides():
    assert set(TEXT_FIELDS) - field_names(PutDecision) == {"reason", "confidential"}


async def test_a_motion_that_is_entered_again_has_every_field(world):
    answers = {name: SAMPLE[name] for name in field_names(PutDecision).intersection(TEXT_FIELDS)}
    motion = await put(world, await gathered(world), consensus="agreed", can_ask=True, **answers)
    (entered,) = await world.ask(list_entered, ItemQuery, LEAD, about=motion.decision)
    assert {name: getattr(entered.form, name) for name in answers} == answers


def test_a_deferred_agenda_item_keeps_every_field_that_its_proposer_wrote(monkeypatch):
    passed = {}
    monkeypatch.setattr(automatic_items, "enter_item", lambda *_, **values: passed.update(values))
    item = AgendaItem(**{name: name for name in field_names(AgendaItem)})
    automatic_items._add_item(SimpleNamespace(now=lambda: None), None, Move(source=item))
    not_copied = """
        team id body meeting place kind proposed_by proposed_at late state note settled_at notified_at
        left_off_by translated standing renamed_at proposed_title progress motion_text motion_cost papers_withdrawn
        first_settled_at deferred_until label on_summons heading motion_covers inherits_confidentiality
        has_current_numbering can_be_unnumbered letter authority_seat authority_person authority_recorded_by task
        kept_from line_titles takes_decisions
    """
    assert {name for name in field_names(AgendaItem) if passed.get(name) != name} == set(not_copied.split())
