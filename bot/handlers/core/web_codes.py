"""Codes that someone carries between Slack and the web page. They are long, because no browser is tied to them."""

import hashlib
import re
import secrets

_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_LOOKALIKES = str.maketrans("OIL", "011")


def new_long_code() -> str:
    """Return 60 random bits, such as 7Q3F-2KXM-90AB."""
    return "-".join("".join(secrets.choice(_ALPHABET) for _ in range(4)) for _ in range(3))


def hash_long_code(typed: str) -> str:
    """Hash a code, ignoring case, spaces, hyphens and letters that look like digits."""
    return hashlib.sha256(re.sub("[^0-9A-Z]", "", typed.upper()).translate(_LOOKALIKES).encode()).hexdigest()
