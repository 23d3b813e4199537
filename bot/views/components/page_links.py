"""The addresses of a member's web pages, for emails and for the pages themselves. None of them holds a secret."""

from ipaddress import ip_address
from urllib.parse import urlsplit

from storage.facts import OutboxMessage

PREFIX = "/me/"
PROBE_COOKIE = "quorate-doctor"
"""The doctor sends this cookie and the page clears it, which shows that a proxy passes cookies both ways."""


def can_serve_pages(site: str) -> bool:
    """Return whether a sign-in cookie would be safe at this URL: it uses HTTPS, or is on this machine."""
    parts = urlsplit(site)
    if parts.scheme == "https" or parts.hostname == "localhost":
        return True
    try:
        return ip_address(parts.hostname or "").is_loopback
    except ValueError:
        return False


def get_home_path(team: str) -> str:
    return f"{PREFIX}{team}/"


def get_message_path(message: OutboxMessage) -> str:
    """Return the page that shows a message as it is now, above its decision or meeting."""
    return f"{get_home_path(message.team)}message/{message.id}"
