"""A private screen offers a button only to someone whom its service will accept."""

from dataclasses import replace

from bot.services.briefs.meeting_lists import MeetingsQuery, meetings_listed
from bot.services.participants.seats import signing_office
from bot.text import words
from bot.views.meetings.pages import meetings
from tests.stories.helpers.new_decision import follow, workspace
from tests.support.stories.forms import read_store
from tests.support.stories.workspace import CHANNEL
from tests.support.views.reading import buttons

__all__ = ["workspace"]


async def test_an_alternate_chair_can_preview_what_they_may_publish(workspace):
    linda = "U0CHIEFOPERATINGOFFICER"
    await follow(workspace, "publish > publish.preview", linda, "C0PMG")
    assert workspace.slack.view(linda)["callback_id"] == "publish.preview"


async def test_a_signatory_sees_meetings_but_is_not_asked_whether_they_will_come(workspace):
    def read_officers(tx):
        body = tx.body_in_channel(CHANNEL)
        return [tx.officers(body.id, office)[0] for office in (signing_office(tx.terms(body.terms)), "secretariat")]

    def list_offered(tx, person):
        briefs = meetings_listed(tx, MeetingsQuery(act=replace(tx.act, person=person), channel=CHANNEL))
        return {button["action_id"] for button in buttons(meetings(briefs, words("en"), ()).blocks)}

    signatory, secretary = await read_store(workspace, lambda tx: [list_offered(tx, who) for who in read_officers(tx)])
    assert signatory & {"agenda.show", "meeting.apologies", "meeting.come"} == {"agenda.show"}
    assert secretary >= {"meeting.apologies", "meeting.come"}
