"""A member who will miss a meeting of the cluster votes on its items by proxy (clause 3.2.2)."""

from tests.support.simulated import list_dms
from tests.support.stories.console import Console
from tests.support.stories.one_status import SECRETARY, SIGNATORY, Story, with_story
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

PHARMACIST = "U0PHARMACY"
PRESENT = ("lead", "gp", "optometry", "nursing", "ahp", "third-sector", "mental-health", "medicines")
MOTION = f"cluster-{YEAR}-2"


async def add_items(story: Story) -> None:
    for title in ("Physio", "Flu clinics"):
        form = await story.type(SECRETARY, "/quorate agenda")
        await story.do(form.fill_in("agenda.add", title=title))


def find_field(form: Console, label: str) -> str:
    fields = (block for block in form.view["blocks"] if block["type"] == "input")
    return next(block["block_id"] for block in fields if label in block["label"]["text"])


def read_last(story: Story, person: str, words: str) -> dict:
    return next(message for message in reversed(list_dms(story.slack, person)) if words in shown(message))


async def reach_item(story: Story, title: str, *, days_late: int = 0) -> Console:
    await story.steps.close_all(SECRETARY)
    await story.go_to_meeting("cluster", days_late=days_late)
    screen = Console(story.slack, SECRETARY, CHANNEL)
    await story.do(screen.start(*PRESENT))
    await story.do(screen.open_business())
    await story.do(screen.go_to(title))
    return screen


@with_story
async def test_a_member_votes_on_two_items_and_accepts_that_one_motion_asks_something_else(story: Story):
    for voter in ("U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH", PHARMACIST):
        await story.press(voter, "vote.for", "", CHANNEL)
    await story.wait(days=6)
    await add_items(story)
    form = await story.type(PHARMACIST, "/quorate agenda")
    await story.do(form.press("away.open"))
    await story.do(form.choose("cover", "A proxy"))
    assert find_field(form, "Wound-care clinic")
    votes = {find_field(form, "Physio"): "Against", find_field(form, "Flu clinics"): "For"}
    await story.do(form.submit(holder="U0GP", **votes))
    assert form.taps + 3 <= 12  # Each of the three menus takes a second tap to open.
    receipt = read_last(story, PHARMACIST, "Your proxy votes are lodged")
    assert "Physio: Against" in shown(receipt)
    assert "Against" not in receipt["text"]
    assert "Against" not in shown(read_last(story, "U0GP", "You don’t need to accept"))

    screen = await reach_item(story, "Physio")
    await story.do(screen.submit(next="Record as agreed", text="That we fund a podiatrist.", amount="6000"))
    assert "Anita Desai has a proxy vote on this item" in str(screen.field("different"))
    await story.do(screen.submit(different=["yes"]))
    assert "Anita Desai" in screen.text
    assert "confirm" in (await story.read_result(MOTION)).lower()
    await story.wait(hours=2)  # The meeting is still open, so its messages come after two hours.
    assert not [message for message in list_dms(story.slack, SIGNATORY) if MOTION in shown(message)]

    request = shown(read_last(story, PHARMACIST, "Confirm this result"))
    assert all(part in request for part in ("That we fund a podiatrist", "£6,000", "Your proxy vote (Against) was not"))
    await story.press(PHARMACIST, "entry.confirm")
    assert "The proxy vote of Anita Desai was not cast" in await story.read_result(MOTION)
    assert read_last(story, SIGNATORY, MOTION)


@with_story
async def test_one_message_confirms_apologies_and_proxy_votes_and_can_undo_each(story: Story):
    await add_items(story)
    before = len(list_dms(story.slack, PHARMACIST))
    form = await story.type(PHARMACIST, "/quorate agenda")
    await story.do(form.press("away.open"))
    await story.do(form.choose("cover", "A proxy"))
    await story.do(form.submit(holder="U0GP", **{find_field(form, "Physio"): "Against"}))
    (receipt,) = list_dms(story.slack, PHARMACIST)[before:]
    for part in ("You’ve sent apologies", "Physio: Against", "proxyvotes.change", "meeting.come"):
        assert part in str(receipt["blocks"])
    await story.press(PHARMACIST, "meeting.come")
    assert "mandate.end" in story.slack.actions(read_last(story, PHARMACIST, "withdrawn your apologies"))
    receipt = list_dms(story.slack, PHARMACIST)[before]
    assert "sent apologies" not in shown(receipt)
    assert "Physio: Against" in shown(receipt)


@with_story
async def test_what_the_room_agreed_fails_on_a_proxy_against_and_is_offered_to_the_next_meeting(story: Story):
    await add_items(story)
    screen = await reach_item(story, "Physio", days_late=2)
    await story.do(screen.press("proxyvotes.record"))
    await story.do(screen.choose("member", PHARMACIST))
    await story.do(screen.submit(holder="U0GP", received="By email", **{find_field(screen, "Physio"): "Against"}))
    await story.do(screen.open())
    await story.do(screen.submit(next="Record as agreed", text="That we fund a podiatrist.", amount="6000"))
    await story.do(screen.submit(how="Agreed"))
    assert "Not carried" in screen.text
    assert "Agreed without a count; 8 present; 1 proxy vote against; 9 needed in favour" in screen.text
    await story.do(screen.press("agenda.bring"))
    assert "Added to the agenda" in screen.text


@with_story
async def test_the_secretary_lodges_an_emailed_vote_in_her_write_up_and_the_member_disputes_it(story: Story):
    await add_items(story)
    screen = await reach_item(story, "Physio", days_late=2)
    await story.do(screen.press("proxyvotes.record"))
    await story.do(screen.choose("member", PHARMACIST))
    await story.do(screen.submit(holder="U0GP", received="By email", **{find_field(screen, "Physio"): "For"}))
    assert "Physio: For" in shown(read_last(story, PHARMACIST, "Check the proxy that Mair Hopkin lodged for you"))
    await story.do(screen.open())
    await story.do(screen.put("That we fund a physiotherapist.", "hands", amount="6000"))
    await story.do(screen.submit(most="For"))
    await story.do(screen.close_meeting(confirmed="yes"))
    assert "depends on the proxy vote that was lodged for you: For" in shown(
        read_last(story, PHARMACIST, "Confirm this")
    )

    minutes = (await story.type(SECRETARY, "/quorate minutes")).text
    assert all(part in minutes for part in (f"@{PHARMACIST} was received by email on", f"lodged by @{SECRETARY}"))

    await story.press(PHARMACIST, "proxyvotes.disown")
    assert read_last(story, SECRETARY, "says that the proxy votes you lodged are incorrect")
    assert "Do not spend" in await story.read_result(MOTION)


@with_story
async def test_a_typed_choice_is_never_dropped_or_spread_over_several_items(story: Story):
    await add_items(story)
    await story.wait(days=7)
    form = await story.type(PHARMACIST, "/quorate proxy <@U0GP> against")
    assert "Choose Against on each item that you mean" in form.text
    assert "initial_option" not in form.field(find_field(form, "Physio"))["element"]

    form = await story.type(SECRETARY, f"/quorate proxy <@{PHARMACIST}>")
    assert form.field("member")["element"]["initial_option"]["value"] == PHARMACIST
    assert (await story.type(SECRETARY, "/quorate proxy")).field("received_on")
    assert (await story.type(SECRETARY, "/quorate apologies")).field("people")
