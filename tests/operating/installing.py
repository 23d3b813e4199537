"""Helpers for tests that build and install the package."""

import hashlib
import shutil
import sysconfig
from pathlib import Path

from tests.support.commands import ROOT

PACKAGES = ("bot", "storage")


def copy_source(target):
    for name in (*PACKAGES, "deploy"):
        shutil.copytree(ROOT / name, target / name, ignore=shutil.ignore_patterns("__pycache__"), dirs_exist_ok=True)
    for name in ("pyproject.toml", "setup.py", "README.md", "requirements.lock"):
        shutil.copy(ROOT / name, target)
    return target


def write_files(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, "utf-8")


def add_leftovers(source):
    """Add what finished and interrupted builds leave, including a file that looks newer than its source."""
    leftovers = {
        "build/lib/bot/text/en/removed.ftl": "removed = Removed\n",
        "build/lib/bot/runtime/clock.py": "raise SystemExit\n",
        f"build/bdist.{sysconfig.get_platform()}/wheel/storage/removed.py": "",
        "quorate.egg-info/SOURCES.txt": "bot/notes.private\n",
        "bot/notes.private": "",
    }
    write_files(source, leftovers)


def find_packages(environment):
    (packages,) = environment.glob("lib/python*/site-packages")
    return packages


def share_dependencies(environment):
    """Let a new virtual environment use the packages that the tests have, so that it need not download them."""
    packages, ours = find_packages(environment), Path(sysconfig.get_path("purelib"))
    if packages.parent.name == ours.parent.name:  # Another version of Python can't load them.
        (packages / "here.pth").write_text(str(ours), "utf-8")


def hash_files(root):
    paths = (path for package in PACKAGES for path in (root / package).rglob("*.*"))
    return {
        path.relative_to(root).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest()
        for path in paths
        if "__pycache__" not in path.parts and not path.name.startswith(".")
    }
