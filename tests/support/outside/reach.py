from dataclasses import replace

from bot.rules.facts.findings import Refusal
from bot.services.bodies.profiles import give_address
from bot.services.checks.fields import FieldErrors
from storage.facts import Act, PersonKind
from tests.support.form_mode import build_command
from tests.support.outside.phone import Phone
from tests.support.services.world import Query
from tests.support.stories.forms import read_store

LEAD, SECRETARY, SIGNATORY, ATTENDEE, DEPUTY = "U0LEAD", "U0SECRETARY", "U0SIGNATORY", "U0FINANCE", "U0ALTERNATE1"
PREPARED = {
    "money": ("money.say", "money:said"),
    "consensus": ("consensus.agree", "consensus:answered"),
    "vote-calling": ("plan.call-vote", "vote:opened"),
    "authority": ("authority.lack", "statement:made"),
    "approval": ("approval.need", "statement:made"),
    "position": ("position.state", "statement:made"),
    "money-end": ("money.back", "money:taken-back"),
    "objection-end": ("vote.object", "objection:withdrawn"),
    "proxy-revocation": ("proxy.revoke", "proxy:ended"),
    "proxy-vote": ("proxyvote.for", "proxy:voted"),
    "alternate-confirmation": ("alternate.sent", "alternate:confirmation"),
    "short-notice": ("meeting.withdraw-consent", "meeting:consent-answered"),
    "return": ("return.ask", "return:asked"),
    "membership-confirmation": ("confirm.member", "confirmation:given"),
    "petition-joining": ("petition.join", "petition:backed"),
    "interest-change": ("interest.change", "interest:changed"),
    "view-shared": ("meeting.share-view", "meeting:view-shared"),
    "duty-done": ("duty.done", "duty:done"),
    "duty-undone": ("duty.undo", "duty:undone"),
    "withdrawal": ("decision.withdraw", "decision:withdrawn"),
    "mistake": ("decision.correct", "decision:opened"),
    "title": ("decision.change", "decision:retitled"),
    "vote-paper": ("decision.change", "decision:note-sent"),
    "marking": ("decision.confidential", "decision:made-confidential"),
    "disclosure": ("decision.disclose", "decision:disclosed"),
    "reminding": ("vote.remind", "decision:reminded"),
    "confidence": ("agenda.confidential", "agenda:item-confidential"),
    "objection": ("vote.object", "ballot:objected"),
    "presence": ("meeting.here", "meeting:presence"),
    "deputy-agreement": ("deputy.agree", "alternate:proposal-answered"),
}
"""The button and the audit event of each act that test_reach_prepared.py performs."""


async def move_to_email(workspace, person: str) -> str:
    """Make someone in the demo take part by email, as if they had left Slack, and return their address."""
    email = f"{person.lower()}@example.org"

    def leave_slack(tx, _command):
        tx.put_person(replace(tx.person(person), kind=PersonKind.OUTSIDE))
        give_address(tx, person, email)

    await workspace.demo.bot.store.run(leave_slack, Query(act=Act(team=workspace.slack.world.team_id, person=person)))
    return email


async def sign_in_without_slack(workspace, person: str) -> Phone:
    phone = Phone(workspace)
    await phone.sign_in(email=await move_to_email(workspace, person))
    return phone


async def act(workspace, person: str, service, command, /, **facts):
    """Do something in Slack's place."""
    request = Act(team=workspace.slack.world.team_id, person=person)
    result = await workspace.demo.bot.store.run(service, build_command(command, act=request, **facts))
    assert not isinstance(result, Refusal | FieldErrors), result
    return result


async def find_subjects(workspace):
    """Return the cluster, its open vote and its next meeting."""

    def find(tx):
        body = next(body for body in tx.bodies() if body.key == "cluster")
        return body, tx.unsettled(body.id)[0], tx.meetings(body.id, tx.now())[0]

    return await read_store(workspace, find)
