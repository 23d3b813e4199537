"""Delivery and the doctor against a real mail server."""

import pytest
from structlog.testing import capture_logs

from bot.cli.doctor.mail import check_mail
from bot.cli.doctor.remarks import Grade
from bot.delivery import mail_server, outbox
from bot.runtime.settings import build_settings
from tests.delivery.exim import PASSWORD, start_exim
from tests.support.outside.post_room import NIA, SENDER, open_post_room
from tests.support.services.deciding import PEOPLE

pytestmark = pytest.mark.e2e
GP, AHP = PEOPLE["gp"], PEOPLE["ahp"]


@pytest.fixture
async def exim(monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with start_exim(SENDER) as server:
        yield server


@pytest.fixture
async def room(tmp_path):
    async with open_post_room(tmp_path) as opened:
        yield opened


async def test_a_wrong_password_is_tried_slowly_and_the_requests_go_out_after_the_repair(exim, room):
    for person in (NIA, GP):
        await room.move_outside(person)
    room.restart(exim.get_url("wrong-c4nary"))
    await room.world.opened()
    with capture_logs() as logs:
        await room.deliver()
    (alert,) = room.told_secretary("Emails are paused")
    assert "535 Incorrect authentication data" in alert
    assert [log["reply"] for log in logs if log["event"] == "email paused"] == ["535 Incorrect authentication data"]
    assert "c4nary" not in f"{alert} {logs}"
    for _ in range(16):
        await room.deliver(minutes=15)
    assert len(exim.find_in_log("authenticator failed")) == 6  # after 0, 15, 45, 105, 165 and 225 minutes
    await room.deliver(hours=20)
    room.restart(exim.get_url())
    await room.deliver(minutes=5)
    requests = exim.find_in_log('T="Vote by')
    assert sorted(line.rpartition(" for ")[2] for line in requests) == sorted(
        f"{person.lower()}@practice.example" for person in (NIA, GP)
    )
    assert all("H=(council.example)" in line for line in requests)
    spooled = b"".join(path.read_bytes() for path in (exim.folder / "spool/input").glob("*-D"))
    assert b"12,500" in spooled
    assert spooled.isascii()


async def test_a_refused_relay_pauses_one_domain_and_a_bad_address_affects_one_person(exim, room):
    for person, email in ((NIA, "nia@far.example"), (AHP, "gone@practice.example"), (GP, "gp@practice.example")):
        await room.move_outside(person, email=email)
    room.restart(exim.get_url())
    await room.world.opened()
    await room.deliver()
    assert exim.list_recipients() == ["gp@practice.example"] * 2
    assert len(exim.find_in_log("relay not permitted")) == 1
    assert room.told_secretary("550 relay not permitted")
    assert all(f"Emails to <@{NIA}> are paused" in alert for alert in room.told_secretary("relay not permitted"))
    assert len(room.told_secretary(f"refused an email to <@{AHP}>")) == 1
    assert await room.world.look(lambda tx: [a.person for a in tx.addresses() if a.failing]) == [AHP]
    exim.allow("practice.example", "far.example")
    await room.deliver(minutes=15)
    assert exim.list_recipients()[2:] == ["nia@far.example"] * 2


async def test_the_doctor_prints_what_the_server_says(exim):
    async def check(recipient="", password=PASSWORD, sender=SENDER):
        (remark,) = await check_mail(build_settings(smtp_url=exim.get_url(password), mail_from=sender), recipient)
        return remark.grade, remark.said

    assert (await check())[0] is Grade.WELL
    for given, words in (
        ({"password": ""}, "refused the login: 550 authentication required"),
        ({"sender": "other@council.example"}, "refused the sender: 550 5.7.1 <other@council.example>"),
        ({"recipient": "me@far.example"}, "won't send to that domain: 550 relay not permitted"),
        ({"recipient": "gone@practice.example"}, "refused the address: 550 Unrouteable address"),
    ):
        grade, said = await check(**given)
        assert (grade, words in said) == (Grade.TROUBLE, True), said
    assert exim.list_recipients() == []
    grade, said = await check("me@practice.example")
    assert (grade, exim.list_recipients()) == (Grade.WELL, ["me@practice.example"])
    assert "accepted a test email to me@practice.example: 250 OK id=" in said
