"""Letters go out through a mail server that is named whole, and in the open only on this machine."""

import pytest

from bot.runtime.settings import SettingsError, read_settings

NEEDED = {"SLACK_BOT_TOKEN": "xoxb-1234", "SLACK_APP_TOKEN": "xapp-1234"}
SENDER = "minutes@council.example"


def read(monkeypatch, **given):
    for name, value in {**NEEDED, **given}.items():
        monkeypatch.setenv(name, value)
    return read_settings()


@pytest.mark.parametrize(
    "url",
    ["smtps://me:secret@mail.example", "smtp+starttls://mail.example:2525", "smtp://127.0.0.1:25", "smtp://localhost"],
)
def test_a_mail_server_is_taken(monkeypatch, url):
    assert read(monkeypatch, SMTP_URL=url, MAIL_FROM=SENDER).smtp_url.get_secret_value() == url


@pytest.mark.parametrize(
    "url", ["smtp://mail.example", "https://mail.example", "smtps://", "smtps://me:secret@mail.example:port", "secret"]
)
def test_one_that_is_wrong_is_named_without_its_password(monkeypatch, url):
    with pytest.raises(SettingsError, match="SMTP_URL: must ") as told:
        read(monkeypatch, SMTP_URL=url, MAIL_FROM=SENDER)
    assert "secret" not in str(told.value)


@pytest.mark.parametrize(
    "sender",
    ["minutes", "cofnodion.tŷ@b.example", "a..b@c.example", "a@b.example, c@d.example", "Minutes <a@b.example>"],
)
def test_letters_come_from_one_plain_address(monkeypatch, sender):
    with pytest.raises(SettingsError, match="MAIL_FROM"):
        read(monkeypatch, SMTP_URL="smtp://localhost", MAIL_FROM=sender)


@pytest.mark.parametrize("given", [{"SMTP_URL": "smtp://localhost"}, {"MAIL_FROM": SENDER}])
def test_one_without_the_other_is_said(monkeypatch, given):
    with pytest.raises(SettingsError, match="set both or neither"):
        read(monkeypatch, **given)


@pytest.mark.parametrize("password", ["sec/ret", "sec#ret", "sec?ret", "[secret]", "sec℀ret", "25/secret"])
def test_a_password_with_a_reserved_character_is_told_how_to_write_it(monkeypatch, password):
    with pytest.raises(SettingsError, match="/ as %2F, # as %23") as told:
        read(monkeypatch, SMTP_URL=f"smtps://me:{password}@mail.example", MAIL_FROM=SENDER)
    assert password.strip("[]") not in str(told.value)


OAUTH = {
    "SMTP_URL": "smtp+starttls://mail.example",
    "MAIL_FROM": SENDER,
    "SMTP_TOKEN_URL": "https://login.example/tenant/token",
    "SMTP_CLIENT_ID": "client",
    "SMTP_CLIENT_SECRET": "hunter2",
    "SMTP_SCOPE": "https://mail.example/.default",
}


def test_the_client_secret_is_not_shown(monkeypatch):
    assert "hunter2" not in repr(read(monkeypatch, **OAUTH))


@pytest.mark.parametrize("name", [name for name in OAUTH if name != "MAIL_FROM"])
def test_a_missing_oauth_setting_is_named(monkeypatch, name):
    with pytest.raises(SettingsError, match=f"{name} is missing"):
        read(monkeypatch, **{**OAUTH, name: ""})


@pytest.mark.parametrize("url", ["http://login.example/token", "login.example", "https://me:secret@login.example/"])
def test_the_client_secret_travels_only_over_tls(monkeypatch, url):
    with pytest.raises(SettingsError, match="SMTP_TOKEN_URL: must"):
        read(monkeypatch, **{**OAUTH, "SMTP_TOKEN_URL": url})
