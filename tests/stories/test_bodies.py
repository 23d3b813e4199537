"""A body is set up in the form, activated by a second person, and its people, terms and channel change."""

from datetime import timedelta

import pytest

from bot.services.bodies.members import MembersQuery
from bot.services.bodies.seating import LEAVES
from storage.facts import Act
from tests.support.imports.ticks import tick
from tests.support.simulated import change_account
from tests.support.stories.body_set_up import GENERAL, OWN, ROSTER, send_for_activation, set_up, shown, workspace
from tests.support.stories.forms import submit_pages
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


async def test_a_body_is_set_up_in_steps_and_goes_live_by_a_second_person(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    await set_up(workspace)
    listed = ROSTER + "\ndentl,Huw Bevan\noptometry,Rhodri Pughe\nnursing,Siân Maddocks / Margaret Osei"
    assert (await slack.submit(user, {"roster": listed})).result == "update"
    await tick(workspace, user, attends=["secretariat"])
    name, seen = shown(workspace, user)
    assert name == "setup.list"
    assert "2 rows are unclear" in seen
    assert "Row 6: there’s no role called “dentl”. The closest is “Dental Collaborative Lead”." in seen
    assert "Carys Llewellyn, since 1 Apr" in seen
    said = {"place.6": "nobody", "person.7": "nobody", "person.8.1": "U0NURSING"}
    assert (await slack.submit(user, said)).result == "update"
    assert shown(workspace, user)[0] == "setup.officers"
    await slack.press_view(user, "setup.more")
    outside = {"outside.signatory": "Ann Lee <ann@example.org>\nno address"}
    assert "no address" in (await slack.submit(user, outside)).errors["outside.signatory"]
    above = {"parent": "outside", "above_name": "Regional Board", "above_email": "board@example.org"}
    assert "above_email" in (await slack.submit(user, {**above, "above_email": "no address"})).errors
    assert (await slack.submit(user, {"outside.signatory": "Ann Lee <ann@example.org>", **above})).result == "update"
    assert shown(workspace, user)[0] == "setup.days"
    late = (await workspace.demo.bot.store.now()).date() + timedelta(days=2)
    assert "isn’t in the future" in (await slack.submit(user, {"since.all": late.isoformat()})).errors["since.all"]
    assert (await slack.submit(user, {"since.all": "2026-05-05"})).result == "update"
    assert shown(workspace, user)[0] == "setup.review"
    assert "Language: Welsh and English" in shown(workspace, user)[1]
    assert "Regional Board" in shown(workspace, user)[1]
    await send_for_activation(workspace, user)
    await workspace.until(lambda: any("Sent for approval." in m["text"] for m in slack.messages(GENERAL, user)), "sent")
    asked = await workspace.told("U0LEAD", "Approve the rules for Blaenau Cluster")
    home = await slack.home("U0LEAD")
    assert "Approve the rules for Blaenau Cluster" in str(home["blocks"])
    assert "task.open" in str(home["blocks"])
    assert "Dental Collaborative Lead: " in asked["text"]
    assert "since 1 Apr" in asked["text"]
    assert "Everyone else: since 5 May" in asked["text"]
    await workspace.answer("U0LEAD", "Approve the rules for Blaenau Cluster", "setup.activate")
    await workspace.told(user, "approved the rules for Blaenau Cluster")
    await workspace.until(
        lambda: any("Blaenau Cluster now takes its decisions" in m["text"] for m in slack.messages(GENERAL, user)),
        "the channel",
    )
    assert any("nawr yn penderfynu" in m["text"] for m in slack.messages(GENERAL, user)), "the channel reads both"
    members = (await slack.command("U0LEAD", GENERAL, "/quorate members")).as_json()["text"]
    assert "Members of Blaenau Cluster" in members
    assert "9 vacancies" in members
    assert "Ann Lee (by email)" in members
    assert "not in Slack" not in members
    await slack.command("U0LEAD", GENERAL, "/quorate report")
    assert "Regional Board isn’t in this workspace." in shown(workspace, "U0LEAD")[1]


@pytest.mark.parametrize(("source", "second"), [("nothing", "setup.rules"), ("company", "setup.blanks")])
async def test_a_draft_saved_before_the_invitation_goes_on_and_reopens_where_it_was(workspace, source, second):
    slack, user = workspace.slack, "U0SECRETARY"

    async def resume():
        await slack.close(user)
        await slack.command(user, CHANNEL, "/quorate setup")
        await slack.press_view(user, "setup.resume")
        return shown(workspace, user)[0]

    await slack.command(user, CHANNEL, "/quorate setup")
    assert "channel" in (await slack.submit(user, {"source": source, "name": "Canal", "channel": GENERAL})).errors
    slack.stage.world.join(slack.stage.world.channels[GENERAL], slack.stage.world.app.bot_user)
    assert await resume() == "setup.terms"
    await slack.submit(user, {})
    assert shown(workspace, user)[0] == second == await resume()
    if second == "setup.blanks":
        await slack.submit(user, {})
    assert await resume() == "setup.rules"


async def test_the_first_steps_ask_only_what_is_not_known_yet(workspace):
    slack, user = workspace.slack, "U0SECRETARY"

    def fields():
        return {block["block_id"]: block["element"] for block in slack.view(user)["blocks"] if block["type"] == "input"}

    await slack.command(user, CHANNEL, "/quorate setup")
    assert "initial_conversation" not in fields()["channel"], "another committee uses this channel"
    assert fields()["language"]["initial_option"]["value"] == "en"
    uninvited = await slack.submit(user, {"source": "cluster", "name": "Blaenau Cluster", "channel": GENERAL})
    assert "channel" in uninvited.errors
    await slack.close(user)
    slack.stage.world.join(slack.stage.world.channels[GENERAL], slack.stage.world.app.bot_user)
    await slack.command(user, CHANNEL, "/quorate setup")
    await slack.press_view(user, "setup.resume")
    assert (await slack.submit(user, {})).result == "update"
    assert list(fields()) == ["fill.other_members", "fill.agreed_on", "fill.review_on"]
    dates = {"fill.agreed_on": "2026-04-14", "fill.review_on": "2027-04-14"}
    await slack.submit(user, {**dates, "fill.other_members": "Carers’ Champion"})
    await slack.submit(user, {})
    await slack.submit(user, {"seats.lead": "U0LEAD"})
    await slack.submit(user, {})
    assert list(fields()) == ["since.all"]
    await slack.press_view(user, "setup.each-date")
    assert "since.seats.lead" in fields()
    await slack.submit(user, {})
    review = shown(workspace, user)[1]
    assert "7 of 13 members, including the Lead" in review
    assert "What is the cluster called? *Blaenau Cluster*" in review
    assert "submit" in slack.view(user)


async def test_whoever_submitted_cannot_activate_and_the_second_person_can_send_it_back(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    await set_up(workspace)
    await slack.submit(user, {"roster": "lead,Carys Llewellyn\nsecretariat,U0SECRETARY\ndental,U0DENTAL"})
    await tick(workspace, user, attends=["secretariat"])
    await slack.submit(user, {})
    await slack.submit(user, {})
    await slack.submit(user, {})
    await send_for_activation(workspace, user)
    row = next(block for block in (await slack.home("U0LEAD"))["blocks"] if "Blaenau" in str(block))
    await slack.press_view("U0LEAD", "task.open", block_id=row["block_id"], home=True)
    await slack.press_view("U0LEAD", "setup.return")
    await slack.submit("U0LEAD", {})
    assert "Approve the rules for Blaenau" not in str((await slack.home("U0LEAD"))["blocks"])
    assert "setup.resume" in str((await slack.home(user))["blocks"])
    await workspace.told(user, "asked for changes to the rules for Blaenau Cluster")
    await workspace.told("U0LEAD", "asked for changes to the rules for Blaenau Cluster")


async def test_a_new_version_of_the_terms_holds_from_its_day_and_open_decisions_keep_theirs(workspace):
    slack = workspace.slack
    before = await workspace.demo.bot.store.bodies()
    await slack.command("U0SECRETARY", "C0PCPG", "/quorate terms")
    await slack.press_view("U0SECRETARY", "setup.to.terms")
    assert "Our current rules" in shown(workspace, "U0SECRETARY")[1]
    day = (await workspace.demo.bot.store.now()).date() + timedelta(days=2)
    agreed = {"source": "kept", "holds_from": day.isoformat(), "agreed": "The meeting of 10 December, minute 4"}
    assert (await slack.submit("U0SECRETARY", agreed)).result == "update"
    assert (
        await submit_pages(
            workspace, "U0SECRETARY", {"fill.chair": "county-director", "fill.vice_chair": "director-of-planning"}
        )
    ).errors == {}
    await slack.submit("U0SECRETARY", {})
    await slack.press_view("U0SECRETARY", "setup.back")
    assert "*Members* · changed" in shown(workspace, "U0SECRETARY")[1]
    await slack.submit("U0SECRETARY", {})
    await send_for_activation(workspace, "U0SECRETARY")
    await workspace.answer("U0DIRECTOROFPUBLICHEALTH", "Approve the new rules", "setup.activate")
    await workspace.told("U0SECRETARY", "approved the rules")
    assert [one.terms for one in await workspace.demo.bot.store.bodies()] == [one.terms for one in before]
    await workspace.move(seconds=3 * 86400)
    changed = {one.key: one.terms for one in await workspace.demo.bot.store.bodies()}
    assert changed["pcpg"] != next(one.terms for one in before if one.key == "pcpg")
    await workspace.until(
        lambda: any("has new terms of reference from now on" in m["text"] for m in slack.messages("C0PCPG", "U0LEAD")),
        "the channel is told",
    )


async def appoint(workspace, user="U0SECRETARY", **values):
    await workspace.slack.command(user, CHANNEL, "/quorate appoint")
    outcome = await workspace.slack.submit(user, values)
    return await workspace.slack.submit(user, {}) if outcome.result == "push" else outcome


async def test_somebody_is_appointed_and_somebody_leaves(workspace):
    done = await appoint(workspace, place="seat:dental", person="U0ALTERNATE1", agreed="The meeting of 10 December")
    assert done.result == "clear", done.errors
    await workspace.whispered("U0SECRETARY", "is in post from")
    await workspace.told("U0ALTERNATE1", "Dental Collaborative Lead")
    await workspace.told("U0DENTAL", "Your appointment")
    await workspace.said("is appointed from 24 Nov: Dental Collaborative Lead")
    left = await appoint(workspace, what="leaves", place="seat:gp", agreed="Letter of 1 November")
    assert left.result == "clear", left.errors
    await workspace.said("left on 24 Nov: General Practice Collaborative Lead")
    members = (await workspace.slack.command("U0LEAD", CHANNEL, "/quorate members")).as_json()["text"]
    assert "1 vacancy" in members
    await workspace.slack.command("U0GP", CHANNEL, "/quorate appoint")
    assert "Only a committee’s Chair, vice-chair or secretary" in str(workspace.slack.view("U0GP"))


async def test_a_deactivated_member_is_told_to_the_secretariat(workspace):
    change_account(workspace.slack.stage.world, "U0DENTAL", kind="deactivated")
    told = await workspace.told("U0SECRETARY", "can’t be reached")
    assert "Dental Collaborative Lead" in told["text"]


@pytest.mark.provokes("undeliverable", only="channel_not_found")
async def test_members_are_told_the_way_back_when_every_officers_account_is_closed(workspace):
    slack, store = workspace.slack, workspace.demo.bot.store

    async def set_account(user, kind):
        async def is_stored():
            return (await store.read(lambda tx, _: tx.person(user), query)).kind == kind

        query = MembersQuery(act=Act(team=slack.stage.world.team_id, person=user, request=""))
        change_account(slack.stage.world, user, kind=kind)
        await workspace.until(is_stored, f"the account is {kind}")

    for officer in ("U0LEAD", "U0SECRETARY"):
        await set_account(officer, "deactivated")
    await slack.command("U0GP", CHANNEL, "/quorate appoint")
    assert "ask your Slack administrator to reactivate one" in shown(workspace, "U0GP")[1]
    await slack.close("U0GP")

    await set_account("U0SECRETARY", "member")
    asked = await appoint(workspace, place="seat:lead", person="U0ALTERNATE2", agreed="The members")
    assert "outgoing" in asked.errors
    assert (await slack.submit("U0SECRETARY", {"outgoing": LEAVES})).result == "clear"
    await workspace.answer("U0GP", "asks you to agree a change", "handover.agree")
    await workspace.told("U0ALTERNATE2", "Cluster Lead")
    await slack.command("U0ALTERNATE2", CHANNEL, "/quorate appoint")
    assert shown(workspace, "U0ALTERNATE2")[0] == "members.appoint"


async def test_somebody_outside_slack_is_entered_changed_and_ended(workspace):
    slack, user = workspace.slack, "U0SECRETARY"

    async def outside(**values):
        await slack.command(user, CHANNEL, "/quorate outside")
        return await slack.submit(user, {"agreed": "Minute 3", **values})

    entered = {"contact": "new", "office": "secretariat", "name": "Ann Lee"}
    assert "has no email address" in (await outside(**entered, email="ann")).errors["email"]
    await slack.close(user)
    await outside(**entered, email="ann@example.org")
    await workspace.whispered(user, "Officer added. Secretary: Ann Lee (ann@example.org)")
    await slack.command(user, CHANNEL, "/quorate outside")
    (who,) = (one for one in slack.view(user)["blocks"] if one.get("block_id") == "contact")
    ident = who["element"]["options"][-1]["value"]
    await slack.submit(user, {"agreed": "Minute 4", "contact": ident, "email": "a.lee@example.org"})
    await workspace.whispered(user, "Officer updated. Secretary: Ann Lee (a.lee@example.org)")
    members = (await slack.command(user, CHANNEL, "/quorate members")).as_json()["text"]
    assert "a.lee@example.org" in members
    assert "ann@example.org" not in members
    await slack.command("U0DENTAL", CHANNEL, "/quorate outside")
    assert "Only a committee’s Chair, vice-chair or secretary" in str(slack.view("U0DENTAL"))
    members = (await slack.command("U0DENTAL", CHANNEL, "/quorate members")).as_json()["text"]
    assert "Ann Lee" in members
    assert "@example.org" not in members


async def test_terms_of_ones_own_are_pasted_in_parts_and_what_is_wrong_is_said_with_its_line(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    world = slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    await slack.command(user, GENERAL, "/quorate setup")
    first = {"source": "own", "name": "Allotments", "key": "allotments", "channel": GENERAL, "language": "en"}
    assert (await slack.submit(user, first)).result == "update"
    lines = OWN.read_text(encoding="utf-8").split("\n")
    wrong = await slack.submit(user, {"own.1": "\n".join(lines[:20]).replace("id:", "ident:", 1)})
    assert "Correct 4 problems in the terms of reference. Line 2: id is missing." in wrong.errors["own.1"]
    parts, part = [], []
    for line in lines:
        if sum(len(one) + 1 for one in [*part, line]) > 2900:
            parts.append("\n".join(part))
            part = []
        part.append(line)
    parts.append("\n".join(part))
    done = await slack.submit(user, {f"own.{n}": text for n, text in enumerate(parts, start=1)})
    assert done.errors == {}
    assert shown(workspace, user)[0] == "setup.rules", "these terms leave nothing to complete"
    assert "Chair" in shown(workspace, user)[1]
