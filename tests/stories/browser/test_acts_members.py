"""Every act about people, interests, languages and bodies on the page: who stands in for whom, and who sits where."""

from pathlib import Path

from tests.stories.acts import HOME, MESSAGES, OPEN, Step, play
from tests.support.stories.text_window import expect
from tests.support.stories.years import YEAR

LEAD, PHARMACIST, OPTICIAN, STAND_IN, CARRIER, SECRETARY = (
    "Carys Llewellyn",
    "Anita Desai",
    "Siân Maddocks",
    "Dr Ffion Morris",
    "Bethan Rowlands",
    "Mair Hopkin",
)
DENTIST = "Huw Bevan"
CARD = (f"cluster-{YEAR}-1", "in favour (")
GENERAL = "C0GENERAL"
OWN = Path(__file__).parents[2] / "rules" / "example" / "allotments.yaml"
NO_VOTE = {"open_votes": "No, it’s about something else"}
SHOP = {
    "about": "The register only",
    "kind": "Financial",
    "nature": "My shop",
    "organisation": "Desai Chemists",
    "starts_on": "2026-10-01",
}

OUTSIDER = {
    "contact": "Someone new",
    "office": "Secretary",
    "name": "Ann Lee",
    "email": "ann@council.example",
    "agreed": "Minute 5",
}

MEETING_PROXY = {"cover": "A proxy", "holder": CARRIER}
PROXY = MEETING_PROXY | {"instruction": "Let them decide"}
LIST, UNWELL = ("Cover for members",), {"member": OPTICIAN, "reason": "Unwell"}
STANDING_IN = (
    Step(who=PHARMACIST, on=CARD, taps="away.open", fills=PROXY, told=("Request sent to",)),
    Step(who=CARRIER, at=MESSAGES, on=("Will you be", PHARMACIST), taps="proxy.accept", sees=("You’re", "proxy.")),
    Step(who=PHARMACIST, at=MESSAGES, on=("holds your proxy",), taps="proxy.revoke"),
    Step(who=CARRIER, at=MESSAGES, sees=("request has ended",)),
    Step(who=DENTIST, types="/quorate alternate", fills={"person": SECRETARY}, told=("Request sent to",)),
    Step(who=SECRETARY, at=MESSAGES, on=("Will you be", DENTIST), taps="mandate.accept", sees=("named deputy",)),
    Step(who=SECRETARY, types="/quorate acting", sees=("Cover for members",)),
    Step(who=SECRETARY, on=LIST, taps="absence.record", fills=UNWELL | {"member": DENTIST}, sees=("No one will",)),
    Step(who=DENTIST, at=MESSAGES, on=("Do you want",), taps="cover.start", sees=("will deputise for you",)),
    Step(who=DENTIST, at=MESSAGES, on=("recorded that you’re away",), taps="away.back", sees=("no longer deputising",)),
    Step(who=OPTICIAN, types="/quorate alternate", fills={"person": STAND_IN}, told=("Request sent to",)),
    Step(who=STAND_IN, at=MESSAGES, on=("Will you be",), taps="mandate.accept", sees=("named deputy",)),
    Step(who=SECRETARY, types="/quorate acting", sees=("Cover for members",)),
    Step(who=SECRETARY, on=LIST, taps="absence.record", fills=UNWELL, sees=("Absence recorded",)),
    Step(
        who=OPTICIAN, at=MESSAGES, on=("recorded that you’re away",), taps="away.back", sees=("no longer deputising",)
    ),
    Step(
        who=SECRETARY,
        on=LIST,
        taps="cover.end",
        fills={"cover": f"{STAND_IN} for {OPTICIAN}", "reason": "Moved"},
        sees=("Cover ended",),
    ),
    Step(who=SECRETARY, types="/quorate away @Carys", fills={"reason": "Unwell"}, sees=("ask the members",)),
    Step(who=SECRETARY, on=("ask the members",), taps="deputy.propose", fills={"person": STAND_IN}),
    Step(who=DENTIST, at=MESSAGES, on=("Do you agree to this deputy?",), taps="deputy.agree", sees=("You’ve agreed",)),
    Step(who=DENTIST, at=MESSAGES, on=("You’ve agreed",), taps="deputy.disagree", sees=("Do you agree to this",)),
    Step(who=LEAD, at=MESSAGES, on=("recorded that you’re away",), taps="away.back", sees=("that you’re back",)),
    Step(who=LEAD, types="/quorate acting", sees=("Cover for members",)),
    Step(who=LEAD, on=LIST, taps="acting.show", shows=("Pan Cluster",)),
    Step(
        who=LEAD,
        on=LIST,
        taps="deputy.name",
        fills={"committee": "Rhydfelin Pan Cluster Planning Group"},
        shows=("Name your alternate",),
    ),
    Step(who=OPTICIAN, types="/quorate deputy @Ffion next week", sends=True, told=("Request sent to",)),
    Step(who=STAND_IN, at=MESSAGES, on=("Can you deputise",), taps="mandate.accept", sees=("You’re deputising",)),
    Step(who=OPTICIAN, types="/quorate acting", sees=("Cover for members", STAND_IN)),
    Step(who=OPTICIAN, on=("Cover for members", STAND_IN), taps="mandate.end", sure=True),
    Step(who=STAND_IN, at=MESSAGES, sees=("You’re no longer deputising for",)),
    Step(who=OPTICIAN, on=CARD, taps="away.open", sends=True, told=("Request sent to",)),
    Step(
        who=OPTICIAN,
        at=MESSAGES,
        on=("Request sent to", "Cancel request"),
        taps="away.cancel",
        sees=("has ended.",),
    ),
    Step(who=OPTICIAN, types="/quorate away on leave", sends=True, told=("Request sent to",)),
    Step(who=STAND_IN, at=MESSAGES, on=("Can you deputise",), taps="mandate.decline", sees=("You declined",)),
    Step(who=OPTICIAN, at=MESSAGES, on=("can’t cover for you",), taps="acting.name", shows=("Ask deputy",)),
    Step(who=PHARMACIST, types="/quorate apologies", fills=MEETING_PROXY, told=("You’ve sent apologies",)),
    Step(who=CARRIER, at=MESSAGES, on=("Will you be", "Meeting on"), taps="mandate.decline", sees=("You declined",)),
    Step(who=PHARMACIST, at=MESSAGES, on=("can’t cover for you",), taps="acting.proxy", shows=("Ask proxy",)),
    Step(who=PHARMACIST, types="/quorate apologies", fills=MEETING_PROXY),
    Step(who=PHARMACIST, types="/quorate apologies", keeps=True, shows=("Your proxy:", "not accepted yet")),
    Step(who=PHARMACIST, at=OPEN, taps="away.end"),
    Step(who=CARRIER, at=MESSAGES, sees=("request has ended", "Meeting on")),
)

INTERESTS = (
    Step(who=PHARMACIST, types="/quorate interests", keeps=True),
    Step(who=PHARMACIST, at=OPEN, taps="interest.declare", fills=SHOP, sees=("Added to the register",)),
    Step(who=PHARMACIST, types="/quorate clauses", shows=("Terms of reference", "Clause 3.2.4", "Interpretation:")),
    Step(who=PHARMACIST, types="/quorate members", sees=("Members of", "Terms of reference")),
    Step(who=PHARMACIST, on=("Members of", "Terms of reference"), taps="terms.read", shows=("Clause 3.2.4",)),
    Step(who=PHARMACIST, types="/quorate interests", keeps=True, shows=("Desai Chemists",)),
    Step(
        who=PHARMACIST,
        at=OPEN,
        taps="interest.change",
        fills=NO_VOTE | {"nature": "My two shops"},
        sees=("Register updated",),
    ),
    Step(who=PHARMACIST, types="/quorate interests", keeps=True, shows=("My two shops",)),
    Step(who=PHARMACIST, at=OPEN, taps="interest.end", sends=True, sees=("Removed from the register",)),
    Step(who=LEAD, types="/quorate interests", keeps=True, shows=("Anita Desai",)),
    Step(who=LEAD, at=OPEN, taps="interests.show", shows=("Pan Cluster",)),
    Step(who=LEAD, types="/quorate confirm", shows=("correct and complete",)),
)

LANGUAGES = (
    Step(who="Carys Llewellyn", at=HOME, taps="home.admin", keeps=True, shows=("Members and officers",)),
    Step(who="Carys Llewellyn", at=OPEN, taps="home.go", shows=("Members",)),
    Step(who=PHARMACIST, at=HOME, taps="home.go", keeps=True),
    Step(who=PHARMACIST, at=OPEN, taps="language.cy", keeps=True, shows=("Gymraeg",)),
    Step(who=PHARMACIST, at=OPEN, taps="language.en", shows=("English",)),
    Step(who=PHARMACIST, types="/quorate notify", keeps=True, shows=("This is your current setting",)),
    Step(who=PHARMACIST, at=OPEN, taps="notices.digest", keeps=True, shows=("This is now your setting",)),
    Step(who=PHARMACIST, at=OPEN, taps="notices.all", shows=("This is now your setting",)),
)

GUIDE = {"which": "Financial Guide", "words": "https://guide.example"}
GUIDANCE = (
    Step(who=SECRETARY, types="/quorate clauses", keeps=True, shows=("Guidance and principles",)),
    Step(who=SECRETARY, at=OPEN, taps="guidance.enter", fills=GUIDE, sees=("Guidance saved",)),
)
YEARS_MONEY = {"name": "The year’s money", "source": "The PCPG", "begins": "2026-04-01", "ends": "2027-03-31"}
BUDGETS = (
    Step(who=SECRETARY, types="/quorate budgets", sees=("No budgets yet",)),
    Step(
        who=SECRETARY,
        on=("No budgets yet",),
        taps="budget.enter",
        fills={**YEARS_MONEY, "amount": "40,000"},
        keeps=True,
        shows=("£40,000 for 1",),
    ),
    Step(who=SECRETARY, at=OPEN, sends=True, sees=("The year’s money: £40,000 left",)),
    Step(who=SECRETARY, types="/quorate decisions", sees=("The year’s money: £40,000 left",)),
    Step(who=SECRETARY, on=("The year’s money: £40,000 left",), taps="budgets.show", sees=("Added by",)),
    Step(
        who=SECRETARY,
        on=("Added by", "The PCPG"),
        taps="budget.change",
        fills={"way": "Reduction", "amount": "500", "name": "Room hire", "source": "The PCPG"},
        sees=("£39,500 left",),
    ),
)

ERASING = (
    Step(who=SECRETARY, at=MESSAGES, types="/quorate erase", keeps=True, shows=("Rhydfelin Cluster",)),
    Step(
        who=SECRETARY,
        at=OPEN,
        taps="record.erase",
        fills={"words": "My two shops", "reason": "She asked for it"},
        keeps=True,
        shows=("This will erase text in",),
    ),
    Step(who=SECRETARY, at=OPEN, sends=True, sees=("Erased. Your name and reason stay",)),
)

THROUGH_THE_DETAILS = tuple(
    Step(who=SECRETARY, at=OPEN, sends=True, keeps=True, shows=(text,))
    for text in ("page 2 of 3", "page 3 of 3", "Rules that a person confirms")
)
IN_CHARGE = (
    Step(who=SECRETARY, types="/quorate appoint", shows=("Rhydfelin Cluster",)),
    Step(who=SECRETARY, types="/quorate members", sees=("Members of Rhydfelin Cluster",)),
    Step(
        who=SECRETARY,
        on=("Members of Rhydfelin Cluster",),
        taps="members.outside",
        fills=OUTSIDER,
        sees=("Officer added",),
    ),
    Step(who=SECRETARY, types="/quorate outside", shows=("Rhydfelin Cluster",)),
    Step(
        who=SECRETARY,
        on=("Members of Rhydfelin Cluster",),
        taps="terms.change",
        shows=("When does the change apply from",),
    ),
    Step(
        who=SECRETARY,
        types="/quorate terms",
        fills={"holds_from": "2027-06-01", "agreed": "Minute 4"},
        keeps=True,
        shows=("No rule changes",),
    ),
    Step(who=SECRETARY, at=OPEN, taps="setup.to.rules", keeps=True, shows=("Rules that a person confirms",)),
    Step(who=SECRETARY, at=OPEN, taps="setup.to.blanks", keeps=True, shows=("Complete the details",)),
    *THROUGH_THE_DETAILS,
    Step(who=SECRETARY, at=OPEN, sends=True, keeps=True, shows=("Applies from",)),
    Step(who=SECRETARY, at=OPEN, taps="setup.drop", shows=("has been discarded",)),
)


def own_terms() -> dict[str, str]:
    """Terms of one's own, in parts as long as a field takes."""
    parts, part = [], ""
    for line in OWN.read_text(encoding="utf-8").split("\n"):
        if len(part) + len(line) > 2900:
            parts.append(part)
            part = ""
        part += f"{line}\n"
    return {f"own.{number}": text for number, text in enumerate([*parts, part], start=1)}


def founding() -> tuple[Step, ...]:
    """A body is set up, looked back on, handed in, taken back and given up; another is begun meanwhile."""
    where = {"at": "general"}
    first = {
        "source": "Paste your own file",
        "name": "Allotments",
        "key": "allotments",
        "channel": "general",
        "language": "English",
    }
    roster = "chair,Carys Llewellyn\nsecretary,Huw Bevan\ntreasurer,Anita Desai\nsecretariat,Mair Hopkin"
    ticks = {"votes.1.0": ("Carys Llewellyn", "Huw Bevan", "Anita Desai"), "attends.1": ("Mair Hopkin",)}
    return (
        Step(who=SECRETARY, **where, types="/quorate setup", fills=first, keeps=True, shows=("Paste your YAML file",)),
        Step(who=SECRETARY, at=OPEN, fills=own_terms(), shows=("These are a starting point",)),
        Step(who=SECRETARY, **where, types="/quorate setup", keeps=True, shows=("Allotments",)),
        Step(
            who=SECRETARY,
            at=OPEN,
            taps="setup.new",
            fills={**first, "source": "Something else", "name": "Hall", "key": "hall"},
            keeps=True,
            shows=("Not set yet",),
        ),
        Step(who=SECRETARY, at=OPEN, sends=True, shows=("Roles with a vote",)),
        Step(who=SECRETARY, **where, types="/quorate setup", keeps=True, shows=("Allotments",)),
        Step(who=SECRETARY, at=OPEN, taps="setup.resume", keeps=True, shows=("These are a starting point",)),
        Step(who=SECRETARY, at=OPEN, taps="setup.to.terms", keeps=True, shows=("Step 1 of 6",)),
        Step(who=SECRETARY, at=OPEN, sends=True, keeps=True, shows=("Paste your YAML file",)),
        Step(who=SECRETARY, at=OPEN, fills=own_terms(), keeps=True, shows=("These are a starting point",)),
        Step(who=SECRETARY, at=OPEN, sends=True, keeps=True, shows=("Paste your membership list",)),
        Step(who=SECRETARY, at=OPEN, fills={"roster": roster}, keeps=True, shows=("Who has a vote?",)),
        Step(who=SECRETARY, at=OPEN, fills=ticks, keeps=True, shows=("Check the list before",)),
        Step(who=SECRETARY, at=OPEN, sends=True, keeps=True, shows=("Chair and secretary must differ",)),
        Step(who=SECRETARY, at=OPEN, sends=True, keeps=True, shows=("When were people appointed",)),
        Step(who=SECRETARY, at=OPEN, sends=True, keeps=True, shows=("Check and send",)),
    )


HANDED_IN = (
    Step(who=SECRETARY, at=OPEN, sends=True, sees=("Sent for approval.",)),
    Step(who=SECRETARY, at="general", types="/quorate setup", keeps=True, shows=("Waiting for approval",)),
    Step(who=SECRETARY, at=OPEN, taps="setup.take-back", shows=("Step 1 of 6",)),
    Step(who=SECRETARY, at="general", types="/quorate move cluster", sees=("now uses this channel",)),
)


async def look_again(window) -> None:
    """Ask for the review anew until its terms have been looked through, which takes as long as it takes."""
    for _ in range(20):
        if "still being checked" not in await window.dialog.inner_text():
            await expect(window.dialog).to_contain_text("Nothing takes effect until")
            return
        await window.send()
    raise AssertionError("the terms are still being looked through")


async def test_every_act_about_people_and_bodies_is_done_on_the_page(demo, visit):
    world = demo.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    window = await visit()
    await play(window, STANDING_IN)
    await play(window, INTERESTS)
    await play(window, LANGUAGES)
    await play(window, ERASING)
    await play(window, GUIDANCE)
    await play(window, BUDGETS)
    await play(window, IN_CHARGE)
    await play(window, founding())
    await look_again(window)
    await play(window, HANDED_IN)
