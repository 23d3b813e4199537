"""Views about members: the membership list, interests, deputies, attendance and personal settings."""
