"""What the pages name is there, and what people use is named: paths, commands, flags, settings, addresses, links."""

import argparse
import re
import shlex

from bot.cli.command import _build_parser
from bot.delivery import uploading
from bot.runtime.settings import Settings
from tests.bench.__main__ import SECTIONS
from tests.support.docs.pages import PAGES, ROOT, Place, cells, found, lines_of, no, prose, quoted, text_of

DOCS = ROOT / "docs"
COMMANDS = next(one for one in _build_parser()._actions if isinstance(one, argparse._SubParsersAction)).choices
TARGETS = set(re.findall(r"^([a-z0-9-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))
SETTINGS = {name.upper(): field.default for name, field in Settings.model_fields.items()}
FILES = (".py", ".yaml", ".yml", ".toml", ".md", ".ftl", ".json", ".lock")
ELSEWHERE = {
    *(
        "git",
        "cd",
        "export",
        "sqlite3",
        "python3",
        "apt-get",
    ),
    *("pipx", "sh", "echo", "install", "editor", "systemctl", "docker", "certbot", "nginx", "runuser"),
}
"""Programs that a page may name and that are not ours: what they do here, nobody tries."""


def _is_path(code: str) -> bool:
    first, slash, _ = code.partition("/")
    return not re.search(r"[\s{$]", code) and ((slash and (ROOT / first).is_dir() and first) or code.endswith(FILES))


def test_every_path_is_there():
    paths = [one for one in quoted() if _is_path(one.said)]
    assert paths
    no([one for one in paths if not any(ROOT.glob(one.said.rstrip("/")))], "Name where it is now, from the root:")


def test_every_link_leads_to_a_page_and_a_heading():
    links = [link for page in PAGES for link in found(r"\]\(([^)\s]+)\)", page) if "://" not in link.said]
    assert links
    no([link for link in links if not _leads_somewhere(link)], "Link to a page that is there, and to its heading:")


def _leads_somewhere(link: Place) -> bool:
    name, _, anchor = link.said.partition("#")
    page = (link.page.parent / name) if name else link.page
    return page.exists() and (not anchor or anchor in _anchors(text_of(page)))


def _anchors(text: str) -> set[str]:
    """Headings as GitHub makes anchors of them."""
    headings = re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def test_the_contents_page_leads_to_every_page():
    contents = DOCS / "README.md"
    linked = {(DOCS / link.said.partition("#")[0]).resolve() for link in found(r"\]\(([^)\s]+)\)", contents)}
    unlisted = set(DOCS.rglob("*.md")) - linked - {contents}
    no([Place(page, 1, "") for page in sorted(unlisted)], "List it in docs/README.md:")


def test_the_map_of_the_tests_has_every_folder():
    folders = {f"tests/{package.parent.name}/" for package in ROOT.glob("tests/*/__init__.py")}
    assert cells(ROOT / "CONTRIBUTING.md", 0) == folders


def test_every_command_in_a_block_is_one_that_there_is():
    lines = [one for one in lines_of("sh") if one.said and not one.said.startswith("#")]
    assert lines
    no([one for one in lines if not _runs(shlex.split(one.said, comments=True))], "No such command, target or flag:")


def _runs(words: list[str]) -> bool:
    program, *rest = words
    if program == "make":
        demo = next((one.removeprefix("DEMO=") for one in rest if one.startswith("DEMO=")), "")
        return _makes(rest) and _runs(["quorate", "demo", *shlex.split(demo)])
    if (
        program.removeprefix(".venv/bin/").removeprefix("/opt/quorate/bin/").removeprefix("/usr/local/bin/")
        != "quorate"
    ):
        return program in ELSEWHERE
    try:
        _build_parser().parse_args(rest)
    except SystemExit:
        return False
    return True


def _makes(words: list[str]) -> bool:
    benches = [section for word in words if word.startswith("BENCH=") for section in word[6:].strip('"').split()]
    return {word for word in words if "=" not in word} <= TARGETS and {*benches} <= SECTIONS.keys()


def test_every_target_of_make_is_one_that_there_is():
    made = [one for one in quoted() if one.said.startswith("make ")]
    no([one for one in made if not _makes(shlex.split(one.said)[1:])], "The Makefile, or the bench, has none:")


def test_every_sub_command_and_flag_in_the_text_is_one_that_there_is():
    typed = [one for one in quoted() if one.said.startswith("quorate ")]
    assert typed
    no([one for one in typed if not _known(one.said.split()[1:])], "`quorate --help` knows none:")
    flags = {flag for command in (_build_parser(), *COMMANDS.values()) for flag in command._option_string_actions}
    named = [flag for page in PAGES for flag in found(r"`(--[a-z-]+)`", page)]
    no([one for one in named if one.said not in flags], "No sub-command has it:")


def _known(words: list[str]) -> bool:
    if words[0] not in COMMANDS:
        return words[0] in _build_parser()._option_string_actions
    return {word for word in words if word.startswith("--")} <= COMMANDS[words[0]]._option_string_actions.keys()


def test_every_sub_command_and_flag_is_documented():
    page = DOCS / "administration/running.md"
    told = {one.said.split()[1] for one in quoted(page) if one.said.startswith("quorate ")}
    assert COMMANDS.keys() - told == set(), (
        "enter it under “Commands and their status” in docs/administration/running.md"
    )
    flags = {flag for command in COMMANDS.values() for flag in command._option_string_actions if flag[:2] == "--"}
    assert flags - {"--help"} - {one.said for one in quoted(page)} == set(), "enter it among the flags there"


def test_every_setting_that_is_named_is_one_that_is_read():
    named = [one for page in PAGES for one in found(r"\b((?:SLACK|QUORATE|DATABASE)_[A-Z_]+)\b", page, text_of(page))]
    assert named
    known = {*SETTINGS, "QUORATE_PROOFS", "QUORATE_LIVES", "QUORATE_BENCH_AGAINST"}  # the last three are for tests
    named = [one for one in named if (one.page.name, one.said) != ("CHANGELOG.md", "QUORATE_COMPAT")]  # its removal
    no(
        [one for one in named if one.said.removesuffix("_FILE") not in known],
        "bot/runtime/settings.py reads no such setting:",
    )


def test_every_setting_is_documented_with_what_it_is_unless_set():
    page = prose(DOCS / "administration/slack.md")
    rows = {row[1]: row[2] for row in re.finditer(r"^\| `([A-Z_]+)` \|.*\| ([^|]*) \|$", page, re.MULTILINE)}
    assert rows.keys() == SETTINGS.keys(), "docs/administration/slack.md has a row for each setting, and for no other"
    plain = {name: str(value).lower() if isinstance(value, bool) else str(value) for name, value in SETTINGS.items()}
    wrong = {
        name: value for name, value in plain.items() if value not in ("None", "") and f"`{value}`" not in rows[name]
    }
    assert wrong == {}, "the last column of docs/administration/slack.md says what holds unless it is set"


def test_every_web_address_is_served_and_every_one_that_is_served_is_promised():
    files = (ROOT / "bot/app.py", ROOT / "bot/handlers/personal/calendars.py", *(ROOT / "bot/web").glob("*.py"))
    files += (ROOT / "bot/oauth/routes.py", ROOT / "bot/views/components/page_links.py")
    sources = "".join(path.read_text("utf-8") for path in files)
    served = {
        path for path in re.findall(r'"(/[a-z][\w/.{}]*)"', sources) if not path.startswith(("/rehearsal", "/oauth"))
    }
    named = [one for one in quoted() if re.match(r"/(?!quorate\b|invite\b|etc/|var/|usr/|opt/)", one.said)]
    prefixes = {path[: path.find("/", 1) + 1] for path in (*served, uploading.FILE_PATH)}
    no([one for one in named if one.said not in served | prefixes], "bot/web serves no such address:")
    assert served <= cells(DOCS / "administration/compatibility.md", 1), (
        "docs/administration/compatibility.md lists each address"
    )
