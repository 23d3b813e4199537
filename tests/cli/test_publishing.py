"""`quorate publish`: what a body publishes, as pages that anybody can read, and nothing else."""

import asyncio
import hashlib
import io
import json
import os
import re
import zipfile
from contextlib import asynccontextmanager
from urllib.parse import urljoin
from uuid import uuid4

import pikepdf
import pytest

from bot.cli.command import main
from bot.cli.publish import SiteFolder
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.documents.letterheads import KeepLetterhead, keep_letterhead
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.copies import ReleaseMinutes, release_minutes
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.restore.acceptance import accept_loss
from bot.services.shared_writes.restored_bodies import AcceptLoss, Freeze, freeze
from tests.support.browsers import browser
from tests.support.databases import sqlite_url
from tests.support.services.meeting_world import LEAD, SEVEN, attended, close, gathered, matters, put
from tests.support.services.meetings.meeting_run import begun_again
from tests.support.services.world import MEETING, PEOPLE, SECRETARY, World, refused
from tests.support.writers.letterhead_content import count_pictures, picture, with_pictures

__all__ = ["browser"]
LONG_AGO = 1_000_000_000
SECRET = "The dismissal of a contractor"


@asynccontextmanager
async def _world(url):
    world = await World.start(url)
    try:
        await world.people()
        await world.adopt()
        yield world
    finally:
        await world.store.stop()


@pytest.fixture
async def decided(tmp_path, request):
    """A meeting that carried one thing openly and one in confidence, with approved minutes; nothing is public yet."""
    url = sqlite_url(tmp_path)
    async with _world(url) as world:
        meeting = await gathered(world)
        first, second = await matters(world, meeting)
        for item, title in ((first, "Flu clinics on Saturdays"), (second, SECRET)):
            if title == SECRET:
                await world.do(keep_confidential, KeepConfidential, LEAD, item=item.id, reason="It is about a person.")
            decision = (await put(world, meeting, item=item.id, title=title, text=f"{title}: that we agree.")).decision
            await world.votes(decision, dict.fromkeys(("lead", *SEVEN)))
            assert (await close(world, decision)).result == "carried"
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
        await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
        world.now = MEETING
        following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
        await begun_again(world, following)
        await attended(world, following)
        await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting)
        if getattr(request, "param", "released") == "released":
            await world.do(release_minutes, ReleaseMinutes, SECRETARY, meeting=meeting)
    return url


async def _says(url, *, public, by=SECRETARY):
    async with _world_again(url) as world:
        (body,) = await world.look(lambda tx: tx.bodies())
        return await world.do(set_public, SetPublic, by, f"says {uuid4()}", body=body.id, public=public)


@asynccontextmanager
async def _world_again(url):
    world = await World.start(url)
    try:
        yield world
    finally:
        await world.store.stop()


def _publish(url, folder, capsys, body="cluster"):
    status = main(["publish", "--body", body, "--out", str(folder), "--database", url])
    said = capsys.readouterr()
    return status, said.out + said.err


def _files(folder):
    return {str(one.relative_to(folder)): one.read_bytes() for one in folder.rglob("*") if one.is_file()}


async def test_nothing_is_published_before_the_body_says_so_and_nothing_after_it_says_no_more(
    decided, tmp_path, capsys
):
    folder = tmp_path / "site"
    status, said = await _in_thread(_publish, decided, folder, capsys)
    assert (status, folder.exists()) == (1, False)
    assert "/quorate publish" in said
    refused(await _says(decided, public=True, by=PEOPLE["gp"]), "not-in-charge")
    await _says(decided, public=True)
    assert (await _in_thread(_publish, decided, folder, capsys))[0] == 0
    await _says(decided, public=False)
    assert (await _in_thread(_publish, decided, folder, capsys))[0] == 1
    assert (await _in_thread(_publish, decided, folder, capsys, "choir"))[0] == 2


@pytest.fixture
async def site(decided, tmp_path, capsys):
    await _says(decided, public=True)
    folder = tmp_path / "site"
    assert (await _in_thread(_publish, decided, folder, capsys))[0] == 0
    return folder


def test_each_page_has_its_twin_and_every_link_leads_somewhere(site):
    files = _files(site)
    pages = {name: data.decode() for name, data in files.items() if name.endswith(".html")}
    assert "decisions/cluster-2026-1.html" in pages
    assert {"meetings/2026-12-03.html", "meetings/2026-12-03.pdf", "cy/meetings/2026-12-03.docx"} <= files.keys()
    for name, page in pages.items():
        assert (f"cy/{name}" if not name.startswith("cy/") else name.removeprefix("cy/")) in pages
        assert f'lang="{"cy" if name.startswith("cy/") else "en"}-GB"' in page[:80]
        for link in re.findall(r'href="([^"#]+)"', page):
            assert urljoin(f"/{name}", link).removeprefix("/") in files, f"{name} leads to {link}"
    assert 'href="decisions/cluster-2026-1.html"' in pages["index.html"]


def test_nothing_confidential_stands_in_any_file_and_nobody_reads_who_voted_how(site):
    for name, data in _files(site).items():
        text = _words(name, data)
        assert SECRET not in text, name
        assert "that we agree" not in text.replace("Flu clinics on Saturdays: that we agree", ""), name
        assert not re.search(r"U0[A-Z]{2,}", text), f"{name} has somebody's id in Slack"
    notice = (site / "decisions/cluster-2026-2.html").read_text(encoding="utf-8")
    assert "A confidential matter" in notice
    assert "It is about a person." in notice


def _words(name, data):
    if name.endswith(".docx"):
        with zipfile.ZipFile(io.BytesIO(data)) as packed:
            return "".join(packed.read(one).decode("utf-8", "replace") for one in packed.namelist())
    if name.endswith(".pdf"):
        with pikepdf.open(io.BytesIO(data)) as opened:
            return str(opened.docinfo) + str(opened.Root.get("/Metadata", ""))
    return data.decode()


async def test_what_did_not_change_keeps_its_bytes_and_its_time_and_the_list_names_every_file(site, decided, capsys):
    before, notice = _files(site), site / "decisions/cluster-2026-1.html"
    os.utime(notice, (LONG_AGO, LONG_AGO))
    assert (await _in_thread(_publish, decided, site, capsys))[0] == 0
    assert _files(site) == before
    assert notice.stat().st_mtime == LONG_AGO
    listed = dict(reversed(line.split("  ")) for line in (site / "files.txt").read_text().splitlines())
    assert listed == {name: hashlib.sha256(data).hexdigest() for name, data in before.items() if name != "files.txt"}


@pytest.mark.parametrize("decided", ["approved"], indirect=True)
def test_approved_minutes_stay_off_the_site_until_they_are_released(site):
    assert [name for name in _files(site) if "meetings/" in name] == []
    assert "No minutes have been approved and released" in (site / "meetings.html").read_text(encoding="utf-8")


async def test_every_published_file_is_logged_once_and_passes_the_auditors_check(site, decided, tmp_path, capsys):
    async def list_logged():
        async with _world_again(decided) as world:
            events = await world.look(lambda tx: list(tx.written(tx.bodies()[0].id)))
        return sorted(json.loads(entry)["data"]["sha256"] for kind, _, entry in events if kind == "site:paper:issued")

    hashes = sorted(hashlib.sha256(data).hexdigest() for name, data in _files(site).items() if name != "files.txt")
    assert await list_logged() == hashes
    await _in_thread(_publish, decided, site, capsys)
    assert await list_logged() == hashes
    assert await _in_thread(main, ["export", "--body", "cluster", "--out", str(tmp_path), "--database", decided]) == 0
    (bundle,) = tmp_path.glob("*-evidence.zip")
    assert await _in_thread(main, ["verify", str(bundle), "--file", str(site / "meetings/2026-12-03.pdf")]) == 0


async def test_pages_that_were_published_before_are_not_written_again_during_a_hold(site, decided, tmp_path, capsys):
    folder = tmp_path / "again"
    async with _world_again(decided) as world:
        (body,) = await world.look(lambda tx: tx.bodies())
        await world.do(freeze, Freeze, "", "", body=body.id, missing=None)
    status, output = await _in_thread(_publish, decided, folder, capsys)
    assert (status, folder.exists()) == (1, False)
    assert "restored from a backup" in output
    async with _world_again(decided) as world:
        await world.do(accept_loss, AcceptLoss, SECRETARY, "accept", body=body.id)
    assert (await _in_thread(_publish, decided, folder, capsys))[0] == 0


async def test_a_folder_with_other_files_is_left_alone(decided, tmp_path, capsys):
    await _says(decided, public=True)
    other = _documents(tmp_path / "documents")
    status, said = await _in_thread(_publish, decided, other, capsys)
    assert (status, _files(other)) == (2, {"thesis.txt": b"mine"})
    assert "other files" in said


def _documents(folder):
    folder.mkdir()
    (folder / "thesis.txt").write_text("mine")
    return folder


def test_after_a_failure_the_old_pages_stay(tmp_path):
    old = tmp_path / "old"
    with SiteFolder(old) as folder:
        folder.put("index.html", b"old")
    with pytest.raises(TypeError), SiteFolder(old) as folder:
        folder.put("index.html", "half a page, and no bytes")
    assert (old / "index.html").read_bytes() == b"old"
    assert [one.name for one in tmp_path.iterdir() if one.name.startswith(".")] == []


@pytest.mark.skipif(not os.environ.get("QUORATE_AXE"), reason="QUORATE_AXE names no axe.min.js")
@pytest.mark.parametrize("width", [1000, 390])
async def test_axe_finds_nothing_on_any_kind_of_page(site, browser, width):
    kinds = ("index", "meetings", "interests", "money", "about", "decisions/cluster-2026-1", "meetings/2026-12-03")
    page = await browser.new_page(viewport={"width": width, "height": 900}, bypass_csp=True)
    for name in (f"{folder}{kind}.html" for folder in ("", "cy/") for kind in kinds):
        await page.goto((site / name).as_uri())
        await page.add_script_tag(path=os.environ["QUORATE_AXE"])
        found = await page.evaluate("axe.run(document, {runOnly: ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa']})")
        assert [one["id"] for one in found["violations"]] == [], name
    await page.close()


async def test_no_column_is_out_of_sight_on_a_phone(site, browser):
    page = await browser.new_page(viewport={"width": 390, "height": 844})
    for name in ("interests", "money", "cy/index", "meetings/2026-12-03", "index"):
        await page.goto((site / f"{name}.html").as_uri())
        assert await page.evaluate("[...document.querySelectorAll('.wide')].every(e => e.scrollWidth <= e.clientWidth)")
    result = page.locator("td:last-child").first
    assert "Result" in await result.evaluate("cell => getComputedStyle(cell, '::before').content")
    await page.close()


async def _in_thread(work, *given):
    """The command has a loop of its own."""
    return await asyncio.to_thread(work, *given)


async def test_the_letterheads_logo_is_on_every_page_and_pdf(site, decided, capsys):
    async with _world_again(decided) as world:
        (body,) = await world.look(lambda tx: tx.bodies())
        own = with_pictures(header=picture())
        await world.do(keep_letterhead, KeepLetterhead, SECRETARY, "letterhead", body=body.id, name="a.docx", data=own)
    await _in_thread(_publish, decided, site, capsys)
    files = _files(site)
    assert files["logo.png"] == picture()
    assert count_pictures(files["meetings/2026-12-03.pdf"]) == 1
    for name in (name for name in files if name.endswith(".html")):
        (address,) = re.findall(r'<img src="([^"]+)"', files[name].decode())
        assert urljoin(f"/{name}", address) == "/logo.png"


def test_publishing_again_removes_only_the_files_that_it_listed(tmp_path):
    site = tmp_path / "site"
    with SiteFolder(site) as folder:
        for name in ("index.html", "decisions/now-confidential.html", "meetings/gone.html"):
            folder.put(name, b"old")
    added = {".htaccess": b"Options -Indexes", "decisions/report.pdf": b"%PDF", "reports/2026/annual.txt": b"Ours"}
    for name, data in added.items():
        (site / name).parent.mkdir(parents=True, exist_ok=True)
        (site / name).write_bytes(data)
    (site / ".well-known").mkdir()
    (site / "latest").symlink_to("reports")
    for _ in range(2):
        with SiteFolder(site) as folder:
            folder.put("index.html", b"new")
    assert {name: (site / name).read_bytes() for name in added} == added
    names = {"index.html", "files.txt", ".htaccess", ".well-known", "decisions", "reports", "latest"}
    assert {path.name for path in site.iterdir()} == names
    assert [path.name for path in (site / "decisions").iterdir()] == ["report.pdf"]
    assert (site / "latest").is_symlink()


def test_an_added_file_with_the_name_of_a_new_page_is_kept_under_another(tmp_path):
    site = tmp_path / "site"
    with SiteFolder(site) as folder:
        folder.put("secret.html", b"old")
    (site / "logo.png").write_bytes(b"ours")
    with SiteFolder(site) as folder:
        folder.put("logo.png", b"new")
    assert folder.renamed == {site / "logo.png": site / "logo.png.kept"}
    assert ((site / "logo.png").read_bytes(), (site / "logo.png.kept").read_bytes()) == (b"new", b"ours")
    assert not (site / "secret.html").exists()
