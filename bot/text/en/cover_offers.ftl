### Where to find a deputy or a proxy.

button-deputy-or-proxy = { CAP($alternate) } or proxy
button-proxies = Proxies
naming-by-officer = Members name their own { $alternate }. To record one that you were told about, open Run meeting on the day and tap Add { $alternate }.
