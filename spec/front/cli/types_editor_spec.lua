-- What lua-language-server makes of the file of `moontide types`.
-- Tags: #wide
local folder = require "spec.support.folder"
local json = require("moontide").json
local process = require "spec.support.process"

local TYPES = ".moontide-types.lua"
local HEAD = 'local m = require "moontide" local t, host = m.types, require("moontide.testing").host() '

local SHOP = [[
local m = require "moontide"
local t = m.types
local function ignore() end
return {
  m.event_type "order.Placed" { fields = {
    customer = t.text(), note = t.text { optional = true }, to = t.record { city = t.text() },
    lines = t.list(t.record { cents = t.integer(), size = t.enum { "S", "L" } }),
  } },
  m.event_type "order.Noted" { fields = { note = t.text { optional = true } } },
  m.event_type "order.Imported" { fields = { file = t.text() }, extra_fields = true },
  m.event_type "order.Renamed" { revision = 1, upcast = { [0] = { rename = { old = "name" } } },
    fields = { name = t.text() }, tags = { "name" } },
  m.aggregate "shop.order" {
    commands = {
      place = { args = { customer = t.text(), cents = t.integer() }, run = ignore },
      note = { args = { note = t.text { optional = true } }, run = ignore },
      pay = function() return m.event "order.Paid" end,
    },
    apply = { ["order.Placed"] = ignore, ["order.Paid"] = ignore },
  },
  m.aggregate "shop.quote" { commands = { place = ignore }, apply = { ["quote.Placed"] = ignore } },
  m.aggregate "shop.stock" {
    commands = { count = { args = { n = t.integer() }, run = ignore } }, apply = { ["stock.Counted"] = ignore } },
  m.decision "rename" { args = { name = t.text() }, query = function(args) return { tags = { name = args.name } } end,
    apply = { ["order.Renamed"] = ignore }, run = ignore },
  m.projection "orders" { fields = { customer = t.text(), cents = t.integer { optional = true } },
    on = { ["order.Placed"] = ignore, ["parcel.Delivered"] = ignore } },
}
]]

local function listener(type, body)
  return ('m.listener "l" { on = { ["%s"] = function(event, ctx) %s end } }'):format(type, body)
end
local function placed(body) return listener("order.Placed", body) end
local function orders(body)
  return ('m.projection "orders" { on = { ["order.Placed"] = function(order, event) %s end } }'):format(body)
end
local function saga(options) return ('m.saga "s" { id = m.by "a", starts = {}, %s }'):format(options) end
local function command(body)
  return ('m.aggregate "shop.order" { apply = {}, commands = { place = { run = function(_, args) %s end } } }')
    :format(body)
end

-- Each has a text of its only warning.
local MISTAKES = {
  { "field `custmer`", placed "print(event.payload.custmer)" },
  { "field `cty`", placed "print(event.payload.to.cty)" },
  { "field `cent`", placed "for _, line in ipairs(event.payload.lines) do print(line.cent) end" },
  { "field `paylod`", placed "print(event.paylod)" },
  { "field `custmer`", orders "print(event.payload.custmer)" },
  { "field `custmer`", (orders("print(event.payload.custmer)"):gsub('"orders"', '"new"')) },
  { "field `nam`", 'm.sql_projection "s" { on = { ["order.Renamed"] = function(e) print(e.payload.nam) end } }' },
  { "field `nam`", saga 'on = { ["order.Renamed"] = function(_, e) print(e.payload.nam) end }' },
  { "field `nam`", 'm.aggregate "a" { apply = { ["order.Renamed"] = function(_, e) print(e.payload.nam) end } }' },
  { "field `cent`", command "print(args.cent)" },
  { "field `nam`", 'm.decision "rename" { query = print, apply = {}, run = function(_, args) print(args.nam) end }' },
  { "unknown member", 'm.event("order.Noted", { not_e = "a" })' },
  { "unknown member", 'm.event("order.Placed", { customer = "a", lines = {}, to = { city = "a", zip = 1 } })' },
  { '"M"', 'm.event("order.Placed", { customer = "a", lines = { { cents = 1, size = "M" } }, to = { city = "a" } })' },
  { "unknown member", placed 'ctx:dispatch("shop.order", "O", "note", { not_e = "a" })' },
  { "`integer`", placed 'ctx:emit("order.Noted", { note = 1 })' },

  { "unknown event type", listener("order.Plced", "") },
  { "unknown event type", listener("Placed", "") },
  { "unknown event type", 'm.projection "orders" { on = { Placed = print } }' },
  { "unknown event type", 'm.aggregate "shop.order" { apply = { ["order.Payed"] = print } }' },
  { '"order.Plced"', 'm.saga "s" { id = m.by "a", starts = { "order.Plced" } }' },
  { '"order.Plced"', 'm.route "r" { to = "p", start = "now", types = { "order.Plced" } }' },
  { '"order.Payed"', 'm.event "order.Payed"' },
  { '"order.Payed"', 'm.event("order.Payed", {})' },
  { '"order.Payed"', placed 'ctx:emit("order.Payed", { a = 1 }, { key = "a" })' },
  { '"order.Payed"', 'host:emit("order.Payed", {})' },

  { '"shop.ordr"', 'm.projection "orders" { aggregates = { "shop.ordr" }, on = {} }' },
  { '"shop.ordr"', placed 'ctx:dispatch("shop.ordr", "O", "pay")' },
  { '"shop.ordr"', placed 'ctx:dispatch("shop.ordr", "O", "pay", {})' },
  { '"shop.ordr"', 'host:command("shop.ordr", "O", "pay")' },
  { '"pai"', placed 'ctx:dispatch("shop.order", "O", "pai")' },
  { '"plac"', placed 'ctx:dispatch("shop.order", "O", "plac", { customer = "a", cents = 1 })' },
  { '"pai"', 'host:command("shop.order", "O", "pai", {})' },
  { '"renam"', placed 'ctx:dispatch("renam", { name = "a" })' },
  { '"renam"', 'host:decide("renam", { name = "a" })' },
  { '"order"', placed 'ctx:read("order", "O")' },
  { '"order"', 'host:read "order"' },

  { "unknown option", 'm.projection "orders" { on = {}, agregates = { "shop.order" } }' },
  { "unknown option", 'm.listener "l" { on = {}, retry = { atempts = 3 } }' },
  { "unknown option", 'm.event_type "e" { feilds = {} }' },
  { "unknown option", saga 'steps = { { name = "a", command = "b", pivt = true } }' },
  { "unknown option", 'm.aggregate "shop.order" { apply = {}, commands = { place = { run = print, arg = {} } } }' },
  { "unknown option", "t.text { optinal = true }" },
  { "unknown option", placed 'ctx:emit("order.Noted", {}, { ky = "a" })' },
  { "unknown option", placed 'ctx:dispatch("shop.order", "O", "pay", {}, { event = false })' },
  { "unknown option", placed 'ctx:http { url = "a", timout = 1 }' },

  { "`cents`", placed 'ctx:dispatch("shop.order", "O", "place", { customer = "a" })' },
  { "`cents`", 'host:command("shop.order", "O", "place", { customer = "a" })' },
  { '"count"', placed 'ctx:dispatch("shop.stock", "S", "count")' },
  { '"count"', 'host:command("shop.stock", "S", "count")' },
  { "`name`", placed 'ctx:dispatch("rename", {})' },
  { '"rename"', placed 'ctx:dispatch "rename"' },
  { "`name`", 'host:decide("rename", {})' },
  { "`name`", 'm.event("order.Renamed", {})' },
  { '"order.Renamed"', 'm.event "order.Renamed"' },
  { "`city`", 'm.event("order.Placed", { customer = "a", lines = {}, to = {} })' },
}

local INNOCENT = {
  placed "print(event.payload.customer:lower(), event.payload.lines[1].cents + 1, event.payload.to.city, event.id)",
  placed "if event.payload.note and event.payload.note ~= m.null then print(event.payload.note:lower()) end",
  placed 'ctx:emit("order.Imported", event.payload) ctx:emit("order.Placed", event.payload)',
  placed 'm.event("order.Placed", { customer = "a", to = event.payload.to, lines = event.payload.lines })',
  placed "ctx:emit(event.type, { other = 1 }) m.event(event.payload.customer, {}) m.event(event.type)",
  placed 'ctx:emit(event.key == "" and "order.Paid" or "order.Noted", {})',
  placed 'ctx:dispatch("shop.order", "O", event.key, { other = 1 }) ctx:dispatch(event.key, "O", "pay", { other = 1 })',
  placed 'ctx:dispatch("shop.stock", "S", event.key, {}) ctx:dispatch(event.key, { other = 1 })',
  placed 'ctx:dispatch("shop.order", "O", "pay") ctx:dispatch("shop.order", "O", "note")',
  placed 'ctx:dispatch("shop.order", "O", "pay", nil, { events = false }) ctx:dispatch("shop.order", "O", "pay", 1)',
  placed 'ctx:dispatch("shop.quote", "Q", "place", { other = 1 })',
  placed 'ctx:dispatch("rename", { name = "a" }) ctx:dispatch("rename", { name = "a" }, { events = false })',
  placed 'local args = {} args.customer, args.cents = "a", 1 ctx:dispatch("shop.order", "O", "place", args)',
  placed 'local order = ctx:read("orders", "O") print(order and order.items, ctx:read(event.key, "O"))',
  listener("order.Imported", "print(event.payload.file, event.payload.other)"),
  listener("order.Paid", "print(event.payload.other)"),
  listener("parcel.Delivered", "print(event.payload.other)"),
  listener("read-model.Changed", "print(event.payload.other)"),
  listener("*", "print(event.payload.other)"),
  command 'return m.event("order.Renamed", { name = args.customer })',
  'm.aggregate "shop.order" { apply = {}, commands = { new = function(_, args) print(args.other) end } }',
  orders "order.cents, order.customer, order.items = m.null, nil, {} return order",
  'local on = {} for _, name in ipairs { "a" } do on[name] = print end m.listener "l" { on = on }',
  'm.listener "l" { on = { [m.config.type] = function(event) print(event.payload.other) end } }',
  'm.event("order.Noted", { note = m.null }) m.event "order.Noted" m.event("order.Paid", nil, { key = "a" })',
  'm.event("order.Imported", { file = "a", other = 1 }) m.event("order.Paid", "text")',
  'm.event("order.Renamed", { old = "a" }, { revision = 0 })',
  'host:command("shop.stock", "S", "count", { n = 9007199254740993LL }, { id = "a" })',
  'print(host:read("orders")["O"].customer, host:read("orders", "O").other)',
  "t.text { optional = true, max = 1 } t.record({ a = t.uuid() }, { optional = true, extra_fields = true })",
}

describe("lua-language-server #conda", function()
  local app, server

  setup(function()
    local version = process.read_file("scripts/check"):match '"(lua%-language%-server=[%d.]+)"'
    local pipe = assert(io.popen("scripts/lib/conda " .. version))
    server = assert(pipe:read "*l", "cannot install the language server") .. "/bin/lua-language-server"
    pipe:close()
  end)

  local function run(...)
    local result = app:moontide(...)
    assert.equal(0, result.code, result.err)
  end

  before_each(function()
    app = folder.new()
    run("new", ".")
  end)

  after_each(function()
    app:close()
  end)

  local function declare(text)
    app:shell "rm -r handlers spec"
    app:write("handlers/a.lua", text)
    run "types"
  end

  local function ask(wanted)
    local result = app:exec("python3", folder.source "spec/support/language_client.py", server, app.root,
      { stdin = json.encode(wanted), timeout = 300 })
    assert.equal(0, result.code, result.err)
    return json.decode(result.out)
  end

  --- Each text becomes a line of a file that the scripts do not load. Returns the warnings of each, and all others.
  local function warnings(texts, ...)
    app:write("typed.lua", HEAD .. "do " .. table.concat(texts, " end\ndo ") .. " end\n")
    local found, others = {}, {}
    for _, problem in ipairs(ask { check = { "typed.lua", TYPES, ... } }.problems) do
      local line = tonumber(problem:match "^typed%.lua:(%d+)")
      if line then found[line] = found[line] or {} end
      table.insert(found[line] or others, problem)
    end
    return found, others
  end

  local function all_scripts()
    local files = { TYPES }
    for name in app:shell("ls handlers/*.lua spec/*.lua").out:gmatch "%S+" do files[#files + 1] = name end
    assert.is_true(#files > 1)
    return files
  end

  it("flags each misspelt name and missing argument, and no similar correct code", function()
    declare(SHOP)
    local texts, wrong = {}, {}
    for i, case in ipairs(MISTAKES) do texts[i] = case[2] end
    for _, text in ipairs(INNOCENT) do texts[#texts + 1] = text end
    local found, others = warnings(texts, "handlers/a.lua")
    for i, text in ipairs(texts) do
      local said = table.concat(found[i] or {}, "\n")
      if #(found[i] or {}) ~= (MISTAKES[i] and 1 or 0) or MISTAKES[i] and not said:find(MISTAKES[i][1], 1, true) then
        wrong[#wrong + 1] = text .. "\n" .. said
      end
    end
    assert.equal("", table.concat(wrong, "\n\n"))
    assert.same({}, others)
  end)

  it("completes members and names", function()
    declare(SHOP)
    local cases = {
      { placed "print(event.payload.¦)", "customer lines note to" },
      { placed "print(event.payload.lines[1].¦)", "cents size" },
      { command "print(args.¦)", "cents customer" },
      { orders "print(order.¦)", "cents customer" },
      { 'print(host:read("orders", "O").¦)', "cents customer" },
      { placed 'ctx:dispatch("shop.order", "O", "place", { ¦ })', "cents customer" },
      { 'host:command("shop.order", "O", "¦")', '"count" "note" "pay" "place"' },
      { 'm.event("¦")', '"order.Imported" "order.Noted" "order.Paid" "order.Placed" "order.Renamed" "parcel.Delivered" '
        .. '"quote.Placed" "read-model.Changed" "read-model.Deleted" "read-model.Retracted" "stock.Counted" '
        .. '"stream.Closed" "subject.Forgotten"' },
    }
    local texts = {}
    for i, case in ipairs(cases) do texts[i] = HEAD .. case[1] end
    for i, labels in ipairs(ask { complete = texts }.completions) do
      -- The server offers a catch-all field as "string".
      assert.equal(cases[i][2], (table.concat(labels, " "):gsub(" %[?string%]?$", "")), cases[i][1])
    end
  end)

  it("has no warning for a new application, until a member is misspelt", function()
    app:write("handlers/items.lua", [[local m = require "moontide"
      return m.event_type "order.ItemAdded" { fields = { item = m.types.text(), cents = m.types.integer() } }]])
    run "types"
    app:write("handlers/typo.lua", (app:read("handlers/orders.lua"):gsub("payload%.cents", "payload.cent")))
    local problems = ask { check = all_scripts() }.problems
    assert.equal(1, #problems, table.concat(problems, "\n"))
    assert.matches("^handlers/typo.lua:%d+: undefined%-field", problems[1])
  end)

  it("reads the file although git ignores it and it is large", function()
    app:write(".gitignore", TYPES)
    declare(SHOP)
    app:write(TYPES, app:read(TYPES) .. ("-- " .. ("a"):rep(99) .. "\n"):rep(6000))
    assert.matches("field `custmer`", warnings({ placed "print(event.payload.custmer)" })[1][1])
  end)

  for _, example in ipairs { "bank", "courses", "delivery", "orders", "web" } do
    it("has no warning for the example " .. example, function()
      app:shell('rm -r handlers spec && cp -r "$EXAMPLE"/* .', nil, { EXAMPLE = folder.source("examples/" .. example) })
      run "types"
      assert.equal("", table.concat(ask { check = all_scripts() }.problems, "\n"))
    end)
  end

  it("accepts any payload and any new event in an application without declared types", function()
    declare 'return require("moontide").projection "p" { on = { Seen = print } }'
    local found, others = warnings {
      listener("Seen", 'print(event.payload.a.b) ctx:emit("Other", { a = 1 }) ctx:emit "Other"'),
      'm.event("Other", { a = 1 }) m.event "Other" print(host:read("p", "k").a)',
      'm.projection "p" { aggregates = { "any" }, on = { Seen = function(s) s.a = 1 end } }',
    }
    assert.same({ {}, {} }, { found, others })
  end)

  it("reads awkward names exactly as they were declared", function()
    local names = { "end", "private", "fun", "1st", "a-b", "a_b", "'a'", "a\n---@class a: nothing", "a # b",
      "async", "'async'", "true", "false", "nil", "any", "string", "table", "self", "public", "...", "|" }
    for _, list in pairs(json.decode(process.read_file "spec/support/awkward_text.json")) do
      for _, text in ipairs(list) do
        if text ~= "" and #text < 60 and not text:find "%z" and text ~= "*" then names[#names + 1] = text end
      end
    end
    table.sort(names)
    local script, texts = {}, {}
    for i, name in ipairs(names) do
      local quoted = '"' .. name:gsub('[%c"\\]', function(c) return ("\\%03d"):format(c:byte()) end) .. '"'
      local function fill(text) return (text:gsub("NAME", function() return quoted end)) end
      -- The name of a declaration has no control characters, unlike those of its parts.
      if name ~= names[i - 1] then
        local own = name:find "%c" and '"plain' .. i .. '"' or quoted
        local function add(list, text) list[#list + 1] = fill(text):gsub("OWN", function() return own end) end
        add(script, "m.event_type(OWN) { fields = { [NAME] = t.enum { NAME } } }")
        add(script, "m.aggregate(OWN) { apply = { [NAME] = print }, commands = { [NAME] = { run = print, args = "
          .. "{ [NAME] = t.list(t.record { [NAME] = t.text() }) } } } }")
        add(texts, 'host:command(OWN, "a", NAME, { [NAME] = { { [NAME] = "a" } } }) m.event(OWN, { [NAME] = NAME }) '
          .. 'm.listener "l" { on = { [NAME] = print } }')
        add(texts, "m.event(OWN, { [NAME] = false })")
      end
    end
    declare('local m = require "moontide" local t = m.types return {\n' .. table.concat(script, ",\n") .. "}")
    assert.is_nil(app:read(TYPES):find "\n[^-\n]")
    local found, others = warnings(texts)
    assert.same({}, others)
    for i = 1, #texts, 2 do
      assert.same({}, found[i] or {}, texts[i])
      if not texts[i]:find '"__' then -- the server does not check metamethods
        assert.not_matches("unknown member", assert(found[i + 1], texts[i + 1])[1])
      end
    end
  end)
end)
