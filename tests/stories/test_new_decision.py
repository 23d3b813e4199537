"""Every entry point to "New decision" reaches the same forms, and stores the same decision."""

from datetime import timedelta

from bot.rules.facts.record import Channel
from tests.stories.deciding.talks import talks
from tests.stories.helpers.home import press_row
from tests.stories.helpers.new_decision import LEAD, MEMBER, find_decision, follow, list_buttons, workspace
from tests.support.stories.forms import list_fields, read_page, read_store, submit, wait_for_confirmation
from tests.support.stories.meetings.running import day
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]
FRIDGE = {"title": "Vaccine fridge", "text": "That we buy a vaccine fridge."}


async def test_every_route_to_a_vote_stores_the_same_spending_decision(workspace):
    stored = set()
    routes = {"Fridge": "open", "Rota": "new > decision.open", "Signs": "new > decision.urgent-vote"}
    routes["Leaflets"] = "home > decision.new > decision.open"
    for title, route in routes.items():
        await follow(workspace, route)
        closing = ["date", "time"]
        if "urgent" in route:
            await workspace.slack.press_view(LEAD, "open.hours", "chosen")
            closing.insert(0, "hours")
        assert list(list_fields(workspace, LEAD)) == ["title", "text", "amount", "class", *closing, "file"]
        await submit(workspace, LEAD, title=title, text=title, amount="450", date=day(workspace, 9), time="17:00")
        assert workspace.slack.view(LEAD) is None, route
        vote = await find_decision(workspace, title)
        stored.add((vote.body, vote.closes_at, vote.decision_class, vote.amount_pence, vote.channel))
    assert [facts[2:] for facts in stored] == [("financial", 45_000, Channel.REMOTE)]
    await wait_for_confirmation(workspace, LEAD, "Vote started.")


async def test_an_urgent_vote_without_a_cost_is_ordinary_and_its_hour_starts_after_the_typing(workspace):
    await follow(workspace, "new > decision.urgent-vote")
    await workspace.advance(timedelta(minutes=25))
    assert (await submit(workspace, LEAD, **FRIDGE, hours="1")).errors == {}
    vote = await find_decision(workspace, FRIDGE["title"])
    assert vote.decision_class == "ordinary"
    assert timedelta(hours=1) <= vote.closes_at - vote.opened_at < timedelta(minutes=61)


async def test_a_sum_in_the_proposal_cannot_pass_as_ordinary_by_leaving_the_cost_blank(workspace):
    await follow(workspace, "open")
    await submit(workspace, LEAD, title="Chairs", text="That we buy chairs for £3,000.")
    assert set((await submit(workspace, LEAD, money="some")).errors) == {"amount"}
    assert await find_decision(workspace, "Chairs") is None
    await submit(workspace, LEAD, amount="3,000")
    assert (await find_decision(workspace, "Chairs")).decision_class == "financial"


async def test_more_options_keeps_what_was_typed_and_can_make_the_vote_confidential(workspace):
    await follow(workspace, "open")
    assert "date" in (await submit(workspace, LEAD, **FRIDGE, date="2020-01-01")).errors
    await workspace.slack.press_view(LEAD, "open.more")
    assert {"file", "papers"} <= set(list_fields(workspace, LEAD))
    await workspace.slack.press_view(LEAD, "open.date", day(workspace, 9))
    await submit(workspace, LEAD, confidential="Commercial")
    assert (await find_decision(workspace, FRIDGE["title"])).confidential == "Commercial"


async def test_a_closing_time_that_makes_way_for_another_field_is_the_preset_one(workspace):
    await talks(workspace)
    await follow(workspace, "open")
    await workspace.slack.press_view(LEAD, "open.class", "planned")
    assert list(list_fields(workspace, LEAD)) == ["body", "title", "text", "amount", "class", "plan_line", "date"]
    assert "Voting closes at 5pm." in read_page(workspace, LEAD)
    await submit(workspace, LEAD, **FRIDGE, amount="450", plan_line="4.2", date=day(workspace, 9))
    closes = (await find_decision(workspace, FRIDGE["title"])).closes_at
    assert f"{closes:%Y-%m-%d %H:%M}" == f"{day(workspace, 9)} 17:00"


async def test_every_route_to_chairs_action_stores_the_same_decision(workspace):
    routes = {"Boiler": "urgent", "Locum": "new > decision.urgent", "Roof": "home > decision.new > decision.urgent"}
    for title, route in routes.items():
        await follow(workspace, route)
        assert list(list_fields(workspace, LEAD)) == ["title", "text", "amount", "reason", "file", "papers"]
        await submit(workspace, LEAD, title=title, text=title, amount="900", reason="It is needed today.")
        await submit(workspace, LEAD)
        action = await find_decision(workspace, title)
        assert (action.channel, action.decision_class, action.amount_pence) == (Channel.URGENT, "financial", 90_000)


async def test_every_route_to_an_extraordinary_meeting_stores_the_same_meeting(workspace):
    routes = {10: "extraordinary", 13: "new > meeting.call-extra", 14: "home > decision.new > meeting.call-extra"}
    for ahead, route in routes.items():
        await follow(workspace, route)
        outcome = await submit(workspace, LEAD, date=day(workspace, ahead), time="14:00", matters=f"Flood {ahead}")
        assert (outcome.errors, workspace.slack.view(LEAD)) == ({}, None), route
    cluster = next(body for body in await workspace.demo.bot.store.bodies() if body.channel == CHANNEL)
    meetings = await read_store(workspace, lambda tx: tx.meetings(cluster.id))
    called = [f"{meeting.held_at:%Y-%m-%d %H:%M}" for meeting in meetings if meeting.kind == "additional"]
    assert called == [f"{day(workspace, ahead)} 14:00" for ahead in routes]


async def test_a_hidden_field_appears_with_its_error(workspace):
    await follow(workspace, "urgent")
    await submit(workspace, LEAD, title="Boiler", text="Spend £900 on the boiler.", reason="It is broken.")
    assert "money" in list_fields(workspace, LEAD)
    assert "“£900”" in read_page(workspace, LEAD)
    assert await find_decision(workspace, "Boiler") is None


async def test_the_chooser_follows_the_rules_of_the_chosen_committee(workspace):
    await follow(workspace, "new")
    lines = read_page(workspace, LEAD).split("\n")
    assert lines[:8] == [
        "Committee",
        "Vote between meetings",
        "Members vote in Slack. The next meeting ratifies it.",
        "Urgent vote",
        "Can close in 1 hour, the shortest time allowed. Also needs ratifying.",
        "Chair’s action",
        "You decide now and members are told. Spending needs a signatory.",
        "Additional meeting",
    ]
    assert lines[8].startswith("Needs 7 clear days’ notice. Earliest date: ")
    assert list_buttons(workspace, LEAD) == ["Start vote", "Start vote", "Take action", "Set date", "Add item"]
    options = workspace.slack.view(LEAD)["blocks"][0]["accessory"]["options"]
    await workspace.slack.press_view(LEAD, "new.body", next(o for o in options if "Planning" in o["text"]["text"]))
    assert "By default, decisions are made only at meetings." in read_page(workspace, LEAD)
    assert "Start vote" not in list_buttons(workspace, LEAD)


async def test_a_member_proposes_and_the_chair_starts_the_vote(workspace):
    await follow(workspace, "new", MEMBER)
    assert list_buttons(workspace, MEMBER) == ["Propose", "Ask them", "Add item"]
    await workspace.slack.press_view(MEMBER, "decision.open")
    await submit(workspace, MEMBER, **FRIDGE, amount="450")
    receipt = await workspace.told(MEMBER, "Proposal sent to")
    assert all(part in str(receipt["blocks"]) for part in (FRIDGE["title"], FRIDGE["text"], LEAD))
    await press_row(workspace, LEAD, "Review a proposed vote")
    assert all(part in str(workspace.slack.view(LEAD)) for part in (FRIDGE["text"], MEMBER, "450"))
    await workspace.slack.close(LEAD)
    await workspace.answer(LEAD, "Will you start this vote?", "proposal.take")
    assert (await find_decision(workspace, FRIDGE["title"])).decision_class == "financial"
    await workspace.told(MEMBER, "started the vote")
    card = await workspace.said(FRIDGE["title"])
    assert "Proposed by Dr Rhodri Pugh and started by Carys Llewellyn" in str(card["blocks"])


async def test_a_member_requests_a_meeting_and_the_chair_sets_its_date(workspace):
    await follow(workspace, "new > meeting.request", MEMBER)
    assert set((await submit(workspace, MEMBER, title=" ")).errors) == {"title"}
    await submit(workspace, MEMBER, title="Flooded clinic")
    await wait_for_confirmation(workspace, MEMBER, "Your request for a meeting has been sent")
    await workspace.answer(LEAD, "Flooded clinic", "meeting.call-extra")
    assert list_fields(workspace, LEAD)["kind"]["element"]["initial_option"]["value"] == "additional"


async def test_a_chair_who_cannot_call_a_meeting_asks_the_voting_members_who_can(workspace):
    linda, frances, imran = "U0CHIEFOPERATINGOFFICER", "U0COUNCILCHIEFEXECUTIVE", "U0CCGCHIEFFINANCEOFFICER"
    await follow(workspace, "urgent Winter beds", linda, "C0PMG")
    assert "Frances Oakley or Imran Sheikh can call one. Earliest date: " in read_page(workspace, linda)
    await workspace.slack.press_view(linda, "meeting.request")
    assert "Frances Oakley or Imran Sheikh will decide" in str(workspace.slack.view(linda))
    await submit(workspace, linda)
    await workspace.answer(imran, "Will you call an extraordinary meeting?", "meeting.call-extra")
    await press_row(workspace, frances, "Answer a request for a meeting")
    assert list_buttons(workspace, frances) == ["Set date", "Decline"]
    await workspace.slack.press_view(frances, "meeting.call-extra")
    await workspace.slack.press_view(frances, "call.date", day(workspace, 9))
    assert list_fields(workspace, frances)["matters"]["element"]["initial_value"] == "Winter beds"
    await submit(workspace, frances, time="14:00", matters="Beds this winter")
    for person in (linda, frances, imran):
        assert not workspace.slack.actions(await workspace.told(person, "called the meeting for"))
    assert "already" in str((await submit(workspace, imran, time="15:00")).errors)


async def test_the_command_calls_an_extraordinary_meeting_of_the_channels_committee(workspace):
    for channel in (CHANNEL, "C0PCPG"):
        await follow(workspace, "extraordinary", LEAD, channel)
        body = await read_store(workspace, lambda tx, channel=channel: tx.body_in_channel(channel))
        assert workspace.slack.view(LEAD)["private_metadata"] == body.id


async def test_a_committee_that_decides_only_at_meetings_offers_an_extraordinary_one(workspace):
    member = "U0CCGCHIEFFINANCEOFFICER"
    await follow(workspace, "open", member, "C0PMG")
    assert list_buttons(workspace, member) == ["Set date", "Add item"]
    await workspace.slack.press_view(member, "meeting.call-extra")
    assert "pooled funds" not in read_page(workspace, member)
    assert (await submit(workspace, member, time="14:00", matters="Winter pressures")).errors == {}
    await wait_for_confirmation(workspace, member, "Extraordinary meeting")
