"""Each kind of confidential text has its own word. None may last in Slack, or reach someone who may not read it."""

import asyncio
import io
import json
import re
from datetime import datetime
from types import SimpleNamespace

import pytest
from slack_sdk.web.async_client import AsyncWebClient

from bot.cli.publish import publish
from bot.delivery import outbox
from bot.handlers.core import guards
from bot.handlers.decisions import proposals
from bot.services.bodies.publishing import SetPublic, set_public
from bot.views.messages import render
from storage.facts import Act
from storage.migrations.versions.r0155_confidential_messages import REDRAW
from tests.clauses.room import Room
from tests.stories.deciding.talks import GENERAL, talks
from tests.support.handlers.look_ups import find_look_ups, press_in_message
from tests.support.simulated import list_dms
from tests.support.storage.raw import execute
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.stories.years import YEAR
from tests.support.waiting import TIMEOUT_SECONDS

BARRED = "PHARMACY"
SEATS = ("lead", "gp", "optometry", "nursing", "ahp", "medicines", "third-sector", "senior-manager", "mental-health")
VOTERS = tuple(seat.replace("-", "").upper() for seat in SEATS)
WHY = "It names members of staff."
LASTING = ("chat.postMessage", "chat.update", "files.")


def find_words(*things) -> set[str]:
    return set(re.findall(r"(?:zebra|okapi)\w*", json.dumps(things, default=str).lower()))


class Watched(Room):
    """Also remembers every lasting message, edit and file name that Slack was given."""

    calls: list

    async def settle(self) -> None:
        await self.leaves()
        await self.workspace.move(seconds=1, settle=True)

    def list_kept(self) -> list:
        people = [f"U0{who}" for who in (*VOTERS, BARRED, "SECRETARY", "SIGNATORY", "FINANCE", "DEVELOPMENTMANAGER")]
        messages = (self.slack.messages(CHANNEL, "U0LEAD"), *(list_dms(self.slack, user) for user in people))
        return [message for conversation in messages for message in conversation if not message["ephemeral"]]

    async def assert_nothing_lasts(self) -> None:
        await self.settle()
        assert [call for call in self.calls if find_words(call)] == []
        assert [message for message in self.list_kept() if find_words(message)] == []
        for letter in self.workspace.demo.mailbox.letters:
            texts = [part.get_content() for part in letter.walk() if part.get_content_maintype() == "text"]
            assert not find_words(letter["Subject"], texts, [part.get_filename() for part in letter.walk()])

    async def read_windows(self, who: str, only: str = "") -> set[str]:
        """Return the words on Home, and in each window that the person's messages and the channel's open."""
        user = f"U0{who}"
        found = set() if only else find_words(await self.slack.home(user))
        for place in self.places(who):
            messages = (message for message in self.slack.messages(place, user) if not message["ephemeral"])
            for look_up, message in {key: each for each in messages for key in find_look_ups(each)}.items():
                if look_up[0].startswith(only):
                    await press_in_message(self.slack, user, place, message, look_up)
                    found |= find_words(self.slack.view(user))
                    await self.leaves(who)
        return found

    async def read_site(self, folder) -> set[str]:
        store = self.workspace.demo.bot.store
        act = Act(team=self.slack.world.team_id, person="U0SECRETARY", via="test")
        body = await store.read(lambda tx, _: tx.body_by_key("cluster").id, SimpleNamespace(act=act))
        await store.run(set_public, SetPublic(act=act, body=body, public=True))
        log, database = io.StringIO(), self.workspace.demo.database
        status = await asyncio.to_thread(publish, "cluster", folder, database=database, out=log, err=log)
        assert status == 0, log.getvalue()
        pages = [path for path in folder.rglob("*") if path.is_file()]
        return find_words(pages, [path.read_text() for path in pages if path.suffix in (".html", ".csv", ".json")])


@pytest.fixture
async def room(tmp_path, monkeypatch):
    calls, call = [], AsyncWebClient.api_call

    async def remember(client, method, **options):
        if method.startswith(LASTING):
            calls.append(json.dumps(options, default=str))
        return await call(client, method, **options)

    monkeypatch.setattr(AsyncWebClient, "api_call", remember)
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
    monkeypatch.setattr(proposals, "WAIT_SECONDS", TIMEOUT_SECONDS)
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        watched = Watched(workspace, CHANNEL, datetime.fromisoformat((await workspace.move(seconds=1))["now"]))
        watched.calls = calls
        yield watched


def ref(number: int) -> str:
    return f"cluster-{YEAR}-{number}"


async def decline_a_proposal(room):
    await room.types("GP", "/quorate open")
    await room.console("GP").submit(title="ZebraProposal", text="That ZebraProposed.", confidential=WHY)
    await room.taps_in_confidence("LEAD", "proposal.decline", on="ZebraProposed")
    await room.sends("LEAD", reason="ZebraDeclined is under investigation.")
    await room.reads("GP", "ZebraDeclined")


async def start_vote(room):
    await room.types("LEAD", "/quorate open")
    await room.taps("LEAD", "open.more")
    wording = {"title": "ZebraTitle", "text": "That ZebraMotion is paid.", "papers": "https://example.org/ZebraLink"}
    await room.console("LEAD").submit(**wording, amount="7,000", confidential=WHY, date=str(room.day(2)), time="12:00")
    await room.taps_in_confidence(BARRED, "conflict.declare", on="ZebraMotion")
    await room.console(BARRED).submit(kind="personal", nature="ZebraInterest is my sister.")
    await room.taps_in_confidence("LEAD", "conflict.rule.withdraw", on="ZebraInterest")


async def carry(room, words):
    for who in VOTERS:
        await room.taps_in_confidence(who, "vote.for", on=words)
    await room.goes_to(room.at(8, 13))


async def test_a_vote_with_its_replacement_and_rescission(room, tmp_path):
    await decline_a_proposal(room)
    await start_vote(room)
    await room.types("GP", f"/quorate explain {ref(2)}")
    await room.taps("GP", "comment.add")
    await room.sends("GP", **{"confidential-words": "ZebraComment"})
    await room.taps("LEAD", "decision.needed", on=ref(2))
    await room.taps("LEAD", "decision.change")
    await room.sends("LEAD", note="ZebraNote")
    await carry(room, "ZebraMotion")
    await room.taps_in_confidence("SIGNATORY", "signature.decline", on="ZebraMotion")
    await room.sends("SIGNATORY", reason="ZebraRefusal has not agreed.")
    await room.taps_in_confidence("SIGNATORY", "signature.sign", on="ZebraTitle")

    await room.types("LEAD", f"/quorate again {ref(2)}")
    await room.console("LEAD").submit(title="ZebraReplacement", text="That ZebraInstead is paid.")
    await room.reads("GP", "ZebraInstead")
    await room.types("LEAD", f"/quorate withdraw {ref(3)}")
    await room.sends("LEAD", reason="ZebraWithdrawn")

    await room.types("LEAD", f"/quorate explain {ref(2)}")
    await room.taps("LEAD", "decision.rescind")
    await room.console("LEAD").submit()
    await carry(room, "Rescind: ZebraTitle")
    assert "Do not spend" in await room.told("SIGNATORY", "Stop: decision rescinded")
    await room.types("SECRETARY", f"/quorate notice {ref(2)}")

    await room.assert_nothing_lasts()
    read = await room.read_windows("GP", "message.open") | await room.read_windows("LEAD", "message.open")
    assert read >= {"zebratitle", "zebracomment", "zebranote", "zebrainterest", "zebrarefusal", "zebrawithdrawn"}
    assert await room.read_windows(BARRED) == await room.read_windows("FINANCE") == set()
    assert await room.read_site(tmp_path / "site") == set()


async def start_in_public(room):
    await room.types("GP", "/quorate open")
    await room.console("GP").submit(title="ZebraProposal", text="That ZebraProposed.")
    await room.taps("LEAD", "proposal.edit", on="ZebraProposal")
    await room.taps("LEAD", "open.more")
    wording = {"title": "ZebraTitle", "text": "That ZebraMotion is paid.", "papers": "https://example.org/ZebraLink"}
    await room.console("LEAD").submit(**wording, amount="7,000", date=str(room.day(2)), time="12:00")
    await room.said("ZebraTitle")
    await room.types("GP", f"/quorate explain {ref(2)}")
    await room.taps("GP", "comment.add")
    await room.sends("GP", words="ZebraComment")
    await room.taps("GP", "vote.for", on="ZebraTitle")
    await room.settle()


async def close_in_public(room):
    for who in VOTERS:
        await room.taps(who, "vote.for", on="ZebraMotion")
    await room.goes_to(room.at(8, 13))
    await room.settle()


async def mark_vote(room):
    await room.types("SECRETARY", f"/quorate explain {ref(2)}")
    await room.taps("SECRETARY", "decision.confidential")
    await room.sends("SECRETARY", reason=WHY)
    await room.settle()


async def restart(room):
    await room.types("LEAD", f"/quorate explain {ref(2)}")
    await room.taps("LEAD", "decision.change")
    await room.taps("LEAD", "decision.correct")
    await room.console("LEAD").submit(confidential=WHY)
    await room.settle()


def list_with_words(room):
    slack = room.slack
    threads = [reply for card in slack.messages(CHANNEL, "U0LEAD") for reply in card.get("replies", ())]
    return [message for message in (*room.list_kept(), *threads) if find_words(message)]


@pytest.mark.parametrize(
    "steps", [[mark_vote], [close_in_public, mark_vote], [restart]], ids=["open", "closed", "restarted"]
)
async def test_a_vote_that_is_marked_late(room, steps, tmp_path):
    await start_in_public(room)
    assert "zebratitle" in await room.read_windows("FINANCE")
    for step in steps:
        await step(room)

    assert list_with_words(room) == []
    assert "zebramotion" in await room.read_windows("GP", "message.open")
    assert await room.read_windows("FINANCE") == set()
    for command in ("log", "log paid", f"explain {ref(2)}", f"withdraw {ref(2)}", f"notice {ref(2)}", "agenda"):
        shown = await room.types("FINANCE", f"/quorate {command}")
        assert find_words(shown, room.slack.view("U0FINANCE")) == set()
        await room.leaves("FINANCE")
    assert list_with_words(room) == []
    assert await room.read_site(tmp_path / "site") == set()


@pytest.mark.provokes("undeliverable")  # Other edits are refused too.
@pytest.mark.parametrize("code", ["edit_window_closed", "restricted_action"])
async def test_a_message_that_cannot_be_edited_is_deleted_and_an_open_vote_gets_a_new_card(room, code):
    await start_in_public(room)
    before = {message["ts"] for message in room.list_kept()}
    unrelated = {
        message["ts"] for message in room.list_kept() if not find_words(message) and ref(2) not in str(message)
    }
    room.slack.weather.add(method="chat.update", kind="error", code=code)

    await mark_vote(room)

    assert list_with_words(room) == []
    new = [message for message in room.slack.messages(CHANNEL, "U0LEAD") if message["ts"] not in before]
    assert sum(ref(2) in str(message) for message in new if not message["ephemeral"]) == 1
    assert unrelated <= {message["ts"] for message in room.list_kept()}


async def test_an_edit_that_fails_for_a_while_deletes_nothing(room):
    await start_in_public(room)
    before = {message["ts"] for message in room.list_kept()}
    room.slack.weather.add(method="chat.update", kind="error", code="service_unavailable", count=3)
    await mark_vote(room)
    await room.workspace.move(seconds=60, settle=True)
    assert list_with_words(room) == []
    assert before <= {message["ts"] for message in room.list_kept()}


@pytest.mark.provokes("undeliverable")
async def test_the_secretary_is_told_of_each_conversation_where_words_are_left(room):
    await start_in_public(room)
    room.slack.weather.add(method="chat.update", kind="error", code="edit_window_closed")
    room.slack.weather.add(method="chat.delete", kind="error", code="cant_delete_message")
    await mark_vote(room)
    alerts = [message["text"] for message in list_dms(room.slack, "U0SECRETARY") if "would not edit" in message["text"]]
    assert sum("sent to the channel" in alert for alert in alerts) == 1
    assert (
        sum("U0GP" in str(message) for message in list_dms(room.slack, "U0SECRETARY") if message["text"] in alerts) == 1
    )


async def call_meeting(room, **confidential):
    await room.types("LEAD", "/quorate meeting new")
    await room.taps("LEAD", "call.kind", "additional")
    await room.sends("LEAD", date=str(room.day(8)), time="14:00", place="Town hall", matters="Flu clinics")
    await room.types("GP", "/quorate agenda")
    await room.taps("GP", "agenda.add")
    await room.sends(
        "GP", title="OkapiItem", words="OkapiSummary", papers="https://a.example/OkapiPaper", **confidential
    )
    await room.leaves()
    await room.types(BARRED, "/quorate declare item")
    await room.sends(BARRED, item=room.choice(BARRED, "OkapiItem"), kind="personal", nature="OkapiKin is my sister.")
    tap = room.taps_in_confidence if confidential else room.taps
    await tap("LEAD", "item.rule.withdraw", on="OkapiKin")
    await room.types("LEAD", "/quorate agenda")
    await room.taps("LEAD", "agenda.agree")
    await room.taps("DEVELOPMENTMANAGER", "agenda.agree", on="Agree the agenda")
    await room.said("Agenda and papers")
    await room.leaves()


async def write_up(room):
    await room.goes_to(room.at(9, 10))
    secretary = await room.runs("SECRETARY")
    await secretary.start(*SEATS)
    await secretary.open_business()
    await secretary.go_to("Flu clinics")
    await secretary.put("That the clinics open on Saturdays.", "agreed")
    await secretary.go_to("OkapiItem")
    await secretary.put("That OkapiResolution is paid.", "agreed", amount="6000")
    await secretary.fill_in("meeting.action", words="Tell OkapiAction", owner="U0NURSING")
    await secretary.next_item("OkapiMinute was discussed.")
    await secretary.close_meeting(confirmed="yes")
    await room.leaves()


async def test_a_meeting_with_its_minutes_and_a_correction(room):
    await call_meeting(room, confidential=WHY)
    await write_up(room)
    await room.goes_to(room.at(9, 12))
    assert "OkapiResolution" in await room.reads("LEAD", "clinics open on Saturdays")
    await room.taps("SECRETARY", "minutes.send", on="Check and send the draft minutes")
    await room.taps("NURSING", "minutes.show", on="Check the draft minutes")
    await room.taps("NURSING", "minutes.correct")
    await room.sends("NURSING", words="OkapiObjection was not said.")
    await room.leaves()
    secretary = room.console("SECRETARY")
    await room.types("SECRETARY", "/quorate minutes")
    await secretary.press("correct.open")
    await secretary.press_row("wording or cost")
    await secretary.choose("subject", "Okapi")
    await secretary.submit(text="That OkapiCorrected is paid.", amount="600")
    await secretary.submit(reason="OkapiSlip was misheard.")
    assert "OkapiCorrected" in await room.taps("LEAD", "correct.open", on="Confirm corrections")
    await room.taps("LEAD", "correct.confirm")
    await room.wakes_on(room.day(1))

    await room.assert_nothing_lasts()
    assert await room.read_windows("NURSING", "message.open") >= {"okapiitem", "okapicorrected", "okapiaction"}
    assert await room.read_windows(BARRED) == await room.read_windows("FINANCE") == set()


async def test_marking_an_item_later_reaches_messages_that_stored_its_words(room):
    await call_meeting(room)
    assert "OkapiItem" in await room.told(BARRED, "withdraw")
    await room.types("LEAD", "/quorate agenda")
    await room.taps("LEAD", "agenda.confidential")
    await room.sends("LEAD", item=room.choice("LEAD", "OkapiItem"), reason=WHY)
    await room.settle()
    assert [message for message in room.list_kept() if find_words(message)] == []
    assert await room.read_windows(BARRED) == set()


async def test_an_item_can_be_marked_from_the_minutes_once_its_meeting_is_over(room):
    await call_meeting(room)
    await write_up(room)
    await room.types("SECRETARY", "/quorate minutes")
    await room.taps("SECRETARY", "agenda.confidential")
    await room.sends("SECRETARY", item=room.choice("SECRETARY", "OkapiItem"), reason=WHY)
    await room.settle()
    assert [message for message in room.list_kept() if find_words(message)] == []


async def test_a_window_shows_that_its_reader_agreed(tmp_path):
    async with open_prepared_workspace(tmp_path) as workspace:
        await talks(workspace)
        room = Room(workspace, GENERAL, workspace.demo.clock.now())
        await room.types("LEAD", "/quorate open")
        await room.taps("LEAD", "open.more")
        await room.console("LEAD").submit(title="ZebraRota", text="That the rota is agreed.", confidential=WHY)
        await workspace.answer_in_confidence("U0GP", "ZebraRota", "consensus.agree")
        await workspace.until(lambda: "You agreed." in room.window("GP"), "the response")


async def test_the_upgrade_takes_the_words_out_of_earlier_messages_and_sends_nothing_new(room, monkeypatch):
    def render_whole(queued, about, languages):
        return render(queued.kind, about, queued.data, languages, again=bool(queued.sent_ts))

    await call_meeting(room, confidential=WHY)
    await decline_a_proposal(room)
    await start_vote(room)
    await room.settle()
    database = room.workspace.demo.database
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(outbox, "render_to_keep", render_whole)
        execute(database, "UPDATE outbox SET state = 'pending', redraw = 1 WHERE sent_channel LIKE 'D%'")
        await room.settle()
    execute(database, "UPDATE outbox SET sent_hash = 'unknown' WHERE sent_channel LIKE 'D%'")
    before = room.list_kept()
    assert find_words(before) >= {
        "zebraproposed",
        "zebradeclined",
        "zebramotion",
        "zebrainterest",
        "okapiitem",
        "okapikin",
    }

    execute(database, REDRAW)
    await room.settle()

    assert [message for message in room.list_kept() if find_words(message)] == []
    assert len(room.list_kept()) == len(before)


async def test_a_window_shows_each_tap_and_checks_its_reader_again(room):
    await start_vote(room)
    workspace, gp = room.workspace, "U0GP"
    await workspace.answer_in_confidence(gp, "ZebraMotion", "vote.for")
    await workspace.until(lambda: "You voted For" in room.window("GP"), "the vote")
    await room.leaves()
    await room.taps_in_confidence("NURSING", "conflict.declare", on="ZebraMotion")
    await room.console("NURSING").submit(kind="personal", nature="ZebraCousin")
    await workspace.told_in_confidence("U0NURSING", "ZebraTitle", "vote.for")
    await room.taps_in_confidence("LEAD", "conflict.rule.withdraw", on="ZebraCousin")

    await room.taps("NURSING", "vote.for")

    await workspace.until(lambda: "Zebra" not in room.window("NURSING"), "the window to be redrawn")
    assert "can’t vote" in room.window("NURSING").splitlines()[0]


async def test_a_restore_that_lost_something_else_leaves_the_button_working(room, monkeypatch):
    monkeypatch.setattr(guards, "was_restored", lambda _tx, _query: True)
    await start_vote(room)
    assert "ZebraMotion" in await room.reads("GP", "ZebraTitle")
