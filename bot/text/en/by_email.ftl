# Choosing, entering and listing people who take part by email.

picker-outside = Or someone outside Slack
picker-both = Choose one person. Clear either this list or the one above.
picker-neither = Choose someone from this list or the one below.
button-by-email = Add someone by email
button-from-list = Choose from a list
button-not-in-slack = They’re not in Slack
button-in-slack = They’re in Slack
person-name = { $label } (full name)
person-email = Email address
    .hint = Use their own address. Everyone who reads a shared mailbox can vote as this person.
finding-address-unreadable = Enter one email address, such as name@example.org
finding-address-own = Enter the other person’s address. This one is yours
finding-address-held = Enter another address, or use the same name. This address belongs to { $holder_name }
finding-address-in-use = Check the name, or enter another address. This address is in use under a different name
finding-invitee-listed = Choose the { $name } who is already listed, or add a middle name if this is someone else. Officers can change an address under Web sign-in, in the list of members
finding-no-one-independent = Add a member who uses Slack first, or ask another officer to make this change. No one independent can approve it. People added by email count as one with the person who added them
finding-address-allowance = Choose someone from the list, or ask the secretary. You can add { $limit } new addresses in 30 days
address-entered = { $by } has added { $who } to { $body } by email: { $email }
    .next = If you don’t recognise the address, check it with { $by }.
changed-by-email = { $who } takes part by email.
members-by-email = { $who } (by email)
members-addresses = Email addresses
members-address-never = { $who }: { $email }. Has never signed in
members-address-seen = { $who }: { $email }. Last signed in on { $day }
members-address-none = { $who }: no email address, so gets no messages
members-address-failing = Emails to this address are failing

## People who would be unable to do their job

email-off = { $who } can’t take part by email until your Quorate administrator sets up email and the web page.
    .sign = { $who } can’t sign until your Quorate administrator sets up email and the web page.
    .more = { $count } more
contact-cannot-act = { $who } can get copies, but can’t do tasks. To change that after approval, use Change members, then Add someone by email.
contact-cannot-sign = { $who } can’t sign for { $body }, because they are listed only as a contact.
    .next = Appoint them as authorised signatory: use Change members, then Add someone by email.
    .ask = Ask another officer, from { $body }, to appoint them as authorised signatory with Add someone by email.
    .listed = { $who }. Can’t sign until appointed
contact-only-copies = These people can only get copies. For someone who signs or has tasks, use Change members, then Add someone by email.
add-to-channel = Add new members who use Slack to the committee’s channel. Choosing them here doesn’t add them.
