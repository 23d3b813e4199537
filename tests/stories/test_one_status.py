"""Whatever happens to a decision, every screen and file says the same about it as its card, at each step.

In the cluster, spending needs 9 of the 12 members (clause 3.2.4), and then a signature. A vote between meetings
is ratified at the next one (3.2.6), but a chair's action is not (3.2.8). In the planning group, a member's organisation
may have to approve a decision (clause 4).
"""

from tests.simulation.surfaces import read_email
from tests.stories.helpers.one_status import (
    CLINIC,
    NINE,
    PMG,
    PMG_CHAIR,
    SECOND,
    THIRD,
    YET_TO_VOTE,
    add_budget,
    carry,
    read_messages,
    start_meeting,
)
from tests.support.simulated import list_dms
from tests.support.stories.console import Console
from tests.support.stories.one_status import LEAD, SECRETARY, SIGNATORY, Story, download_log_row, with_story
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

NURSE = "U0NURSING"
PCPG, PCPG_CHAIR, COUNCIL = "C0PCPG", "U0DIRECTOROFPUBLICHEALTH", "U0DIRECTOROFSOCIALSERVICES"


async def write_up(story: Story, against: list[str], amount: str = "") -> Console:
    """Two days after a meeting of all twelve, the secretary enters a show of hands and closes the meeting."""
    await add_budget(story)
    secretary = await start_meeting(story, "cluster", SECRETARY, CHANNEL, days_late=2)
    await secretary.go_to("Flu clinics")
    await story.do(secretary.put("That we hold flu clinics.", "hands", amount=amount))
    await story.do(secretary.submit(most="For", against=against))
    await secretary.press("meeting.close")
    await story.do(secretary.submit(confirmed="yes"))
    return secretary


async def open_corrections(story: Story, row: str) -> Console:
    secretary = await story.type(SECRETARY, "/quorate minutes")
    await secretary.press("correct.open")
    await secretary.press_row(row)
    return secretary


@with_story
async def test_spending_goes_from_vote_to_signature_to_ratification(story):
    await add_budget(story)
    vote = await story.type(LEAD, "/quorate open")
    await vote.choose("class", "Financial")
    proposal = {"title": "Foot clinic", "text": "Run a foot clinic.", "amount": "6000"}
    await story.do(vote.submit(**proposal, date=story.get_day(5), time="17:00"))
    await carry(story, SECOND, NINE)
    assert "Carried, not yet final · £6,000\nDo not spend until this is signed." in await story.read_result(SECOND)
    awaiting = ("Awaiting signature and ratification", "awaiting", ["ratification", "signature"])
    assert await download_log_row(story.workspace, SECOND) == awaiting

    await story.press(SIGNATORY, "signature.sign", "Foot clinic")
    assert "not yet final · £6,000\nSpending can start, subject to ratification" in await story.read_result(SECOND)
    assert await download_log_row(story.workspace, SECOND) == ("Awaiting ratification", "awaiting", ["ratification"])

    chair = await start_meeting(story, "cluster", LEAD, CHANNEL)
    await chair.go_to("For ratification")
    await story.do(chair.submit(ratification="Ratified without a count"))
    assert "not yet final · £6,000\nSpending can start, subject to ratification." in await story.read_result(SECOND)
    await story.do(chair.close_meeting(confirmed="yes"))
    assert "Carried and final · £6,000" in await story.read_result(SECOND)
    await story.wait(days=1)
    assert await download_log_row(story.workspace, SECOND) == ("Final", "final", [])
    assert story.steps.agreement.surfaces >= {
        *("the announcement", "How this was decided", "the notice", "the Decision log", "the search by outcome"),
        *("the downloaded decision log", "the downloaded decision log's codes", "the financial log"),
        *("the financial log's codes", "Budgets", "the published site", "the published financial log"),
        *("the agenda", "the meeting's summary", "the note of decisions", "the draft minutes"),
        *(
            "the summary in the note of decisions",
            "the spending table in the draft minutes",
            "the report to the parent",
        ),
        *("the committee's page", "Your committees", "a new email", "the last email"),
        *("a sent card", "a sent result", "a sent signature-request", "a sent summary"),
    }


@with_story
async def test_spending_is_not_final_while_a_members_organisation_has_to_approve_it(story):
    ref = f"pcpg-{YEAR}-1"
    await add_budget(story, PCPG)
    chair = await start_meeting(story, "pcpg", PCPG_CHAIR, PCPG)
    await chair.go_to("Flu clinics")
    await story.do(chair.put("That we fund flu clinics.", "agreed", "40000"))
    assert "Do not spend yet." in await story.read_result(ref, PCPG)
    await story.do(chair.close_meeting())
    await story.press("U0COUNTYDIRECTOR", "entry.confirm")
    assert "Carried and final" in await story.read_result(ref, PCPG)

    await story.type(COUNCIL, f"/quorate approval {ref}", PCPG)
    assert "Carried, not yet final · £40,000\nDo not spend yet." in await story.read_result(ref, PCPG)
    assert "approval" in (await story.type(SECRETARY, "/quorate minutes", PCPG)).text.partition("RESOLVED")[2][:400]

    await story.type(COUNCIL, "/quorate duties", PCPG)
    await story.press(COUNCIL, "duty.done", channel=PCPG)
    await story.do(Console(story.slack, COUNCIL, PCPG).submit())
    assert "Carried and final" in await story.read_result(ref, PCPG)


@with_story
async def test_a_result_that_a_correction_would_reverse_is_to_be_confirmed(story):
    five = ["gp", "dental", "pharmacy", "optometry", "ahp"]
    await write_up(story, five)
    assert "Carried and final" in await story.read_result(SECOND)
    secretary = await open_corrections(story, "How something was decided")
    await secretary.submit(against=[*five, "nursing", "medicines"])
    await story.do(secretary.submit(reason="The sides were swapped."))
    assert "To be confirmed" in await story.read_result(SECOND)
    await story.press(LEAD, "correct.confirm")
    assert "Not carried" in await story.read_result(SECOND)


@with_story
async def test_signed_spending_stops_while_a_correction_to_attendance_waits(story):
    await write_up(story, ["gp", "dental", "pharmacy"], "6000")
    await story.press(SIGNATORY, "signature.sign")
    assert "Carried and final" in await story.read_result(SECOND)
    assert "Carried and final.\nSpending can start." in read_messages(story, SIGNATORY)
    secretary = await open_corrections(story, "Attendance")
    await secretary.choose("subject", "Nursing")
    await secretary.submit(state="apologies")
    await story.do(secretary.submit(reason="She was never there."))
    assert "To be confirmed · £6,000\nDo not spend yet." in await story.read_result(SECOND)
    assert "A correction to the minutes is waiting" in read_messages(story, SIGNATORY)
    await story.press(LEAD, "correct.confirm")
    for stale in ("A correction to the minutes is waiting", "Spending can start"):
        assert stale not in read_messages(story, SIGNATORY)
    assert "Not carried" in await story.read_result(SECOND)
    status, *codes = await download_log_row(story.workspace, SECOND)
    assert (status.partition(".")[0], codes) == ("Not carried", ["not-carried", []])


@with_story
async def test_spending_can_start_again_when_a_correction_is_refused(story):
    await write_up(story, ["gp", "dental", "pharmacy"], "6000")
    await story.press(SIGNATORY, "signature.sign")
    secretary = await open_corrections(story, "Attendance")
    await secretary.choose("subject", "Nursing")
    await secretary.submit(state="apologies")
    await story.do(secretary.submit(reason="She was never there."))
    assert "Do not spend" in read_messages(story, SIGNATORY)
    await story.press(LEAD, "correct.drop")
    assert "Carried and final" in await story.read_result(SECOND)
    assert "Do not spend" not in read_messages(story, SIGNATORY)
    assert "Spending can start." in shown(list_dms(story.slack, SIGNATORY)[-1])


@with_story
async def test_a_corrected_cost_leaves_one_request_to_sign(story):
    await write_up(story, ["gp", "dental", "pharmacy"], "6000")
    await story.press(SIGNATORY, "signature.sign")
    secretary = await open_corrections(story, "wording or cost")
    await secretary.submit(amount="4000")
    await story.do(secretary.submit(reason="The quote was lower."))
    await story.press(LEAD, "correct.confirm")
    assert sum("signature.sign" in story.slack.actions(message) for message in list_dms(story.slack, SIGNATORY)) == 1
    assert "The cost was recorded as £6,000 before." in read_messages(story, SIGNATORY)
    await story.press(SIGNATORY, "signature.sign")
    assert sum("You signed" in shown(message) for message in list_dms(story.slack, SIGNATORY)) == 1


@with_story
async def test_the_committees_page_counts_a_disputed_result(story):
    await write_up(story, ["gp", "dental", "pharmacy"], "6000")
    await story.press(SIGNATORY, "signature.sign")
    await story.press(NURSE, "vote.object")
    await story.do(Console(story.slack, NURSE, CHANNEL).submit(claim="abstain"))
    assert "Result disputed · £6,000\nDo not spend." in await story.read_result(SECOND)
    receipt, stop = (shown(message) for message in list_dms(story.slack, NURSE) if SECOND in shown(message))
    assert "Stop: result disputed" in stop
    assert f"£6,000 · Result disputed · {SECOND}\nYour vote: For\nYou said the vote recorded for you is" in receipt


@with_story
async def test_a_disputed_defeat_names_the_vote_that_puts_it_again(story):
    await write_up(story, ["gp", "dental", "pharmacy", "nursing"], "6000")
    await story.press(NURSE, "vote.object")
    await story.do(Console(story.slack, NURSE, CHANNEL).submit(claim="for"))
    vote = await story.type(LEAD, f"/quorate again {SECOND}")
    await story.do(vote.submit(date=story.get_day(5), time="17:00"))
    card = await story.read_result(SECOND)
    assert "Result disputed" in card
    assert f"This decision has been replaced by {THIRD}" in card


@with_story
async def test_a_replaced_decision_is_called_replaced_and_needs_no_signature(story):
    await write_up(story, ["gp", "dental", "pharmacy"], "6000")
    (request,) = (message for message in list_dms(story.slack, SIGNATORY) if "Signature needed" in message["text"])
    vote = await story.type(LEAD, f"/quorate again {SECOND}")
    await story.do(vote.submit(amount="7000", date=story.get_day(5), time="17:00"))
    await carry(story, THIRD, NINE)
    await story.press(SIGNATORY, "signature.sign", "£7,000")
    assert "Replaced by a later vote" in await story.read_result(SECOND)
    (request,) = (message for message in list_dms(story.slack, SIGNATORY) if message["ts"] == request["ts"])
    assert "Signature needed" not in shown(request)
    assert "signature.sign" not in story.slack.actions(request)
    assert f"This replaces {SECOND}, and gives the whole cost" in shown(list_dms(story.slack, SIGNATORY)[-1])


@with_story
async def test_a_new_title_reaches_the_request_to_sign_and_the_receipts(story):
    await carry(story, CLINIC, YET_TO_VOTE)
    form = await story.type(LEAD, f"/quorate explain {CLINIC}")
    await story.do(form.fill_in("decision.title", title="Leg ulcer clinic"))
    for person in (SIGNATORY, *NINE):
        about_it = [shown(message) for message in list_dms(story.slack, person) if CLINIC in shown(message)]
        assert any("Leg ulcer clinic" in text for text in about_it), person
        assert not [text for text in about_it if "Wound-care clinic at" in text], person


@with_story
async def test_a_chairs_action_is_never_called_carried(story):
    await add_budget(story)
    form = await story.type(LEAD, "/quorate urgent")
    await form.submit(title="Boiler", text="Repair the boiler.", amount="900", reason="There is no heating.")
    await story.do(form.submit())
    assert "Chair’s action taken, not yet final · £900\nDo not spend" in await story.read_result(SECOND)
    await story.press(SIGNATORY, "signature.sign")
    assert "Chair’s action taken · £900" in await story.read_result(SECOND)


@with_story
async def test_spending_is_declined_then_signed_and_then_not_ratified(story):
    await add_budget(story)
    await carry(story, CLINIC, YET_TO_VOTE)
    await story.press(SIGNATORY, "signature.decline")
    await story.do(Console(story.slack, SIGNATORY, CHANNEL).submit(reason="It is not in the plan."))
    assert "Signature declined · £12,500\nDo not spend." in await story.read_result(CLINIC)
    assert "£12,500 · Signature declined" in (await story.type(SECRETARY, "/quorate agenda")).text
    await story.press(SIGNATORY, "signature.sign")
    assert "declined" not in (await story.type(SECRETARY, "/quorate agenda")).text
    chair = await start_meeting(story, "cluster", LEAD, CHANNEL)
    await chair.go_to("For ratification")
    await story.do(chair.submit(ratification="Not ratified"))
    await story.do(chair.close_meeting(confirmed="yes"))
    assert "No further action or spending is authorised." in await story.read_result(CLINIC)


@with_story
async def test_ratified_spending_stops_if_a_member_disputes_the_ratification(story):
    await add_budget(story)
    await carry(story, CLINIC, YET_TO_VOTE)
    await story.press(SIGNATORY, "signature.sign")
    secretary = await start_meeting(story, "cluster", SECRETARY, CHANNEL, days_late=2)
    await secretary.go_to("For ratification")
    await secretary.choose("ratification", "Take a vote")
    await story.do(secretary.submit(most="For", against=["gp", "dental", "pharmacy"]))
    await secretary.press("meeting.close")
    await story.do(secretary.submit(confirmed="yes"))
    assert "Carried and final" in await story.read_result(CLINIC)
    await story.press(NURSE, "vote.object")
    await story.do(Console(story.slack, NURSE, CHANNEL).submit(said="I was absent"))
    assert "Do not spend." in await story.read_result(CLINIC)


@with_story
async def test_a_second_failure_to_agree_has_one_name(story):
    """The partners refer a disagreement to the next meeting, and then to the dispute procedure (clause 4.3)."""
    chair = await start_meeting(story, "pmg", PMG_CHAIR, PMG)
    for is_first in (True, False):
        await chair.go_to("Flu clinics")
        answers = {} if is_first else {"replaces": "Continues"}
        await story.do(chair.put("That we fund flu clinics.", "hands", "80000", **answers))
        await story.do(chair.submit(most="For", against=["ccg-chief-finance-officer"]))
        await story.do(chair.submit())
        await story.do(chair.close_meeting())
        if is_first:
            form = await story.type(SECRETARY, "/quorate meeting new", PMG)
            await story.do(form.submit(date=story.get_day(28), time="10:00", place="Town hall"))
            await story.go_to_meeting("pmg")
            await story.do(chair.start())
            await chair.open_business()
    assert "Not agreed: dispute procedure applies" in await story.read_result(f"pmg-{YEAR + 1}-1", PMG)
    summaries = [
        text for text in map(shown, story.slack.messages(PMG, SECRETARY)) if text.startswith("Meeting summary")
    ]
    assert ["sent to the dispute procedure" in text for text in summaries] == [False, True]
    minutes = (await story.type(SECRETARY, "/quorate minutes", PMG)).text
    assert "dispute procedure" in minutes
    assert ("NOT AGREED" in minutes, "No decision" in minutes, "NOT CARRIED" in minutes) == (True, False, False)


def test_the_check_reads_the_english_of_a_bilingual_email():
    statement = read_email("the last email", "Derbyniwyd yn derfynol / Carried and final: Flu / COVID clinics")
    assert statement.reading == ("final", True)
