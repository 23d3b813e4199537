from tests.support.views import (
    acting_briefs,
    action_briefs,
    away_briefs,
    body_briefs,
    decision_briefs,
    duty_briefs,
    every,
    form_briefs,
    interest_briefs,
    result_briefs,
)
from tests.support.views.bodies import bodies as bodies_helpers
from tests.support.views.meetings import consoles
from tests.support.views.meetings import meetings as meetings_helpers

SPEAKING = (
    *(every, bodies_helpers, meetings_helpers, acting_briefs, action_briefs, away_briefs, body_briefs),
    *(decision_briefs, duty_briefs, form_briefs, interest_briefs, result_briefs, consoles),
)
