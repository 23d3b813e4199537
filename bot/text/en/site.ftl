## The published site of a body
site-decisions = Decisions of { $year }
site-decisions-about = Decisions, newest first; each leads to its notice
site-nothing = Nothing has been decided yet.
site-more = More
site-meetings = Minutes
site-no-minutes = No minutes have been approved and released yet.
site-interests = Declared interests
site-money = Budgets and decisions about money
site-about = About this body
site-members = Members
site-members-about = Each seat, and who holds it
site-terms = Terms of reference
site-terms-hash = Every decision is checked against the terms of reference. The hash of those in force begins with { $hash }.
site-access = Accessibility
site-access-said = These pages are meant to meet WCAG 2.2 AA. They work without scripts, by keyboard and with a screen reader. If something does not work for you, please tell the body’s secretariat.
site-foot = { $body }: published from its record
site-home = Decisions
site-other = English
site-skip = Skip to the content
site-votes = For { $for }, against { $against }, abstained { $abstained }, no answer { $silent }. { $needed } of { $base } { $needed ->
    [one] was
   *[other] were
 } needed.
