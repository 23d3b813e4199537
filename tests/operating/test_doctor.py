"""`quorate doctor` names what would bite later, each with its mend, and changes nothing."""

from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml

from bot.app import Quorate
from bot.cli.doctor import storage, workspace
from bot.cli.doctor.site import look_at_site
from bot.runtime import manifests
from bot.runtime.settings import Settings
from bot.services.consequences import open_store
from storage.database.care import network_drive
from storage.database.last_backup import record_backup
from tests.operating.helpers.doctor import said, slack
from tests.support.clock import read_now
from tests.support.cluster import open_cluster
from tests.support.databases import new_database
from tests.support.faults.bot_process import free_port

__all__ = ["slack"]


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
async def test_where_all_is_well_nothing_is_to_be_mended(kind, slack, tmp_path, monkeypatch):
    url = new_database(kind, tmp_path)
    monkeypatch.setenv("DATABASE_URL", url)
    port = free_port()
    monkeypatch.setenv("QUORATE_PORT", str(port))
    monkeypatch.setenv("QUORATE_URL", f"http://127.0.0.1:{port}")
    bot = Quorate(Settings())
    await bot.start()
    try:
        await open_cluster(bot.store, slack.world.team_id)
        status, lines = await said()
        assert (status, lines["mend"]) == (0, "")
        for words in (
            "belongs to the workspace",
            "every scope",
            "clock",
            "reaches Quorate",
            "sign-in page opens",
            "Signed requests are accepted",
            "Channels checked: 1",
        ):
            assert words in lines["ok"]
        monkeypatch.setenv("SLACK_SIGNING_SECRET", "f" * 32)
        status, lines = await said()
        assert status == 1
        assert "correctly signed request was refused (401)" in lines["mend"]
    finally:
        await bot.stop()
    status, lines = await said()
    assert "cannot be reached" in lines["mend"]


@pytest.mark.parametrize(
    ("hours", "grade", "words"),
    [(None, "note", "has not backed up"), (47, "ok", "backup is 47 hours old"), (49, "mend", "backup is 2 days old")],
)
@pytest.mark.usefixtures("slack")
async def test_the_age_of_the_last_backup_needs_mending_after_two_days(tmp_path, monkeypatch, hours, grade, words):
    url = new_database("sqlite", tmp_path)
    monkeypatch.setenv("DATABASE_URL", url)
    if hours:
        record_backup(url, read_now() - timedelta(hours=hours, minutes=1))
    status, lines = await said()
    assert (status, words in lines[grade]) == (int(grade == "mend"), True)


async def test_a_server_that_was_started_before_its_address_was_set_needs_a_restart(slack, tmp_path, monkeypatch):
    bot = Quorate(Settings(database_url=new_database("sqlite", tmp_path), quorate_port=0))
    await bot.start()
    try:
        remarks = await look_at_site(Settings(quorate_url=bot.url))
        (plain,) = await look_at_site(Settings(quorate_url=bot.url.replace("http:", "https:")))
    finally:
        await bot.stop()
    assert ("not with HTTPS" in plain.said, "scheme" in plain.mend) == (True, True)
    (problem,) = (remark for remark in remarks if remark.mend)
    assert ("sign-in page (404)" in problem.said, problem.mend.startswith("Restart Quorate")) == (True, True)


async def test_what_the_app_lacks_is_named(slack, tmp_path, monkeypatch):
    url = new_database("sqlite", tmp_path)
    monkeypatch.setenv("DATABASE_URL", url)
    store = open_store(url)
    await store.start()
    await open_cluster(store, slack.world.team_id)
    await store.stop()
    manifest = yaml.safe_load(manifests.manifest_text())
    manifest["oauth_config"]["scopes"]["bot"] = ["chat:write", "commands", "files:read", "channels:read", "groups:read"]
    from bot.demo.simulator.workspace.manifest import read_manifest

    slack.stage.manifest = read_manifest(manifest)
    slack.world.channels["C0CLUSTER"].members.pop(slack.world.app.bot_user)
    status, lines = await said()
    assert status == 1
    assert (
        "missing required scopes: channels:history, groups:history, im:history, im:write, users:read." in lines["mend"]
    )
    assert "is not in the channel of" in lines["mend"]
    monkeypatch.setenv("SLACK_HISTORY", "false")
    assert "required scopes: im:write, users:read." in (await said())[1]["mend"]
    monkeypatch.setenv("SLACK_BOT_TOKEN", "xoxb-another")
    status, lines = await said()
    assert "Slack refuses SLACK_BOT_TOKEN: invalid_auth" in lines["mend"]


@pytest.mark.parametrize(
    ("seconds", "grade", "words"),
    [(29, "ok", "agrees"), (31, "mend", "31 seconds"), (301, "mend", "Every HTTP request")],
)
def test_a_clock_that_is_off_is_named_by_how_much_it_matters(monkeypatch, seconds, grade, words):
    now = workspace._now().replace(microsecond=0)
    monkeypatch.setattr(workspace, "_now", lambda: now)
    said = (now - timedelta(seconds=seconds)).strftime("%a, %d %b %Y %H:%M:%S GMT")
    (remark,) = workspace._clock(SimpleNamespace(headers={"Date": said}))
    assert remark.grade.value == grade
    assert words in remark.said


async def test_wrong_settings_are_all_named_and_the_rest_is_looked_at_as_far_as_it_goes(slack, tmp_path, monkeypatch):
    monkeypatch.delenv("SLACK_SIGNING_SECRET")
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{tmp_path}/none.db")
    status, lines = await said()
    assert status == 1
    assert "SLACK_APP_TOKEN" in lines["mend"]
    assert "There is no database yet" in lines["note"]
    assert "belongs to the workspace" in lines["ok"]
    assert not (tmp_path / "none.db").exists()
    monkeypatch.setenv("QUORATE_PORT", "c4nary")
    assert (await said())[0] == 2


def test_a_database_on_a_network_drive_is_known_by_its_mount(tmp_path):
    mounts = tmp_path / "mounts"
    mounts.write_text(
        "/dev/sda1 / ext4 rw 0 0\nfiler:/x /srv/our\\040files nfs4 rw 0 0\n/dev/sdb /srv/our\\040files/here ext4 rw 0 0\n"
    )
    assert network_drive(Path("/srv/our files/quorate.db"), mounts) == "nfs4"
    assert network_drive(Path("/srv/our files/here/quorate.db"), mounts) == ""
    assert network_drive(Path("/srv/quorate.db"), mounts) == ""
    assert network_drive(Path("/srv/quorate.db"), tmp_path / "nowhere") == ""


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"fsync": False}, "fsync off"),
        ({"unwaited": 2}, "2 standby servers"),
        ({"pooler": True}, "PgBouncer"),
        ({"current": False}, "older version"),
    ],
)
def test_a_server_that_may_lose_votes_is_named(changes, words):
    from storage.database.care import DatabaseHealth

    found = list(storage._of_server(DatabaseHealth(**{"current": True, "clock": storage.Clock().now(), **changes})))
    assert words in found[0].said
    assert found[0].mend
    assert len(found) == 2
