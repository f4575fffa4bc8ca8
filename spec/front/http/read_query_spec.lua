-- The questions of a web page: lists, prefixes, keys, counts, and waits through several projections.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local HANDLERS = [[
local moontide = require "moontide"
local t = moontide.types
local function copy(name, from)
  return moontide.projection(name) { source = "read-model:" .. from, on_error = "dead_letter",
    on = { ["read-model.Changed"] = function(_, event)
      if event.payload.name == name then error(moontide.permanent "no") end
      return event.payload
    end } }
end
return {
  moontide.projection "items" { source = "event-capture", on = { Set = function(_, event) return event.payload end },
    fields = { name = t.text { optional = true }, n = t.integer() } },
  copy("second", "items"), copy("third", "second"),
}]]

local LAST = "\244\143\191\191" -- U+10FFFF
local NAMES = { "Al", "Ali", "al", "Am", "a,b", "a%", "é", "éa", "ê", "\127", "\237\159\191x", "a" .. LAST, LAST, "" }

dialect.each(function(database)
  describe("a query of read models", function()
    local app, api

    local function set(key, payload)
      return api:post("/v1/emit", { type = "Set", key = key, payload = payload }).headers["moontide-position"]
    end
    local function get(where, rest)
      return api:get(("/v1/read-models/items?where=%s%s"):format(http.escape(where), rest or ""))
    end
    local function keys(where)
      local page, found = get(where, "&count=true"), {}
      for i, model in ipairs((assert(page.json.read_models, page.body))) do found[i] = model.key end
      assert.equal(#found, page.json.total)
      return table.concat(found, " ")
    end

    setup(function()
      app = application.new { database = database, handlers = { ["items.lua"] = HANDLERS } }
      api = http.serve(app)
      for i, name in ipairs(NAMES) do set(("k%02d"):format(i), { name = name, n = i }) end
      local position = set("x", { n = 99 })
      assert.equal(200, api:get("/v1/projections/items/wait?timeout=60s&position=" .. position).code)
    end)
    teardown(function()
      api:stop()
      app:close()
    end)

    it("finds exactly the texts with a prefix", function()
      for _, prefix in ipairs { "A", "a", "", "\237\159\191", unpack(NAMES) } do
        local expected = {}
        for i, name in ipairs(NAMES) do
          if name:sub(1, #prefix) == prefix then expected[#expected + 1] = ("k%02d"):format(i) end
        end
        assert.equal(table.concat(expected, " "), keys("name^=" .. prefix), prefix)
      end
    end)

    it("takes lists and conditions on the key", function()
      for where, expected in pairs { ["n in 2,4,500"] = "k02 k04", ['name in ["a,b","Al"]'] = "k01 k05",
        ['name in [null,"é"]'] = "k07 x", ["n in []"] = "", ["name in al"] = "k03", ["name=x in y"] = "",
        ["key>k12"] = "k13 k14 x", ["key in x,k01"] = "k01 x", ["key^=k1"] = "k10 k11 k12 k13 k14" } do
        assert.equal(expected, keys(where), where)
      end
    end)

    it("refuses a condition that it cannot read", function()
      for _, where in ipairs { "n^=1", "n in 1,x", "n in 1, 2", "name in ", "n in [1", "n in [[1]]", "n ^= 1",
        "name in (Al,al)", "name in 'Al','al'", 'name in "Al"', "name in {Al}",
        'name in ["\\u0000"]', "n in 1" .. (",1"):rep(1000) } do
        assert.equal(400, get(where).code, where)
      end
    end)

    it("counts all matches on every page", function()
      local first = get("n<6", "&count=true&limit=2").json
      local second = get("n<6", "&count=true&limit=2&cursor=" .. first.cursor).json
      assert.same({ 5, 5, "k03" }, { first.total, second.total, second.read_models[1].key })
      assert.is_nil(get("n<6").json.total)
      assert.equal("2\n", app:ok("read", "items", "--where", "name^=Al", "--count"))
      assert.same({ total = 1 }, app:json("read", "items", "--where", "n in 3", "--count"))
    end)

    it("waits through projections of projections", function()
      local function third(position, timeout)
        return api:get(("/v1/read-models/third/w?timeout=%s&wait=%s"):format(timeout or "60s", position))
      end
      assert.equal(1, third(set("w", { n = 1 })).json.state.n)
      for n, name in ipairs { "items", "second", "third" } do
        app:ok("pause", name)
        local position = set("w", { n = n + 1 })
        assert.equal(504, third(position, "200ms").code, name)
        app:ok("resume", name)
        assert.equal(n + 1, app:json("read", "third", "w", "--wait", position, "--timeout", "60s")[1].state.n)
      end
      assert.equal(409, third(set("w", { n = 9, name = "second" })).code)
      assert.equal(400, third("event-store:1").code)
    end)
  end)
end)
