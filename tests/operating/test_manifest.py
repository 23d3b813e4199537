"""The Slack app manifest, in every form that `quorate manifest` prints."""

import re

import pytest
import yaml

from bot.cli.command import main
from bot.runtime import manifests
from tests.support.commands import ROOT

URL = ["--url", "https://quorate.example.org"]
FORMS = pytest.mark.parametrize("flags", [[], ["--quiet"], URL, [*URL, "--quiet"]], ids=" ".join)


def manifest_of(capsys, *words):
    assert main(["manifest", *words]) == 0
    return yaml.safe_load(capsys.readouterr().out)


def test_the_manifest_fits_how_slack_comes(capsys):
    shipped = manifest_of(capsys)
    assert shipped["settings"]["socket_mode_enabled"]
    by_http = manifest_of(capsys, "--url", "https://quorate.example.org/")
    address = "https://quorate.example.org/slack/events"
    settings = by_http["settings"]
    assert not settings["socket_mode_enabled"]
    assert settings["event_subscriptions"].pop("request_url") == address
    assert settings["interactivity"].pop("request_url") == address
    assert [one.pop("url") for one in by_http["features"]["slash_commands"]] == [address]
    assert by_http["oauth_config"].pop("redirect_urls") == ["https://quorate.example.org/slack/oauth_redirect"]
    settings["socket_mode_enabled"] = True
    assert by_http == shipped


def test_a_quiet_manifest_hears_no_message_of_a_channel(capsys):
    shipped, quiet = manifest_of(capsys), manifest_of(capsys, "--quiet")
    heard, less = (set(one["settings"]["event_subscriptions"]["bot_events"]) for one in (shipped, quiet))
    assert heard - less == {"message.channels", "message.groups"}
    assert less < heard


@pytest.mark.parametrize("url", ["http://quorate.example.org", "quorate.example.org", "https://a b"])
def test_slack_takes_no_address_but_one_with_https(url, capsys):
    with pytest.raises(SystemExit) as ended:
        main(["manifest", "--url", url])
    assert ended.value.code == 2
    assert "https://quorate.example.org" in capsys.readouterr().err


def find_duplicates(node):
    """Repeated keys and list entries anywhere in a YAML tree. A loader would silently keep the last of two keys."""
    if isinstance(node, yaml.ScalarNode):
        return []
    pairs = node.value if isinstance(node, yaml.MappingNode) else [(entry, entry) for entry in node.value]
    names = [name.value if isinstance(name, yaml.ScalarNode) else yaml.serialize(name) for name, _ in pairs]
    repeated = sorted({name for name in names if names.count(name) > 1})
    return repeated + [name for _, child in pairs for name in find_duplicates(child)]


def test_duplicates_are_found_in_lists_and_mappings():
    assert find_duplicates(yaml.compose("a: {events: [x, y, x]}\nb: 1\nb: 2")) == ["b", "x"]


def test_the_source_has_no_duplicates():
    assert find_duplicates(yaml.compose(manifests.SOURCE.read_text("utf-8"))) == []


@FORMS
def test_each_form_is_within_the_limits_of_slacks_manifest_schema(capsys, flags):
    assert main(["manifest", *flags]) == 0
    text = capsys.readouterr().out
    assert find_duplicates(yaml.compose(text)) == []
    manifest = yaml.safe_load(text)
    assert manifest.keys() == {"_metadata", "display_information", "features", "oauth_config", "settings"}
    display, settings = manifest["display_information"], manifest["settings"]
    assert 1 <= len(display["name"]) <= 35
    assert 1 <= len(display["description"]) <= 140
    assert re.fullmatch(r"#[0-9a-f]{6}", display["background_color"])
    assert len(settings["event_subscriptions"]["bot_events"]) <= 100
    scopes = manifest["oauth_config"]["scopes"]
    assert set(scopes["bot_optional"]) <= set(scopes["bot"])
    (command,) = manifest["features"]["slash_commands"]
    assert re.fullmatch(r"/\S{1,31}", command["command"])
    urls = [
        command.get("url"),
        *(settings[part].get("request_url") for part in ("event_subscriptions", "interactivity")),
    ]
    assert urls == [None if settings["socket_mode_enabled"] else f"{URL[1]}/slack/events"] * 3


def test_the_package_has_a_real_copy_of_the_manifest():
    """Git on Windows checks a symbolic link out as a text file that holds the link's target."""
    assert not manifests.SOURCE.is_symlink()
    assert manifests.SOURCE.read_bytes() == (ROOT / "manifest.yml").read_bytes(), "cp manifest.yml bot/cli/"
