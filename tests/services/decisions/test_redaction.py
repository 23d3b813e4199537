"""Confidentiality is an allow-list: outsiders see a field of a confidential matter only if it is listed as public."""

from dataclasses import dataclass, field, fields, make_dataclass, replace
from typing import NamedTuple

import pytest
from pydantic import create_model

from bot.rules.decision.quorum import Quorum
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.decision_for_reader import brief_of
from bot.services.briefs.editions import notice
from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief, told_to
from bot.services.briefs.meeting_details import Around, Hanging
from bot.services.checks.visibility import PUBLIC_CLASSES, PUBLIC_FIELDS, WITHHELD, Readers, empty_value, redact
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.chairing import Begin, begin
from bot.services.participants.meeting_roles import AbsentPartner
from bot.services.registers.registers import DecisionLine, decision_lines
from bot.services.registers.scope import Asked
from bot.services.results.referrals import InDispute
from bot.text import words
from bot.views.bodies.budgets import budgets
from bot.views.meetings.closing import money_lines
from bot.views.votes.explanation import explanation
from storage.facts import AgendaItem, Conflict, Decision, ItemConflict
from storage.facts.around_meetings import ViewShared
from storage.facts.base import Fact
from storage.facts.matters import Marked
from tests.services.running.helpers.rules_of_a_class import with_class
from tests.support.services.bodies.budgets import enters
from tests.support.services.meeting_world import HELD, add, called, look
from tests.support.services.world import ATTENDING, PEOPLE, SEATS, SIGNATORY, START
from tests.support.type_graph import field_names, nested_classes

SECRET, WHY = "Zebra", "It names staff."
MEMBER, OUTSIDER = PEOPLE["gp"], ATTENDING["finance"]
REDACTED_ROOTS = (DecisionBrief, DecisionLine, ItemBrief, Conflict, ItemConflict, Marked, ViewShared)


def reachable_classes():
    """Return, by name, every dataclass that can remain inside a redacted record."""
    classes, waiting = {}, list(REDACTED_ROOTS)
    while waiting:
        cls = waiting.pop()
        assert classes.setdefault(cls.__name__, cls) is cls, f"Two redacted classes are named {cls.__name__}"
        public = PUBLIC_FIELDS.get(cls.__name__, ())
        waiting += [nested for name, nested in nested_classes(cls) if name in public]
    return classes


def test_the_allow_list_names_exactly_the_classes_that_it_can_meet():
    assert set(reachable_classes()) == {*PUBLIC_FIELDS, *PUBLIC_CLASSES, "Finding"}


def test_every_listed_field_exists_and_every_other_field_can_be_emptied():
    for name, cls in reachable_classes().items():
        if name in PUBLIC_FIELDS:
            assert PUBLIC_FIELDS[name] - field_names(cls) == set(), f"{name} has no such fields"
            for hidden in fields(cls):
                if hidden.name not in PUBLIC_FIELDS[name]:
                    empty_value(hidden)


def paths_to_matters(cls, path=""):
    """Yield the path of each field that holds a decision, an agenda item, or a record that refers to one."""
    for name, nested in nested_classes(cls):
        if nested in (Decision, AgendaItem) or {"decision", "item"} & field_names(nested):
            yield f"{path}{name}"
        elif nested.__name__ not in PUBLIC_CLASSES:
            yield from paths_to_matters(nested, f"{path}{name}.")


def test_every_part_of_a_meeting_that_can_hold_a_confidential_matter_is_redacted():
    redacted = {"items", "sitting", "actions", "minuted.earlier", "minuted.stopped", "budgets.used"}
    redacted |= {"budgets.left_out", "reader_budgets.used", "reader_budgets.left_out"}
    redacted |= {"around.views", "around.partners_away.positions", "around.hanging", "around.marks"}
    without_text = {"around.invitations", "own_entries", "around.absent.mandates", "around.own_cover.mandates"}
    without_text |= {"own_proxy.mandate", "contractor_matches"}
    without_text |= {"around.absent.voter.proxy", "around.own_cover.voter.proxy"}  # These are free, so have no choice.
    never_confidential = {"budgets.unbudgeted", "reader_budgets.unbudgeted"}  # These are loaded for `EVERYONE`.
    # Only their own read models fill these in, and redact them. See `tests/services/corrections` and the write-ups.
    # A file of minutes is given whole or withheld. See `tests/services/minutes`.
    # A member's own proxy votes are redacted as they are read. See `tests/services/meetings/test_proxy_agenda_changes.py`.
    added_later = ("own_proxy_votes.", "correcting.", "entries_to_confirm", "motions_to_confirm", "file.")
    paths = {path for path in paths_to_matters(MeetingBrief) if not path.startswith(added_later)}
    assert paths == redacted | without_text | never_confidential, "Redact the new part in `told_to`"


@pytest.mark.parametrize("cls", [Decision, DecisionBrief, DecisionLine, AgendaItem, ItemBrief, PutBrief])
def test_a_new_field_is_hidden_without_being_listed_anywhere(cls):
    added = [("supplier", str), ("quote", int | None), ("bidders", tuple[str, ...], field(default=()))]
    if issubclass(cls, Fact):
        columns = {"supplier": str, "quote": int | None, "bidders": (tuple[str, ...], ())}
        extended = create_model(cls.__name__, __base__=cls, **columns)
    else:
        extended = make_dataclass(cls.__name__, added, bases=(cls,), frozen=True, kw_only=True)
    record = extended(**dict.fromkeys(field_names(cls)), supplier=SECRET, quote=77, bidders=(SECRET,))
    redacted = redact(record)
    assert (redacted.supplier, redacted.quote, redacted.bidders) == ("", None, ())


@pytest.mark.parametrize("confidential", [WHY, ""], ids=["confidential", "open"])
async def test_a_new_column_reaches_members_but_not_outsiders(world, confidential):
    decision_id = await world.opened(confidential=confidential)
    extended = create_model("Decision", __base__=Decision, supplier="str")

    def read(tx):
        stored, body = tx.decision(decision_id), tx.body(world.body)
        decision = extended(**{name: getattr(stored, name) for name in field_names(Decision)}, supplier=SECRET)
        public = Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), readers=Readers.PUBLIC)
        return [brief_of(tx, decision, reader, tx.now()) for reader in (MEMBER, OUTSIDER)], notice(tx, public, decision)

    (members, attendees), published = await world.look(read)
    assert members.decision.supplier == SECRET
    assert (SECRET in repr(attendees)) is not bool(confidential)
    assert published.decision.decision.supplier == ""


def test_a_class_that_is_not_listed_has_no_public_fields():
    @dataclass(frozen=True)
    class Tender:
        supplier: str

    assert redact({"best": (Tender(SECRET),)}) == {"best": (Tender(""),)}


def test_a_field_that_cannot_be_emptied_is_an_error_and_not_a_leak():
    @dataclass(frozen=True)
    class Tender:
        offer: Finding

    with pytest.raises(TypeError, match="'offer'"):
        redact(Tender(Finding(code=SECRET)))


def test_a_finding_does_not_quote_the_title():
    finding = Finding(code="not-in-notice", facts={"title": SECRET, "days": 7})
    assert redact(finding).facts == {"title": WITHHELD, "days": 7}


async def carry_confidential_decision(world):
    decision = await world.opened(title=f"{SECRET} pay", text=f"That {SECRET} is paid.", confidential=WHY)
    await world.votes(decision, SEATS[:10])
    await world.close(decision)
    return decision


async def test_the_reason_for_a_vote_against_is_hidden_from_an_attendee(world):
    await with_class(world, {}, ballots={"reasons": ["against"]})
    decision = await world.opened(confidential=WHY)
    await world.votes(decision, [seat for seat in SEATS if seat != "gp"])
    await world.vote(decision, "gp", Choice.AGAINST, reason=f"{SECRET} is paid enough.")
    await world.close(decision)
    assert SECRET in str(explanation(await world.brief(decision, MEMBER), words()))
    brief = await world.brief(decision, OUTSIDER)
    assert SECRET not in str(explanation(brief, words()))
    assert SECRET not in repr(brief)


@pytest.mark.parametrize(
    ("language", "note"), [("en", "leave out any confidential"), ("cy", "unrhyw wariant cyfrinachol")]
)
async def test_the_list_of_budgets_shows_neither_title_nor_cost_to_an_attendee(world, language, note):
    await enters(world)
    await carry_confidential_decision(world)
    pages = {
        reader: str(
            budgets(await world.ask(budgets_shown, BudgetsQuery, reader, body=world.body), words(language)).blocks
        )
        for reader in (MEMBER, OUTSIDER)
    }
    for revealing in (SECRET, "12,500", "7,500"):
        assert revealing in pages[MEMBER]
        assert revealing not in pages[OUTSIDER]
    assert note in pages[OUTSIDER]


async def test_a_meeting_does_not_reveal_the_cost_through_the_balance_of_a_budget(world):
    await enters(world)
    meeting = await called(world)
    await carry_confidential_decision(world)
    world.now = HELD
    await world.do(begin, Begin, PEOPLE["lead"], meeting=meeting)
    assert "7,500" in str(money_lines(await look(world, meeting, MEMBER), words()))
    brief = await look(world, meeting, OUTSIDER)
    assert "7,500" not in str(money_lines(brief, words()))
    assert SECRET not in repr(brief)


async def test_the_register_has_no_reason_for_a_refused_signature(world):
    decision = await carry_confidential_decision(world)
    await world.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason=f"{SECRET} is paid enough.")

    def read_register(tx, reader):
        body = tx.body(world.body)
        return decision_lines(tx, Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), reader=reader))

    (line,) = await world.look(lambda tx: read_register(tx, MEMBER))
    assert SECRET in line.signature.reason
    (line,) = await world.look(lambda tx: read_register(tx, OUTSIDER))
    assert line.withheld
    assert not line.signature.signed
    assert SECRET not in repr(line)


async def test_views_and_earlier_decisions_around_a_meeting_are_redacted(world):
    meeting = await called(world)
    hidden_item = (await add(world, meeting, title="Posts")).item
    open_item = (await add(world, meeting, title="Flu clinics")).item
    await world.do(keep_confidential, KeepConfidential, MEMBER, item=hidden_item, reason=WHY)
    decision_id = await world.opened(title=SECRET, confidential=WHY)
    decision = await world.look(lambda tx: tx.decision(decision_id))
    author = {"team": "T1", "id": "v", "meeting": meeting, "seat": "dental", "person": PEOPLE["dental"], "at": START}
    views = (ViewShared(**author, item=hidden_item, words=SECRET), ViewShared(**author, item=open_item, words="Yes."))
    around = Around(
        views=views,
        partners_away=(AbsentPartner(organisation="council", positions=views),),
        hanging=(Hanging(decision=decision, if_sent=None, if_not=None),),
    )
    brief = await look(world, meeting, MEMBER)
    dispute = InDispute(decision=decision, noticed=False, ended=None)
    brief = replace(brief, around=around, items=tuple(replace(item, in_dispute=dispute) for item in brief.items))

    assert (await world.look(lambda tx: told_to(tx, brief, MEMBER))).around == around
    redacted = await world.look(lambda tx: told_to(tx, brief, OUTSIDER))
    assert SECRET not in repr(redacted)
    assert [view.words for view in redacted.around.views] == ["", "Yes."]


def test_no_kind_of_collection_lets_a_field_through():
    @dataclass(frozen=True)
    class Supplier:
        name: str

    class Quote(NamedTuple):
        supplier: str

    quorum = Quorum(*range(len(Quorum._fields)))
    assert redact((quorum,)) == (quorum,)
    assert redact(frozenset({Supplier("Bryn Builders")})) == {Supplier("")}
    with pytest.raises(TypeError, match="make it a dataclass"):
        redact((Quote("Bryn Builders"),))
