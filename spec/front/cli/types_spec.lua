-- `moontide types`. types_editor_spec.lua shows its file to the language server.
local application = require "spec.support.application"
local process = require "spec.support.process"

local FILE = ".moontide-types.lua"

describe("moontide types", function()
  local app

  before_each(function()
    app = application.new()
  end)

  after_each(function()
    app:close()
  end)

  local function declare(text)
    app:write("handlers/a.lua", 'local m = require "moontide" local t = m.types return { ' .. text .. " }")
  end
  local function typed(field) return ('m.event_type "order.Placed" { fields = { %s = t.text() } }'):format(field) end
  local function listener(name, type, options)
    return ('m.listener "%s" { start = "now", on = { ["%s"] = print }, %s }'):format(name, type, options or "")
  end

  --- The names that an alias of the file accepts, without the built-in event types.
  local function accepted(alias, ...)
    declare(table.concat({ ... }, ", "))
    app:ok "types"
    local names = {}
    for name in app:read(FILE):match("@alias app%." .. alias .. " ([^\n]*)"):gmatch '"(.-)"' do
      if not name:find "^read%-model%." and name ~= "stream.Closed" and name ~= "subject.Forgotten" then
        names[#names + 1] = name
      end
    end
    return table.concat(names, " ")
  end

  it("needs no database, and writes only if the names have changed", function()
    declare(typed "customer")
    assert.is_true(app:json("types", "--database", "sqlite:absent/none.db").written)
    assert.matches("@field customer string", app:read(FILE))
    declare("\n\n" .. typed "customer")
    assert.is_false(app:json("types").written)
    assert.matches(FILE .. " is current", app:ok "types", 1, true)
  end)

  it("exits with status 3 under --check if the file is missing or outdated, and writes nothing", function()
    declare(typed "customer")
    assert.matches("run `moontide types`", app:fails(3, "types", "--check"), 1, true)
    assert.is_nil(app:read(FILE))
    app:ok "types"
    app:ok("types", "--check")
    local text = app:read(FILE)
    app:write(FILE, text .. "\n")
    app:fails(3, "types", "--check")
    app:write(FILE, text)
    declare(typed "client")
    app:fails(3, "types", "--check")
    assert.equal(text, app:read(FILE))
  end)

  it("keeps the file if the scripts do not load, and reports a file that it cannot write", function()
    declare(typed "customer")
    app:ok "types"
    declare "="
    app:fails(78, "types")
    assert.matches("customer", app:read(FILE))
    declare(typed "customer")
    app:shell(("rm %s && mkdir %s"):format(FILE, FILE))
    assert.matches("cannot write .*" .. FILE:gsub("%p", "%%%0"), app:fails(1, "types"))
  end)

  it("writes beside the configuration, and the file is no script there", function()
    app:write("shop/moontide.conf.lua", 'return { database = "sqlite:shop.db", scripts = "code" }')
    app:write("shop/code/a.lua", 'return require("moontide").projection "p" { on = { A = print } }')
    local function report() return app:json("check", "--config", "shop/moontide.conf.lua") end
    local before = report()
    app:ok("types", "--config", "shop/moontide.conf.lua")
    app:write("shop/code/" .. FILE, app:read("shop/" .. FILE))
    assert.same(before, report())
  end)

  it("prints the editor's settings until they name both kinds of annotations", function()
    declare(typed "customer")
    app:write(".luarc.json", "{}")
    local settings = app:expect(0, "types").err:match "%.luarc%.json:\n(.*)"
    assert.is_string(app:read(application.json.decode(settings)["workspace.library"][1] .. "/moontide.lua"))
    assert.equal("{}", app:read ".luarc.json")
    app:write(".luarc.json", settings)
    assert.equal("", app:expect(0, "types").err)
  end)

  it("has nothing to do in a new application, whatever the environment names", function()
    app:ok("new", "shop", { env = { DATABASE_URL = "unknown:", MOONTIDE_SCRIPTS = "other" } })
    local result = app:expect(0, "types", { cwd = app:file "shop" })
    assert.same({ "./" .. FILE .. " is current\n", "" }, { result.out, result.err })
  end)

  it("accepts an undeclared event type, but not a saved misspelling of a certain one", function()
    local placed = typed "customer"
    assert.equal("order.Placed parcel.Sent", accepted("EventType", placed, listener("a", "parcel.Sent")))
    assert.equal("order.Placed", accepted("EventType", placed, listener("a", "order.Plced")))
    assert.equal("parcel.Sent", accepted("EventType", listener("a", "parcel.Sent"), listener("b", "parcel.Sent"),
      listener("c", "parcel.Snt")))
    assert.equal("order.Placed", accepted("EventType", placed,
      'm.listener "a" { start = "now", on = { ["order.Placed"] = function(_, ctx) ctx:emit "order.Plced" end } }'))
  end)

  it("accepts a similar name that is declared, used twice, handled beside the other, or its request", function()
    local placed, both = typed "customer", "order.Placed order.Played"
    assert.equal(both, accepted("EventType", placed, 'm.event_type "order.Played" {}'))
    assert.equal(both, accepted("EventType", placed, listener("a", "order.Played"), listener("b", "order.Played")))
    assert.equal(both, accepted("EventType", placed,
      'm.projection "p" { on = { ["order.Placed"] = print, ["order.Played"] = print } }'))
    assert.equal("order.Place order.Placed", accepted("EventType", placed, listener("a", "order.Place")))
  end)

  it("refuses an event type that the consumer's aggregates do not apply", function()
    local order = 'm.aggregate "order" { apply = { Placed = print } }'
    assert.equal("Placed", accepted("EventType", order, listener("a", "Created", 'aggregates = { "order" }')))
    assert.equal("Created Placed",
      accepted("EventType", order, listener("a", "Created", 'aggregates = { "order", "cart" }')))
    assert.equal("Created Placed", accepted("EventType", order,
      listener("a", "Created", 'aggregates = { "order" }, source = { "event-store", "event-capture" }')))
  end)

  it("accepts an undeclared aggregate, but not a saved misspelling", function()
    assert.equal("cart shop.order", accepted("AggregateType", 'm.aggregate "shop.order" { apply = { A = print } }',
      listener("a", "A", 'aggregates = { "cart", "shop.ordr" }')))
  end)

  it("writes valid UTF-8 for a member whose name is not", function()
    declare 'm.event_type "A" { fields = { ["\\255\\0"] = t.text() } }'
    app:ok "types"
    assert.matches('["\\255\\000"] string', app:read(FILE), 1, true)
  end)

  it("closes every class of options, and the annotations know every option of a declaration", function()
    declare(typed "customer")
    app:ok "types"
    local text = app:read(FILE)
    local api = process.read_file "lua/moontide/meta/moontide.lua"
    for class in api:gmatch "@class (moontide%.%w+)\n" do
      if class:find "Spec$" or class:find "Options$" then
        assert.matches("@class " .. class .. "\n---@field [string]", text, 1, true)
      end
    end
    local kinds = 0
    for kind, class in api:gsub("@return fun%(spec: (%S+)%)[^\n]*\nfunction moontide%.([%w_]+)", "@%2=%1@")
      :gmatch "@([%w_]+)=(%S+)@" do
      local _, problem = pcall(require("moontide")[kind] "a", { ["?????????????"] = true })
      local fields = api:match("@class " .. class .. "\n(.-)\n\n")
      for option in assert(problem:match "expected one of: (.*)", problem):gmatch "[%w_]+" do
        assert(fields:find("@field " .. option .. "[? ]") or kind == "route" and option == "on", class .. "." .. option)
      end
      kinds = kinds + 1
    end
    assert.is_true(kinds >= 14)
  end)

  describe("under dev #wide", function()
    local start = require "spec.support.dev"

    it("is kept current, without causing a save", function()
      declare(typed "customer")
      app:write(FILE, "")
      local dev = start(app)
      app:ok("types", "--check")
      dev:save(function() declare(typed "client") end)
      app:ok("types", "--check")
      dev:save(function() declare(typed "buyer") end)
      assert.matches("@field buyer string", app:read(FILE))
      dev:stop()
      assert.equal(2, select(2, dev.host:out():gsub(" saved", "")))
    end)

    it("is not created, and a failure to write it is only a warning", function()
      declare(typed "customer")
      local dev = start(app)
      assert.is_nil(app:read(FILE))
      assert.matches("warning: cannot write", dev:save(function()
        app:shell("mkdir " .. FILE)
        declare(typed "client")
      end))
      dev:stop()
    end)
  end)
end)
