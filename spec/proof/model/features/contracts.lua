--- `plan` names exactly the changed fields that a stored event might not match (docs/reference/rules/events.md).
local kit = require "kit"

-- Each type, and the other types that accept all of its values.
local WIDER = {
  ["t.integer()"] = { "t.double()", "t.integer { optional = true }" },
  ["t.integer { optional = true }"] = {},
  ["t.double()"] = {},
  ["t.boolean()"] = {},
  ["t.text()"] = {},
  ["t.text { max = 2 }"] = { "t.text { max = 3 }", "t.text()" },
  ["t.text { max = 3 }"] = { "t.text()" },
  ["t.date()"] = { "t.text()" },
  ["t.uuid()"] = { "t.text()" },
  ["t.enum { 'open' }"] = { "t.enum { 'open', 'shut' }", "t.text()" },
  ["t.enum { 'open', 'shut' }"] = { "t.text()" },
  ["t.decimal(4, 1)"] = { "t.decimal(5, 2)" },
  ["t.decimal(4, 2)"] = { "t.decimal(5, 2)" },
  ["t.decimal(5, 2)"] = {},
  ["t.set(t.date())"] = { "t.list(t.date())" },
  ["t.list(t.date())"] = {},
  ["t.record { a = t.date() }"] = { "t.record({ a = t.date() }, { extra_fields = true })" },
  ["t.record { a = t.date(), b = t.date() }"] = { "t.record({ a = t.date() }, { extra_fields = true })" },
  ["t.record({ a = t.date() }, { extra_fields = true })"] = {},
}
local TYPE = "moontide.event_type 'E%d' { fields = { a = t.date(), f%d = %s, %s } },\n"

local types, before, after, expected = kit.keys(WIDER), {}, {}, {}
for i, old in ipairs(types) do
  -- Neighbours in this order are similar.
  for _, new in ipairs { old, types[i - 1] or old, types[i + 1] or old, kit.pick(types), unpack(WIDER[old]) } do
    local n, nest = #before + 1, kit.pick { "%s", "t.list(%s)", "t.record { inner = %s }" }
    before[n] = TYPE:format(n, n, nest:format(old), "")
    after[n] = TYPE:format(n, n, nest:format(new), kit.pick { "", "added = t.date { optional = true }" })
    local fits = new == old or kit.collect(WIDER[old], function(wider) return wider == new end)[1]
    expected["f" .. n] = not fits or nil
  end
end

kit.script("return { $types }", { types = table.concat(before) })
kit.start():run()
kit.script("return { $types }", { types = table.concat(after) })
local named = {}
for field in kit.command("plan"):gmatch "payload%.(%w+)" do named[field] = true end
for n = 1, #before do kit.same({ before[n], after[n] }, expected["f" .. n], named["f" .. n]) end
kit.same("the fields that plan names", expected, named)
