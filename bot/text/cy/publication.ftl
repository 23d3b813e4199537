## Telling members

publishing-started = Caiff cofnodion eu cyhoeddi ar y we
publishing-started-by = Mae { $who } wedi dewis cyhoeddi.
publishing-notice-period = Caiff aelodau { $days } diwrnod o rybudd cyn cyhoeddi buddiant, a gallant ddal y manylion yn ôl.
publication-notice = { $count ->
    [one] Caiff eich buddiant ei gyhoeddi { $days } diwrnod ar ôl y neges hon
   *[other] Caiff { $count } o’ch buddiannau eu cyhoeddi { $days } diwrnod ar ôl y neges hon
}
publication-notice-how = Bydd unrhyw un yn gallu darllen eich datganiad, yn y gofrestr gyhoeddus neu’r cofnodion. Gallwch ddal y manylion yn ôl.
republish = Cyhoeddwch y wefan eto
republish-why = Mae { $who } wedi dal manylion buddiant yn ôl. Byddant ar y wefan nes iddi gael ei diweddaru.
republish-how = Gofynnwch i’ch gweinyddwr redeg: quorate publish --body { $key }

## Withholding details

button-withhold = Dal manylion yn ôl
button-allow-details = Caniatáu cyhoeddi
publication-intro = Os byddwch yn dal manylion yn ôl, bydd y cyhoedd yn dal i weld eich bod wedi datgan buddiant.
publication-none = Nid oes gennych fuddiannau y gellid eu cyhoeddi.
publication-withheld = Manylion wedi’u dal yn ôl. Os ydynt eisoes wedi’u cyhoeddi, cânt eu tynnu pan gaiff y wefan ei diweddaru nesaf.
publication-waiting = Heb ei gyhoeddi. Cewch wybod yn gyntaf.
publication-public = Gellir ei gyhoeddi
publication-from = Gellir ei gyhoeddi o’r amser hwn: { $moment }
interests-published = Gall yr aelodau, eraill sy’n mynychu a’r ysgrifennydd ddarllen y gofrestr hon. Caiff buddiannau’r aelodau eu cyhoeddi ar y we hefyd, oni bai bod y manylion wedi’u dal yn ôl.

## Preview

button-publish-preview = Rhagolwg o’r wefan
publish-page = Dewiswch dudalen
publish-contents = Penderfyniadau: { $decisions } · Setiau o gofnodion: { $minutes }
publish-pending = Buddiannau i’w cyhoeddi
publish-pending-about = Bydd pob un yn ymddangos { $days } diwrnod ar ôl i’r aelod gael gwybod, oni bai bod yr aelod yn dal y manylion yn ôl.
publish-pending-none = Nid oes buddiannau’n aros i gael eu cyhoeddi.
publish-cut = Mae’r gweddill yn rhy hir i’w ddangos yma.

## Command line

publish-frozen = Ni newidiwyd y wefan. Cafodd { $body } ei adfer o gopi wrth gefn, a rhaid i’w swyddogion dderbyn hynny yn Slack yn gyntaf.
