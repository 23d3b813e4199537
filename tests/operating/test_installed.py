"""Installed like any other package, and far from its checkout, the command does what it does here."""

import os
import shutil
import signal
import subprocess
import sys
import venv
from urllib.request import urlopen

import pytest

from tests.operating.installing import add_leftovers, copy_source, find_packages, hash_files, share_dependencies
from tests.support.commands import ROOT, WatchedProcess
from tests.support.guided_vote import follow_guide
from tests.support.waiting import TIMEOUT_SECONDS

pytestmark = pytest.mark.e2e


@pytest.fixture
def environment(tmp_path):
    """An empty one that can use what is installed here, but for this checkout: Python reads no `.pth` of a `.pth`."""
    made = tmp_path / "environment"
    venv.create(made, symlinks=True)
    share_dependencies(made)
    return made / "bin"


def installed(environment, source):
    """The command `quorate` once pip has made a wheel of `source` and installed it."""
    pip = [sys.executable, "-m", "pip", "--python", str(environment / "python"), "--disable-pip-version-check"]
    options = ["--quiet", "--no-deps", "--no-build-isolation", "--no-compile"]
    done = subprocess.run([*pip, "install", *options, source], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return environment / "quorate"


FILES = """
from datetime import UTC, datetime
from bot.documents.model.paper import Paper
from bot.documents.writers import OF_PAPER, written
facts = dict.fromkeys(("title", "subtitle", "body", "status", "foot", "page_of"), "x")
paper = Paper(**facts, lang="en-GB", at=datetime(2027, 1, 18, tzinfo=UTC), parts=())
print([form for form in OF_PAPER if written(paper, form)])
"""


def works(quorate, folder):
    """Check that the package has its terms, migrations, manifest and fonts, and that its demo reaches ratification."""
    folder.mkdir()
    ours = ("PYTHON", "SLACK_", "QUORATE_", "DATABASE_")
    clean = {name: value for name, value in os.environ.items() if not name.startswith(ours)}
    for words in (["--version"], ["manifest"], ["lint", "cluster"], ["migrate"]):
        done = subprocess.run([quorate, *words], cwd=folder, env=clean, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
    assert (folder / "quorate.db").exists()
    python = [quorate.with_name("python"), "-c", FILES]
    done = subprocess.run(python, cwd=folder, env=clean, capture_output=True, text=True, check=False)
    assert done.stdout == "['word', 'pdf', 'page']\n", done.stderr
    demo = WatchedProcess(
        [quorate, "demo", "--port", "0", "--bot-port", "0"], cwd=folder, env=clean | {"PYTHONUNBUFFERED": "1"},
        stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
    )  # fmt: skip
    try:
        line = next((line for line in demo.stdout if "http://" in line), "")
        assert line, demo.stderr.read()
        url = f"http://{line.partition('http://')[2].split()[0]}"
        with urlopen(url, timeout=TIMEOUT_SECONDS) as page:
            assert b"<title>Quorate demo</title>" in page.read()
        follow_guide(url)
        demo.send_signal(signal.SIGINT)
        _, err = demo.communicate(timeout=TIMEOUT_SECONDS)
    finally:
        demo.kill()
    assert (demo.returncode, "Traceback" in err) == (0, False), err


@pytest.mark.e2e
def test_installed_from_a_wheel_it_works_away_from_its_checkout(tmp_path, environment):
    source = copy_source(tmp_path / "source")
    works(installed(environment, str(source)), tmp_path / "elsewhere")


def test_leftovers_of_an_earlier_build_do_not_change_the_package(tmp_path, environment):
    source = copy_source(tmp_path / "source")
    expected = hash_files(source)
    add_leftovers(source)
    installed(environment, str(source))
    assert hash_files(find_packages(environment.parent)) == expected


@pytest.mark.long(of="test_installed_from_a_wheel_it_works_away_from_its_checkout")
@pytest.mark.skipif(not shutil.which("git") or not (ROOT / ".git").exists(), reason="this is no checkout of git's")
def test_installed_from_its_repository_it_works_away_from_its_checkout(tmp_path, environment):
    works(installed(environment, f"git+{ROOT.as_uri()}"), tmp_path / "elsewhere")
