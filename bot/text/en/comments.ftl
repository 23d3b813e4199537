## Comments on a vote

title-comment = Comment
submit-comment = Send comment
comment-readers = Members, and anyone in the committee’s channel, will see your comment and name.
    .away = Members, and anyone in Slack who can read the vote, will see your comment and name.
comment-readers-confidential = Only those who may read this confidential vote will see your comment and name.
comment-words = Your comment
    .hint = It is not a vote, and Quorate doesn’t add how you voted.
comment-posted = Comment posted. It is in the vote’s thread, and in Details.
    .away = Comment posted. It is in Details.
comment-sent = Comment sent privately to the members who may read this vote. It is also in Details.
comment-made = { $who } commented
comment-new = New comment
comment-confidential = Confidential comment.
comment-hidden = This comment is confidential, and you can no longer read it.
comments-label = Comments
comments-latest = These are the latest { $count }.
comments-count =
    { $count ->
        [one] 1 comment
       *[other] { $count } comments
    }

## The link from a result or a request

link-to-card = View the card and its thread
