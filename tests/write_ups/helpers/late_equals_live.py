from datetime import datetime

from tests.model.counting import CLUSTER
from tests.write_ups.description import ZONE, Meeting, Motion, Proxy, Ratification

YEAR_END = Meeting(
    committee=CLUSTER,
    starts=datetime(2027, 3, 31, 19, 0, tzinfo=ZONE),
    present=CLUSTER.seats[:9],
    deputised=("medicines",),
    proxies=(Proxy(giver="senior-manager", holder="gp", instruction="for"),),
    ratification=Ratification(pounds=1000, ratified=True),
    motions=(
        Motion(subject="Flu clinics", pounds=8000, hands=None, arrivals=(), leavers=()),
        Motion(
            subject="Car parking", pounds=0, hands=dict.fromkeys(CLUSTER.seats, "for"), arrivals=(), leavers=("ahp",)
        ),
    ),
)
