## Telling members

publishing-started = Records will be published on the web
publishing-started-by = { $who } turned on publishing.
publishing-notice-period = Members get { $days } days’ notice before an interest is published, and can withhold its details.
publication-notice = { $count ->
    [one] Your interest will be published { $days } days after this message
   *[other] { $count } of your interests will be published { $days } days after this message
}
publication-notice-how = Anyone will be able to read what you declared, in the public register or minutes. You can withhold the details.
republish = Publish the site again
republish-why = { $who } has withheld the details of an interest. They stay on the site until it is replaced.
republish-how = Ask your administrator to run: quorate publish --body { $key }

## Withholding details

button-withhold = Withhold details
button-allow-details = Allow publishing
publication-intro = If you withhold details, the public can still see that you declared an interest.
publication-none = You have no interests that could be published.
publication-withheld = Details withheld. If they were already published, they come off at the site’s next update.
publication-waiting = Not published. You’ll be told first.
publication-public = Can be published
publication-from = Can be published from { $moment }
interests-published = Members, attendees and the secretary can read this register. Members’ interests are also published on the web, unless the details are withheld.

## Preview

button-publish-preview = Preview site
publish-page = Choose a page
publish-contents = Decisions: { $decisions } · Sets of minutes: { $minutes }
publish-pending = Interests to be published
publish-pending-about = Each appears { $days } days after its member is told, unless they withhold the details.
publish-pending-none = No interests are waiting to be published.
publish-cut = The rest is too long to show here.

## Command line

publish-frozen = The site was not changed. { $body } was restored from a backup, and its officers must accept that in Slack first.
