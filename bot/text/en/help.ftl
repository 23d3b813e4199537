### Help and commands.

help = Here is all that can be typed. Nothing typed is ever a vote, and nearly everything is on a button too: on a decision’s card, in my messages to you, or on the Home tab. To name a decision, add its reference: “/quorate withdraw cluster-2026-1”.
help-first = What would you like to do?
help-first-typed = You can also type /quorate and one of these words: { $verbs }.
help-unknown = I do not know “/quorate { $typed }”, so nothing was done.
help-unknown-near = I do not know “/quorate { $typed }”, so nothing was done. Did you mean /quorate { $near }?
button-help-all = All commands
button-help-vote = Vote
button-help-duties = See what I have to do
button-help-decisions = Look up a decision
button-help-alternate = Send somebody in my place
button-help-open = Open a decision
button-help-meeting = See the meetings
help-find = Look something up
help-find-decisions = the register of decisions
help-find-explain = why a decision ended as it did, clause by clause
help-find-votes = your own votes and their receipts
help-find-members = who sits where, and which seats are vacant
help-find-clauses = what your terms of reference say, clause by clause
help-find-acting = who acts for whom, and your proxies
help-find-interests = what members have declared
help-find-actions = who was to do what, and by when
help-find-minutes = the minutes of the last meeting
help-find-file = get minutes, an agenda or a register as a file
help-vote = Around a vote (to vote, tap the card)
help-vote-vote = see a decision with its buttons, privately
help-vote-agree = agree, where agreement is sought before a vote
help-vote-concern = raise a concern, where agreement is sought before a vote
help-vote-block = block it, if your terms allow that
help-vote-views = share your views with the person running the meeting; they are not a vote
help-vote-position = give a written position before the meeting, if your terms allow it
help-vote-authority = say that you have no authority to decide this
help-vote-authorised = say that you now have the authority
help-vote-object = object to a vote that the secretariat took down for you
help-vote-money = say that a decision commits money, so that the rules for money apply
help-stand-in = When you cannot be there
help-stand-in-alternate = name somebody to act for you for a time
help-stand-in-proxy = give a proxy for a meeting or for a time
help-declare = Interests
help-declare-declare = declare an interest, or that you have none
help-declare-confirm = confirm your interests once a year, and that you are staying on
help-decide = Decide something
help-decide-open = open a decision
help-decide-urgent = decide something urgent alone, if the terms allow it
help-decide-withdraw = withdraw a decision, and say why
help-decide-practice = hold a practice vote in this channel; nothing of it is recorded
help-decide-again = open a decision again that was withdrawn or not carried
help-decide-move-on = stop seeking agreement, and hold a vote
help-decide-casting = give the casting vote on a tie
help-decide-attest = confirm that a decision was taken by the rules
help-meet = Meetings
help-meet-meeting = see the meetings; “/quorate meeting new” calls another
help-meet-agenda = see the next agenda, and add an item
help-meet-invite = invite somebody for one item
help-meet-apologies = send your apologies
help-meet-here = say that you are at the meeting
help-meet-leaving = say that you are leaving it
help-meet-run = run the meeting: who is there, items, votes, notes
help-look-after = For those who run a body
help-look-after-setup = set a body up, step by step
help-look-after-terms = change a body’s terms from a day you choose
help-look-after-appoint = appoint somebody, or record that somebody leaves
help-look-after-record = record a vote that came by phone or e-mail
help-look-after-publish = say whether decisions may be published on the web
help-look-after-erase = erase words, or what is known of somebody who has left
help-look-after-move = take a body to another channel
help-other = Also
help-other-language = choose English or Welsh
help-other-notify = choose how much you are sent
help-other-help = see what most people need; “/quorate help all” is this list
title-incident = Something went wrong
incident-recorded = What you did is recorded. Something then went wrong on our side. If you miss an answer, give the secretariat this number: { $number }.
incident = Something went wrong on our side. Nothing was recorded. Please try again. If it happens again, give the secretariat this number: { $number }.
no-such-decision = There is no decision { $ref }.
verified = { $bodies ->
    [one] One body
   *[other] { $bodies } bodies
 }, { $events ->
    [one] one event
   *[other] { $events } events
 }, { $decisions ->
    [one] one decision
   *[other] { $decisions } decisions
 } checked.
replay-agrees = Worked out again from the record: the same result.
replay-differs = Worked out again from the record, the result is different from the one announced. Please tell the secretariat at once.

## Naming

nothing-asked = Nobody is being asked that about { $ref } at present. /quorate decisions shows how each decision stands.
own-word = { $alternate }

## Help

help-meet-coming = say that you will be there after all
help-meet-reschedule = move the next meeting to another day
help-meet-uninvite = take an invitation back
help-meet-nothing = say that you have nothing to declare for the next meeting
help-meet-share = say beforehand what you think, when you cannot come
help-meet-copies = send the minutes to those whom the terms name
help-find-budgets = budgets, with what was decided on and what is left
help-vote-approval = your organisation must still agree before it is carried out
help-look-after-parent = say to which body yours reports
help-look-after-report = send a report, a plan or minutes to the body above
help-meet-dates = dates for the next meetings; choosing one fills in the form
help-find-calendar = your meetings, deadlines and duties by date; a private address for your own calendar
help-find-duties = what you have to do and by when; for those who run a body, what everybody has to do
help-look-after-done = say that something is done, or no longer needed: a review, a plan, a report
help-look-after-earlier = take in what a body had before Quorate
help-look-after-letterhead = have a body’s Word files written into its own
help-look-after-outside = enter, change or end people outside Slack who hold an office
help-find-attendance = how often you came within a year; those who run a body see everybody
help-look-after-risks = risks and matters for somebody’s attention, which each agenda shows
help-look-after-groups = sub-groups: what for, who, and until when
