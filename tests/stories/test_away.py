"""The "I'm away" form: every way in opens the same form and stores the same result."""

from datetime import date, timedelta

import pytest

from bot.rules.facts.findings import Finding
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.absences import LaterStepRefusedError, ReportAbsence, report_absence
from storage.facts import Act
from tests.stories.helpers.away import CHAIR, DEPUTY, HOLDER, MEMBER, TASKS, away
from tests.stories.reminders import send_digest, send_reminder
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.views.reading import buttons, read

__all__ = ["away"]


WAYS_IN = {
    "card": ("vote", "deputy"),
    "home": ("vote", "deputy"),
    "request": ("vote", "deputy"),
    "away.open any": ("vote", "deputy"),
    "away.open vote": ("vote", "deputy"),
    "away.open meeting": ("meeting", "deputy"),
    "alternate.send VOTE": ("vote", "deputy"),
    "view.share VOTE": ("vote", "none"),
    "acting.name BODY": ("period", "deputy"),
    "acting.proxy BODY": ("period", "proxy"),
    "meeting.share-view MEETING": ("meeting", "none"),
    "/away": ("vote", "deputy"),
    "/deputy next week": ("period", "deputy"),
    "/proxy": ("vote", "proxy"),
    "/apologies": ("meeting", "none"),
    "/share": ("meeting", "none"),
    "/views": ("vote", "none"),
}


async def test_every_way_in_presets_what_the_person_came_from(away):
    for way, (kind, cover) in WAYS_IN.items():
        await away.enter(MEMBER, way)
        assert away.slack.view(MEMBER)["title"] == "I’m away", way
        assert away.presets(MEMBER) == [away.body.id, away.targets[kind], cover], way
        await away.slack.close(MEMBER)


@pytest.mark.parametrize(("kind", "cover"), TASKS)
async def test_a_task_stores_the_same_from_every_way_in(away, kind, cover, monkeypatch):
    """Each submission is rolled back once its rows are read, so that every way in starts from the same record."""
    values, expected = TASKS[kind, cover]
    values = values | ({"last": away.last_day} if kind == "period" else {})
    stored = []

    def store_and_roll_back(tx, command):
        report_absence(tx, command)
        stored.append(away.read_rows(tx))
        raise LaterStepRefusedError(FieldErrors(errors={"miss": Finding(code="scope-unknown", met=False)}))

    with monkeypatch.context() as patched:
        patched.setattr("bot.handlers.personal.away.report_absence", store_and_roll_back)
        for way in WAYS_IN:
            await away.enter(MEMBER, way)
            await away.choose(MEMBER, miss=away.targets[kind], cover=cover)
            await away.send(MEMBER, **values)
            assert stored.pop() == expected, way
    assert await away.stored() == {}
    assert (await away.send(MEMBER, **values)).result == "clear"
    assert await away.stored() == expected


async def test_a_digest_and_a_reminder_open_the_same_form_and_store_the_same(away):
    await send_digest(away.workspace, MEMBER)
    await away.enter(MEMBER, "digest")
    reminder = await send_reminder(away.workspace, "U0DENTAL")
    await away.slack.press("U0DENTAL", away.slack.dm_channel("U0DENTAL"), reminder["ts"], "away.open")
    for member, deputy in ((MEMBER, DEPUTY), ("U0DENTAL", "U0ALTERNATE2")):
        assert away.presets(member) == [away.body.id, away.targets["vote"], "deputy"]
        assert not (await away.send(member, person=deputy)).errors
        await away.confirmed(member, "Request sent to")
    expected = [(MEMBER, DEPUTY, "offered"), ("U0DENTAL", "U0ALTERNATE2", "offered")]
    assert await away.stored() == {"deputies": expected}


async def test_a_deputy_for_a_period_gets_the_open_vote_on_accepting(away):
    await away.enter(MEMBER, "/away on leave")
    assert set((await away.send(MEMBER, person=DEPUTY, last="2020-01-01")).errors) == {"last"}
    await away.send(MEMBER, person=DEPUTY, last=away.last_day)
    confirmation = await away.confirmed(MEMBER, "Request sent to Dr Ffion Morris.")
    assert "You’re not covered until Ffion accepts." in shown(confirmation)
    await away.workspace.answer(DEPUTY, "Can you deputise for Siân Maddocks?", "mandate.accept")
    await away.workspace.told(DEPUTY, "You’re deputising for Siân Maddocks.")
    request = await away.workspace.until(
        lambda: next((m for m in list_dms(away.slack, DEPUTY) if "vote.for" in away.slack.actions(m)), None), "the vote"
    )
    await away.slack.press(DEPUTY, away.slack.dm_channel(DEPUTY), request["ts"], "vote.for")
    assert (await away.query(lambda tx: tx.live_ballot(away.decision.id, "optometry"))).cast_by == DEPUTY


async def test_a_standing_deputy_is_preset_and_not_asked_twice(away, monkeypatch):
    """An earlier version's form, left open with no last day, still names one."""
    with monkeypatch.context() as patch:
        patch.setattr("bot.views.people.absences.UNTIL_BACK", "last")
        await away.enter(MEMBER, "/away on leave")
    later = (date.fromisoformat(away.last_day) + timedelta(days=1)).isoformat()
    assert set((await away.send(MEMBER, person=DEPUTY, first=later)).errors) == {"last"}
    await away.send(MEMBER, person=DEPUTY, first=None)
    await away.confirmed(MEMBER, "with no end date")
    assert await away.stored() == {"mandates": [(MEMBER, "alternate", DEPUTY, False, False, None)]}
    await away.workspace.answer(DEPUTY, "Can you deputise", "mandate.accept")
    before = await away.stored()
    for way in ("away.open vote", "away.open meeting"):
        await away.enter(MEMBER, way)
        assert (await away.send(MEMBER)).result == "clear"
    await away.confirmed(MEMBER, "Dr Ffion Morris is already covering for you.")
    assert await away.stored() == before | {"apologies": [MEMBER]}
    await away.workspace.answer(MEMBER, "act only when you’re away?", "standing.keep")
    await away.workspace.answer(MEMBER, "can vote for you at any time", "standing.change")
    await away.workspace.told(DEPUTY, "You’re Siân Maddocks’s named deputy")


async def test_a_request_can_be_cancelled(away):
    for kind, cover in (("vote", "deputy"), ("vote", "proxy"), ("meeting", "deputy")):
        await away.enter(MEMBER, "/away")
        await away.choose(MEMBER, miss=away.targets[kind], cover=cover)
        earlier = {message["ts"] for message in list_dms(away.slack, MEMBER)}
        await away.send(MEMBER, **TASKS[kind, cover][0] | ({"instruction": "free"} if cover == "proxy" else {}))

        def find(earlier=earlier):
            messages = (m for m in list_dms(away.slack, MEMBER) if m["ts"] not in earlier)
            return next((m for m in messages if "away.cancel" in away.slack.actions(m)), None)

        request = await away.workspace.until(find, "Cancel")
        await away.slack.press(MEMBER, away.slack.dm_channel(MEMBER), request["ts"], "away.cancel")
    stored = await away.stored()
    assert [row[-1] for row in (*stored["deputies"], *stored["proxies"])] == ["ended", "ended"]
    assert "mandates" not in stored


async def test_only_the_member_cancels_a_request_and_not_once_the_deputy_has_voted(away):
    await away.enter(MEMBER, "away.open vote")
    await away.send(MEMBER, person=DEPUTY)
    (nomination,) = await away.query(lambda tx: tx.nominations(decision=away.decision.id))
    await away.press(HOLDER, "away.cancel", f"nomination:{nomination.id}")
    await away.workspace.answer(DEPUTY, "Can you deputise", "alternate.accept")
    await away.workspace.tap(DEPUTY, "vote.for")
    await away.press(MEMBER, "away.cancel", f"nomination:{nomination.id}")
    assert await away.stored() == {"deputies": [(MEMBER, DEPUTY, "accepted")]}


async def test_the_chair_names_who_will_chair_and_no_one_is_warned(away):
    await away.enter(CHAIR, "/apologies")
    assert "words" not in away.fields(CHAIR)
    await away.send(CHAIR, chair="U0GP")
    await away.confirmed(CHAIR, "Dr Rhodri Pugh will chair the meeting.")
    await away.workspace.told("U0GP", "The Lead has named you to chair this meeting.")
    assert await away.stored() == {"apologies": [CHAIR]}
    assert not await away.query(lambda tx: tx.entries_of(away.body.id, "slack:meeting:chair-absent"))


async def test_nothing_is_stored_if_any_part_is_refused(away):
    await away.enter(MEMBER, "away.open meeting")
    assert set((await away.send(MEMBER, person=CHAIR, words="Parking")).errors) == {"person"}
    act = Act(team=away.body.team, person=CHAIR, request="R1", via="form")
    command = ReportAbsence(
        act=act, body=away.body.id, target=away.targets["meeting"], cover="deputy", person=DEPUTY, chair=DEPUTY
    )
    with pytest.raises(LaterStepRefusedError):
        await away.workspace.demo.bot.store.run(report_absence, command)
    assert await away.stored() == {}


async def test_a_form_sent_before_it_was_redrawn_stores_nothing(away):
    await away.enter(MEMBER, "away.open vote")
    assert (await away.send(MEMBER, person=DEPUTY, miss="period")).result == "update"
    assert away.presets(MEMBER)[1] == "period"
    assert await away.stored() == {}


async def test_someone_on_two_committees_is_asked_which_and_sees_only_its_options(away):
    await away.enter(MEMBER, "away.open any")
    assert "committee" not in away.fields(MEMBER)
    await away.enter(CHAIR, "away.open any")
    options = [option["value"] for option in away.fields(CHAIR)["committee"]["element"]["options"]]
    other = next(body for body in options if body != away.body.id)
    await away.choose(CHAIR, committee=other)
    assert [option["value"] for option in away.fields(CHAIR)["cover"]["element"]["options"]] == ["deputy", "none"]
    await away.choose(CHAIR, miss="period")
    await away.send(CHAIR, person=DEPUTY)
    assert await away.stored() == {}
    assert (CHAIR, DEPUTY) in [(m.given_by, m.person) for m in await away.query(lambda tx: tx.mandates(other))]


async def test_a_member_who_has_voted_is_offered_no_cover_for_that_vote(away):
    await away.workspace.tap(MEMBER, "vote.for")
    await away.enter(MEMBER, "alternate.send VOTE")
    assert list(away.fields(MEMBER)) == ["miss", "words"]
    assert "Your vote has already been cast" in " ".join(read(away.slack.view(MEMBER)["blocks"]))
    await away.slack.close(MEMBER)
    await away.enter(MEMBER, "away.open any")
    assert away.presets(MEMBER)[1] == away.targets["meeting"]


async def test_someone_in_attendance_can_only_send_apologies(away):
    await away.enter("U0FINANCE", "/apologies")
    assert not {"cover", "words"} & set(away.fields("U0FINANCE"))
    await away.send("U0FINANCE")
    assert await away.stored() == {"apologies": ["U0FINANCE"]}


@pytest.mark.parametrize("misses_meeting", [False, True])
async def test_a_later_absence_without_cover_is_confirmed_and_listed_and_can_be_cancelled(away, misses_meeting):
    last = date.fromisoformat(away.last_day) + timedelta(days=0 if misses_meeting else 3)
    first = last - timedelta(days=2)
    period = f"All votes and meetings, {first.day} {first:%b} to {last.day} {last:%b}"

    async def read_home():
        return read((await away.slack.home(MEMBER))["blocks"])

    await away.enter(MEMBER, "home")
    await away.choose(MEMBER, miss="period", cover="none")
    await away.send(MEMBER, first=first.isoformat(), last=last.isoformat())
    assert "No one will deputise" in shown(await away.confirmed(MEMBER, period))
    assert {"You’ll be away, with no cover", period} <= set(await read_home())
    assert bool(await away.stored()) is misses_meeting
    await away.slack.command(MEMBER, CHANNEL, "/quorate acting")
    assert period in shown(await away.confirmed(MEMBER, "You’ll be away"))
    offered = buttons((await away.slack.home(MEMBER))["blocks"])
    await away.press(MEMBER, "away.back", next(row["value"] for row in offered if row["action_id"] == "away.back"))
    await away.confirmed(MEMBER, "Absence cancelled")
    assert period not in await read_home()
    assert await away.stored() == {}
