## Confirming that minutes were approved

minutes-approval-waits = Gellir eu diwygio nes bod hyn wedi’i gadarnhau
minutes-approval-final = Cymeradwywyd fel cofnod cywir. Bellach, mae angen penderfyniad newydd i gywiro camgymeriad.
minutes-withdraw-sure = Ni fydd y gymeradwyaeth yn cyfrif. Yna gallwch gofnodi beth ddigwyddodd.
minutes-confirming-draft = O gadarnhau, drafft { $number } fydd y cofnodion a gymeradwywyd.
minutes-amended-since = Diwygiwyd y testun ar ôl cofnodi’r gymeradwyaeth.
finding-minutes-amended = Mae’r cofnodion wedi’u diwygio, felly nid yw eu cymeradwyaeth wedi’i chadarnhau
    .next = Darllenwch y drafft newydd, yna ei gadarnhau o’r cais sydd wedi’i ddiweddaru.
