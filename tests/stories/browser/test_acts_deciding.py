"""Every act around a decision on the page: typed, tapped or filled in, by members, chairs and the secretariat."""

from datetime import datetime, timedelta

from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from storage.facts import Act
from tests.stories.acts import HOME, MESSAGES, OPEN, Step, play
from tests.stories.deciding.helpers.rescinding import carry_the_clinic
from tests.stories.deciding.talks import GENERAL, SEATS, TEAM
from tests.stories.meetings.recorded_tie import record_casting_vote, start_meeting
from tests.support.services.deciding import casting_terms
from tests.support.stories.years import YEAR

LEAD, GP, DENTIST, SECRETARY, SIGNATORY = (
    "Carys Llewellyn",
    "Dr Rhodri Pugh",
    "Huw Bevan",
    "Mair Hopkin",
    "Alun Griffiths",
)
REF, TALK = f"cluster-{YEAR}-1", f"talks-{YEAR}-1"
CLINIC = {"title": "A second clinic", "text": "That we open a second clinic.", "time": "17:00"}


async def talks(demo) -> None:
    """A body in #general that seeks agreement first, may be blocked, and has a casting vote and a signatory."""
    terms, fill = casting_terms()
    world = demo.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    terms["consensus"] |= {"before_a_vote": ["meeting", "remote"], "block": True}
    officers = {"secretariat": ("U0SECRETARY",), "signatory": ("U0SIGNATORY",)}
    command = AdoptBody(
        act=Act(team=TEAM, person="U0LEAD", request="", via="test"), key="talks", name="The Talks", channel=GENERAL,
        terms=terms, fill=fill, seats=SEATS, attendees={}, officers=officers, meetings=(),
    )  # fmt: skip
    assert isinstance(await demo.demo.bot.store.run(adopt_body, command), Adopted)


PRACTICE = (
    Step(who=LEAD, types="/quorate practice", sees=("Practice vote", "Tea and biscuits")),
    Step(who=DENTIST, on=("Practice vote", "No one has tried it"), taps="practice.for"),
    Step(who=DENTIST, at=MESSAGES, sees=("Practice vote", "You voted For", "Nothing is recorded")),
    Step(who=GP, on=("Practice vote", "1 person has tried it"), taps="practice.against"),
    Step(who=LEAD, on=("Practice vote", "2 people have tried it"), taps="practice.end"),
    Step(who=GP, sees=("2 took part", DENTIST, "In a real vote: No decision")),
)


def around_the_open_one(day: str) -> tuple[Step, ...]:
    """What is said and done about the decision that the story opens."""
    taken = {"seat": "Dental", "choice": "For", "received": "By phone", "evidence": "Phoned at ten."}
    return (
        Step(who=DENTIST, types="/quorate vote", sees=("Only visible to you", REF)),
        Step(who=DENTIST, types="/quorate views", fills={"words": "The parking."}, sees=("Views sent.",)),
        Step(
            who=DENTIST,
            on=(REF, "in favour ("),
            taps="decision.needed",
            shows=("Vote details",),
            keeps=True,
        ),
        Step(who=DENTIST, at=OPEN, taps="view.share", fills={"words": "And the bus."}, sees=("Views sent.",)),
        Step(who=LEAD, at=MESSAGES, sees=("The parking.",)),
        Step(who=LEAD, on=(REF, "in favour ("), taps="decision.needed", keeps=True, shows=("Vote details",)),
        Step(who=LEAD, at=OPEN, taps="vote.remind", shows=("Reminder sent to", DENTIST)),
        Step(who=DENTIST, at=MESSAGES, sees=("Your vote is needed", "Vote by")),
        Step(who=GP, on=(REF, "in favour ("), taps="decision.needed", keeps=True, shows=("You voted For",)),
        Step(who=GP, at=OPEN, taps="comment.add", fills={"words": "Is there parking?"}, sees=("Comment posted.",)),
        Step(who=GP, on=(REF, "in favour ("), taps="vote.for", sees=("Only visible to you", "You voted For")),
        Step(
            who=GP, on=("Only visible to you", "You voted For"), taps="vote.change", sees=("You voted For", "Abstain")
        ),
        Step(who=DENTIST, types="/quorate agree", told=("isn’t at the consensus stage",)),
        Step(who=DENTIST, types="/quorate authority", told=("Nothing was recorded",)),
        Step(who=DENTIST, types="/quorate authorised", told=("Nothing was recorded",)),
        Step(who=SECRETARY, types="/quorate record", fills=taken, sees=("The member has a receipt",)),
        Step(
            who=DENTIST,
            types="/quorate object",
            fills={"claim": "I did not vote", "words": "I did not call."},
            sees=("Objection recorded",),
        ),
        Step(who=DENTIST, types="/quorate votes", sees=("Your votes", "you said it is incorrect")),
        Step(who=LEAD, types=f"/quorate extend {REF}", shows=("Edit proposal",)),
        Step(who=LEAD, on=(REF, "in favour ("), taps="decision.needed", keeps=True, shows=("Vote details",)),
        Step(who=LEAD, at=OPEN, taps="decision.change", fills={"time": "18:00"}, sees=("Voting now closes",)),
        Step(who=LEAD, types="/quorate withdraw", fills={"reason": "Not yet."}, sees=("Proposal withdrawn",)),
        Step(who=GP, sees=("has withdrawn", "Not yet.")),
        Step(who=LEAD, types=f"/quorate explain {REF}", keeps=True, shows=("Withdrawn. No votes count.",)),
        Step(who=LEAD, at=OPEN, taps="decision.again", shows=("Start a new vote",)),
        Step(who=LEAD, types=f"/quorate again {REF}", fills={"date": day, "time": "17:00"}, sees=("Vote started",)),
        Step(who=LEAD, types=f"/quorate again {REF}", fills={"date": day, "time": "17:00"}, sees=("Vote started",)),
        Step(who=GP, types="/quorate vote", sees=("Choose a proposal.",)),
        Step(
            who=GP,
            on=("Choose a proposal.",),
            taps="decision.chosen",
            sees=("Only visible to you", "in favour ("),
        ),
        Step(
            who=LEAD,
            types=f"/quorate withdraw cluster-{YEAR}-3",
            fills={"reason": "Twice."},
            sees=("Proposal withdrawn",),
        ),
        Step(
            who=LEAD,
            on=(f"cluster-{YEAR}-2", "in favour ("),
            taps="decision.needed",
            keeps=True,
            shows=("Vote details",),
        ),
        Step(
            who=LEAD,
            at=OPEN,
            taps="decision.withdraw",
            fills={"reason": "After all not."},
            sees=("Proposal withdrawn",),
        ),
        Step(who=LEAD, types="/quorate open", fills=CLINIC | {"date": day}, sees=("Vote started",)),
        Step(who=LEAD, on=(f"cluster-{YEAR}-4", "in favour ("), taps="decision.needed", keeps=True),
        Step(who=LEAD, at=OPEN, taps="decision.change", keeps=True, shows=("Votes are kept.",)),
        Step(
            who=LEAD,
            at=OPEN,
            taps="decision.correct",
            fills={"text": "That we open a second clinic, in May."},
            sees=(f"cluster-{YEAR}-5 replaces cluster-{YEAR}-4",),
        ),
        Step(who=GP, sees=(f"Withdrawn, and corrected as cluster-{YEAR}-5",)),
        Step(who=GP, types="/quorate money", shows=("three quarters of the members, and a signatory",)),
        Step(who=DENTIST, on=(f"cluster-{YEAR}-5", "in favour ("), taps="decision.needed", keeps=True),
        Step(who=DENTIST, at=OPEN, taps="money.say", fills={"reason": "It pays rent."}, sees=("Recorded",)),
        Step(who=GP, sees=("involves spending", "It pays rent.")),
        Step(who=DENTIST, on=(f"cluster-{YEAR}-5", "have voted"), taps="decision.needed", keeps=True),
        Step(who=DENTIST, at=OPEN, taps="money.back", fills={"reason": "It is free."}, sees=("Recorded",)),
        Step(who=GP, sees=("involves no spending", "It is free.")),
        Step(who=SECRETARY, types="/quorate record", fills=taken, sees=("The member has a receipt",)),
    )


AFTER_THE_CLOSE = (
    Step(who=GP, on=(f"cluster-{YEAR}-5", "The proposal can go to the meeting"), taps="agenda.bring"),
    Step(who=GP, sees=("Added to the agenda for",)),
    Step(
        who=DENTIST,
        types=f"/quorate object cluster-{YEAR}-5",
        fills={"claim": "I did not vote", "words": "I did not call."},
        sees=("Objection recorded",),
    ),
    Step(who=GP, sees=("is incorrect", "so it stands", "I did not call.")),
    Step(
        who=DENTIST,
        at=MESSAGES,
        on=("Voting had closed. The result is now",),
        taps="vote.object",
        fills={"claim": "I withdraw my objection"},
    ),
    Step(who=GP, sees=("now says the record is correct",)),
)


def agreement_first(day: str) -> tuple[Step, ...]:
    """Agreement is sought, one blocks, the chair moves on to a vote; it is tied."""
    votes = {
        "vote.for": (LEAD, GP, "Tomos Vaughan"),
        "vote.against": (DENTIST, "Margaret Osei", "Nia Cadwaladr"),
    }
    where = {"at": "general"}
    return (
        Step(
            who=LEAD,
            types="/quorate open",
            fills={"body": "Talks"} | CLINIC | {"date": day},
            sees=("Vote started",),
        ),
        Step(who=GP, **where, types=f"/quorate agree {TALK}", sees=("You agree",)),
        Step(
            who=DENTIST,
            **where,
            types="/quorate concern",
            fills={"words": "Who will staff it?"},
            sees=("Response recorded",),
        ),
        Step(
            who=DENTIST,
            **where,
            types="/quorate block",
            fills={"words": "I cannot live with it."},
            sees=("Response recorded",),
        ),
        Step(who=LEAD, **where, types="/quorate move-on"),
        Step(who=LEAD, **where, on=("Move to a vote?",), taps="consensus.vote", sure=True),
        Step(who=LEAD, **where, sees=(TALK, "has moved to a vote")),
        *(
            Step(who=name, **where, on=(TALK, "Votes stay hidden"), taps=choice)
            for choice, names in votes.items()
            for name in names
        ),
    )


AFTER_THE_TIE = (
    Step(
        who=LEAD,
        at="general",
        types=f"/quorate casting {TALK}",
        sees=("Only visible to you", "Casting vote needed", "3 for, 3 against"),
    ),
    Step(who=LEAD, at=MESSAGES, on=(TALK, "Casting vote needed"), taps="casting.for", sure=True),
    Step(who=LEAD, at="general", sees=("Decided on the Lead’s casting vote",)),
    Step(who=LEAD, at="general", types=f"/quorate attest {TALK}", shows=("was in order",)),
    Step(
        who=LEAD,
        at=MESSAGES,
        on=("Confirm the result",),
        taps="result.confirm",
        fills={"note": "All in order."},
        sees=("The result is confirmed",),
    ),
    Step(
        who=SIGNATORY,
        at=MESSAGES,
        on=("A second clinic", "Signature needed"),
        taps="signature.decline",
        fills={"reason": "It is not in the budget."},
        sees=("You declined to sign",),
    ),
    Step(who=GP, at="general", sees=("declined to sign", "It is not in the budget.")),
    Step(who=LEAD, at="general", types="/quorate decisions", sees=("Decision log", TALK)),
    Step(who=GP, at=HOME, taps="home.go", keeps=True),
    Step(who=GP, at=OPEN, taps="home.votes", shows=("Your votes",)),
)


def second_tie(day: str) -> tuple[Step, ...]:
    """A second vote is opened and tied."""
    ref, where = f"talks-{YEAR}-2", {"at": "general"}
    fills = {
        "body": "Talks",
        "title": "Parking",
        "text": "That we mark out bays.",
        "time": "17:00",
    }
    votes = {"vote.for": (LEAD, GP, "Tomos Vaughan"), "vote.against": (DENTIST, "Margaret Osei", "Nia Cadwaladr")}
    return (
        Step(who=LEAD, types="/quorate open", fills=fills | {"date": day}, sees=("Vote started",)),
        Step(who=LEAD, **where, types=f"/quorate move-on {ref}"),
        Step(who=LEAD, **where, on=("Move to a vote?",), taps="consensus.vote", sure=True),
        Step(who=LEAD, **where, sees=(ref, "has moved to a vote")),
        *(
            Step(who=name, **where, on=(ref, "Votes stay hidden"), taps=choice)
            for choice, names in votes.items()
            for name in names
        ),
    )


DECLINING = (
    Step(who=LEAD, at=MESSAGES, on=("Parking", "Casting vote needed"), taps="casting.decline", sure=True),
    Step(who=LEAD, at="general", sees=("Parking", "Tied, so not carried", "did not use the casting vote")),
)


def among_partners(day: str) -> tuple[Step, ...]:
    """At a meeting of the partners: one lacks the authority and is given it, one states a position."""
    chair, partner = "Linda Marsh", "Frances Oakley"
    where = {"at": "pmg"}
    here = {"present": (chair, "Imran Sheikh", "Frances Oakley"), "in-chair": chair}
    card = ("That we pool it", "partners in favour")  # its year is that of the meeting
    return (
        Step(who=chair, **where, types="/quorate run", keeps=True, shows=("Who is present?",)),
        Step(who=chair, at=OPEN, fills=here, keeps=True, shows=("Any interests to declare?",)),
        Step(who=chair, at=OPEN, taps="console.agenda", keeps=True, shows=("Add item",)),
        Step(who=chair, at=OPEN, taps="agenda.add", keeps=True, shows=("Title",)),
        Step(who=chair, at=OPEN, fills={"title": "The fund"}, keeps=True, shows=("Any interests to declare?",)),
        Step(who=chair, at=OPEN, taps="console.agenda", keeps=True, shows=("Add item",)),
        Step(who=chair, at=OPEN, fills={"go_to": "The fund"}, keeps=True, shows=("Next step",)),
        Step(who=chair, at=OPEN, fills={"text": "That we pool it."}, keeps=True, shows=("How is it being decided?",)),
        Step(who=chair, at=OPEN, fills={"how": "Vote in Slack"}, shows=("have voted",)),
        Step(who=partner, **where, on=card, taps="decision.needed", keeps=True, shows=("Vote details",)),
        Step(who=partner, at=OPEN, taps="authority.lack"),
        Step(who=partner, **where, types="/quorate authorised", sees=("Authority confirmed",)),
        Step(who=partner, **where, types="/quorate authority", sees=("you need authority",)),
        Step(who=partner, at=MESSAGES, on=("need authority",), taps="authority.given"),
        Step(who=partner, **where, types="/quorate position", fills={"choice": "For"}, sees=("read it in Details",)),
        Step(who=partner, **where, on=card, taps="decision.needed", keeps=True, shows=("Vote details",)),
        Step(who=partner, at=OPEN, taps="position.state", fills={"choice": "For"}, sees=("read it in Details",)),
    )


async def test_every_act_around_a_decision_is_done_on_the_page(demo, visit):
    await talks(demo)
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    day = (now + timedelta(days=3)).date().isoformat()
    window = await visit()
    await play(window, PRACTICE)
    await play(window, around_the_open_one(day))
    await play(window, agreement_first(day))
    await play(window, second_tie(day))
    await demo.move(to=f"{day}T17:00:01+00:00")
    await play(window, AFTER_THE_CLOSE)
    await play(window, AFTER_THE_TIE)
    await play(window, DECLINING)
    meetings = [at for name, at in (await demo.moments()).items() if not name.endswith(":close")]
    await demo.move(to=max(meetings))
    await play(window, among_partners(day))


async def test_the_chair_confirms_one_recorded_casting_vote_and_refuses_another(demo, visit):
    chair, titles = "Dr Kwame Boateng", ("Falls service", "Stroke service")
    secretary = await start_meeting(demo, *titles)
    for title in titles:
        await record_casting_vote(secretary, title)
    assert "Meeting closed." in await secretary.close_meeting()  # The request to confirm waits for the summary.
    await demo.slack.close("U0SECRETARY")
    both, last = ("Confirm 2 results",), ("Confirm this result", titles[1])
    steps = (
        Step(who=chair, at=MESSAGES, on=both, row=titles[0], taps="entry.refuse", sure=True),
        Step(who=SECRETARY, at=MESSAGES, sees=(titles[0], "your record is incorrect")),
        Step(who=chair, at=MESSAGES, on=last, taps="entry.confirm"),
        Step(who=chair, at="pcpg", sees=(titles[1], "Carried")),
    )
    await play(await visit(), steps)


async def test_a_decision_is_rescinded_on_the_page(demo, visit):
    await carry_the_clinic(demo)
    steps = (
        Step(who=LEAD, types=f"/quorate explain {REF}", keeps=True, shows=("Move to rescind",)),
        Step(who=LEAD, at=OPEN, taps="decision.rescind", keeps=True, shows=("the same majority",)),
        Step(who=LEAD, at=OPEN, taps="open.relation", picks="This replaces it", keeps=True, shows=("the whole cost",)),
        Step(
            who=LEAD, at=OPEN, taps="open.relation", picks="This rescinds it", keeps=True, shows=("the same majority",)
        ),
        Step(who=LEAD, at=OPEN, sends=True),
        Step(who=GP, sees=(f"If carried, this rescinds {REF}",)),
    )
    await play(await visit(), steps)


async def test_a_lead_who_is_ruled_out_names_a_member_to_stand_in(demo, visit):
    await demo.tap("U0LEAD", "conflict.declare")
    await demo.fill_in("U0LEAD", kind="financial", nature="My practice would host it.")
    await demo.answer("U0SECRETARY", "My practice would host it.", "conflict.rule.withdraw")
    await demo.told("U0LEAD", "Name a member to stand in")
    steps = (
        Step(
            who=LEAD,
            at=MESSAGES,
            on=("Name a member to stand in",),
            taps="stand-in.name",
            fills={"member": DENTIST},
            sees=("stands in for you",),
        ),
        Step(who=DENTIST, at=MESSAGES, sees=("The Lead has named you to stand in.",)),
    )
    await play(await visit(), steps)
