"""What a restore keeps in force, on SQLite and with pg_dump and pg_restore, beside a second workspace."""

import shutil
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.guests import Invite, TakeBack, invite, take_back
from bot.services.agenda.papers import UploadPaper, upload_paper
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.bodies.erasure import Erase, ErasePaper, erase, erase_paper, list_erasable
from bot.services.bodies.members import KeepContact, keep_contact
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.briefs.papers import UploadQuery, upload_data
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.confidentiality import MarkDecision, mark_decision
from bot.services.interests.declarations import ChangeInterest, DeclareInterest, change_interest, declare_interest
from bot.services.interests.publication import WithholdInterest, withhold_interest
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.reminders.calendars import MakeFeed, StopFeed, make_feed, stop_feed
from bot.services.restore import comparison
from bot.services.restore.protections import recover_words
from bot.services.web.sign_in import SetAttaching, set_attaching
from bot.text import words
from bot.views.bodies.restore import render_redo_list
from storage.database.failures import FrozenError, NotStoredError
from storage.facts import Act, Person, PersonKind
from storage.facts.base import METADATA
from storage.facts.installed import Installed
from storage.snapshot import open_snapshot
from tests.storage.released import kept
from tests.support.clock import read_now
from tests.support.cluster import open_cluster
from tests.support.databases import new_database, postgres_url
from tests.support.operating.restoring import Database, accept, act, erase_text, find_cluster, quorate, start_vote, vote
from tests.support.tiers import in_long_tier

pytestmark = pytest.mark.e2e


@pytest.fixture(params=["sqlite", "postgresql"])
async def database(request, tmp_path):
    database = Database(new_database(request.param, tmp_path), tmp_path)
    async with database.open() as store:
        database.decisions = {team: await open_cluster(store, team) for team in ("T1", "T2")}
    return database


def dump(database, team):
    with open_snapshot(database.url) as snapshot:
        return {name: snapshot.rows(name, team=team) for name, table in METADATA.tables.items() if "team" in table.c}


def list_notices(database, kind, team="T1"):
    return {row["to"]: row["data"] for row in database.rows("outbox", kind=kind, team=team)}


async def remember(store, person, name):
    details = Person(team="T1", id=person, name=name, zone="Europe/London", language="en", kind=PersonKind.MEMBER)
    await store.run(remember_person, RememberPerson(act=act(""), person=details))


async def add_agenda_item(store, title):
    day = (read_now() + timedelta(days=40)).date().isoformat()
    call = CallMeeting(act=act("U0LEAD"), body=await find_cluster(store), kind="ordinary", date=day, time="14:00")
    meeting = (await store.run(call_meeting, call)).meeting
    return (await store.run(add_item, AddItem(act=act("U0LEAD"), meeting=meeting, title=title))).item


async def test_only_the_workspace_that_lost_something_is_held_and_told(database, tmp_path):
    decision = database.decisions["T1"]
    async with database.open() as store:
        await vote(store, "U0GP", decision)
        await database.back_up()
        await vote(store, "U0GP", decision, choice=Choice.AGAINST)
        await vote(store, "U0DENTAL", decision)
    other = dump(database, "T2")
    await database.restore()
    assert database.held_teams() == ["T1"]
    lost = {to: data["changes"] for to, data in list_notices(database, "restore-votes").items()}
    assert lost == {"U0GP": ["votes"], "U0DENTAL": ["votes"]}
    after = dump(database, "T2")
    assert [row["key"] for row in after.pop("outbox")] == [row["key"] for row in other.pop("outbox")]
    assert after == other
    async with database.open() as store:
        await vote(store, "U0GP", database.decisions["T2"], "T2")
        with pytest.raises(FrozenError):
            await vote(store, "U0DENTAL", decision)
        await accept(store)
        await vote(store, "U0DENTAL", (await start_vote(store, "Buy a van")).decision)
    assert await quorate("export", "--out", tmp_path / "out", "--database", database.url) == 0
    assert await quorate("verify", next(tmp_path.glob("out/T1/*-evidence.zip"))) == 0


async def test_erasures_are_repeated_in_their_own_workspace_and_survive_a_second_restore(database, capsys):
    async with database.open() as store:
        for team in ("T1", "T2"):
            await start_vote(store, "Roof at Pant Glas", team, text="Pant Glas Ann Rowe [sic] asks. So does Pant Glas.")
        await remember(store, "U0DENTAL", "Dewi Prosser")
        body = await find_cluster(store)
        interest = DeclareInterest(
            act=act("U0DENTAL"), body=body, kind="financial", nature="Roof", organisation="Slate Ltd"
        )
        await store.run(declare_interest, interest)
        await database.back_up()
        await erase_text(store, "Pant Glas")
        await erase_text(store, "Ann Rowe", language="cy")
        leaving = EndAppointment(act=act("U0SECRETARY"), body=body, place="seat:dental", agreed="Left")
        ended = await store.run(end_appointment, leaving)
        assert getattr(ended, "now", False), ended
        await erase_text(store, person="U0DENTAL")
    texts = database.rows("decisions", "title", "text")
    for _ in range(2):
        await database.restore()
        assert database.rows("decisions", "title", "text") == texts
        everything = str(dump(database, "T1"))
        assert not [text for text in ("Pant Glas", "Ann Rowe", "Prosser", "Slate Ltd") if text in everything]
        assert "Roof at Pant Glas" in str(dump(database, "T2"))
    output = capsys.readouterr().out
    assert "Changes of membership were lost" in output
    assert "could not be repeated" not in output


async def test_each_lost_change_of_membership_is_named(database, capsys):
    async with database.open() as store:
        await remember(store, "U0DENTAL", "Dewi Prosser")
        await remember(store, "U0GP", "Rhodri Pugh")
        body, secretary = await find_cluster(store), "U0SECRETARY"
        await database.back_up()
        await remember(store, "U0NEW", "Nia Bowen")
        for place, since in (("seat:dental", ""), ("seat:gp", "2099-01-01")):
            leaving = EndAppointment(act=act(secretary), body=body, place=place, agreed="Left", since=since)
            assert hasattr(await store.run(end_appointment, leaving), "now")
        joining = Appoint(act=act(secretary), body=body, place="seat:dental", person="U0NEW", agreed="Elected")
        assert hasattr(await store.run(appoint, joining), "now")
    await database.restore()
    output = capsys.readouterr().out
    assert "Dewi Prosser had left as Dental Collaborative Lead, and now has access again." in output
    assert "Rhodri Pugh was due to leave as General Practice Collaborative Lead." in output
    assert "Nia Bowen is no longer appointed as Dental Collaborative Lead." in output
    data = next(row["data"] for row in database.rows("outbox", "kind", "data") if row["kind"] == "restore-redo")
    shown = str(render_redo_list(None, data, words()).blocks)
    assert ("<@U0DENTAL> had left" in shown, "Nia Bowen is no longer" in shown, "Prosser" in shown) == (
        True,
        True,
        False,
    )


async def test_a_repeated_erasure_keeps_its_first_scope(database, capsys):
    lead, secretary = act("U0LEAD"), act("U0SECRETARY")
    async with database.open() as store:
        public = await start_vote(store, "Roof", text="Pant Glas and Ann Rowe ask.")
        hidden = await start_vote(store, "Complaint", text="Pant Glas and Ann Rowe object.", confidential="Staff")
        interest = DeclareConflict(act=lead, decision=hidden.decision, kind="personal", nature="Me")
        declared = await store.run(declare_conflict, interest)
        ruling = RuleOnConflict(act=act(declared.asked), conflict=declared.conflict, ruling=Ruling.WITHDRAW)
        await store.run(rule_on_conflict, ruling)
        await database.back_up()
        facts = {"body": await find_cluster(store), "person": "", "reason": "asked", "instead": "[Erased: asked]"}
        await store.run(erase, Erase(act=lead, words="Pant Glas", **facts))
        await store.run(erase, Erase(act=secretary, words="Ann Rowe", **facts))
    for _ in range(2):
        await database.restore()
        texts = {row["id"]: row["text"] for row in database.rows("decisions", "id", "text")}
        assert texts[public.decision] == "[Erased: asked] and [Erased: asked] ask."
        assert texts[hidden.decision] == "Pant Glas and [Erased: asked] object."
    assert "could not be repeated" not in capsys.readouterr().out


async def test_an_erasure_that_cannot_be_repeated_is_named_to_the_officers(database, capsys):
    def rename(tx, command):
        tx.update_item(item, title="Plans for Pant Glas")

    async with database.open() as store:
        item = await add_agenda_item(store, "Pant Glas surgery")
        await database.back_up()
        await store.run(rename, StopFeed(act=act("U0LEAD")))
        await erase_text(store, "Pant Glas")
    await database.restore()
    assert "An erasure could not be repeated" in capsys.readouterr().out
    assert list_notices(database, "restore-redo")["U0SECRETARY"]["redo"] == ["erasure"]
    async with database.open() as store:
        await erase_text(store, "Pant Glas")  # The hold does not stop this.
    assert database.held_teams() == ["T1"]


async def test_what_was_withdrawn_for_someones_protection_stays_withdrawn(database):
    lead, member, secretary = act("U0LEAD"), act("U0GP"), act("U0SECRETARY")
    details = {"organisation": "", "name": "Valley", "bot": "B1", "scopes": "", "installed_by": "U0LEAD"}
    async with database.open() as store:
        body, now = await find_cluster(store), await store.now()
        await store.installations.save(Installed(team="T1", sealed="old", installed_at=now, **details))
        for scope in ("", body):
            await store.run(make_feed, MakeFeed(act=member, digest="1" * 64, body=scope))
        await store.run(make_feed, MakeFeed(act=lead, digest="2" * 64))
        await store.run(set_public, SetPublic(act=lead, body=body, public=True))
        facts = {"act": member, "kind": "financial", "organisation": "Slate Ltd"}
        first = await store.run(declare_interest, DeclareInterest(body=body, nature="Shares", **facts))
        item = await add_agenda_item(store, "Staffing")
        await remember(store, "U0GUEST", "Gwen")
        invitation = (await store.run(invite, Invite(act=lead, item=item, person="U0GUEST"))).invitation
        outsider = {"office": "secretariat", "email": "clerk@example.org", "agreed": "Agreed"}
        contact = (await store.run(keep_contact, KeepContact(act=secretary, body=body, **outsider))).contact
        await database.back_up()

        await store.installations.save_tokens("T1", "new", None)
        for scope in ("", body):
            await store.run(stop_feed, StopFeed(act=member, body=scope))
        second = await store.run(
            change_interest, ChangeInterest(interest=first.interest, nature="More shares", **facts)
        )
        await store.run(withhold_interest, WithholdInterest(act=member, interest=second.interest))
        await store.run(set_public, SetPublic(act=lead, body=body, public=False))
        await store.run(take_back, TakeBack(act=lead, invitation=invitation))
        await store.run(keep_confidential, KeepConfidential(act=lead, item=item, reason="Staff"))
        await store.run(
            keep_contact, KeepContact(act=secretary, body=body, contact=contact, leaves=True, agreed="Left")
        )
    await database.restore()
    assert [row["person"] for row in database.rows("feeds") if row["ended_at"] is None] == ["U0LEAD"]
    assert database.rows("disclosures", interest=first.interest)[-1]["kind"] == "withheld"
    assert database.rows("bodies", "public", team="T1") == [{"public": False}]
    assert database.rows("agendaitems", "confidential", id=item) == [{"confidential": "Staff"}]
    assert database.rows("invitationchanges", invitation=invitation)[-1]["state"] == "taken-back"
    assert database.rows("contacts", team="T1", id=contact)[0]["ended_at"]
    assert database.rows("installations", "sealed") == [{"sealed": "new"}]


async def test_a_vote_stays_confidential_and_a_confidential_file_is_still_recalled(database):
    def share(tx, _):
        data, later = {"message": "lost", "subjects": [], "files": ["F1"]}, tx.now() + timedelta(hours=24)
        tx.post("file-expiry", body=body, to="U0GP", key="file-expiry:1:U0GP", data=data, not_before=later)

    decision = database.decisions["T1"]
    async with database.open() as store:
        body = await find_cluster(store)
        await database.back_up()
        marking = MarkDecision(act=act("U0LEAD"), decision=decision, reason="Staff")
        await store.run(mark_decision, marking)
        await store.run(share, replace(marking, act=act("U0GP")))
    await database.restore()
    assert database.rows("decisions", "confidential", team="T1", id=decision) == [{"confidential": "Staff"}]
    assert [row["data"]["files"] for row in database.rows("outbox", "data", kind="file-recall")] == [["F1"]]


async def test_without_the_old_database_nothing_that_may_have_been_stopped_is_public(database):
    lead, member = act("U0LEAD"), act("U0GP")
    async with database.open() as store:
        body = await find_cluster(store)
        for scope in ("", body):
            await store.run(make_feed, MakeFeed(act=member, digest="1" * 64, body=scope))
        shares = DeclareInterest(act=member, body=body, kind="financial", organisation="Slate Ltd", nature="Shares")
        interest = (await store.run(declare_interest, shares)).interest
        await store.run(set_public, SetPublic(act=lead, body=body, public=True))
        await database.back_up()
    await database.restore(is_lost=True)
    assert [row for row in database.rows("feeds") if row["ended_at"] is None] == []
    assert database.rows("bodies", "public", team="T1") == [{"public": False}]

    async with database.open() as store:
        await accept(store)
        await store.run(set_public, SetPublic(act=lead, body=body, public=True))
    first, *_, second = (row["message"] for row in database.rows("disclosures", interest=interest))
    assert second not in ("", first)


@pytest.mark.parametrize("is_lost", [False, True])
async def test_references_of_a_lost_committee_are_not_reused(database, is_lost):
    await database.back_up()
    team = "T1" if is_lost else "T3"
    async with database.open() as store:
        if not is_lost:
            await open_cluster(store, team)
        used = (await start_vote(store, "Buy a van", team)).ref
    await database.restore(is_lost=is_lost)
    assert database.held_teams() == (["T1", "T2"] if is_lost else [])
    assert list_notices(database, "restore-notice", team)
    async with database.open() as store:
        await (accept(store) if is_lost else open_cluster(store, team))
        await start_vote(store, "Winter leaflets", team)
    numbers = sorted(int(row["ref"].rpartition("-")[2]) for row in database.rows("decisions", team=team))
    assert used.endswith("-2")
    assert numbers == ([1, 102] if is_lost else [3, 4])


async def test_a_newer_backup_can_follow_an_older_one(database, tmp_path):
    await database.back_up()
    older = shutil.move(database.backup, tmp_path / "older.backup")
    async with database.open() as store:
        await vote(store, "U0GP", database.decisions["T1"])
        await database.back_up()
        await start_vote(store, "Buy a van")
    newer, database.backup = database.backup, older
    await database.restore()
    database.backup = newer
    await database.restore()
    assert len(database.rows("ballots")) == 1
    assert list_notices(database, "restore-votes")["U0GP"]["complete"] is False
    assert database.rows("counters", team="T1")[0]["last"] >= 2


async def test_a_failure_in_the_last_workspace_undoes_the_first(database, monkeypatch):
    hold = comparison.hold_and_notify

    def fail_in_second(tx, loss):
        if tx.team == "T2":
            raise NotStoredError("the server went away")
        return hold(tx, loss)

    await database.back_up()
    async with database.open() as store:
        for team, decision in database.decisions.items():
            await vote(store, "U0GP", decision, team)
    arguments = [database.backup] if database.file else ["--after-pg-restore", "--replaced", database.url]
    database.url = database.url if database.file else await database.load()
    before = dump(database, "T1")
    monkeypatch.setattr(comparison, "hold_and_notify", fail_in_second)
    assert await quorate("restore", *arguments, "--database", database.url) == 2
    assert dump(database, "T1") == before


@pytest.mark.postgres
async def test_postgres_is_checked_before_anything_is_changed(tmp_path, capsys):
    old = Database(postgres_url(), tmp_path)
    async with old.open() as store:
        await open_cluster(store, "T1")
    await old.back_up()
    new = Database(await old.load(), tmp_path)

    async def assert_refused(reason, *arguments, url=new.url):
        capsys.readouterr()
        assert await quorate("restore", *arguments, "--database", url) == 2
        (line,) = capsys.readouterr().err.splitlines()
        assert reason in line
        assert not new.held_teams()

    await assert_refused("no Quorate data", "--after-pg-restore", url=postgres_url(migrated=False))
    await assert_refused("another database", "--after-pg-restore", "--replaced", new.url)
    await assert_refused("not taken from", "--after-pg-restore", "--replaced", postgres_url(migrated=False))
    async with old.open() as store:
        await assert_refused("not in use", "--after-pg-restore", "--replaced", old.url)
        await start_vote(store, "Buy a van")
    await assert_refused("not swapped", "--after-pg-restore", "--replaced", new.url, url=old.url)
    assert not old.held_teams()
    async with new.open():
        await assert_refused("still using", "--after-pg-restore")


@pytest.mark.parametrize("release", [*in_long_tier(kept.RELEASES[:-1]), kept.RELEASES[-1]])
async def test_a_backup_of_an_earlier_release_is_upgraded(release, tmp_path):
    database = Database(kept.opened(release, "sqlite", tmp_path), tmp_path)
    await database.back_up()
    assert await quorate("migrate", "--database", database.url) == 0
    await database.restore()
    assert not database.held_teams()
    await database.restore(is_lost=True)
    assert database.held_teams()


@pytest.mark.parametrize(
    ("before", "parts", "expected"),
    [
        ("Roof at Pant Glas.", ["Roof at ", "[A]", "."], {"Pant Glas": "[A]"}),
        ("Ann Rowe, Pant Glas", ["", "[A]", ", ", "[B]", ""], {"Ann Rowe": "[A]", "Pant Glas": "[B]"}),
        ("Ann Rowe Pant Glas", ["", "[A]", " ", "[B]", ""], {"Ann Rowe Pant Glas": "[A] [B]"}),
        ("[A] and Ann", ["", "[A]", " and ", "[B]", ""], {"Ann": "[B]"}),
        ("Roof at Pant Glas", ["Walls at ", "[A]", ""], None),
        ("Roof at ", ["Roof at ", "[A]", ""], None),
    ],
)
def test_erased_words_are_recovered_only_when_they_are_certain(before, parts, expected):
    assert recover_words(before, parts) == expected


async def test_an_uploaded_paper_is_restored_unless_it_was_erased_after_the_backup(database):
    async with database.open() as store:
        item = await add_agenda_item(store, "Staffing")
        for title in ("Kept", "Gone"):
            facts = {"item": item, "title": title, "ending": "pdf", "data": title.encode()}
            await store.run(upload_paper, UploadPaper(act=act("U0SECRETARY"), **facts))
        await database.back_up()
        query = ErasePaper(act=act("U0SECRETARY"), body=await find_cluster(store), reason="It names a patient")
        (gone,) = [upload for upload in await store.read(list_erasable, query) if upload.title == "Gone"]
        await store.run(erase_paper, replace(query, paper=gone.id))
    await database.restore()
    async with database.open() as store:
        (kept,) = await store.read(list_erasable, query)
        files = [await store.read(upload_data, UploadQuery(act=query.act, upload=paper.id)) for paper in (kept, gone)]
    assert files == [b"Kept", None]


@pytest.mark.parametrize(
    ("is_stopped", "is_lost", "attaches"), [(False, False, True), (True, False, False), (False, True, False)]
)
async def test_attachments_stay_on_only_if_no_one_can_have_stopped_them(database, is_stopped, is_lost, attaches):
    async with database.open() as store:
        choice = {"act": Act(team="T1", person="U0LEAD"), "body": await find_cluster(store)}
        await store.run(set_attaching, SetAttaching(**choice, attaches_files=True))
        await database.back_up()
        await store.run(set_attaching, SetAttaching(**choice, attaches_files=not is_stopped))
    await database.restore(is_lost=is_lost)
    assert database.rows("bodies", "attaches_files", team="T1") == [{"attaches_files": attaches}]
