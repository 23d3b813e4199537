## What each model leaves out. docs/terms/models.md repeats these lines, and a test compares them.

model-gaps = Not checked by Quorate
    .council = The Easter break, the rest of the Christmas break and days of mourning don’t count as notice. Your standing orders may require notice of motions, or bar reversing a decision for six months. Your financial regulations may limit spending.
    .school = Some business, such as removing the { CAP($chair) }, needs full notice or a second meeting.
    .charity = Fewer than three trustees can only call a meeting or appoint another trustee. Some decisions are for the charity’s members.
    .company = A sole director needs no quorum. Directors who are too few for a quorum can still appoint more.
model-gaps-if = Left out under some answers
    .urgent = Some can’t be decided by chair’s action.
    .stand-in = The other directors also rule on the interest of anyone who chairs in the { CAP($chair) }’s place.
    .casting = A CIC’s articles may give the casting vote only to the { CAP($chair) }.
model-gaps-earlier = Left out of the earlier model
    .council = An ordinary meeting can decide only the business on its summons.
    .company = The other directors rule on the { CAP($chair) }’s interest or, in a CIC, on anyone’s.

## The summons

rule-summons = Only business on the summons can be decided
summons-ask = Was this item on the summons?
    .why = It was entered after the summons was due. Only business on the summons can be decided{ $cited }.
summons-answer = Answer
    .yes = Yes
    .all = Yes, all items were
    .no = No
    .was = It was on the summons
    .was-not = Not on the summons
summons-not-listed = This item can be discussed but not decided, because it was not on the summons{ $cited }.
    .slip = If that is wrong, choose It was on the summons from the menu.
summons-outcome = If nothing is decided
summons-outcome-done = Discussed or noted
summons-outcome-deferred = Defer to the next meeting
summons-row = Not on the summons, so for discussion only
summons-other-business = Other business can be discussed but not decided. Add an item to minute it separately, or to defer it.
finding-not-on-the-summons = This item can’t be decided, because it was not on the summons
    .next = You can discuss it now and decide it at the next meeting.
finding-summons-unknown = This item was entered after the summons was due, so it can be decided only if the summons listed it
    .next = Open the item in Run meeting, and say whether it did.

## Chair's action by the Vice Chair

rule-urgent-if-away = The Vice-Chair can take it if the { CAP($chair) } is away or the office is vacant
finding-chair-not-away = You can take chair’s action only when the { CAP($chair) } is away or the office is vacant
    .next = If the { CAP($chair) } is away, ask the secretary to record the absence.

## Interests on which the other directors decide

rule-directors-decide = The other directors decide on { $all ->
    [no] the { CAP($chair) }’s interest
   *[yes] any director’s interest
 }, and the secretary records their decision
directors-name = the other directors
    .recorded = the other directors (as recorded by { $who })
directors-ask = What did the other directors decide?
    .note = The other directors decide this. Record what they decided.
    .happened = The other directors decide on { $all ->
        [no] the { CAP($chair) }’s interest
       *[yes] any director’s interest
     }. Record what they decided.
    .effect = { $who } can vote until you record it. It also applies if the item comes back.
    .no-vote = { $who } has no vote, but can take part until you record it. It also applies if the item comes back.
directors-will = The other directors will decide whether you can take part
    .asked = The other directors will decide whether you can take part. { $who } has been asked to record their decision.
    .step = { $who } to record the other directors’ ruling on { $member }’s interest
directors-ruled = The other directors have ruled on your interest. { CAP($who) } recorded their decision.
    .another = The other directors have cleared one of your interests, but the ruling on another still applies.
    .in = The other directors have ruled that { $seat } counts. { CAP($who) } recorded their decision.
    .out = The other directors have ruled that { $seat } does not count. { CAP($who) } recorded their decision.
    .recorded = { $who } recorded this as the other directors’ decision.
