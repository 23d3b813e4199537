"""Settings mean the same however their file was saved, and whoever hands them over."""

import pytest

from bot.runtime.settings import SettingsError, read_database_url, read_settings

SECRET = "0" * 32
GIVEN = {"SLACK_BOT_TOKEN": "xoxb-1234", "SLACK_SIGNING_SECRET": SECRET, "QUORATE_SWEEP_SECONDS": "7"}


@pytest.mark.parametrize("saved", ["{}\r", '"{}"', "'{}'", '"{}"\r', " {} "])
def test_line_ends_and_quotes_are_no_part_of_a_setting(monkeypatch, tmp_path, saved):
    monkeypatch.delenv("SLACK_APP_TOKEN", raising=False)
    url = f"sqlite:///{tmp_path}/quorate.db"
    for name, value in {**GIVEN, "DATABASE_URL": url}.items():
        monkeypatch.setenv(name, saved.format(value))
    read = read_settings()
    assert read.slack_signing_secret.get_secret_value() == SECRET
    assert (read.database_url, read.quorate_sweep_seconds, read_database_url()) == (url, 7, url)


def test_quotes_around_nothing_are_no_setting(monkeypatch):
    monkeypatch.delenv("SLACK_APP_TOKEN", raising=False)
    for name in GIVEN:
        monkeypatch.setenv(name, '""')
    with pytest.raises(SettingsError, match="SLACK_BOT_TOKEN is missing"):
        read_settings()


@pytest.mark.parametrize("ends", ["\r", "\n"])
def test_a_file_that_was_read_as_one_line_is_named_with_how_to_save_it(monkeypatch, tmp_path, ends):
    """A shell reads `A=1\\rB=2` as one setting, and the database would be another file."""
    monkeypatch.delenv("SLACK_APP_TOKEN", raising=False)
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{tmp_path}/quorate.db{ends}SLACK_BOT_TOKEN=xoxb-1234{ends}")
    for read in (read_settings, read_database_url):
        with pytest.raises(
            SettingsError, match=r"^DATABASE_URL: contains a line break: save the settings file"
        ) as error:
            read()
        assert "xoxb" not in str(error.value)
    assert not list(tmp_path.iterdir())


def test_a_comment_after_a_value_is_refused_as_one(monkeypatch, tmp_path):
    for name, value in {**GIVEN, "DATABASE_URL": f"sqlite:///{tmp_path}/a#1.db"}.items():
        monkeypatch.setenv(name, value)
    assert read_settings().database_url.endswith("/a#1.db")
    monkeypatch.setenv("SLACK_BOT_TOKEN", "xoxb-1234 # from the app's page")
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{tmp_path}/quorate.db\t# the record")
    with pytest.raises(SettingsError) as error:
        read_settings()
    assert [problem.partition(": has a comment after")[0] for problem in error.value.problems] == [
        "SLACK_BOT_TOKEN",
        "DATABASE_URL",
    ]
