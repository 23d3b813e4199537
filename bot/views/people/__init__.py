"""Views about members: the membership list, interests, deputies, attendance, personal settings and signing in.

Start with `members`. The forms for naming a deputy are in `absences`.
"""
