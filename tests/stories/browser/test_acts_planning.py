"""What members add to a decision: that their organisation must still agree, or the decision itself."""

from datetime import datetime, timedelta

from tests.stories.acts import HOME, MESSAGES, OPEN, Step, play
from tests.support.stories.years import YEAR

CHAIR, VICE, PLANNER = "Dr Kwame Boateng", "Gwenllian Parry", "Simon Castell"
SECRETARY = "Mair Hopkin"
THERE = (VICE, PLANNER, "Robert Ashdown", "Carys Llewellyn", "Dewi Samuel", "Mostyn", "Eady")
PUT = {"title": "One team for all", "how": "Agreed by consensus"}
EXPLAIN = f"/quorate explain pcpg-{YEAR}-1"
BEFORE = (
    Step(who=VICE, at="pcpg", types="/quorate agenda", keeps=True, shows=("Agenda",)),
    Step(who=VICE, at=OPEN, taps="agenda.add", fills={"title": "One team"}, shows=("One team",)),
)
MEETING = (
    Step(who=CHAIR, at="pcpg", types="/quorate run", keeps=True, shows=("Who is present?",)),
    Step(who=CHAIR, at=OPEN, fills={"present": (CHAIR, *THERE)}, keeps=True, shows=("8 present",)),
    Step(who=CHAIR, at=OPEN, fills={"interests": "None"}, keeps=True, shows=("Next step",)),
    Step(who=CHAIR, at=OPEN, fills={"text": "That we work as one team."}, keeps=True, shows=("being decided?",)),
    Step(who=CHAIR, at=OPEN, taps="console.details", keeps=True, shows=("Evidence considered",)),
    Step(who=CHAIR, at=OPEN, fills=PUT, shows=("One team",)),
    Step(who=VICE, at="pcpg", sees=("One team", "Carried and final")),
    Step(who=VICE, at="pcpg", types=EXPLAIN, keeps=True, shows=("One team",)),
    Step(who=VICE, at=OPEN, taps="approval.need"),
    Step(who=VICE, at=MESSAGES, sees=("your organisation must approve this",)),
    Step(who=PLANNER, at="pcpg", sees=("It awaits approval by a member’s organisation. Do not act on this yet.",)),
    Step(who=PLANNER, at="pcpg", types=EXPLAIN, shows=("to get their organisation’s approval",)),
    Step(who=PLANNER, at="pcpg", types="/quorate approval", sees=("your organisation must still approve",)),
)


async def test_an_organisation_must_still_agree_to_what_its_member_agreed_to(demo, visit):
    meetings = {label: at for label, at in (await demo.moments("label")).items() if "pcpg" in label}
    window = await visit()
    await play(window, BEFORE)
    await demo.move(to=max(meetings.values()))
    await play(window, MEETING)


LEAD, GP = "Carys Llewellyn", "Dr Rhodri Pugh"
FRIDGE = {"title": "A second fridge", "text": "That we buy a second fridge.", "amount": "900"}
BOAT = {"title": "A boat", "text": "That we buy a boat."}
PROPOSED = (
    Step(who=GP, types="/quorate open", fills=FRIDGE, sees=("Proposal sent",)),
    Step(who=GP, types="/quorate open", fills=BOAT, sees=("Proposal sent",)),
    Step(
        who=LEAD,
        at=MESSAGES,
        on=("Will you start this vote?", "A boat"),
        taps="proposal.decline",
        fills={"reason": "No."},
    ),
    Step(who=GP, at=MESSAGES, sees=("declined to start a vote", "A boat")),
    Step(who=LEAD, at=MESSAGES, on=("Will you start this vote?", "A second fridge"), taps="proposal.edit", keeps=True),
    Step(who=LEAD, at=OPEN, fills={"class": "Financial"}, sees=("Vote started.",)),
    Step(who=SECRETARY, types="/quorate open", fills={"title": "Posters", "text": "That we put up posters."}),
    Step(who=LEAD, at=MESSAGES, on=("Will you start", "Posters"), taps="proposal.take", sees=("started the vote",)),
    Step(who=SECRETARY, types="/quorate open", fills={"title": "Leaflets", "text": "That we hand out leaflets."}),
    Step(who=SECRETARY, at=MESSAGES, on=("Leaflets",), taps="proposal.withdraw", sees=("withdrew this proposal",)),
)


def confided(day):
    """The Lead opens a confidential decision, and sees that it was marked so by mistake."""
    rota = {"title": "The rota", "text": "That it changes.", "confidential": "It names staff", "date": day}
    return (
        Step(who=LEAD, types="/quorate open", taps="open.more", keeps=True, shows=("Reason for confidentiality",)),
        Step(who=LEAD, at=OPEN, fills={**rota, "class": "Ordinary", "time": "17:00"}, sees=("Vote started.",)),
        Step(who=GP, sees=("Confidential vote", "It names staff")),
        Step(who=GP, at=MESSAGES, on=("It names staff",), taps="message.open", shows=("That it changes.",)),
        Step(who=LEAD, on=("Confidential vote",), taps="decision.needed", keeps=True, shows=("The rota",)),
        Step(who=LEAD, at=OPEN, taps="decision.disclose", sends=True, sees=("no longer confidential",)),
        Step(who=GP, sees=("The rota", "That it changes.")),
        Step(who=LEAD, on=("The rota", "That it changes."), taps="decision.needed", keeps=True),
        Step(who=LEAD, at=OPEN, taps="decision.change", fills={"title": "The new rota"}, sees=("The new rota",)),
        Step(who=LEAD, on=("The new rota", "That it changes."), taps="decision.needed", keeps=True),
        Step(who=LEAD, at=OPEN, taps="decision.confidential", fills={"reason": "Pay"}, sees=("now confidential",)),
        Step(who=LEAD, on=("Confidential vote",), taps="decision.needed", keeps=True),
        Step(who=LEAD, at=OPEN, taps="decision.kept-from", sends=True, sees=("Saved.",)),
    )


async def test_a_decision_that_was_marked_confidential_by_mistake_is_opened_up(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await play(await visit(), confided((now + timedelta(days=3)).date().isoformat()))


async def test_a_member_proposes_a_decision_and_the_lead_takes_it_up(demo, visit):
    await play(await visit(), PROPOSED)


async def test_the_chooser_leads_to_an_urgent_vote_and_an_extraordinary_meeting(demo, visit):
    meeting = {"time": "14:00"}
    steps = (
        Step(who=LEAD, types="/quorate new", taps="decision.open", shows=("Start a vote",)),
        Step(who=LEAD, at=HOME, taps="decision.new", keeps=True, shows=("Chair’s action",)),
        Step(who=LEAD, at=OPEN, taps="new.body", picks="Planning", shows=("are made only at meetings",)),
        Step(who=LEAD, types="/quorate new", taps="decision.urgent-vote", keeps=True, shows=("In 3 hours",)),
        Step(who=LEAD, at=OPEN, taps="open.hours", picks="Choose a time", keeps=True, shows=("Closing time",)),
        Step(who=LEAD, at=OPEN, fills=FRIDGE, sees=("Vote started.",)),
        Step(
            who=GP, types="/quorate new", taps="meeting.request", fills={"title": "Flooding"}, sees=("has been sent",)
        ),
        Step(who=LEAD, at=MESSAGES, on=("has asked for one",), taps="meeting.call-extra", fills=meeting),
        Step(who=GP, sees=("Additional meeting", "Flooding")),
        Step(who=GP, types="/quorate new", taps="meeting.request", fills={"title": "Parking"}),
        Step(who=LEAD, at=MESSAGES, on=("Parking",), taps="meeting.decline-request", fills={"reason": "It can wait."}),
        Step(who=GP, at=MESSAGES, sees=("declined to call a meeting", "It can wait.")),
        Step(who=SECRETARY, types="/quorate new", taps="meeting.call-extra", fills={**meeting, "matters": "Signs"}),
        Step(who=SECRETARY, at=MESSAGES, on=("Signs",), taps="meeting.withdraw-draft", sees=("withdrew this request",)),
        Step(who=SECRETARY, types="/quorate new", taps="meeting.call-extra", fills={**meeting, "matters": "Rotas"}),
        Step(who=LEAD, at=MESSAGES, on=("Drafted by", "Rotas"), taps="meeting.call-draft", sees=("called the",)),
    )
    await play(await visit(), steps)


async def test_a_member_of_two_committees_declares_on_a_vote_and_in_the_register(demo, visit):
    window = await visit("U0LEAD", "C0PCPG")
    await window.type("/quorate declare")
    await window.fill(body="Rhydfelin Cluster", kind="Financial", nature="My practice is next door.")
    await window.fill(register=("Add this to the register too",))
    await window.fill(organisation="Rhydfelin Surgery")
    await window.send()
    await window.sees("Interest declared.", "Added to the register.")


async def test_the_lead_says_whether_two_matters_are_the_same(demo, visit):
    day = (datetime.fromisoformat((await demo.move(seconds=1))["now"]) + timedelta(days=10)).date().isoformat()
    vote = {**FRIDGE, "class": "Financial", "date": day, "time": "17:00"}
    notice = {"kind": "dditional", "date": day, "time": "14:00", "matters": "Second fridges\nFridge repairs"}
    asked = "Are these the same matter?"
    steps = (
        Step(who=LEAD, types="/quorate open", fills=vote, sees=("Vote started.",)),
        Step(who=LEAD, types="/quorate meeting new", fills=notice, sees=("Meeting called.",)),
        Step(
            who=LEAD,
            at=MESSAGES,
            on=(asked, "Second fridges"),
            taps="matter.same",
            sure=True,
            sees=("it’s the same matter",),
        ),
        Step(
            who=LEAD,
            at=MESSAGES,
            on=(asked, "repairs"),
            taps="matter.different",
            sure=True,
            sees=("a different matter",),
        ),
    )
    await play(await visit(), steps)
