from copy import deepcopy

from tests.support.services.world import terms_data


def needing(who, number=1):
    terms = deepcopy(terms_data())
    terms["quorum"]["to_decide"]["rule"] = {"count": "present", "who": who, "at_least": number}
    terms["seats"][1]["classes"] = ["general-practice"]
    return terms
