import json
from dataclasses import replace

from tests.support.rules.editing.editing import change, start_own

PRACTICES = "Chair / A\nManager / A\nPartner / B\nNurse / B\nDoctor / C\nPharmacist / C\nLead / D\nDeputy lead / E"


def as_released(written):
    """Return the terms as version 0.3.0 wrote the same answers."""
    text = json.dumps(written.data).replace('"of": "votes_present"', '"of": "present", "of_who": {"votes": true}')
    return replace(written, data=json.loads(text.replace('9999", "of": "eligible"', '9999", "of": "in_post"')))


def of_present(**members):
    return change(start_own(**members), "majority", base="present")


def of_all(written):
    return change(written, "remote", carries="half", starters="chair")
