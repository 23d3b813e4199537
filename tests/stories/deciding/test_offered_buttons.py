"""A private screen has no button that its reader would be refused."""

from datetime import timedelta

from bot.services.bodies.appointments import Appoint, appoint
from bot.services.duties.lists import DutiesQuery, duties_to_say
from bot.views.components.blocks import actions, button
from storage.facts import Act
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL
from tests.support.views.reading import buttons

LEAD, SUCCESSOR = "U0LEAD", "U0ALTERNATE1"


async def test_a_new_vote_or_an_agenda_item_is_offered_only_to_those_who_may_start_one(demo):
    slack, store = demo.slack, demo.demo.bot.store
    for person, is_offered in ((LEAD, True), ("U0SIGNATORY", False)):
        await slack.command(person, CHANNEL, "/quorate extend")
        assert (slack.view(person)["callback_id"] == "decision.change") is is_offered
    await demo.advance(timedelta(days=6))
    body = next(body for body in await store.bodies() if body.key == "cluster")
    act = Act(team=body.team, person="U0SECRETARY", request="", via="story")
    await store.run(appoint, Appoint(act=act, body=body.id, place="seat:lead", person=SUCCESSOR, agreed="Elected"))
    both = {"decision.again", "agenda.bring"}
    for person, expected in ((SUCCESSOR, both), ("U0GP", {"agenda.bring"}), (LEAD, set())):
        await slack.command(person, CHANNEL, "/quorate explain")
        assert both.intersection(slack.actions(slack.view(person))) == expected, person


async def test_the_chair_who_follows_up_a_declined_signature_is_not_asked_to_sign(demo):
    slack = demo.slack
    for voter in ("U0PHARMACY", "U0DENTAL", "U0AHP", "U0THIRDSECTOR", "U0OPTOMETRY", "U0DEVELOPMENTMANAGER"):
        await demo.tap(voter, "vote.for")
    await demo.move(seconds=6 * 86_400, settle=True)
    request = next(post for post in list_dms(slack, "U0SIGNATORY") if "signature.decline" in slack.actions(post))
    await slack.press("U0SIGNATORY", slack.dm_channel("U0SIGNATORY"), request["ts"], "signature.decline")
    assert not (await slack.submit("U0SIGNATORY", {"reason": "It is not in the plan."})).errors
    decision = next(iter(buttons(request["blocks"])))["value"]
    body = next(body for body in await demo.demo.bot.store.bodies() if body.key == "cluster")
    task = button("task.open", "Open", f"{body.id}:signature:{decision}")
    reminder = await demo.demo.bot.client.chat_postMessage(channel=LEAD, text="Overdue", blocks=[actions("task", task)])
    await slack.press(LEAD, reminder["channel"], reminder["ts"], "task.open")
    assert "declined" in str(slack.view(LEAD)["blocks"])
    assert "signature.sign" not in slack.actions(slack.view(LEAD))


async def test_an_overdue_task_can_be_marked_as_done_after_the_next_in_its_series_is_overdue_too(demo):
    slack, bot, secretary = demo.slack, demo.demo.bot, "U0SECRETARY"
    await demo.advance(timedelta(days=75))
    act = Act(team=slack.world.team_id, person=secretary, request="", via="story")
    tasks = await bot.store.read(duties_to_say, DutiesQuery(act=act, channel="C0PMG"))
    missed = next(duty for task in tasks for duty in task.earlier)
    done = button("duty.done", "Mark as done", f"{missed.body}:{missed.key}")
    reminder = await bot.client.chat_postMessage(channel=secretary, text="Overdue", blocks=[actions("task", done)])
    await slack.press(secretary, reminder["channel"], reminder["ts"], "duty.done")
    assert slack.view(secretary)["private_metadata"] == done["value"]
    assert (await slack.submit(secretary, {"note": "Sent by post."})).result == "clear"
