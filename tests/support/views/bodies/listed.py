from storage.facts import Person
from tests.support.services.world import TEAM

FOLK = tuple(
    Person(team=TEAM, id=f"U{at}", name=name)
    for at, name in enumerate(("Carys Llewellyn", "Huw Bevan", "Huw Bevan", "Siân Maddocks", "Tomos Vaughan"), start=1)
)
LIST = """Members 2026
Role\tName\tSince\tDeputy
Cluster Lead\tCarys Llewellyn\t1 April 2026\tAnn Lee
Dental Collaborative Lead\tHuw Bevan
GP\tSian Madocks
AHP\tTomos Vaughan / Siân Maddocks
Medicines\tVacant
Signatory\tAnn Lee <ann@example.org>
Optometry\tTomos Vaughan\tlast spring
Dentl\tCarys Llewellyn
In attendance
"""
