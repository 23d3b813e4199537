### How an objection can be settled, and what became of it.

dispute-ends-correction = A correction to the minutes, or the next meeting, can settle this. The member can also withdraw the objection.
duty-hint-correct-minutes = A member disputes how they were counted. If they are right, correct the minutes. Otherwise the next meeting settles it.
correct-objects-on = { $title }: “{ $said }”
objection-upheld = The record was corrected after { $who } objected.
objection-upheld-own = The record was corrected after your objection.
objection-overruled = A later meeting considered an objection by { $who }, and kept the record.
counted-corrected = The record was corrected.
counted-unlisted = You’re not recorded as present when this was decided.
