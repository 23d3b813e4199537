"""What members see in Slack after a restore, on SQLite and with pg_dump and pg_restore."""

import asyncio
import sqlite3
from contextlib import AsyncExitStack, closing
from datetime import timedelta

import pytest

from bot.app import Quorate
from bot.demo.app import list_demo_routes
from bot.handlers import VERBS
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import WithdrawDecision, open_decision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.participants.kept_out import KeptOutChange
from bot.services.votes.ballots import CastBallot, cast_ballot
from tests.support.clock import read_now
from tests.support.databases import new_database
from tests.support.operating.restoring import Database, act, erase_text, start_vote
from tests.support.services.world import FILL, terms_data
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, open_workspace, shown

pytestmark = pytest.mark.own_files

PAUSED = "This committee is paused."
LOST = "lost when Quorate was restored from a backup"


def damage(file):
    """Make the database fail its integrity check, with its tables still readable."""
    with closing(sqlite3.connect(file)) as connection:
        connection.executescript(
            "CREATE TABLE broken (a); INSERT INTO broken VALUES (NULL); PRAGMA writable_schema = ON;"
            "UPDATE sqlite_master SET sql = 'CREATE TABLE broken (a NOT NULL)' WHERE name = 'broken'"
        )


class Story:
    def __init__(self, workspace, database, stack):
        self.workspace, self.slack, self.database, self._stack = workspace, workspace.slack, database, stack

    @property
    def store(self):
        return self.workspace.demo.bot.store

    async def settle(self):
        for _ in range(600):
            if not (await self.store.backlog(await self.store.now()))[0]:
                return
            await asyncio.sleep(0.05)
        pytest.fail("messages are still waiting")

    async def restore(self, *, is_lost=False, is_damaged=False):
        demo = self.workspace.demo
        await self.settle()
        await demo.bot.stop()
        if is_damaged:
            damage(self.database.file)
        await self.database.restore(is_lost=is_lost)
        demo.database = self.database.url
        demo.bot = Quorate(demo._build_settings(self._stack), clock=demo.clock, demo_routes=list_demo_routes)
        await demo.bot.start()
        self._stack.push_async_callback(demo.bot.stop)
        self.slack.events_url = demo.bot.url + "/slack/events"
        await self.settle()

    async def start_vote(self, title, **more):
        (team,) = {body.team for body in await self.store.bodies()}
        opened = await start_vote(self.store, title, team, **more)
        await self.settle()
        return opened.ref, self.workspace.cards()[-1]["ts"]

    async def accept(self):
        await self.workspace.answer("U0LEAD", "is paused", "record.accept")
        await self.settle()

    async def answer_form(self, who="U0LEAD", **answers):
        await self.workspace.fill_in(who, checked=["yes"], **answers)
        await self.settle()

    async def restart(self, title):
        """Tap Start again, and return the new card."""
        await self.workspace.answer("U0LEAD", f"Start this vote again? {title}", "restore.restart")
        await self.settle()
        return self.workspace.cards()[-1]["ts"]

    async def run(self, service, command, who, **fields):
        (team,) = {body.team for body in await self.store.bodies()}
        result = await self.store.run(service, command(act=act(who, team), **fields))
        assert not isinstance(result, Refusal | FieldErrors), result
        await self.settle()
        return result

    async def find_body(self):
        return next(body for body in await self.store.bodies() if body.key == "cluster")

    def find(self, ref):
        return self.database.rows("decisions", "id", ref=ref)[0]["id"]

    async def bar(self, decision, member):
        facts = {"decision": decision, "kind": "financial", "nature": "My practice has bid."}
        declared = await self.run(declare_conflict, DeclareConflict, member, **facts)
        if declared.ruling is None:
            await self.run(
                rule_on_conflict, RuleOnConflict, declared.asked, conflict=declared.conflict, ruling=Ruling.WITHDRAW
            )

    async def ask(self, who, command, channel=CHANNEL):
        """Return everything that a command shows: its reply, and any window."""
        seen = {message["ts"] for message in self.slack.messages(channel, who)}
        await self.slack.command(who, channel, f"/quorate {command}")
        replies = [message for message in self.slack.messages(channel, who) if message["ts"] not in seen]
        window = str(self.slack.view(who) or "")
        if window:
            await self.slack.dismiss(who)
        return "\n".join([*map(shown, replies), window])

    def read(self, ts):
        return next(shown(message) for message in self.slack.messages(CHANNEL, "U0LEAD") if message["ts"] == ts)

    def read_channel(self):
        return "\n".join(map(shown, self.slack.messages(CHANNEL, "U0LEAD")))


@pytest.fixture(params=["sqlite", "postgresql"])
async def story(request, tmp_path):
    database = Database(new_database(request.param, tmp_path), tmp_path)
    async with open_workspace(database.url, begins=read_now()) as workspace, AsyncExitStack() as stack:
        story = Story(workspace, database, stack)
        await story.settle()
        yield story


def number(ref):
    return int(ref.rpartition("-")[2])


async def test_lost_votes_cards_and_results_are_corrected_and_erased_words_stay_erased(story):
    workspace, slack = story.workspace, story.slack
    first = workspace.card()["ts"]
    _, surgery = await story.start_vote("Roof repairs at Pant Glas")
    await story.database.back_up()
    await workspace.tap("U0DENTAL", "vote.for")
    await workspace.card_says("6 of 12 have voted")
    await erase_text(story.store, "Pant Glas", (await story.store.bodies())[0].team)
    van, van_card = await story.start_vote("Buy a van")
    await slack.press("U0DENTAL", CHANNEL, van_card, "vote.for")
    secret, _ = await story.start_vote("Settle the Jones claim", confidential="Legal advice")

    await story.restore()

    assert "5 of 12 have voted" in story.read(first)
    assert LOST in story.read(van_card)
    notice = shown(await workspace.said("was restored from a backup. Changes"))
    assert f"{van} and its votes are not on record" in notice
    assert f"{secret} and its votes are not on record" in notice
    assert "Jones" not in story.read_channel()
    await workspace.told("U0DENTAL", "Vote again if a vote is started again")
    received = [shown(message) for message in list_dms(slack, "U0DENTAL")]
    assert sum("This vote is not on record" in text for text in received) == 2
    assert not [text for text in received if "Vote recorded" in text]
    assert not [message for message in list_dms(slack, "U0GP") if "Vote again if" in shown(message)]

    await story.accept()
    assert "withdrawn" in story.read(surgery).lower()
    surgery = await story.restart("Roof repairs")
    await slack.press("U0DENTAL", CHANNEL, surgery, "vote.for")
    await workspace.until(lambda: "1 of 12" in story.read(surgery), "the vote")
    assert "Pant Glas" not in story.read_channel()
    assert number((await story.start_vote("Winter leaflets"))[0]) == number(secret) + 2


async def test_a_newer_backup_withdraws_the_old_notices_and_brings_no_erased_words_back(story, tmp_path):
    database = story.database
    await database.back_up()
    older, newer = database.backup, tmp_path / "newer.backup"
    roof, card = await story.start_vote("Roof repairs at Pant Glas")
    await story.slack.press("U0DENTAL", CHANNEL, card, "vote.for")
    await story.settle()
    database.backup = newer
    await database.back_up()
    await erase_text(story.store, "Pant Glas", (await story.store.bodies())[0].team)
    database.backup = older
    await story.restore()
    assert f"{roof} and its votes are not on record" in story.read_channel()

    database.backup = newer
    await story.restore()

    assert "Roof repairs at [Erased" in story.read(card)
    assert "1 of 12" in story.read(card)
    for seen in (story.read_channel(), "\n".join(map(shown, list_dms(story.slack, "U0DENTAL")))):
        assert "Pant Glas" not in seen
        assert "This notice no longer applies" in seen
        assert f"{roof} and its votes are not on record" not in seen
    await story.accept()


async def test_a_result_that_was_lost_is_withdrawn_from_the_channel(story):
    workspace = story.workspace
    await story.database.back_up()
    await workspace.advance(timedelta(days=9))
    await story.settle()
    (result,) = story.database.rows("outbox", kind="result")

    await story.restore()

    assert "This result is not on record" in story.read(result["sent_ts"])
    await workspace.said(f"The result of {workspace.demo.opened} is not on record")
    assert not story.database.rows("outbox", kind="result"), "nothing closes during the hold"


async def test_without_the_old_database_members_are_warned_and_a_lost_card_says_so(story):
    workspace, slack = story.workspace, story.slack
    await story.database.back_up()
    await workspace.tap("U0DENTAL", "vote.for")
    van, van_card = await story.start_vote("Buy a van")

    await story.restore(is_lost=True)

    await workspace.said("Any vote or result announced here since then is not on record")
    await workspace.told("U0GP", "Anything that you did recently may not be on record")
    await workspace.told("U0SECRETARY", "Recent erasures")
    await story.accept()
    assert "2 Declarations of interest" in workspace.window("U0LEAD")
    await story.answer_form()
    await slack.press("U0GP", CHANNEL, van_card, "vote.for")
    await workspace.shown_privately("U0GP", LOST)
    await workspace.told("U0GP", "Proposal withdrawn. No votes count.")
    assert number((await story.start_vote("Winter leaflets"))[0]) > number(van)


async def test_the_channel_is_told_of_a_lost_signature(story):
    workspace, slack = story.workspace, story.slack
    for row in story.database.rows("electors"):
        if row["person"] and not story.database.rows("ballots", cast_by=row["person"]):
            await workspace.tap(row["person"], "vote.for")
    await workspace.advance(timedelta(days=9))
    await story.settle()
    await story.database.back_up()
    (request,) = story.database.rows("outbox", kind="signature-request")
    await slack.press("U0SIGNATORY", request["sent_channel"], request["sent_ts"], "signature.sign")
    await workspace.said("Signed by Alun Griffiths")

    await story.restore()

    lost = f"{workspace.demo.opened}, such as a correction or signature, is not on record. Do not act on it"
    await workspace.said(lost)
    await workspace.told("U0SIGNATORY", lost)
    assert "Signed by Alun Griffiths" not in story.read_channel()
    await story.accept()
    await workspace.answer("U0SECRETARY", "Do not spend", "restore.confirm")
    await workspace.told("U0LEAD", "no longer needs checking")


on_sqlite = pytest.mark.parametrize("story", ["sqlite"], indirect=True)


@on_sqlite
@pytest.mark.parametrize("old", ["whole", "damaged", "missing"])
async def test_a_member_who_was_barred_after_the_backup_carries_no_spending(story, old):
    workspace, slack = story.workspace, story.slack
    ref, _ = await story.start_vote("Buy a van")
    decision = story.find(ref)
    others = sorted({row["person"] for row in story.database.rows("electors", decision=decision)} - {"U0GP", None})
    votes = {"U0GP": Choice.FOR} | dict.fromkeys(others[:8], Choice.FOR) | dict.fromkeys(others[8:10], Choice.AGAINST)
    for person, choice in votes.items():
        await story.run(cast_ballot, CastBallot, person, decision=decision, choice=choice)
    await story.database.back_up()
    await story.bar(decision, "U0GP")

    await story.restore(is_lost=old == "missing", is_damaged=old == "damaged")
    await story.accept()
    if old == "missing":
        await story.answer_form(barred=[decision])
        assert "Must withdraw" in workspace.window("U0LEAD")
        await story.answer_form(**{f"bar.{decision}.withdraw": ["U0GP"]})
    elif old == "damaged":
        await story.answer_form()

    card = await story.restart("Buy a van")
    for person, choice in votes.items():
        await slack.press(person, CHANNEL, card, f"vote.{choice.value}")
    await workspace.advance(timedelta(days=23))
    await story.settle()
    first, second = sorted(story.database.rows("decisions", matter=decision), key=lambda row: row["opened_at"])
    assert (first["state"], second["outcome"].result, second["outcome"].votes_for) == ("withdrawn", "lost", 8)
    assert not story.database.rows("outbox", kind="signature-request")


@on_sqlite
async def test_no_request_shows_a_held_committees_business_and_another_committee_carries_on(story):
    workspace, slack = story.workspace, story.slack
    body = await story.find_body()
    seats = {"lead": "U0DENTAL", "gp": "U0GP"}
    other = {"key": "estates", "name": "Estates", "channel": "C0ESTATES", "terms": terms_data(), "fill": FILL}
    await story.run(adopt_body, AdoptBody, "", seats=seats, **other)
    ref, card = await story.start_vote("Tender for Pant Glas", confidential="Commercial")
    day = (read_now().date() + timedelta(days=20)).isoformat()
    plan = {"body": body.id, "kind": "ordinary", "date": day, "time": "10:00", "place": "Hub"}
    await story.run(call_meeting, CallMeeting, "U0LEAD", matters="Pant Glas lease", **plan)
    await story.database.back_up()
    await story.bar(story.find(ref), "U0GP")

    await story.restore()

    assert PAUSED in await story.ask("U0GP", "decisions")
    assert PAUSED in await story.ask("U0GP", f"explain {ref}", slack.dm_channel("U0GP"))
    for verb in VERBS:
        seen = await story.ask("U0GP", verb, slack.dm_channel("U0GP"))
        assert not [word for word in ("Pant Glas", ref, "incident") if word in seen], verb
    home = str(await slack.home("U0GP"))
    assert ("Estates" in home, "Pant Glas" in home, PAUSED in home) == (True, False, False)
    assert PAUSED in str(await slack.home("U0NURSING"))
    await slack.press("U0NURSING", CHANNEL, card, "decision.needed")
    await workspace.shown_privately("U0NURSING", PAUSED)
    assert "Tender for Pant Glas" in await story.ask("U0SECRETARY", "decisions")

    await story.accept()
    assert "Tender for Pant Glas" in await story.ask("U0NURSING", f"explain {ref}")
    assert "Tender for Pant Glas" not in await story.ask("U0GP", f"explain {ref}")


@on_sqlite
async def test_without_the_old_database_an_attendee_never_reads_an_item_that_was_moved_to_part_two(story):
    body = await story.find_body()
    day = (read_now().date() + timedelta(days=20)).isoformat()
    plan = {"body": body.id, "kind": "ordinary", "date": day, "time": "10:00", "place": "Hub"}
    await story.run(call_meeting, CallMeeting, "U0LEAD", matters="Dismissal of Jones", **plan)
    (item,) = (row["id"] for row in story.database.rows("agendaitems") if "Jones" in row["title"])
    assert "Jones" in await story.ask("U0FINANCE", "agenda")
    await story.database.back_up()
    await story.run(keep_confidential, KeepConfidential, "U0LEAD", item=item, reason="Staffing")

    await story.restore(is_lost=True)

    during = await story.ask("U0FINANCE", "agenda")
    assert (PAUSED in during, "Jones" in during) == (True, False)
    await story.accept()
    await story.answer_form(hidden=[item])
    await story.answer_form(reason="Staffing")
    after = await story.ask("U0FINANCE", "agenda")
    assert (PAUSED in after, "Jones" in after, "Jones" in story.read_channel()) == (False, False, False)


@on_sqlite
async def test_a_chairs_action_that_was_withdrawn_after_the_backup_stays_withdrawn(story):
    body = await story.find_body()
    form = {"title": "Boiler", "text": "That we mend it.", "decision_class": "financial", "amount": "3000"}
    form |= {"body": body.id, "channel": Channel.URGENT, "reason": "It has failed.", "can_ask": False}
    action = await story.run(open_decision, OpenDecision, "U0LEAD", **form)
    await story.run(sign, Sign, "U0SIGNATORY", decision=action.decision, signed=True)
    await story.database.back_up()
    await story.run(withdraw_decision, WithdrawDecision, "U0LEAD", decision=action.decision, reason="Under warranty")

    await story.restore()

    await story.workspace.told("U0SIGNATORY", f"{action.ref} is not in force. Do not act on it.")
    await story.accept()
    assert "withdrawn" in (await story.ask("U0GP", f"explain {action.ref}")).lower()
    assert "Final" not in await story.ask("U0GP", "decisions")


@on_sqlite
@pytest.mark.parametrize("is_lost", [False, True], ids=["compared", "asked"])
async def test_business_that_was_kept_from_the_secretary_after_the_backup_stays_so(story, is_lost):
    body = await story.find_body()
    day = (read_now().date() + timedelta(days=20)).isoformat()
    plan = {"body": body.id, "kind": "ordinary", "date": day, "time": "10:00", "place": "Hub"}
    await story.run(call_meeting, CallMeeting, "U0LEAD", matters="Pay of Jones", **plan)
    (item,) = (row["id"] for row in story.database.rows("agendaitems") if "Jones" in row["title"])
    await story.run(keep_confidential, KeepConfidential, "U0LEAD", item=item, reason="Staffing")
    assert "Jones" in await story.ask("U0SECRETARY", "agenda")
    await story.database.back_up()
    kept_out = KeptOutChange(added=("U0SECRETARY",))
    await story.run(keep_confidential, KeepConfidential, "U0LEAD", item=item, reason="Staffing", kept_out=kept_out)

    await story.restore(is_lost=is_lost)

    await story.accept()
    if is_lost:
        await story.answer_form(**{"kept.U0SECRETARY": [item]})
    after = await story.ask("U0SECRETARY", "agenda")
    assert (PAUSED in after, "Jones" in after, "Jones" in await story.ask("U0GP", "agenda")) == (False, False, True)
