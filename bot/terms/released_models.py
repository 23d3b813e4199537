"""Recognise the supplied models as they were released, to tell an earlier model from a committee's edited copy."""

import hashlib
import json
from collections.abc import Mapping
from typing import Any

RELEASED_MODELS = frozenset(
    {
        *("fa548c5ac4b5", "df9e97e77ddc", "ebdab588595c"),  # 0.1, first release
        *("c9c2f00687c4", "a71b69a67f4e", "b825838593bc"),  # 0.1
        *("99f7dfc4b7c3", "bc9d68b930ef", "1f833b35ef72"),  # 0.2.0
        "16b47d0f57ca",  # 0.3.0
        *("7dc4a8399144", "e0f37071a677"),  # 0.4.0
        *("bfbbbf042ce3", "40496fbad3b5", "b32e3c20067a"),  # 0.5.0 and 0.6.0
        *("ebdba84ac120", "1327f6396676", "43561d90fbd4"),  # 0.7.0
        *("066ca87bb216", "2dc055305ff6", "7d3afee0f2f5"),  # 0.8.0
    }
)
"""The hash of each model in `SHIPPED`, beside the release that first had it. A test names any that is missing."""


def hash_model(data: Mapping[str, Any]) -> str:
    """Return a short hash of written terms. Which vote someone with two roles casts is no part of a model."""
    model = {key: value for key, value in data.items() if key != "counts_first"}
    return hashlib.sha256(json.dumps(model, sort_keys=True).encode()).hexdigest()[:12]
