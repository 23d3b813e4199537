"""Acts on a body, such as appointments and changes of terms or channel, for the permission table test."""

from bot.services.bodies.appointments import Appoint, appoint
from bot.services.bodies.channels import MoveBody, move_body
from bot.services.bodies.erasure import Erase, erase
from bot.services.bodies.languages import ChannelLanguage, SetChannelLanguage, set_channel_language
from bot.services.bodies.members import KeepContact, keep_contact
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.bodies.risks import CloseMatter, MarkMatter, close_matter, mark_matter
from bot.services.bodies.sub_groups import KeepSubGroup, keep_sub_group
from bot.services.bodies.terms import EnterGuidance, enter_guidance
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.decisions.proposals import Propose, propose
from bot.services.documents.letterheads import KeepLetterhead, keep_letterhead
from bot.services.duties.parent_reports import SendUp, send_up
from bot.services.imports.record_imports import TakeEarlier, take_earlier
from bot.services.petitions.meeting_requests import AskForMeeting, ask_for_meeting
from bot.services.petitions.supporting import Join, join
from bot.services.reminders.calendars import MakeFeed, make_feed
from bot.services.setup.drafts import StartDraft, start_draft
from bot.services.web.sign_in import AboutPerson, end_browsers_of
from tests.support.services.world import ATTENDING, GUEST, OTHER, PEOPLE, SECRETARY, SIGNATORY, terms_data

CONTACT = {"office": "signatory", "name": "Ann Lee", "email": "ann@example.org", "agreed": "Minute 3"}
BUDGET = {"name": "Money", "source": "The PCPG", "amount": "9", "begins": "2026-04-01", "ends": "2027-03-31"}
GROUP = {"name": "Falls", "purpose": "A plan for falls", "ends_on": "2027-06-30"}
ALLOWED = {
    **dict.fromkeys(
        (
            *("appointment", "address", "contact", "budget", "guidance", "erasure", "terms-change", "channel-move"),
            *(
                "channel-language",
                "parent-naming",
                "report-up",
                "matter-closing",
                "sub-group",
                "letterhead",
                "earlier",
                "publishing",
            ),
        ),
        frozenset({PEOPLE["lead"], SECRETARY}),
    ),
    "proposal": frozenset({*PEOPLE.values(), SECRETARY}),
    "petition": frozenset(PEOPLE.values()),
    "petition-joining": frozenset(PEOPLE.values()) - {PEOPLE["lead"]},
    "matter-marking": frozenset({*PEOPLE.values(), *ATTENDING.values(), SECRETARY}),
    "calendar-address": frozenset({*PEOPLE.values(), *ATTENDING.values(), SECRETARY, SIGNATORY}),
}
"""Who may perform each act. These acts concern the body, so a decision's state makes no difference."""


async def acts(world):
    """Set up the bodies that the acts need, and return each act's service, command and fields by name."""
    body = (await world.adopt(key="people", channel="C0PEOPLE", meetings=())).body
    flood = {"body": world.body, "calls": "risk", "title": "Flood"}
    data = terms_data()
    on_request = {
        "clause": "9",
        "kind": next(iter(data["meetings"]["kinds"])),
        "rule": {"count": "present", "at_least": 9},
    }
    data["meetings"]["on_request"] = on_request
    asking = (await world.adopt(key="asking", channel="C0ASKING", meetings=(), terms=data)).body
    roof = {"body": asking, "title": "The roof"}
    petition = await world.do(ask_for_meeting, AskForMeeting, PEOPLE["lead"], **roof)
    marked = await world.do(mark_matter, MarkMatter, SECRETARY, **flood)
    appointment = {"body": body, "place": "seat:dental", "person": OTHER, "agreed": "Minute 3"}
    return {
        "appointment": (appoint, Appoint, appointment),
        "petition": (ask_for_meeting, AskForMeeting, roof),
        "petition-joining": (join, Join, {"petition": petition.petition}),
        "address": (end_browsers_of, AboutPerson, {"body": world.body, "person": PEOPLE["gp"]}),
        "contact": (keep_contact, KeepContact, {"body": body, **CONTACT}),
        "matter-marking": (mark_matter, MarkMatter, {"body": world.body, "calls": "risk", "title": "Flood"}),
        "matter-closing": (close_matter, CloseMatter, {"mark": marked.mark}),
        "sub-group": (keep_sub_group, KeepSubGroup, {"body": world.body, **GROUP}),
        "parent-naming": (name_parent, NameParent, {"body": body, "parent": "outside", "name": "The Board"}),
        "report-up": (send_up, SendUp, {"body": world.body, "title": "Update", "words": "No fault", "asks": "note"}),
        "publishing": (set_public, SetPublic, {"body": body, "public": True}),
        "earlier": (take_earlier, TakeEarlier, {"body": body, "sheets": {"Minutes": []}}),
        "letterhead": (keep_letterhead, KeepLetterhead, {"body": body, "name": "own.docx", "data": b"PK"}),
        "budget": (enter_budget, EnterBudget, {"body": body, **BUDGET}),
        "proposal": (propose, Propose, {"body": body, "title": "A fridge", "text": "That we buy a fridge."}),
        "erasure": (erase, Erase, {"body": body, "words": "", "person": GUEST, "reason": "Left", "instead": "[]"}),
        "guidance": (enter_guidance, EnterGuidance, {"body": body, "title": "Guide", "words": "https://example.org"}),
        "terms-change": (start_draft, StartDraft, {"body": body}),
        "channel-language": (
            set_channel_language,
            SetChannelLanguage,
            {"body": world.body, "language": ChannelLanguage.BOTH},
        ),
        "calendar-address": (make_feed, MakeFeed, {"body": world.body, "digest": "0" * 64}),
        "channel-move": (move_body, MoveBody, {"key": "people", "channel": "C0ELSEWHERE"}),
    }
