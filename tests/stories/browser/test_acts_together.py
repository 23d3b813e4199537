"""What members can have done by asking for it together, in a residents' association."""

from datetime import datetime, timedelta

import yaml

from bot.adoption import adopt, read_bodies
from bot.services.bodies.adoption import Adopted
from tests.stories.acts import MESSAGES, OPEN, Step, play
from tests.support.services.residents import SEATS, TERMS

CHAIR, NORTH, SOUTH, EAST = "Carys Llewellyn", "Huw Bevan", "Siân Maddocks", "Margaret Osei"
PEOPLE = ("LEAD", "GP", "PHARMACY", "DENTAL", "OPTOMETRY", "NURSING", "AHP", "THIRDSECTOR", "MEDICINES")


async def residents(demo, terms=TERMS, places=SEATS, **more) -> None:
    """They meet in the channel for everybody."""
    world = demo.slack.stage.world
    world.join(world.channels["C0GENERAL"], world.app.bot_user)
    seats = {seat: f"U0{name}" for seat, name in zip(places, PEOPLE, strict=False)}
    about = {"key": "residents", "name": "Mill Lane Residents", "channel": "C0GENERAL", "terms": terms.name}
    body = {**about, "fill": {}, "seats": seats, "meetings": [], **more}
    store, team = demo.demo.bot.store, str((await demo.demo.bot.client.auth_test())["team_id"])
    (answer,) = await adopt(store, team, read_bodies({"bodies": [body]}), terms.parent)
    assert isinstance(answer, Adopted), answer


def a_meeting(day):
    """A third of them ask; the chair calls it from the message."""
    called = {"date": day, "time": "19:00"}
    return (
        Step(who=NORTH, at="general", types="/quorate meeting"),
        Step(who=NORTH, at="general", on=("Meetings",), taps="petition.ask", fills={"title": "The roof"}),
        Step(who=SOUTH, at="general", on=("has requested a meeting", "1 of the 3"), taps="petition.join"),
        Step(who=EAST, at="general", on=("has requested a meeting", "2 of the 3"), taps="petition.join"),
        Step(who=EAST, at="general", sees=("Enough members support this", "these members can call it")),
        Step(who=CHAIR, at=MESSAGES, on=("The roof", "Enough members support this"), taps="petition.call", keeps=True),
        Step(who=CHAIR, at=OPEN, fills=called, sees=("Meeting called.",)),
        Step(who=NORTH, at="general", sees=("has requested a meeting", "The meeting has been called")),
    )


def a_seconder(day):
    """Nobody gets a vote alone; it opens by the tap of another member, and three stop it."""
    roof = {
        "title": "Mend the roof",
        "text": "The roof is mended.",
        "date": day,
        "time": "17:00",
    }
    return (
        Step(who=NORTH, at="general", types="/quorate open", fills=roof, sees=("The vote starts once",)),
        Step(who=SOUTH, at="general", on=("has proposed a vote", "Mend the roof"), taps="petition.join"),
        Step(who=EAST, at="general", sees=("has proposed a vote", "The vote has started")),
        Step(who=EAST, at="general", on=("Mend the roof",), taps="vote.for", told=("Mend the roof",)),
        Step(who=EAST, at="general", on=("Mend the roof",), taps="decision.needed", keeps=True),
        Step(who=EAST, at=OPEN, taps="petition.stop", shows=("Request posted",)),
        Step(who=CHAIR, at="general", on=("has asked to stop this vote",), taps="petition.join"),
        Step(who=SOUTH, at="general", on=("has asked to stop this vote",), taps="petition.join"),
        Step(who=NORTH, at="general", sees=("has asked to stop this vote", "The vote has stopped")),
    )


async def test_a_member_seconds_a_decision_and_its_vote_opens(demo, visit):
    await residents(demo)
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await play(await visit(), a_seconder((now + timedelta(days=20)).date().isoformat()))


async def test_members_have_a_meeting_called(demo, visit):
    await residents(demo)
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await play(await visit(), a_meeting((now + timedelta(days=20)).date().isoformat()))


async def test_whoever_votes_against_gives_the_reason_with_which_alone_it_counts(demo, visit):
    await residents(demo, TERMS.with_name("tenants.yaml"), ("owner", "attic", "first", "ground", "cellar", "agent"))
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    day = (now + timedelta(days=20)).date().isoformat()
    bins = {"title": "New bins", "text": "We buy two.", "class": "Ordinary", "date": day, "time": "17:00"}
    steps = (
        Step(who=NORTH, at="general", types="/quorate open", fills=bins),
        Step(who=SOUTH, at="general", on=("New bins",), taps="vote.against", keeps=True),
        Step(who=SOUTH, at=OPEN, fills={"reason": "There is no room for them."}, sees=("You voted Against",)),
        Step(who=SOUTH, at=MESSAGES, sees=("New bins", "You voted Against")),
    )
    await play(await visit(), steps)


async def test_a_policy_is_discussed_reworded_carried_and_vetoed(demo, visit):
    seats = ("chair", "secretary", "releases", "security", "manuals")
    await residents(demo, TERMS.with_name("project-council.yaml"), seats, officers={"signatory": ["U0SIGNATORY"]})
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    day = (now + timedelta(days=14)).date().isoformat()
    policy = {"title": "Reviews", "text": "Two people read each change.", "class": "A policy", "date": day}
    window = await visit()
    steps = (
        Step(who=CHAIR, at="general", types="/quorate open", fills=policy),
        Step(who=CHAIR, at="general", on=("Reviews", "Voting opens"), taps="decision.needed", keeps=True),
        Step(who=CHAIR, at=OPEN, taps="decision.change", keeps=True),
        Step(who=CHAIR, at=OPEN, taps="decision.correct", shows=("Voting starts again",), keeps=True),
        Step(who=CHAIR, at=OPEN, fills={"title": "Second readers"}, sees=("Corrected.", "replaces")),
    )
    await play(window, steps)
    await demo.move(seconds=8 * 86400)
    voting = {"at": "general", "on": ("Second readers", "Vote by"), "taps": "vote.for", "told": ("You voted",)}
    await play(window, [Step(who=who, **voting) for who in (CHAIR, NORTH, SOUTH)])
    await demo.move(seconds=7 * 86400)
    veto = {"taps": "signature.decline", "fills": {"reason": "We have too few people."}}
    steps = (
        Step(who="Alun Griffiths", at=MESSAGES, on=("You can veto",), **veto),
        Step(who=EAST, at="general", sees=("vetoed this", "Second readers", "Do not act on this.")),
    )
    await play(window, steps)


async def test_a_meeting_is_called_at_short_notice_and_a_member_withdraws_consent(demo, visit, tmp_path):
    terms = yaml.safe_load(TERMS.read_text(encoding="utf-8"))
    for kind in terms["meetings"]["kinds"].values():
        kind |= {"clear_days": 7, "short_notice": {"clause": "9", "rule": {"count": "for", "at_least": 1}}}
    (changed := tmp_path / "residents.yaml").write_text(yaml.safe_dump(terms), encoding="utf-8")
    await residents(demo, changed)
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    soon = {
        "date": (now + timedelta(days=2)).date().isoformat(),
        "time": "19:00",
        "matters": "The roof",
        "consent": NORTH,
    }
    steps = (
        Step(who=CHAIR, at="general", types="/quorate meeting new", fills=soon, sees=("Called at short notice",)),
        Step(who=NORTH, at=MESSAGES, on=("Your consent to short notice",), taps="meeting.withdraw-consent"),
        Step(who=SOUTH, at=MESSAGES, on=("Short notice needs more consent",), taps="meeting.consent"),
        Step(who=SOUTH, at=MESSAGES, sees=("Your consent to short notice is recorded",)),
    )
    await play(await visit(), steps)


async def test_the_secretary_takes_an_urgent_decision(demo, visit, tmp_path):
    terms = yaml.safe_load(TERMS.read_text(encoding="utf-8"))
    terms["channels"]["urgent"] = {"allowed": True, "clause": "9", "opened_by": ["secretariat"], "alone": True}
    (changed := tmp_path / "residents.yaml").write_text(yaml.safe_dump(terms), encoding="utf-8")
    await residents(demo, changed, officers={"secretariat": ["U0SECRETARY"]})
    roof = {"title": "Cover the roof", "text": "A sheet goes over the hole."}
    step = Step(
        who="Mair Hopkin", at="general", types="/quorate urgent", fills=roof, keeps=True, shows=("without a vote?",)
    )
    await play(await visit(), [step, Step(who="Mair Hopkin", at=OPEN, sends=True, sees=("Urgent decision made",))])
