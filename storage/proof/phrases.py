"""Verification codes: four plain words that identify a log's state, and are easy to note, read out and compare."""

from pathlib import Path

from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.pbkdf2 import PBKDF2HMAC

SOURCE = Path(__file__).with_suffix(".txt")
WORDS = tuple(SOURCE.read_text(encoding="utf-8").split())
"""Short, common and distinct words. Never change the list, because codes that people have noted depend on it."""
MANY, ROUNDS = 4, 1 << 14
"""The words in a code, and the PBKDF2 rounds. Forging a log with the same code takes about 2**56 hashes."""


def phrase(origin: str, size: int, root: bytes) -> str:
    """Return the verification code for a log's origin, size and root, such as `amber-kite-nine-road`."""
    # `hashlib` gives the same bytes, but takes up to twice as long with OpenSSL 3.0, and votes wait meanwhile.
    number = int.from_bytes(PBKDF2HMAC(SHA256(), 16, f"{origin}:{size}".encode(), ROUNDS).derive(root))
    words = []
    for _ in range(MANY):
        number, index = divmod(number, len(WORDS))
        words.append(WORDS[index])
    return "-".join(words)
