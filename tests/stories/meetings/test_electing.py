"""A council elects its Chair, from the result of the motion to the list of members."""

from datetime import timedelta

import pytest

from bot.services.bodies.appointments import settle
from bot.services.bodies.handover_requests import seconders
from bot.services.bodies.handovers import AnswerHandover, answer_handover
from bot.services.bodies.holders import Place, SettlePlaces, Term, current, enrol, leave
from storage.facts import PlaceKind
from tests.write_ups.meetings.committees import ANN, BEN, CAT
from tests.write_ups.meetings.playing import CHANNEL, SECRETARY, identify
from tests.write_ups.models import STARTS, close, open_write_up, read_record, start

pytestmark = pytest.mark.e2e


async def test_a_chair_who_is_elected_in_a_write_up_presides_and_no_one_leaves(tmp_path):
    async with open_write_up(tmp_path, ("Election of Chair", "Roads")) as (council, screen):
        before = await council.read(lambda tx: tx.holders(council.body))
        await start(screen)
        await screen.add_decision("Election of Chair", f"That {CAT} be elected Chair.")
        await screen.press("members.appoint")
        assert screen.field("place")["element"]["initial_option"]["value"] == "seat:chair"
        assert [label for label in screen.options("place") if "Councillor" in label] == ["Councillor"]
        assert screen.field("outgoing")["element"]["initial_option"]["text"]["text"] == "They stay as a member"
        assert "already a member" in await screen.try_submit(place="role:councillor-1", person=identify(CAT))
        assert "Appointment saved" in await screen.submit(place="seat:chair", person=identify(CAT))
        receipt = screen.slack.messages(CHANNEL, screen.user)[-1]["text"]
        assert "is in the chair for the rest of this meeting" in receipt
        assert ("list of members changes after the meeting" in receipt, "Nothing changes" in receipt) == (True, False)
        (request,) = await council.read(lambda tx: tx.handovers(council.body))
        assert await council.read(lambda tx: seconders(tx, request)) == (identify(BEN),)
        await council.run(answer_handover, AnswerHandover, BEN, handover=request.id, agree=True)
        await screen.open()
        await screen.add_decision("Roads", "That the pothole be reported.")
        await close(screen, untouched="Not reached")
        drafted = await read_record(council)
        await council.move_to(STARTS + timedelta(days=3))
        await council.run(settle, SettlePlaces, SECRETARY, body=council.body)

        after = await council.read(lambda tx: tx.holders(council.body))
        assert after == before | {"chair": identify(CAT), "councillor-1": identify(ANN)}
        record = await read_record(council)
        assert record.minutes == drafted.minutes
        assert f"{CAT} took the chair" in record.find("Roads")
        assert [(row["meetings"], row["came"]) for row in record.sheets["attendance"]] == [(1, 1)] * 7


async def test_the_secretary_gives_a_place_back_to_a_former_chair(tmp_path):
    async with open_write_up(tmp_path, ("Roads",)) as (council, screen):

        def elect_as_earlier_releases_did(tx, _):
            place = Place(body=council.body, kind=PlaceKind.SEAT, name="chair")
            leave(tx, current(tx, place)[0], "succeeded")
            enrol(tx, place, identify(CAT), Term())

        await council.run(elect_as_earlier_releases_did, SettlePlaces, SECRETARY, body=council.body)
        await screen.open()
        screen.show_earlier_page(
            {
                "type": "button",
                "action_id": "members.check",
                "value": council.body,
                "text": {"type": "plain_text", "text": "Check"},
            }
        )
        assert "is listed as both Chair and Councillor" in await screen.press("members.check")
        await screen.submit(**{"councillor-1": ANN})
        holders = await council.read(lambda tx: tx.holders(council.body))
        assert (holders["chair"], holders["councillor-1"]) == (identify(CAT), identify(ANN))
