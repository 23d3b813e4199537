"""`QUORATE_COMPAT` is read like any other setting, and a wrong value is never ignored."""

from __future__ import annotations

import pytest

from bot.cli.command import main
from bot.compatibility import Compatibility, read_compatibility
from bot.settings import Settings, SettingsError, build_settings


@pytest.fixture(autouse=True)
def _no_settings(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    for name in Settings.model_fields:
        monkeypatch.delenv(name.upper(), raising=False)


@pytest.mark.parametrize(
    ("value", "expected"), [(None, "0.2"), ("", "0.2"), ("0.2", "0.2"), ("0.1", "0.1"), ('"0.1"\r', "0.1")]
)
def test_commands_and_the_app_read_the_same_release(monkeypatch, value, expected):
    if value is not None:
        monkeypatch.setenv("QUORATE_COMPAT", value)
    assert read_compatibility() is build_settings().quorate_compat is Compatibility(expected)


def test_the_release_can_come_from_a_file(monkeypatch, tmp_path):
    (tmp_path / "compat").write_text("0.1\n")
    monkeypatch.setenv("QUORATE_COMPAT_FILE", "compat")
    assert read_compatibility() is Compatibility.V0_1


def test_another_wrong_setting_does_not_stop_it_being_read(monkeypatch):
    monkeypatch.setenv("DATABASE_URL", "nonsense")
    assert read_compatibility() is Compatibility.V0_2


@pytest.mark.parametrize("value", ["0.3", "0.1.0", "1", "yes"])
def test_a_wrong_release_is_a_settings_error(monkeypatch, value):
    monkeypatch.setenv("QUORATE_COMPAT", value)
    with pytest.raises(SettingsError, match=r"^QUORATE_COMPAT: must be 0\.1 or 0\.2$"):
        read_compatibility()


@pytest.mark.parametrize("command", ["serve", "doctor", "verify"])
def test_a_wrong_release_stops_a_command(monkeypatch, capsys, command):
    monkeypatch.setenv("QUORATE_COMPAT", "0.3")
    assert main([command]) == 2
    assert "QUORATE_COMPAT: must be 0.1 or 0.2" in "".join(capsys.readouterr())
