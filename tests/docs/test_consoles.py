"""Each command in a console block is run, and prints what the page shows; a line of “...” stands for any lines."""

import re
import shlex
import shutil
from concurrent.futures import ThreadPoolExecutor

import pytest

from bot.cli.command import main
from tests.docs.example import decided
from tests.support.docs.pages import PAGES, ROOT, blocks, lines_of, no

__all__ = ["decided"]
WITH = [page for page in PAGES if blocks(page, "console")]
WANTING = {
    "lint tests/rules/example/allotments-draft.yaml",
    "replay --terms tests/rules/example/allotments-draft.yaml --body allotments",
}
"""Commands that find something wanting, and say so by their status."""


@pytest.mark.parametrize("page", WITH, ids=[page.name for page in WITH])
def test_every_command_prints_what_its_page_shows(page, decided, tmp_path, capsys, monkeypatch):
    """In the order of the page, on a database in which the committee of the example has decided three matters."""
    monkeypatch.chdir(ROOT)
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{shutil.copy(decided, tmp_path / 'copy.db')}")
    for block in blocks(page, "console"):
        for command, shown in re.findall(r"^\$ quorate (.*?)\n(.*?)(?=^\$ |\Z)", block.said, re.DOTALL | re.MULTILINE):
            with ThreadPoolExecutor(1) as aside:
                status = aside.submit(main, shlex.split(command)).result()
            out, err = capsys.readouterr()
            pattern = "".join(".*" if line == "...\n" else re.escape(line) for line in shown.splitlines(keepends=True))
            where = f"{page.relative_to(ROOT)}:{block.line}: `quorate {command}`"
            assert re.fullmatch(pattern, out, re.DOTALL), f"{where} prints:\n{out}{err}"
            assert status == (command in WANTING), f"{where} ends with status {status}: {err}"


def test_a_console_shows_commands_of_ours_alone():
    typed = [one for one in lines_of("console") if one.said.startswith("$ ")]
    no([one for one in typed if not one.said.startswith("$ quorate ")], "Put what is not run here into a block of sh:")
