"""The ways in which someone with database access could alter a record before an auditor receives it."""

import hashlib
import io
import json
import zipfile
from functools import lru_cache

from storage.canonical import canonical
from storage.proof import phrases
from storage.proof.checkpoints import grown, root_of
from storage.queries.audit import genesis, leaf_hash

phrase = lru_cache(100_000)(phrases.phrase)
"""Cached because the function is deliberately slow, and most altered logs begin with the same entries."""
OTHER = {"for": "against", "against": "for", "abstain": "for"}


def read(path):
    """Return a bundle's parsed log entries, and the contents of its other files by name."""
    with zipfile.ZipFile(path) as file:
        files = {name: file.read(name) for name in file.namelist()}
    return [json.loads(line) for line in files.pop("events.jsonl").splitlines()], files


def packed(log, files):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as file:
        for name, content in files.items():
            file.writestr(name, content)
        file.writestr(
            "events.jsonl", b"".join((entry if isinstance(entry, bytes) else canonical(entry)) + b"\n" for entry in log)
        )
    buffer.seek(0)
    return buffer


def chained(log, origin=None):
    """Return the log with its sequence numbers and hash chain recomputed, which hides any edit."""
    entries, previous = [], genesis(origin or log[0]["origin"])
    for seq, entry in enumerate(log):
        entries.append({**entry, "seq": seq, "prev": previous, "origin": origin or entry["origin"]})
        previous = leaf_hash(canonical(entries[-1])).hex()
    return entries


def checkpoints(log, files):
    """Return the files with the checkpoints recomputed to match this log."""
    sizes = [int(line.split()[0]) for line in files["checkpoints.txt"].decode().splitlines()[1:]]
    leaves, lines = [leaf_hash(canonical(entry)) for entry in log], []
    for size in [length for length in sizes if length <= len(log)]:
        root = root_of(grown([], 0, leaves[:size]))
        lines.append(f"{size} {root.hex()} {phrase(log[0]['origin'], size, root)} then\n")
    return {**files, "checkpoints.txt": "".join(lines).encode()}


def witnessed(log, files):
    """Rewrite the log's witness entries in place to match the checkpoints, and return the log."""
    points = {int(line.split()[0]): line.split() for line in files["checkpoints.txt"].decode().splitlines() if line}
    for entry in log:
        if entry["type"] == "slack:checkpoint:witnessed" and entry["data"]["size"] in points:
            _, root, words, _ = points[entry["data"]["size"]]
            entry["data"] = {**entry["data"], "root": root, "words": words}
    return log


def covered(log, files):
    """Return the log and files with the hash chain, checkpoints and witness entries all made consistent."""
    log = chained(log)
    files = checkpoints(log, files)
    log = chained(witnessed(log, files))
    return log, checkpoints(log, files)


def lines(files, name):
    """Parse one of the bundle's JSON Lines files."""
    return [json.loads(line) for line in files[name].splitlines()]


def joined(said):
    """Encode a list of values as JSON Lines."""
    return b"".join(json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode() + b"\n" for value in said)


def edited(draw, log, at):
    """Return the log with the user, time or data of the entry at index `at` changed."""
    entry = json.loads(json.dumps(log[at]))
    part = draw.choice(["user", "at", "data"])
    if part == "user":
        entry["actor"]["user"] += "X"
    elif part == "at":
        entry["at"] = entry["at"][:-2] + ("1Z" if entry["at"][-2] != "1" else "2Z")
    else:
        entry["data"]["more"] = draw.randint(1, 9)
    return [*log[:at], entry, *log[at + 1 :]]


def without(log, at):
    return log[:at] + log[at + 1 :]


def forged(draw, log, at):
    """Return the log with a copy of a random entry inserted at index `at`."""
    return [*log[:at], {**log[draw.randrange(len(log))], "at": log[at]["at"]}, *log[at:]]


def swapped(draw, log, at):
    index = draw.choice([n for n in range(len(log)) if n != at])
    entries = [*log]
    entries[at], entries[index] = entries[index], entries[at]
    return entries, min(at, index)


def voted(log, files, at):
    """Return the index and choice of the first ballot at or after `at`, or else of the log's first ballot."""
    texts = {text["commitment"]: text["words"] for text in lines(files, "texts.jsonl")}
    cast = [
        n for n, entry in enumerate(log) if entry["type"] == "slack:ballot:cast" and entry["data"]["choice"] in texts
    ]
    index = next((n for n in cast if n >= at), cast[0])
    return index, texts[log[index]["data"]["choice"]]


def other_vote(log, files, at):
    """Reverse one vote in both the log and the committed texts. Return the log, the files and its index."""
    index, choice = voted(log, files, at)
    salt = "00" * 16
    commitment = hashlib.sha256(bytes.fromhex(salt) + OTHER[choice].encode()).hexdigest()
    text = {"commitment": commitment, "salt": salt, "words": OTHER[choice]}
    entry = {**log[index], "data": {**log[index]["data"], "choice": commitment}}
    return (
        [*log[:index], entry, *log[index + 1 :]],
        {**files, "texts.jsonl": joined([*lines(files, "texts.jsonl"), text])},
        index,
    )


def other_words(draw, files, choices):
    """Return the files with one committed text changed: a vote if `choices` is true, or else free text."""
    texts = lines(files, "texts.jsonl")
    text = draw.choice([text for text in texts if (text["words"] in OTHER) is choices])
    text["words"] = OTHER.get(text["words"], text["words"] + " not")
    return {**files, "texts.jsonl": joined(texts)}


def other_electorate(draw, log, files):
    """Return the files with one voter changed in the electorate of a closed decision.

    Open decisions are left alone because they started after the last witnessed checkpoint.
    """
    closed = {entry["data"]["decision"] for entry in log if entry["type"] == "clock:decision:closed"}
    rows = lines(files, "electorates.jsonl")
    draw.choice(draw.choice([row for row in rows if row["decision"] in closed])["electorate"])[1] += "X"
    return {**files, "electorates.jsonl": joined(rows)}


def other_terms(files):
    """Return the terms file's name, which is its original hash, and its content with a lower threshold."""
    name = next(name for name in files if name.startswith("terms/"))
    return name, files[name].replace(b'"3/4"', b'"1/4"')


def terms_of_its_own(log, files):
    """Lower the threshold in the terms, and update their hash in both the file name and the log."""
    name, content = other_terms(files)
    old, new = name[6:-5], hashlib.sha256(content).hexdigest()
    others = {key: value for key, value in files.items() if key != name}
    return json.loads(json.dumps(log).replace(old, new)), {**others, f"terms/{new}.json": content}


def electorate_of_its_own(draw, log, files):
    """Change one voter in an electorate, and update the electorate's hash in the log to match."""
    files = other_electorate(draw, log, files)
    log = json.loads(json.dumps(log))
    for row in lines(files, "electorates.jsonl"):
        digest = hashlib.sha256(
            json.dumps(row["electorate"], ensure_ascii=False, separators=(",", ":")).encode()
        ).hexdigest()
        for entry in log:
            if entry["type"] == "slack:decision:opened" and entry["data"]["decision"] == row["decision"]:
                entry["data"]["electorate_sha"] = digest
    return log, files


def announced_otherwise(log):
    """Return the log with the result of the first closed decision changed."""
    at = next(n for n, entry in enumerate(log) if entry["type"] == "clock:decision:closed")
    data = log[at]["data"]
    changed = {**data, "result": "lost" if data["result"] == "carried" else "carried"}
    return [*log[:at], {**log[at], "data": changed}, *log[at + 1 :]]


def other_checkpoint(draw, files):
    """Return the files with the root hash of one random checkpoint changed."""
    rows = files["checkpoints.txt"].decode().splitlines()
    at = draw.randrange(1, len(rows))
    size, root, words, then = rows[at].split()
    rows[at] = f"{size} {root[::-1]} {words} {then}"
    return {**files, "checkpoints.txt": "\n".join(rows).encode()}


def block_moved(draw, log, at):
    """Move several entries from index `at` to a random place. Return the log and the first index changed."""
    end = min(len(log), at + draw.randint(2, 9))
    rest = log[:at] + log[end:]
    to = draw.choice([n for n in range(len(rest) + 1) if n != at])
    return rest[:to] + log[at:end] + rest[to:], min(at, to)


KINDS = {
    "an entry edited": lambda d, log, f, at: (edited(d, log, at), f),
    "an entry deleted": lambda _, log, f, at: (without(log, at), f),
    "two entries swapped": lambda d, log, f, at: (swapped(d, log, at)[0], f),
    "an entry repeated": lambda _, log, f, at: ([*log[: at + 1], *log[at:]], f),
    "an entry inserted": lambda d, log, f, at: (forged(d, log, at), f),
    "the end cut off": lambda _, log, f, at: (log[: at or 1], f),
    "an entry written in another way": lambda _, log, f, at: (
        [*log[:at], json.dumps(log[at]).encode(), *log[at + 1 :]],
        f,
    ),
    "edited, and linked anew": lambda d, log, f, at: (chained(edited(d, log, at)), f),
    "deleted, and linked anew": lambda _, log, f, at: (chained(without(log, at)), f),
    "edited, all tracks covered": lambda d, log, f, at: covered(edited(d, log, at), f),
    "deleted, all tracks covered": lambda _, log, f, at: covered(without(log, at), f),
    "inserted, all tracks covered": lambda d, log, f, at: covered(forged(d, log, at), f),
    "moved, all tracks covered": lambda d, log, f, at: covered(block_moved(d, log, at)[0], f),
    "cut off, all tracks covered": lambda _, log, f, at: covered(log[: at or 1], f),
    "a vote turned round, all tracks covered": lambda _, log, f, at: covered(*other_vote(log, f, at)[:2]),
    "the words of a vote changed": lambda d, log, f, _: (log, other_words(d, f, choices=True)),
    "what somebody wrote changed": lambda d, log, f, _: (log, other_words(d, f, choices=False)),
    "who could vote changed": lambda d, log, f, _: (log, other_electorate(d, log, f)),
    "who could vote changed, all tracks covered": lambda d, log, f, _: covered(*electorate_of_its_own(d, log, f)),
    "the terms changed": lambda _d, log, f, _: (log, {**f, **dict([other_terms(f)])}),
    "the terms changed, all tracks covered": lambda _d, log, f, _: covered(*terms_of_its_own(log, f)),
    "another result, all tracks covered": lambda _d, log, f, _: covered(announced_otherwise(log), f),
    "a checkpoint changed": lambda d, log, f, _: (log, other_checkpoint(d, f)),
    "another log's name, all tracks covered": lambda _d, log, f, _: covered(chained(log, "elsewhere/body"), f),
}
"""Each kind of tampering, as a function from `(random, log, files, index)` to the altered log and files.

The index selects the entry to alter, and some kinds ignore it.
"""
