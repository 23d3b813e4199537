### Where to find a deputy or a proxy.

button-deputy-or-proxy = { CAP($alternate) } neu brocsi
button-proxies = Procsïau
naming-by-officer = Yr aelodau sy’n enwi eu { $alternate } eu hunain. I gofnodi un y cawsoch wybod amdano, agorwch Cynnal y cyfarfod ar y diwrnod a dewis Ychwanegu { $alternate }.
