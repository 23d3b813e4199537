"""Every form that makes business confidential asks who must not read it, and the Chair does that secretary's work."""

from tests.stories import test_planted_words as planted
from tests.stories.test_planted_words import SEATS, WHY, find_words
from tests.support.stories.agenda_check import name_closed_items
from tests.support.views.reading import read

room = planted.room
MAIR, TASK = "Mair Hopkin", "confidential items and spending"


async def read_agenda(room, who="SECRETARY"):
    words = find_words(await room.types(who, "/quorate agenda"))
    await room.leaves(who)
    return words


async def read_home(room, who):
    await room.slack.home(f"U0{who}")
    await room.settle()
    return "\n".join(read((await room.slack.home(f"U0{who}"))["blocks"]))


async def paste_agenda(room):
    lead = room.console("LEAD")
    lead.accepts_agenda_check = False
    await room.types("LEAD", "/quorate meeting new")
    await room.taps("LEAD", "call.kind", "additional")
    matters = "1. Declarations of interest\n2. Flu clinics\n3. OkapiPay\n3.1 OkapiGrade\n4. Cleaning tender"
    await lead.submit(date=str(room.day(8)), time="14:00", place="Town hall", matters=matters)
    assert not lead.field("kept_from")
    await lead.choose("part_two", ["OkapiPay", "Cleaning"])
    assert lead.options("kept_from") == [f"{MAIR}: 3. OkapiPay", f"{MAIR}: 4. Cleaning tender"]
    await lead.choose("kept_from", ["OkapiPay"])
    await room.sends("LEAD", **name_closed_items(lead.view, WHY))
    await room.leaves()


async def write_up_as_chair(room):
    lead = room.console("LEAD")
    await room.taps("LEAD", "meeting.run", on="Write up confidential business")
    await room.leaves()
    await room.runs("LEAD")
    await lead.go_to("OkapiGrade")
    await lead.put("That OkapiResolution is paid.", "agreed", amount="7777")
    await lead.next_item("OkapiMinute was discussed.")
    await room.leaves()


async def test_the_chair_writes_up_the_item_that_the_secretary_could_not(room):
    await paste_agenda(room)
    assert "Cleaning tender" in await room.types("SECRETARY", "/quorate agenda")
    await room.leaves()
    await room.types("LEAD", "/quorate agenda")
    await room.taps("LEAD", "agenda.agree")
    await room.taps("DEVELOPMENTMANAGER", "agenda.agree", on="Agree the agenda")
    await room.leaves()
    assert TASK not in await read_home(room, "LEAD")

    await room.goes_to(room.at(9, 10))
    secretary = await room.runs("SECRETARY")
    await secretary.start(*SEATS)
    await secretary.open_business()
    await secretary.go_to("Flu clinics")
    await secretary.put("That the clinics open on Saturdays.", "agreed")
    assert "You can’t close the meeting yet" in await secretary.press("meeting.close")
    await room.leaves()
    secretary.uses_agenda = True
    await secretary.open()
    assert secretary.submit_label == "Close meeting"
    assert "to write it up or defer it" in await secretary.submit()
    secretary.uses_agenda = False
    await room.leaves()
    assert (await read_home(room, "LEAD")).count(TASK) == 1
    assert TASK not in await read_home(room, "SECRETARY")

    await write_up_as_chair(room)
    assert TASK not in await read_home(room, "LEAD")
    await room.runs("SECRETARY")
    assert "You can’t see any spending" in await secretary.press("meeting.close")
    await room.leaves()
    await secretary.close_meeting(confirmed="yes")
    await room.leaves()
    await room.types("SECRETARY", "/quorate minutes")
    assert not find_words(room.window("SECRETARY"))
    await room.taps("SECRETARY", "minutes.send")
    await room.leaves()

    await room.taps("NURSING", "minutes.show", on="Check the draft minutes")
    assert find_words(room.window("NURSING")) >= {"okapiresolution", "okapiminute"}
    await room.taps("NURSING", "minutes.correct")
    await room.sends("NURSING", words="OkapiObjection was not said.")
    assert "U0LEAD" in await room.confirmation("NURSING", "Correction sent to")
    await room.leaves()
    await room.reads("LEAD", "OkapiObjection")

    await room.leaves()
    assert TASK not in await read_home(room, "LEAD")
    await room.assert_nothing_lasts()
    assert await room.read_windows("SECRETARY") == set()


async def test_an_item_is_kept_from_her_when_it_is_added_moved_marked_or_edited(room):
    await room.types("LEAD", "/quorate meeting new")
    await room.taps("LEAD", "call.kind", "additional")
    await room.sends("LEAD", date=str(room.day(8)), time="14:00", place="Hall", matters="OkapiMoved\nOkapiMarked")
    await room.types("GP", "/quorate agenda")
    await room.taps("GP", "agenda.add")
    await room.console("GP").submit(title="OkapiAdded", confidential=WHY, kept_from=[MAIR])
    assert await read_agenda(room) == {"okapimoved", "okapimarked"}

    lead = room.console("LEAD")
    await room.leaves()
    await room.types("LEAD", "/quorate agenda")
    await lead.press("agenda.confidential")
    await lead.submit(reason=WHY, kept_from=[MAIR], item="OkapiMarked")
    assert await read_agenda(room) == {"okapimoved"}

    await room.leaves()
    await room.types("LEAD", "/quorate agenda")
    await choose_for_row(room, "OkapiMoved", "agenda.part-two")
    await lead.submit(reason=WHY, kept_from=[MAIR])
    assert await read_agenda(room) == set()

    await choose_for_row(room, "OkapiMoved", "agenda.edit-item")
    await lead.submit(minutes="5")
    assert await read_agenda(room) == set()
    await choose_for_row(room, "OkapiMoved", "agenda.edit-item")
    await lead.submit(kept_from=[])
    assert await read_agenda(room) == {"okapimoved"}

    await room.leaves()
    await room.types("LEAD", "/quorate agenda")
    await lead.press("agenda.confidential")
    await lead.choose("item", "OkapiAdded")
    await lead.submit(kept_from=[])
    assert await read_agenda(room) == {"okapimoved", "okapiadded"}


async def choose_for_row(room, title, action):
    row = next(block for block in room.slack.view("U0LEAD")["blocks"] if "accessory" in block and title in str(block))
    option = next(option for option in row["accessory"]["options"] if option["value"].startswith(f"{action}|"))
    await room.slack.press_view("U0LEAD", row["accessory"]["action_id"], option["value"], block_id=row["block_id"])


async def test_a_vote_a_members_proposal_and_chairs_action_are_kept_from_her(room):
    kept, lead = {"confidential": WHY, "kept_from": [MAIR]}, room.console("LEAD")
    await room.types("GP", "/quorate open")
    await room.console("GP").submit(title="ZebraProposal", text="That ZebraProposed.", **kept)
    await room.taps_in_confidence("LEAD", "proposal.take", on="ZebraProposed")
    await room.leaves()
    await room.types("LEAD", "/quorate open")
    await room.taps("LEAD", "open.more")
    await lead.submit(title="ZebraVote", text="That the rota changes.", **kept)
    await room.types("LEAD", "/quorate urgent")
    await room.taps("LEAD", "open.more")
    await lead.submit(title="ZebraAction", text="That a locum is paid.", reason="It can’t wait.", amount="500", **kept)
    await lead.submit()
    await room.leaves()
    await room.settle()

    listed = {who: find_words(await room.types(who, "/quorate decisions")) for who in ("GP", "SECRETARY")}
    assert listed["GP"] >= {"zebraproposal", "zebravote", "zebraaction"}
    assert listed["SECRETARY"] == set()
    await room.leaves()
    assert await room.read_windows("SECRETARY") == set()
