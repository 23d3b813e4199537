"""The Partnership Management Group decides only by unanimous vote (clauses 4.3 and 6.1 of its terms of reference)."""

from datetime import datetime

from tests.clauses.pmg.not_agreed import CCG, CHAIR, COUNCIL, begun, closed, voted
from tests.clauses.room import Room
from tests.support.views.reading import read


async def test_a_motion_is_carried_only_if_both_partners_agree(demo):
    room = Room(demo, "C0PMG", datetime.fromisoformat((await demo.move(seconds=1))["now"]))
    for title in ("Winter beds", "Falls pilot"):
        await room.types(COUNCIL, "/quorate agenda")
        await room.taps(COUNCIL, "agenda.add")
        await room.sends(COUNCIL, title=title)
        await room.leaves(COUNCIL)
    await begun(room, room.at(30, 10))

    assert "Carried" in await voted(room, "Winter beds", ccg="for")
    assert "Winter beds" in await room.said("2 for, 0 against")

    refused = await voted(room, "Falls pilot", ccg="against")
    assert "Carried" not in refused
    assert "next meeting" in refused
    assert "clause 4.3" in await room.explains(CCG, "Falls pilot")
    await closed(room)
    assert "Falls pilot" in await room.types(CHAIR, "/quorate agenda")


async def test_an_absence_from_an_agreed_motion_is_posted_once_and_can_be_withdrawn_and_said_again(demo):
    room = Room(demo, "C0PMG", datetime.fromisoformat((await demo.move(seconds=1))["now"]))
    await room.types(COUNCIL, "/quorate agenda")
    await room.taps(COUNCIL, "agenda.add")
    await room.sends(COUNCIL, title="Winter beds")
    await room.leaves(COUNCIL)
    await begun(room, room.at(30, 10))
    chair, user = room.console(CHAIR), f"U0{CCG}"
    await chair.go_to("Winter beds")
    await chair.put("That we open the ward.", "agreed")
    await closed(room)

    def list_messages():
        return [demo.slack.messages(place, user) for place in ("C0PMG", demo.slack.dm_channel(user))]

    async def answer(label):
        await demo.answer(user, "Check how", "vote.object")
        await room.console(CCG).choose("claim", label)
        assert (await demo.slack.submit(user, {})).errors == {}

    await room.told(CCG, "Check how")
    await demo.move(seconds=60, settle=True)
    posts, messages = map(len, list_messages())
    await answer("I was absent")
    await room.told(CCG, "You said you were absent")
    await room.told(CCG, "Objection recorded")
    await room.said("they were absent")
    post = "\n".join(read(list_messages()[0][-1]["blocks"]))
    assert (post.count("absent"), post.count(" says ")) == (1, 1), post
    await demo.move(seconds=60, settle=True)
    channel, direct = ([message["text"] for message in place] for place in list_messages())
    assert len(channel) == posts + 1
    assert len(set(direct[messages:])) == 1  # This story sends each form twice, so its confirmation is repeated.
    minutes = await room.types(CHAIR, "/quorate minutes")
    assert "It was recorded as agreed." in minutes
    assert "said that they were absent." in minutes
    assert "show of hands" not in minutes

    await answer("I withdraw my objection")
    await room.said("now says the record is correct")
    await answer("I abstained")
    await room.said("says the vote recorded for them is incorrect")
