"""The log guard fails exactly those tests in which the product logs a fault that they did not declare."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
SUITE = """
import logging, multiprocessing, subprocess, sys
import pytest, structlog
from structlog.testing import capture_logs
from bot.runtime.logs import set_up_logs
from tests.support.log_guard import check_output, watch_logs

log = structlog.get_logger()

def log_in_child():
    watch_logs()
    set_up_logs()
    log.error("incident")

@pytest.fixture
def faulty_teardown():
    yield
    log.error("incident")

def test_fails_incident():
    try:
        raise KeyError("the cause")
    except KeyError:
        log.exception("incident", incident="1234")

def test_passes_after_a_failure():
    log.info("ready")
    log.warning("no line to Slack")
    logging.getLogger("bot.text.words").warning("only a warning")
    logging.getLogger("another.library").error("not ours")

def test_fails_unrendered_message():
    log.warning("parcel not drawn")

def test_fails_missing_sentence():
    from bot.rules.facts.findings import Finding
    from bot.text.words import words
    words().finding(Finding(code="vacancies", clause="5.2"), None)

def test_fails_escaped_from_a_job():
    logging.getLogger("apscheduler.executors.default").error("Job raised an exception")

def test_fails_while_captured():
    with capture_logs() as lines:
        log.error("incident")
    assert len(lines) == 1

def test_fails_after_set_up():
    set_up_logs("json")
    log.error("incident")

def test_fails_in_teardown(faulty_teardown):
    pass

def test_fails_in_a_child_process():
    child = multiprocessing.get_context("spawn").Process(target=log_in_child)
    child.start()
    child.join()

@pytest.mark.parametrize("kind", ["text", "json"])
@pytest.mark.parametrize("outcome", ["fails_structlog", "fails_logging", "passes"])
def test_output(kind, outcome):
    call = {
        "fails_structlog": "structlog.get_logger().warning('parcel not drawn', kind='card')",
        "fails_logging": "logging.getLogger('bot.text.words').error('a finding lacks a fact')",
        "passes": "structlog.get_logger().warning('no line to Slack', error='incident')",
    }[outcome]
    code = f"import logging, structlog; from bot.runtime.logs import set_up_logs; set_up_logs({kind!r}); {call}"
    check_output(subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stderr)

@pytest.mark.provokes("incident")
def test_passes_declared():
    log.error("incident")

@pytest.mark.provokes("sweep")
def test_fails_declared_another():
    log.error("incident")

@pytest.mark.provokes("sweep", only="lock timeout")
def test_passes_declared_cause():
    log.error("sweep", exc_info=OSError("lock timeout"))

@pytest.mark.provokes("sweep", only="lock timeout")
def test_fails_declared_another_cause():
    log.error("sweep", exc_info=KeyError("seat"))
"""


@pytest.mark.e2e
def test_the_guard_fails_the_tests_that_log_an_undeclared_fault(tmp_path):
    (tmp_path / "test_suite.py").write_text(SUITE)
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-m", "pytest", "-p", "tests.support.log_guard", "-rA"]
    output = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False).stdout
    passed, errors = (set(re.findall(rf"^{word} \S+::(\S+)", output, re.MULTILINE)) for word in ("PASSED", "ERROR"))
    assert len(passed) == 19, output
    assert errors == {name for name in passed if "fails" in name}, output
    assert "KeyError: 'the cause'" in output.partition("Captured")[0], "the report shows the traceback"


def test_the_guard_applies_to_this_suite(request):
    assert "fail_on_logged_faults" in request.fixturenames
