## Fewer messages

notices-default = Dyma eich gosodiad presennol. Nes i chi ddewis un, cewch hefyd newyddion na fyddech yn eu gweld fel arall.
summary-approved = Cymeradwywyd cofnodion { $date }.
    .void = Nid oedd cworwm i gymeradwyo cofnodion { $date }.
