"""The secretary drafts and records, and the Lead taps once.

In the cluster, only the Lead starts a vote between meetings (clause 3.2.6) or calls a meeting, which needs seven clear
days' notice. A quorum is half of the twelve members, including the Lead or a nominated deputy (2.1 and 3.1.1).
"""

from tests.support.simulated import list_dms
from tests.support.stories.console import Console
from tests.support.stories.one_status import LEAD, LONDON, SECRETARY, SIGNATORY, Story, download_log_row, with_story
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

GP, REF = "U0GP", f"cluster-{YEAR}-2"
NINE = ("gp", "nursing", "medicines", "pharmacy", "optometry", "ahp", "third-sector", "mental-health", "dental")
FRIDGE = {"title": "A fridge", "text": "That we buy a fridge.", "amount": "900"}


def find_messages(story: Story, person: str, text: str, channel: str = "") -> list[dict]:
    messages = story.slack.messages(channel or story.slack.dm_channel(person), person)
    return [message for message in messages if text in shown(message)]


def count_cards(story: Story, text: str) -> int:
    return sum("vote.for" in story.slack.actions(card) for card in find_messages(story, GP, text, CHANNEL))


async def draft_vote(story: Story, **values: str) -> Console:
    form = await story.type(SECRETARY, "/quorate new")
    await story.do(form.fill_in("decision.open", **(FRIDGE | values)))
    return form


async def draft_meeting(story: Story, days_ahead: int) -> str:
    form = await story.type(SECRETARY, "/quorate new")
    await form.press("meeting.call-extra")
    assert form.submit_label == "Send draft"
    values = {"date": story.get_day(days_ahead), "time": "14:00", "place": "The annexe", "matters": "Flooding\nRotas"}
    return await story.do(form.try_submit(**values))


@with_story
async def test_one_tap_starts_a_drafted_vote_and_an_open_form_cannot_start_it_again(story):
    await draft_vote(story, date=story.get_day(3), time="11:00")
    (request,) = find_messages(story, LEAD, "Will you start this vote?")
    assert all(part in shown(request) for part in ("£900", "11am", FRIDGE["text"]))
    assert count_cards(story, FRIDGE["text"]) == 0
    await story.press(LEAD, "proposal.edit")
    lead = Console(story.slack, LEAD, CHANNEL)
    assert lead.field("date")["element"]["initial_date"] == story.get_day(3)
    await story.press(LEAD, "proposal.take")
    (card,) = find_messages(story, GP, FRIDGE["text"], CHANNEL)
    assert "11am" in shown(card)
    assert "Proposed by Carys Llewellyn" in shown(card)
    assert "already been accepted" in await story.do(lead.submit())
    assert count_cards(story, FRIDGE["text"]) == 1
    assert find_messages(story, SECRETARY, "started the vote")
    (receipt,) = find_messages(story, SECRETARY, "Proposal sent to")
    assert not story.slack.actions(receipt)


@with_story
async def test_a_draft_whose_deadline_has_passed_opens_filled_in_and_says_why(story):
    await draft_vote(story, date=story.get_day(2), time="11:00")
    await story.wait(days=3)
    await story.press(LEAD, "proposal.take")
    lead = Console(story.slack, LEAD, CHANNEL)
    assert "The vote has not started." in lead.text
    assert lead.field("text")["element"]["initial_value"] == FRIDGE["text"]
    assert count_cards(story, FRIDGE["text"]) == 0
    await story.do(lead.submit(date=story.get_day(3)))
    assert count_cards(story, FRIDGE["text"]) == 1


@with_story
async def test_the_drafter_answers_what_the_vote_needs_and_can_withdraw_it(story):
    form = await story.type(SECRETARY, "/quorate new")
    await form.press("decision.open")
    too_soon = f"{story.steps.now().astimezone(LONDON):%H}:59"
    assert await form.try_submit(**FRIDGE, date=story.get_day(0), time=too_soon)
    await form.submit(text="That we thank the donor of £900.", amount="", date=story.get_day(3))
    await story.do(form.submit(money="none"))
    assert find_messages(story, LEAD, "Cost: none")
    await story.press(SECRETARY, "proposal.withdraw")
    for person in (LEAD, SECRETARY):
        (message,) = find_messages(story, person, "withdrew this proposal")
        assert not story.slack.actions(message)


@with_story
async def test_one_tap_calls_a_drafted_meeting(story):
    assert "7 clear days" in await draft_meeting(story, 7) + Console(story.slack, SECRETARY, CHANNEL).text
    assert not await draft_meeting(story, 8)
    assert not find_messages(story, GP, "The annexe")
    await story.press(LEAD, "meeting.call-draft", "Rotas")
    assert story.slack.view(LEAD) is None
    assert len(find_messages(story, GP, "The annexe")) == 1
    assert find_messages(story, SECRETARY, "called the meeting for")
    assert not find_messages(story, SECRETARY, "Draft sent")


@with_story
async def test_a_drafted_meeting_that_now_lacks_notice_opens_filled_in(story):
    await draft_meeting(story, 8)
    lead = Console(story.slack, LEAD, CHANNEL)
    for days in (1, 9):
        await story.wait(days=days)
        await story.steps.close_all(LEAD)
        await story.press(LEAD, "meeting.call-draft")
        assert "The meeting has not been called." in lead.text
        assert (lead.submit_label, lead.field("place")["element"]["initial_value"]) == ("Call meeting", "The annexe")
    await story.press(SECRETARY, "meeting.withdraw-draft")
    assert find_messages(story, LEAD, "withdrew this request")
    assert "already" in await story.do(lead.try_submit(date=story.get_day(9), time="14:00"))
    assert not find_messages(story, GP, "The annexe")


@with_story
async def test_a_member_is_told_of_recorded_apologies_and_can_undo_them(story):
    await draft_meeting(story, 9)
    await story.press(LEAD, "meeting.call-draft")
    for told in (1, 2):
        await story.press(SECRETARY, "meeting.apologies", "The annexe")
        await story.do(Console(story.slack, SECRETARY, CHANNEL).submit(people=[GP]))
        assert len(find_messages(story, GP, "has recorded your apologies")) == told
        assert not find_messages(story, SECRETARY, "You’ve sent apologies")
        await story.press(GP, "meeting.come", "has recorded your apologies")
        assert not find_messages(story, GP, "has recorded your apologies")


@with_story
async def test_a_non_members_own_apologies_are_confirmed_once(story):
    await draft_meeting(story, 9)
    await story.press(LEAD, "meeting.call-draft")
    await story.do(story.workspace.answer(SECRETARY, "The annexe", "meeting.apologies"))
    await story.do(Console(story.slack, SECRETARY, CHANNEL).submit(people=[SECRETARY]))
    assert len(find_messages(story, SECRETARY, "You’ve sent apologies")) == 1
    assert "Apologies sent" not in str(story.slack.messages(story.slack.dm_channel(SECRETARY), SECRETARY))


async def write_up_without_the_lead(story: Story) -> None:
    """Nine attend, the GP chairs, and all nine vote to spend £6,000."""
    form = await story.type(SECRETARY, "/quorate agenda")
    await story.do(form.fill_in("agenda.add", title="Flu clinics"))
    await story.steps.close_all(SECRETARY)
    await story.go_to_meeting("cluster", days_late=2)
    await story.do(form.start(*NINE))
    await story.do(form.open_business())
    await form.go_to("Flu clinics")
    await story.do(form.submit(chair="gp"))
    assert "Not quorate" in form.text
    await story.do(form.press("meeting.nomination"))
    await story.do(form.put("That we hold flu clinics.", "hands", amount="6000"))
    await story.do(form.submit(most="For"))
    assert all(part in form.text for part in ("9 for", "The Lead to confirm nominating")), form.text
    await form.press("meeting.close")
    await story.do(form.submit(confirmed="yes"))
    await story.steps.close_all(SECRETARY)
    assert "has not confirmed nominating" in await story.read_result(REF)
    (request,) = find_messages(story, LEAD, "to chair this meeting")
    assert "Not nominated by you?" in str(request)
    assert not find_messages(story, SIGNATORY, "That we hold flu clinics")


@with_story
async def test_a_result_waits_until_the_lead_confirms_a_recorded_nomination(story):
    await write_up_without_the_lead(story)
    await story.press(LEAD, "alternate.sent", "to chair this meeting")
    result = await story.read_result(REF)
    assert "Do not spend until this is signed." in result
    assert "signature" in (await download_log_row(story.workspace, REF))[2]
    assert find_messages(story, SIGNATORY, "That we hold flu clinics")
    assert not find_messages(story, GP, "has not yet confirmed nominating", CHANNEL)


@with_story
async def test_a_denied_nomination_leaves_the_meeting_without_a_quorum(story):
    await write_up_without_the_lead(story)
    await story.press(LEAD, "alternate.not-sent", "to chair this meeting")
    assert "not quorate" in (await story.read_result(REF)).lower()
    assert "did not nominate" in (await story.type(SECRETARY, "/quorate minutes")).text + "".join(
        map(shown, story.slack.messages(CHANNEL, SECRETARY))
    )


@with_story
async def test_a_confidential_draft_stays_confidential_when_one_tap_starts_it(story):
    await draft_vote(story, confidential="It names a member of staff")
    (request,) = find_messages(story, LEAD, "Will you start this vote?")
    assert "Confidential: It names a member of staff" in await story.workspace.open_message(LEAD, request)
    await story.do(story.slack.press_view(LEAD, "proposal.take"))
    assert not find_messages(story, GP, "fridge", CHANNEL)
    assert FRIDGE["text"] in await story.workspace.open_message(GP, list_dms(story.slack, GP)[-1])
    assert not [person for person in (LEAD, SECRETARY, GP) if "fridge" in str(list_dms(story.slack, person))]


@with_story
async def test_a_nomination_is_offered_as_soon_as_a_member_takes_the_chair(story):
    form = await story.type(SECRETARY, "/quorate agenda")
    await story.steps.close_all(SECRETARY)
    await story.go_to_meeting("cluster", days_late=2)
    await story.do(form.start(*NINE))
    assert "The quorum needs" in form.text
    assert "nominate" not in form.text
    await form.press("meeting.preside")
    await story.do(form.submit(seat="gp"))
    assert "Did the Lead nominate" in form.text
    await story.do(form.press("meeting.nomination"))
    assert "The quorum needs" not in form.text
