"""Calls of the first release into services, storage and delivery. These tests also pass on that release."""

from dataclasses import fields, replace
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from unittest.mock import ANY, AsyncMock, MagicMock, call

import pytest
from slack_sdk.errors import SlackApiError

from tests.released.old import old
from tests.support.services.alternates.acting_here import acts
from tests.support.services.bodies.founding import ready
from tests.support.services.duties.confirming import FILL as PCPG_FILL
from tests.support.services.meeting_world import HELD, LEAD, begun, called, gathered, here, matters, put
from tests.support.services.settled import settled
from tests.support.services.world import (
    ATTENDING,
    COLLEAGUE,
    DEADLINE,
    PEOPLE,
    SECRETARY,
    SIGNATORY,
    START,
    STRANGER,
    TEAM,
    Query,
    terms_data,
)

GP = PEOPLE["gp"]
BODY_NAME = "Cwm Taf North Cluster"
INTEREST = {"kind": "personal", "nature": "I know them"}


@pytest.fixture
async def world(tmp_path):
    async with settled("sqlite", tmp_path) as made:
        made.can_ask = False
        yield made


async def act(world, location, command, person, /, **given):
    module = location.partition(":")[0]
    return await world.do(old(f"services.{location}"), old(f"services.{module}:{command}"), person, **given)


async def read(world, location, *args):
    return await world.look(lambda tx: old(f"services.{location}")(tx, *args))


async def write(world, function):
    """Run a function in a writing transaction, and return its result."""
    results = []
    await world.do(lambda tx, _: results.append(function(tx)), Query, SECRETARY, request="")
    return results[0]


def load_facts(tx, decision):
    return old("services.loading:load_facts")(tx, tx.decision(decision))


def load_meeting(tx, meeting):
    return old("services.sittings:house_of")(tx, meeting, lock=False)


def load_ground(tx, world):
    return old("services.owed_ground:ground_of")(tx, tx.body(world.body), world.now, world.now + timedelta(days=31))


def summarise(waits):
    return [(wait.act, wait.ref, wait.title, wait.id) for wait in waits]


async def declare(world, decision, person=GP):
    return (
        await act(world, "conflicts:declare_conflict", "DeclareConflict", person, decision=decision, **INTEREST)
    ).conflict


async def name_alternate(world):
    given = {"body": world.body, "person": COLLEAGUE, "scope": "standing"}
    return (await act(world, "mandates:name_alternate", "NameAlternate", GP, **given)).mandate


async def test_votes_and_rulings_wait(world):
    decision = await world.opened()
    conflict = await declare(world, decision)
    vote, ruling, first = await read(world, "waits:waits_of", LEAD, world.now)
    about = (await world.brief(decision)).ref, "Wound clinic at the hub"
    assert summarise([vote, ruling]) == [("vote", *about, ""), ("rule-on-conflict", *about, conflict)]
    assert (vote.decision, vote.closes_at, vote.amount_pence, vote.to_rule) == (decision, DEADLINE, 1_250_000, None)
    assert (vote.text, vote.body.id) == ("That we fund a wound clinic at the hub for a year.", world.body)
    assert ruling.to_rule.conflict.id == conflict
    assert summarise([first]) == [("declare-first", "cluster", BODY_NAME, world.body)]
    assert await read(world, "waits:first_waits", LEAD) == (first,)
    assert await read(world, "waits:waits_of", STRANGER, world.now) == ()


async def test_a_signature_waits_without_a_deadline(world):
    decision = await world.opened()
    await world.votes(decision, PEOPLE)
    await world.close(decision)
    (wait,) = await read(world, "waits:waits_of", SIGNATORY, world.now)
    assert (wait.act, wait.decision, wait.id, wait.closes_at) == ("sign", decision, "", None)


async def test_a_request_to_act_waits_and_is_described_for_the_log(world):
    mandate = await name_alternate(world)
    waits = await read(world, "acting:mandate_waits", COLLEAGUE)
    assert summarise(waits) == [
        ("answer-mandate", "cluster", f"{BODY_NAME}, General Practice Collaborative Lead", mandate)
    ]
    stored = await world.look(lambda tx: tx.mandate(mandate))
    stored = replace(stored, instruction=old("rules.record:Choice").FOR, begins_at=None, ends_at=DEADLINE)
    assert old("services.mandate_posting:on_record")(stored) == {
        "mandate": mandate, "kind": "alternate", "seat": "gp", "person": COLLEAGUE, "holder": stored.holder,
        "instruction": "for", "authority": stored.authority, "place": stored.rank, "meeting": stored.meeting,
        "begins_at": None, "ends_at": "2026-12-01T17:00:00+00:00",
    }  # fmt: skip


async def test_a_meeting_its_rulings_minutes_and_actions_wait(world):
    meeting = await called(world)
    (agenda,) = await read(world, "meeting_waits:meeting_waits", PEOPLE["development-manager"], world.now)
    assert (summarise([agenda]), agenda.closes_at) == ([("meeting-agenda", BODY_NAME, "additional", meeting)], HELD)
    item = (await matters(world, meeting))[0].id
    conflict = (await act(world, "item_conflicts:declare_on_item", "DeclareOnItem", GP, item=item, **INTEREST)).conflict
    waits = await read(world, "item_conflicts:item_waits", LEAD)
    assert summarise(waits) == [("rule-on-item", BODY_NAME, "Winter pressures", conflict)]
    await close_with_actions(world, meeting)
    (minutes,) = await read(world, "meeting_waits:meeting_waits", SECRETARY, world.now)
    assert (minutes.act, minutes.held_at, minutes.closes_at) == ("meeting-minutes", HELD, None)
    actions = await read(world, "meeting_waits:meeting_waits", GP, world.now)
    assert {(wait.act, wait.title) for wait in actions} == {("action", "Book"), ("action", "Phone")}
    assert [action.words for action in await world.look(lambda tx: tx.actions_due(world.body))] == ["Book"]


async def close_with_actions(world, meeting):
    world.now = (await world.look(lambda tx: tx.meeting(meeting))).held_at
    await act(world, "beginning:begin", "Begin", LEAD, meeting=meeting)
    for words, due in (("Book", "2026-12-20"), ("Phone", "")):
        await act(world, "actions:add_action", "AddAction", LEAD, meeting=meeting, words=words, owner=GP, due=due)
    await act(world, "running_meetings:close_meeting", "CloseMeeting", LEAD, meeting=meeting, confirmed=True)


async def test_yearly_confirmations_wait(world):
    adopted = await world.adopt(
        key="pcpg", name="Planning", channel="C0PCPG", terms=terms_data("pcpg"), fill=PCPG_FILL, attendees={},
        seats={"director-of-public-health": LEAD, "cluster-lead": GP}, officers={"secretariat": (SECRETARY,)}, meetings=(),
    )  # fmt: skip
    assert await read(world, "confirming:yearly_waits", GP) == ()
    world.now = datetime(2027, 10, 27, 8, 0, tzinfo=UTC)
    await act(world, "asking_yearly:ask_yearly", "AskYearly", "", body=adopted.body)
    assert sorted(summarise(await read(world, "confirming:yearly_waits", GP))) == [
        ("confirm-declarations", "pcpg", "Planning", adopted.body),
        ("confirm-membership", "pcpg", "Planning", adopted.body),
    ]


async def test_a_draft_waits_and_is_linted(world, monkeypatch):
    draft = await ready(world)
    stored = await world.look(lambda tx: tx.draft(draft))
    waits = await read(world, "waits:founding_waits", SECRETARY)
    assert summarise(waits) == [("go-on-setting-up", stored.key, stored.name, draft)]
    remarks_in_time = old("handlers.steps:remarks_in_time")
    monkeypatch.setattr("asyncio.wait_for", lambda awaitable, _seconds: awaitable)
    assert await remarks_in_time(stored) == old("services.founding_briefs:remarks_on")(stored) != ()
    monkeypatch.setattr("asyncio.wait_for", time_out)
    assert await remarks_in_time(stored) is None


async def time_out(awaitable, _seconds):
    awaitable.close()
    raise TimeoutError


async def test_a_place_or_an_accepted_mandate_lets_a_person_see_every_decision(world):
    mandate = await name_alternate(world)
    people = (GP, SECRETARY, ATTENDING["finance"], COLLEAGUE)
    assert [await read(world, "belonging:sees_all", world.body, person) for person in people] == [True] * 3 + [False]
    await act(world, "mandate_answers:answer_mandate", "AnswerMandate", COLLEAGUE, mandate=mandate, accept=True)
    assert await read(world, "belonging:sees_all", world.body, COLLEAGUE)


@pytest.mark.parametrize(
    ("location", "name"),
    [
        ("owed_votes:on_open", "vote"),
        ("owed_outcomes:on_closed", "signature"),
        ("owed_offers:on_offers", "answer-mandate"),
        ("owed_people:about_people", "action"),
        ("owed_meetings:by_meetings", "minutes"),
        ("owed_calendar:by_calendar", "spending-plan"),
        ("owed_calendar:dated", "spending-plan"),
    ],
)
async def test_duties_are_listed_from_a_ground_given_by_name(world, location, name):
    carried = await world.opened()
    await world.votes(carried, PEOPLE)
    await world.close(carried)
    await close_with_actions(world, await called(world, date="2026-12-14"))
    await world.opened(date="2026-12-21")
    await name_alternate(world)

    def list_names(tx):
        ground = replace(load_ground(tx, world), until=world.now + timedelta(days=400))
        return {duty.name for duty in old(f"services.{location}")(ground=ground)}

    assert name in await world.look(list_names)


async def test_duties_around_a_meeting_are_listed_from_a_ground_given_by_name(world):
    meeting = await called(world)
    for seat in ("gp", "lead"):
        await here(world, meeting, seat, old("storage.facts:PresenceState").APOLOGIES)
    due = SimpleNamespace(name="cover", on=date(2026, 12, 2), clause="5", owner="chair")

    async def ask(name, **given):
        function = old(f"services.owed_around:{name}")

        def run(tx):
            result = function(ground=load_ground(tx, world), meeting=tx.meeting(meeting), **given)
            return result if name.endswith("cover") else list(result)

        return await world.look(run)

    assert set((await ask("apologies_cover", due=due)).owners) == {LEAD, GP}
    assert (await ask("chair_cover", due=due)).owners == (LEAD,)
    assert [duty.name for duty in await ask("before", dues=())] == ["agenda"]
    await close_with_actions(world, meeting)
    await act(world, "minuting:send_minutes", "SendMinutes", SECRETARY, meeting=meeting)
    following = await world.look(lambda tx: tx.meetings(world.body)[-1])
    assert "minutes-approval" in [duty.name for duty in await ask("after", following=following)]


def make_duty(location="owed_duty:Owed", **changes):
    given = {"key": "k", "name": "vote", "body": "B0", "subject": "", "title": "", "clause": "", "owners": ()}
    given |= {"due": DEADLINE, "on": DEADLINE.date(), "act": "vote", "ladder": old("rules.ladder:Ladder")()}
    return old(f"services.{location}")(**given | changes)


@pytest.mark.parametrize("location", ["owed:Owed", "owed_duty:Owed"])
def test_a_duty_keeps_who_declared(location):
    duty = replace(make_duty(location, declared_by="Huw", seat="Dental"), title="Clinic")
    assert (duty.declared_by, duty.seat, duty.title) == ("Huw", "Dental", "Clinic")
    assert (make_duty(location).declared_by, make_duty(location).seat) == ("", "")


async def test_a_ground_adds_who_declared_to_a_duty(world):
    decision = await world.opened()
    await declare(world, decision)

    def add(tx):
        ground = load_ground(tx, world)
        return ground.to_rule(make_duty(), tx.conflicts(decision)[0], ground.terms)

    duty = await world.look(add)
    assert (duty.declared_by, duty.seat) == (f"Person {GP}", "General Practice Collaborative Lead")


async def test_digest_lines_are_stored_listed_and_changed(world):
    day, kind = START.date(), old("rules.ladder:RungKind").CHAIR
    line = old("services.owed_duty:line_of")(make_duty(body=world.body), team=TEAM, person=GP, day=day, kind=kind)
    await write(world, lambda tx: tx.add_told(line))
    assert await world.look(lambda tx: tx.told_in(world.body, day + timedelta(days=1))) == ()
    (stored,) = await world.look(lambda tx: tx.told_in(world.body, day))
    assert (stored.duty, stored.person, stored.due, stored.kind) == ("k", GP, DEADLINE, kind)
    shown = type(stored.shown).SETTLED
    await write(world, lambda tx: tx.show_line(stored.number, shown))
    assert await world.look(lambda tx: tx.told_in(world.body, day)) == (replace(stored, shown=shown),)


@pytest.mark.parametrize(("hours_left", "is_delayed"), [(1, False), (24, True)])
async def test_reminders_wait_for_the_morning_only_if_it_comes_in_time(world, hours_left, is_delayed):
    decision = await world.opened()
    await world.votes(decision, list(PEOPLE)[:-1])
    await declare(world, decision)
    world.now = START.replace(hour=23)

    def remind(tx):
        facts, spy = load_facts(tx, decision), MagicMock(wraps=tx)
        latest = world.now + timedelta(hours=hours_left)
        count = old("services.voters:owe_reminders")(spy, facts, tx.terms(facts.decision.terms), "slot", latest)
        return count, [(c.args[0], c.kwargs["to"], c.kwargs["not_before"] > world.now) for c in spy.post.call_args_list]

    posted = [("reminder", PEOPLE["development-manager"], is_delayed), ("conflict-ruling", LEAD, is_delayed)]
    assert await write(world, remind) == (2, posted)


async def test_apologies_can_be_taken_back_only_if_sent_and_before_the_meeting(world):
    meeting = await called(world)
    await here(world, meeting, "gp", old("storage.facts:PresenceState").APOLOGIES)
    check = old("services.apologies:nothing_to_take_back")
    assert await world.look(lambda tx: check(tx, load_meeting(tx, meeting), GP)) is None
    finding = await world.look(lambda tx: check(tx, load_meeting(tx, meeting), LEAD))
    assert "You have sent no apologies" in old("text:words")().reason(finding, None)
    world.now = HELD
    await act(world, "beginning:begin", "Begin", LEAD, meeting=meeting)
    assert (await world.look(lambda tx: check(tx, load_meeting(tx, meeting), GP))).code == "meeting-begun"


async def test_a_meeting_is_read_and_its_notes_are_amended(world):
    meeting = await begun(world)
    around = await world.look(lambda tx: old("services.around_briefs:around")(tx, load_meeting(tx, meeting), GP))
    assert around.mine == ("gp",)
    first, second = (item.id for item in await matters(world, meeting))
    notes, amended = {first: "Agreed", second: ""}, old("services.minutes_notes:amended")
    assert await write(world, lambda tx: amended(tx, load_meeting(tx, meeting), notes)) == 1
    assert [item.note for item in await matters(world, meeting)] == ["Agreed", ""]
    too_long = {first: "x" * 20_001, second: "x" * 20_000}
    assert list(old("services.minutes_notes:wrong_notes")(too_long)) == [f"note.{first}"]


async def test_alternates_are_listed_as_their_members_confirm_them(world):
    meeting = await gathered(world)
    await acts(world, meeting, "medicines", by=SECRETARY)
    decision = (await put(world, meeting)).decision
    await declare(world, decision)
    facts = await world.look(lambda tx: load_facts(tx, decision))
    assert old("services.unruled:barred_by_missing")(facts, {}) == {"gp"}
    acting = old("services.unruled:acting_in_order")(facts, frozenset({"medicines", "ahp"}))
    assert [(a.seat, a.unconfirmed) for a in acting] == [("medicines", False), ("ahp", False)]
    as_sent, not_sent = old("services.unconfirmed:as_sent"), old("services.unconfirmed:not_sent")
    assert [(a.seat, a.unconfirmed) for a in as_sent(facts, acting)] == [("medicines", True), ("ahp", False)]
    assert as_sent(facts, acting, until=START) == acting
    assert not_sent(facts) == set()
    denied = replace(facts, sendings=(replace(facts.sendings[0], sent=False),))
    assert (as_sent(denied, acting), not_sent(denied)) == (acting[1:], {("medicines", COLLEAGUE)})

    as_announced, doubled = old("services.as_announced:as_announced"), replace(facts, doubled=frozenset({"medicines"}))
    assert as_announced(doubled, lambda _: True).seconds == {"medicines"}
    assert as_announced(doubled, lambda _: False) == doubled
    crowded = replace(facts, conflicts=facts.conflicts * 6)
    assert as_announced(crowded, lambda candidate: candidate.weighed == "few").weighed == "few"


def test_records_are_built_from_their_old_fields():
    required = dict.fromkeys(("decision", "signature", "ratification"))
    required |= dict.fromkeys(("electorate", "ballots", "conflicts", "nominations", "proxies"), ())
    nobody = old("services.recusals:NOBODY")
    facts = old("services.loading:DecisionFacts")(**required, seconds={"a"}, unsure={"b"}, came=("c",), ruled=nobody)
    assert (facts.seconds, facts.unsure, facts.came, facts.ruled) == ({"a"}, {"b"}, ("c",), nobody)

    flags = dict.fromkeys(("ratify", "places", "yearly", "duties", "told", "guests"), False)
    given = {"body": "B0", "size": 1, "at": START, "since": None, "early": (), "remind": ("D0",), "next": DEADLINE}
    look = old("services.looking:Look")(**given, **flags)
    assert {f.name for f in fields(look) if getattr(look, f.name)} == {"body", "size", "at", "remind", "next"}

    wrong = {"roster.3": old("rules.findings:Finding")(code="unknown")}
    roster = old("services.rosters:Roster")(seats={"gp": GP}, wrong=wrong)
    assert (roster.seats, roster.wrong) == ({"gp": GP}, wrong)


def test_simulator_records_are_built_by_position():
    entry = old("rehearsal.ledger:Entry")(1, 0.0, "chat.update", "bot", "c", True, *[None] * 7, (), False, 2.5)
    assert (entry.answered, entry.shift) == (False, 2.5)
    message = old("rehearsal.state:Message")("C0", "1.0", "U0", "Hello", [], "B0", "A0")
    assert (message.text, message.bot_id, message.app_id) == ("Hello", "B0", "A0")


@pytest.mark.parametrize(
    ("code", "status", "is_faint"),
    [("request_timeout", 200, True), ("", 200, True), ("not_in_channel", 500, True), ("not_in_channel", 200, False)],
)
def test_some_errors_leave_it_open_what_slack_did(code, status, is_faint):
    error = SlackApiError("", SimpleNamespace(data={"error": code}, status_code=status))
    assert old("slack_answers:is_faint")(error) is is_faint


async def test_retries_use_the_given_hold_and_postpone_an_uncertain_reminder():
    store, hold, clock = AsyncMock(), old("unsent:Hold")(), old("clock:Clock")()
    unsent = old("unsent:Unsent")(store, clock, hold)
    assert unsent.hold is hold is old("unsent:Unsent")(store, clock, hold=hold).hold
    parcel = old("storage.facts:Parcel")(team=TEAM, id="P0", key="k", kind="reminder", body="B0", to=GP, reminder=True)
    await unsent.uncertain(parcel, "TimeoutError", 1.0)
    assert [(name, args[0], args[2]) for name, args, _ in store.mock_calls] == [
        ("postpone", parcel, "uncertain: TimeoutError")
    ]


async def test_delivery_takes_its_count_by_name():
    assert old("delivery:Delivery")(MagicMock(), MagicMock(), old("clock:Clock")(), carried=3).carried == 3


def test_a_deferred_statement_runs_before_the_next():
    connection = MagicMock()
    wire = old("storage.late:Wire")(connection)
    wire.later("UPDATE a", (1,))
    assert not connection.execute.called
    wire.execute("SELECT b")
    assert connection.execute.call_args_list == [call("UPDATE a", (1,)), call("SELECT b", None)]


def typed_by(world, person):
    """A handler context over the world's store, and a command typed by this person."""
    desk = old("handlers.desk:Desk")(world.store, AsyncMock())
    act = old("handlers.taps:Act")(team=TEAM, person=person, request="", via="command")
    return desk, old("handlers.taps:Tap")(act=act, name="verb", channel="C0CLUSTER")


async def test_opens_next_needs_no_button(world):
    verb = old("handlers.meeting_answers:opens_next")(lambda brief, _words: {"about": brief.meeting.id})
    desk, command = typed_by(world, LEAD)
    meeting = await begun(world)
    assert await verb(desk, command) is None
    desk.client.views_open.assert_awaited_once_with(trigger_id="", view={"about": meeting, "external_id": ANY})


async def test_asking_can_mean_a_decision_that_has_ended(world):
    await world.opened(title="Roof repairs")
    asking, (desk, command) = old("handlers.naming:asking"), typed_by(world, LEAD)
    assert "vote.for" in str(await asking("card")(desk, command))
    assert "vote.for" not in str(await asking("card", ended=True)(desk, command))


def test_a_lint_remark_is_printed_whole_by_default():
    remark = old("linting:Told")(
        remark=SimpleNamespace(grade="error"), file="a.yaml", line=3, what="WHAT", why="WHY", mend="FIX"
    )
    assert [word in remark.as_lines(old("text:words")()) for word in ("WHAT", "WHY", "FIX")] == [True] * 3
