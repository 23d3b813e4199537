"""A committee whose rules come from an interview, an uploaded paper, and people who use the web pages."""

from dataclasses import replace

from bot.services.agenda.papers import UploadPaper, upload_paper
from bot.services.bodies.profiles import add_outside_person
from bot.services.web.address_changes import ChangeOwnAddress, change_own_address
from bot.services.web.sign_in import (
    IssueCode,
    LinkAccount,
    SignIn,
    issue_link_code,
    issue_web_code,
    link_account,
    sign_in,
)
from storage.facts import Person
from storage.facts.addresses import CodePurpose
from tests.support.services.bodies.approving_interviews import CHAIR, SEATS, activate, agree
from tests.support.services.bodies.interviewed import submit_hall
from tests.support.services.meeting_world import add, called
from tests.support.services.world import SECRETARY, TEAM, Query, World

PAPER = b"%PDF-1.7 The rota"


async def adopt(world):
    """Adopt the hall committee from an interview, and return its ID."""

    def do(*given, **facts):
        return World.do(world, *given, **facts)  # The first submission is meant to be refused: no one has a role yet.

    draft = await submit_hall(do, SECRETARY, SEATS, "C0HALL")
    return (await activate(world, draft, await agree(world, draft))).body


async def call_meeting(world):
    return await called(world, kind="ordinary", date="2027-01-20", matters="")


async def add_paper(world, meeting):
    item = (await add(world, meeting)).item
    await world.do(upload_paper, UploadPaper, SECRETARY, item=item, title="Rota", ending="pdf", data=PAPER, pages=0)


async def use_web_pages(world):
    """The Chair signs in with a code from Slack. Someone outside asks to change their address, then joins Slack."""
    await world.do(issue_web_code, IssueCode, CHAIR, digest="web")
    code = {"purpose": CodePurpose.SLACK, "lookup": "web", "digest": "web"}
    command = SignIn(act=world.act("", ""), **code, cookie="cookie", seal="seal", own_device=True)
    assert await world.store.run(sign_in, command)

    nia = await world.store.run(
        lambda tx, _: add_outside_person(tx, name="Nia Puw", email="nia@dental.example"),
        Query(act=world.act(SECRETARY, "")),
    )
    on_page = replace(world.act(nia.id), browser="B")
    await world.store.run(change_own_address, ChangeOwnAddress(act=on_page, email="puw@dental.example"))
    await world.store.run(issue_link_code, IssueCode(act=replace(on_page, request=""), digest="code"))
    account = Person(team=TEAM, id="U0NEWACCOUNT", name="Nia Puw")
    await world.do(link_account, LinkAccount, account.id, digest="code", account=account)
