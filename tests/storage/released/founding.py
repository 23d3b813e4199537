"""Sets up the story's bodies and their people, and changes their terms."""

from datetime import UTC, datetime

from bot.rules.terms.interests import Confirms
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.bodies.handovers import change_places
from bot.services.bodies.languages import (
    ChannelLanguage,
    ChooseLanguage,
    Language,
    SetChannelLanguage,
    choose_language,
    set_channel_language,
)
from bot.services.bodies.members import KeepContact, keep_contact
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.bodies.risks import MarkMatter, mark_matter
from bot.services.bodies.sub_groups import KeepSubGroup, keep_sub_group
from bot.services.bodies.terms import EnterGuidance, enter_guidance
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.decisions.proposals import Propose, propose
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.duties.parent_reports import SendUp, send_up
from bot.services.imports.record_imports import TakeEarlier, take_earlier
from bot.services.interests.confirmations import ConfirmYearly, confirm_yearly
from bot.services.interests.declarations import ChangeInterest, DeclareInterest, change_interest, declare_interest
from bot.services.petitions.meeting_requests import AskForMeeting, ask_for_meeting
from bot.services.petitions.supporting import Join, join
from bot.services.reminders.calendars import MakeFeed, make_feed
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, FillBlanks, StartDraft, choose_terms, fill_blanks, start_draft
from bot.services.setup.people import NameOfficers, SeatPeople, name_officers, seat_people
from storage.facts import Person
from tests.support.services.duties.confirming import FILL as GROUP_FILL
from tests.support.services.planning import CHAIR, PCPG
from tests.support.services.residents import RESIDENTS, residents
from tests.support.services.world import COLLEAGUE, FILL, OTHER, PEOPLE, SECRETARY, START, TEAM, terms_data

EARLIER = datetime(2025, 12, 10, 9, 0, tzinfo=UTC)
"""Just under a year before the other dates, so that the yearly confirmations are open when the story ends."""
GROUP, NORTH = "Grŵp Cynllunio’r Sir", "Clwstwr Glan‑y‑môr"
NAMES = {
    PEOPLE["lead"]: "Cadeirydd Glan‑y‑môr",
    PEOPLE["gp"]: "Dr Tŷ Gwyn",
    PEOPLE["pharmacy"]: "Fferyllydd Pen‑y‑graig",
    PEOPLE["dental"]: "Deintydd Llŷn",
    PEOPLE["nursing"]: "Nyrs O’Bont “Ŵyl”",
    **{f"U6{number}": f"Cydweithiwr {number} o Gaer‑ŵyl" for number in range(1, 6)},
}
"""Sample names, each made of a place and a profession."""


async def found(world):
    """Adopt a year-old planning group, a residents' association with two open requests, and the cluster."""
    world.now = EARLIER
    group = {"terms": terms_data("pcpg"), "fill": GROUP_FILL, "seats": PCPG, "attendees": {}, "meetings": ()}
    await world.adopt(key="pcpg", name=GROUP, channel="C0PCPG", officers={"secretariat": (SECRETARY,)}, **group)
    world.now = START
    await residents(world)
    roof = {"title": "Trwsio’r to", "text": "Ein bod yn trwsio’r to.", "decision_class": "ordinary"}
    until = {"date": "2026-12-18", "time": "17:00"}
    await world.do(open_decision, OpenDecision, RESIDENTS["north"], body=world.body, **roof, **until)
    petition = await world.do(ask_for_meeting, AskForMeeting, RESIDENTS["north"], body=world.body, title="The car park")
    await world.do(join, Join, RESIDENTS["south"], petition=petition.petition)
    world.body = ""
    await world.people()
    for ident, name in NAMES.items():
        person = Person(team=TEAM, id=ident, name=name, zone="Europe/London")
        await world.do(remember_person, RememberPerson, ident, person=person)
    await world.adopt(name=NORTH)
    await world.do(choose_language, ChooseLanguage, PEOPLE["dental"], language=Language.WELSH)
    year = {"name": "Arian y clwstwr", "source": "Y Grŵp", "begins": "2026-04-01", "ends": "2027-03-31"}
    await world.do(enter_budget, EnterBudget, SECRETARY, body=world.body, amount="40,000", **year)
    fridge = {"title": "Oergell newydd", "text": "Ein bod yn prynu oergell."}
    await world.do(propose, Propose, PEOPLE["gp"], body=world.body, **fridge)
    guide = {"title": "Canllaw Ariannol", "words": "https://example.org/canllaw"}
    await world.do(enter_guidance, EnterGuidance, SECRETARY, body=world.body, **guide)
    both = {"body": world.body, "language": ChannelLanguage.BOTH}
    await world.do(set_channel_language, SetChannelLanguage, SECRETARY, **both)


async def settle_in(world):
    """Make appointments, declare an interest and fill the cluster's other records."""
    here = {"body": world.body}
    await world.do(
        appoint, Appoint, SECRETARY, **here, place="seat:optometry", person="U65", agreed="Cofnod 3", since="2027-01-04"
    )
    lead = {"place": "seat:lead", "person": "U64", "agreed": "Cofnod 5"}
    await world.do(change_places, Appoint, SECRETARY, **here, **lead)
    signatory = {"office": "signatory", "name": "Llofnodwr Wrth Gefn", "email": "llofnod@example.org"}
    await world.do(keep_contact, KeepContact, PEOPLE["lead"], **here, **signatory, agreed="Minute 3")
    shop = {"kind": "financial", "organisation": "Fferyllfa’r Bont Cyf."}
    made = await world.do(declare_interest, DeclareInterest, PEOPLE["pharmacy"], **here, **shop, nature="Traean")
    await world.do(change_interest, ChangeInterest, PEOPLE["pharmacy"], interest=made.interest, **shop, nature="Hanner")
    await world.do(make_feed, MakeFeed, PEOPLE["gp"], **here, digest="0" * 64)
    above = {"parent": "outside", "name": "Bwrdd Partneriaeth y Fro", "email": "bwrdd@example.org"}
    await world.do(name_parent, NameParent, SECRETARY, **here, **above)
    risk = {"calls": "risk", "title": "Llifogydd yng Nglan‑y‑môr", "whom": "Y Bwrdd Iechyd"}
    await world.do(mark_matter, MarkMatter, PEOPLE["gp"], **here, **risk)
    falls = {"name": "Cwympiadau", "purpose": "Cynllun i atal cwympiadau", "ends_on": "2027-06-30"}
    await world.do(keep_sub_group, KeepSubGroup, SECRETARY, **here, **falls, people=(PEOPLE["gp"], PEOPLE["dental"]))
    sent = {"title": "Adroddiad y gaeaf", "words": "Mae’r clinigau ffliw’n llawn.", "asks": "note"}
    await world.do(send_up, SendUp, PEOPLE["lead"], **here, **sent)
    rows = [["Penderfyniad", "Dyddiad"], ["Cwrdd yng Nglan‑y‑môr", "3 Mawrth 2026"]]
    await world.do(take_earlier, TakeEarlier, SECRETARY, **here, sheets={"Penderfyniadau": rows})
    await world.do(say_duty_done, SayDutyDone, SECRETARY, **here, duty="spending-plan:2027-03-31")


async def confirm(world):
    """One member of the planning group gives the yearly confirmation."""
    group = next(one.id for one in await world.store.bodies() if one.key == "pcpg")
    await world.do(confirm_yearly, ConfirmYearly, CHAIR, body=group, confirms=Confirms.MEMBERSHIP)


async def change_terms(world):
    """Change the terms from tomorrow, and submit a new body that a second person must activate."""
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    kept = {"source": "kept", "terms": {}, "holds_from": "2026-11-25", "agreed": "Cyfarfod 10 Tachwedd, cofnod 4"}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **kept)
    await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={"review_on": "2028-02-10"})
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)

    draft = (await world.do(start_draft, StartDraft, COLLEAGUE)).draft
    new = {"source": "cluster", "terms": terms_data(), "key": "cwm", "name": "Clwstwr Cwm‑yr‑Ŵyn", "channel": "C0CWM"}
    await world.do(choose_terms, ChooseTerms, COLLEAGUE, draft=draft, **new)
    values = {name: str(value) for name, value in FILL.items()}
    await world.do(fill_blanks, FillBlanks, COLLEAGUE, draft=draft, values=values)
    await world.do(seat_people, SeatPeople, COLLEAGUE, draft=draft, seats={"lead": OTHER}, attendees={})
    named = {"officers": {"secretariat": (COLLEAGUE,)}, "outside": {}}  # The planning group names its signatory.
    await world.do(name_officers, NameOfficers, COLLEAGUE, draft=draft, **named)
    await world.do(submit_draft, SubmitDraft, COLLEAGUE, draft=draft)
