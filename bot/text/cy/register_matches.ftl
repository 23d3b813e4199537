## Interests that the Chair should know of before business is discussed

console-must-withdraw = Rhaid i { $names } ymneilltuo.
console-must-withdraw-from = Rhaid i { $name } ymneilltuo o { $items }.
register-matches = Yn y gofrestr buddiannau: { $entries }.
register-match = { $name } ({ $organisation })
contractor-matches = Gall y gwariant hwn ymwneud â’r contractwyr a gynrychiolir gan { $entries }.
declare-on-ratification = Mae angen cadarnhau’r penderfyniad hwn o hyd. Datganwch eich buddiant yn yr eitem honno ar agenda’r cyfarfod nesaf.
