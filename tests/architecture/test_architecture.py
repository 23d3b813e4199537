"""Architecture rules that import-linter cannot check."""

import ast
import re
import subprocess
import sys
import zoneinfo
from pathlib import Path

import yaml
from slack_sdk.web.async_client import AsyncWebClient

from bot import handlers
from bot.evidence.one_file import verifier
from tests.support.architecture_helpers import CALLED
from tests.support.syntax import parse, walk

ROOT = Path(__file__).parents[2]
SOURCES = sorted([*ROOT.glob("bot/**/*.py"), *ROOT.glob("storage/**/*.py")])
RULES_OUTSIDE = {"os", "random", "time", "uuid", "asyncio", "logging"}


def _name(path: Path) -> str:
    return str(path.relative_to(ROOT))


def test_every_package_has_a_docstring():
    inits = sorted({path.with_name("__init__.py") for path in SOURCES})
    assert inits
    missing = [_name(path) for path in inits if not (path.exists() and ast.get_docstring(parse(path)))]
    assert not missing, "Add a docstring that says what belongs in each of these packages."


def test_importing_the_rules_loads_neither_slack_nor_sql():
    code = "import sys, bot.rules.engine.decide; print([m for m in ('slack_sdk', 'slack_bolt', 'sqlalchemy', 'aiohttp', 'yaml') if m in sys.modules])"
    done = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "[]"


def test_the_rules_import_no_clock_no_chance_and_no_log():
    for path in ROOT.glob("bot/rules/**/*.py"):
        for node in walk(parse(path)):
            names = (
                [a.name for a in node.names]
                if isinstance(node, ast.Import)
                else [node.module or ""]
                if isinstance(node, ast.ImportFrom)
                else []
            )
            assert not {name.split(".")[0] for name in names} & RULES_OUTSIDE, f"{_name(path)} imports {names}"


def test_time_zones_are_those_of_the_package_that_is_pinned():
    """A system has its own, of whatever year."""
    assert zoneinfo.TZPATH == ()


def test_the_rules_use_no_float():
    for path in ROOT.glob("bot/rules/**/*.py"):
        for node in walk(parse(path)):
            assert not (isinstance(node, ast.Constant) and isinstance(node.value, float)), (
                f"{_name(path)}:{node.lineno}"
            )
            assert not (isinstance(node, ast.Name) and node.id == "float"), f"{_name(path)}:{node.lineno}"


def test_only_the_clock_asks_what_time_it_is():
    asking = {"now", "utcnow", "today"}
    allowed = {"bot/runtime/clock.py", "bot/jobs/scheduler.py"}
    for path in SOURCES:
        if _name(path) in allowed or _name(path).startswith(("bot/demo/simulator/", "storage/")):
            continue
        for node in walk(parse(path)):
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in asking:
                owner = node.func.value
                assert not (isinstance(owner, ast.Name) and owner.id in {"datetime", "date", "time"}), (
                    f"{_name(path)}:{node.lineno}"
                )


def _manifest() -> dict:
    return yaml.safe_load((ROOT / "manifest.yml").read_text(encoding="utf-8"))


def test_the_manifest_subscribes_to_exactly_the_events_that_are_handled():
    asked = {name.partition(".")[0] for name in _manifest()["settings"]["event_subscriptions"]["bot_events"]}
    assert asked == set(handlers.EVENTS)


def test_the_manifest_declares_the_one_command():
    assert [c["command"] for c in _manifest()["features"]["slash_commands"]] == [handlers.COMMAND]


def test_the_manifest_asks_for_exactly_the_scopes_of_the_methods_in_use():
    called = set()
    for path in SOURCES:
        if _name(path).startswith("bot/demo/simulator/"):
            continue
        for node in walk(parse(path)):
            if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name | ast.Attribute):
                owner = node.value.id if isinstance(node.value, ast.Name) else node.value.attr
                if owner == "client":
                    called.add(node.attr)
    known = {name for name in called if "_" in name and hasattr(AsyncWebClient, name)}
    assert known <= CALLED.keys(), f"which scope does it need? {known - CALLED.keys()}"
    needed = {"commands", "files:read"}  # the second for the file field of a form
    for name in known:
        scope = CALLED[name]
        needed |= {scope} if isinstance(scope, str) else scope
    scopes = _manifest()["oauth_config"]["scopes"]
    assert set(scopes["bot"]) == needed
    assert set(scopes["bot_optional"]) == {"channels:manage", "groups:write", "files:read", "files:write"}, (
        "each is in `bot` as well"
    )


def _first_call(function, name: str) -> int:
    """The line on which a function first calls something of that name; 0: nowhere."""
    calls = (node for node in walk(function) if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute))
    return min((node.lineno for node in calls if node.func.attr == name), default=0)


def test_whoever_locks_a_decision_asks_only_then_what_time_it_is():
    """Asked before, the time is from before the wait: what came after the deadline would count."""
    seen = 0
    for path in (ROOT / "bot/services").rglob("*.py"):
        for function in walk(parse(path)):
            if isinstance(function, ast.FunctionDef) and (locked := _first_call(function, "lock_decision")):
                seen += 1
                asked = _first_call(function, "now")
                assert not asked or asked > locked, f"{path.name}: {function.name}"
    assert seen > 20


def test_only_the_attendance_modules_and_the_accounts_of_its_history_read_the_raw_list():
    reads = re.compile(r"tx\.(presences|comings|attendance|attendance_history)\(")
    assert {_name(path) for path in SOURCES if reads.search(path.read_text(encoding="utf-8"))} == {
        "bot/services/participants/attendance.py",
        "bot/services/participants/attendance_history.py",
        "bot/services/meetings/write_up_attendance.py",
        "bot/services/participants/decision_roles.py",
        "bot/services/participants/seats.py",
        "bot/services/participants/meeting_roles.py",
        "bot/services/corrections/meeting_record.py",
        "bot/services/duties/snapshot.py",
        "bot/services/alternates/at_meetings.py",
        "bot/services/briefs/meeting.py",
        "bot/services/briefs/meeting_details.py",
    }, "Ask participants/attendance.py, because the list also holds slips and former members' replies."


def test_only_the_cover_module_and_the_commands_that_change_cover_read_it_unfiltered():
    readers = {_name(path) for path in SOURCES if "tx.mandates(" in path.read_text(encoding="utf-8")}
    assert readers == {
        "bot/services/participants/cover.py",
        "bot/services/alternates/applied_mandates.py",
        "bot/services/alternates/mandate_answers.py",
        "bot/services/alternates/mandates.py",
        "bot/services/bodies/terms.py",
    }, "Ask bot/services/participants/cover.py, because storage also returns cover that is over."


def test_only_a_few_files_name_a_message_to_redraw():
    names = re.compile(r"\b(tx|outbox)\.redraw\w*\(")
    assert {_name(path) for path in SOURCES if names.search(path.read_text(encoding="utf-8"))} == {
        # Their messages have no decision or meeting, or must change even if they are history.
        "bot/services/agenda/later_business.py",
        "bot/services/bodies/channels.py",
        "bot/services/reminders/digests.py",
        "bot/services/restore/sent_messages.py",
        "storage/proof/erasing.py",
        # A sender that lost its lease may have overwritten newer words.
        "storage/store.py",
        # A ballot redraws only the messages of the people who are named.
        "bot/services/decisions/reminders.py",
        "bot/services/shared_writes/set_aside_votes.py",
    }, "Messages follow their subject. If nothing is stored or logged about it, call tx.changed."


def test_services_make_few_calls_that_choose_a_message_to_update():
    calls = [
        node
        for path in (ROOT / "bot/services").rglob("*.py")
        for node in walk(parse(path))
        if isinstance(node, ast.Call) and re.search("redraw|refresh|retell", ast.unparse(node.func))
    ]
    assert 0 < len(calls) < 150


INTEREST_READERS = {
    # The answers: a matter's interests, who is ruled out, what awaits a ruling, and the engine's input.
    *("matters/interests", "participants/recusals", "results/rules_input", "participants/confidentiality"),
    # They store entries and rulings, or keep the requests up to date.
    *("conflicts/subjects", "agenda/items", "shared_writes/ruling_requests"),
    *("decisions/interests", "decisions/chairs_action"),
    *("corrections/interests", "participants/presiding", "agenda/sub_items"),
    *("corrections/drafts", "corrections/slips", "meetings/same_matter"),
    # They show or prefetch the record.
    *("interests/register", "interests/publication", "duties/snapshot", "participants/attendance_history"),
    *("briefs/items", "briefs/editions", "briefs/meeting_details"),
    *("participants/batch_reads", "registers/release_checks"),
    *("results/status", "registers/registers"),
}


def test_only_the_listed_modules_read_interests_and_rulings_directly():
    reads = re.compile(r"\btx\.((item_|matter_)?conflict(s|s_of)?|matter_rulings|(get|all)\((Item)?Conflict)\b")
    readers = {_name(path) for path in SOURCES if reads.search(path.read_text(encoding="utf-8"))}
    assert readers == {f"bot/services/{name}.py" for name in INTEREST_READERS}, (
        "Ask bot/services/participants/recusals.py, because storage also returns interests that were withdrawn."
    )


def test_the_auditors_verifier_has_no_syntax_that_is_newer_than_python_3_9():
    ast.parse(verifier(), feature_version=(3, 9))


def test_the_command_line_starts_without_the_text_the_database_or_slack():
    code = (
        "import sys, bot.cli.command; print([m for m in ('bot.text', 'sqlalchemy', 'slack_bolt') if m in sys.modules])"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout == "[]\n"
