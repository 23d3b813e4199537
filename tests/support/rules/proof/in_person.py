SLOTS = {
    "alternates": {"clause": "1"},
    "stand_in": {"clause": "1"},
    "proxies": {"clause": "1", "counts_as_present": True},
}


def present(number=1, **who):
    return {"count": "present", "who": {**who, "in_person": True}, "at_least": number}


CHAIR = present(office="chair")
RULES = {"chair": CHAIR, "role": present(seats=["s2"]), "any two": present(2), "negated": {"not": present(2)}}
