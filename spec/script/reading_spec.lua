local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local encodings = require "spec.support.encodings"

local HEAD = [[local m = require "moontide"; local t = m.types
local function note(s, e) s.seen = (s.seen or "") .. e.type end
]]
local app

local function use(database)
  before_each(function() app = application.new { database = database } end)
  after_each(function() app:close() end)
end

local function states(name, ...)
  local found = {}
  for _, row in ipairs(app:json("read", name, ...)) do found[row.key] = row.state end
  return found
end

local function run(source, events)
  app:write("handlers/p.lua", HEAD .. source)
  app:append(events)
  app:ok("run", "--until-idle")
  return states "p"
end

dialect.each(function(database)
  describe("scripts", function()
    use(database)

    it('give "*" every type without a handler, in every kind of declaration', function()
      assert.same({ ["A-1"] = { seen = "ACD", own = true } }, run([[return {
        m.event_type "Old" { revision = 1, into = { "C", "D" },
          upcast = { [0] = function() return m.split { m.event "C", m.event "D" } end } },
        m.projection "p" { on = { ["*"] = note, B = function(s) s.own = true end } },
        m.projection "chained" { source = "read-model:p", on = { ["*"] = function(s, e) s.type = e.type end } },
        m.listener "l" { start = "beginning", on = { ["*"] = function(e, c) c:emit(e.type, {}, { key = "l" }) end } },
        m.saga "s" { id = function() return 1 end, starts = { "B" },
          on = { ["*"] = function(_, e, c) c:emit(e.type, {}, { key = "s" }) end } },
        m.projection "emitted" { source = "event-capture", on = { ["*"] = note } },
        m.aggregate "spec.thing" { apply = { ["*"] = note },
          commands = { show = function(s) return m.reject(s.seen) end } } }]],
        { { type = "A" }, { type = "B" }, { type = "Old", revision = 0 } }))
      assert.same({ l = { seen = "ABCD" }, s = { seen = "BCD" } }, states "emitted")
      assert.equal("read-model.Changed", states("chained")["A-1"].type)
      assert.matches("ABCD", app:moontide("command", "spec.thing", "A-1", "show", "--json").out)
      app:ok("read", "p", "A-1", "--materialize")
    end)

    it("can be read with --where on every field type", function()
      local fields, a, b = {}, {}, {}
      local cases = {
        { "text()", '"a"', '"A"' }, { "integer()", "9007199254740993", "9007199254740992" },
        { "double()", "0.1", "0.2" }, { "boolean()", "false", "true" }, { 'enum { "x", "y" }', '"x"', '"y"' },
        { "decimal(18, 2)", '"1234567890123456.01"', '"1234567890123456.02"' },
        { "date()", '"2027-07-01"', '"2027-07-02"' }, { "time()", '"23:59:59.999999999"', '"23:59:59"' },
        { "timestamp()", '"2027-07-01 10:00:00.123456789+01"', '"2027-07-01T09:00:00.123457Z"' },
        { "uuid()", '"0190F6A0-1111-7222-8333-444455556666"', '"0190f6a0-1111-7222-8333-444455556667"' },
        { "bytes()", '"AP8="', '"AP4="' },
      }
      for i, case in ipairs(cases) do
        fields[i] = ("f%d = t.%s"):format(i, case[1])
        a[i], b[i] = ('"f%d":%s'):format(i, case[2]), ('"f%d":%s'):format(i, case[3])
      end
      local all = run(('return m.projection "p" { fields = { %s }, on = { E = function(_, e) return e.payload end } }')
        :format(table.concat(fields, ",")), {
          { type = "E", aggregate_id = "a", payload = "{" .. table.concat(a, ",") .. "}" },
          { type = "E", aggregate_id = "b", payload = "{" .. table.concat(b, ",") .. "}" } })
      for i, case in ipairs(cases) do
        assert.same({ a = assert(all.a) }, states("p", "--where", "f" .. i .. "=" .. case[2]:gsub('"', "")), case[1])
      end
    end)

    it("load with the same fingerprint from files in every encoding", function()
      app:configure 'partitions = ({ twelve = 12 })[file "secret"] or -1'
      local first
      local files = {
        ["moontide.conf.lua"] = app:shell("cat moontide.conf.lua").out,
        ["secret"] = "twelve\n",
        ["t.ddl"] = "-- x\nCREATE TABLE IF NOT EXISTS x (\nid INT PRIMARY KEY);\n",
        ["lib.lua"] = 'return function()\nend, "é"\n',
        ["handlers/p.lua"] = HEAD .. 'return m.sql_projection "p" { tables = "t.ddl", on = { E = require "lib" } }',
      }
      for name, encode in pairs(encodings) do
        for path, text in pairs(files) do app:write(path, encode(text)) end
        local fingerprint = app:json("check").declarations[1].fingerprint
        first = first or fingerprint
        assert.same(first, fingerprint, name)
        app:ok("run", "--until-idle")
      end
      app:write("t.ddl", (files["t.ddl"]:gsub("\n", "\r")))
      assert.same(first, app:json("check").declarations[1].fingerprint)
    end)

    for kind, declaration in pairs {
      projection = 'm.projection "p" { %s, on = { ["*"] = work } }',
      saga = [[m.saga "s" { %s, id = function(e) return e.key end, starts = { "A" },
          on = { ["*"] = function(s, e, c) work(s.state, e); c:emit("E", s.state, { key = e.key }) end } },
        m.projection "p" { source = "event-capture", on = { E = function(_, e) return e.payload end } }]],
    } do
      it("continue a " .. kind .. "'s batch in a fresh Lua state after a memory error", function()
        app:configure 'partitions = 1, limits = { memory = "4MiB" }'
        local events = {}
        for id, name in ("aA bA bX aB aX bC aD"):gmatch "(%a)(%a)" do
          events[#events + 1] = { aggregate_id = id, type = name }
        end
        assert.same({ a = { seen = "ABD" }, b = { seen = "AC" } }, run([[local leak = {}
          local function work(s, e)
            assert(not leak.next, "the old state is in use")
            note(s, e)
            while e.type == "X" do leak.next = { leak.next }; s.leak = leak end
          end
          return { ]] .. declaration:format 'retry = { attempts = 1 }, on_error = "skip"' .. " }", events))
      end)
    end
  end)
end)

dialect.only("sqlite", function(database)
  describe("scripts", function()
    use(database)

    it("accept null and lists from a key function", function()
      local events = {}
      for i, keys in ipairs { "null", "[]", '["a",null,7,"a"]', '"a"', "[9007199254740993]" } do
        events[i] = { type = tostring(i), payload = keys }
      end
      assert.same({ a = { seen = "34" }, ["7"] = { seen = "3" }, ["9007199254740993"] = { seen = "5" },
        all = { seen = "12345" } }, run([[return m.projection "p" { on = { ["*"] = note },
          key = function(e) return e.payload, { nil, "all" } end }]], events))
    end)

    it("keep the digits of whole numbers in tostring", function()
      local texts = { "0", "0.1", "99999999999999", "100000000000000", "-100000000000001", "9007199254740991",
        "1234567890123456789LL", "1e+300" }
      assert.same(texts, run([[return m.projection "p" { on = { ["*"] = function(s, e)
          s.texts = {}
          for i, n in ipairs(e.payload) do s.texts[i] = tostring(n) end
        end } }]], { { payload = "[" .. table.concat(texts, ","):gsub("LL", "") .. "]" } })["A-1"].texts)
    end)

    it("cannot change the tables that they share", function()
      local found = run([[return m.projection "p" { on = { ["*"] = function(s, _, ctx)
          s.tried = 0
          for _, shared in ipairs { m, m.json, m.date, t, ctx.log, string, math, table, _G } do
            for _, change in ipairs { m.array, m.object, function(x) x.encode, x.info = 1, 1 end,
              function(x) rawset(x, "info", 1) end, function(x) setmetatable(x, {}) end } do
              s.tried, s.changed = s.tried + 1, pcall(change, shared) or s.changed
            end
          end
          s.internal = pcall(function() return (require "moontide.declare") end)
        end } }]], { {} })
      assert.same({ tried = 45, internal = false }, found["A-1"])
    end)

    it("upcast an event under a former name, and leave a type that lives on", function()
      assert.equal("NewNewNew", run([[
        local function splits(name, step)
          return m.event_type(name) { revision = 1, into = { "New" }, upcast = { [0] = step } }
        end
        return { splits("Old", function() return m.split { m.event "New" } end),
          splits("Kept", function() return m.split { m.event "Kept", m.event "New" } end),
          splits("Broken", function() error "no" end),
          m.projection "p" { on = { New = note } } }]],
        { { type = "Old" }, { type = "Old", revision = 0 }, { type = "Old", revision = 1 }, { type = "Kept" } }
      )["A-1"].seen)
      assert.matches("is not upcast", app:moontide("append", { stdin = application.event { type = "Broken" } }).err)
    end)

    it("do not crash on deep values with a small stack", function()
      app:write("deep.lua", [[local json = require("moontide").json
        for _, key in ipairs { "a", 1 } do
          for _, value in ipairs { 1, print } do
            for _ = 1, 500 do value = { [key] = value } end
            local good, why = pcall(function() return json.decode(json.encode(value)) end)
            assert(good or why:find "ulimit" or why:find "a function", why)
          end
        end]])
      for _, size in ipairs { 128, 256 } do
        local result = app:shell(('ulimit -s %d; "$MOONTIDE" lua deep.lua'):format(size))
        assert.equal(0, result.code, result.err)
      end
    end)

    it("renew the shape that version 0.1.0 stored for a tables file with a BOM", function()
      app:write("t.ddl", "\239\187\191CREATE TABLE IF NOT EXISTS x (id INT);")
      app:write("handlers/p.lua", HEAD .. [[return m.sql_projection "p" { tables = "t.ddl",
        on = { E = function(_, ctx) ctx:execute "INSERT INTO x VALUES (1)" end } }]])
      app:ok("run", "--until-idle")
      app.db:execute "UPDATE CONSUMERS SET shape_digest = 'WDICbasJcJ6wn98tNaUCsJwr', old_digests = TRUE"
      app.db:execute "DELETE FROM MOONTIDE_RELEASES" -- as after the migration
      app:append { { type = "E" } }
      app:ok("run", "--until-idle")
      assert.equal(1, app:count "x")
      assert.equal(app:json("check").declarations[1].fingerprint.shape,
        app.db:value "SELECT shape_digest FROM CONSUMERS WHERE NOT old_digests")
    end)

    it("get their grants in testing.given and testing.project", function()
      app:write("handlers/p.lua", HEAD .. [[return {
        m.projection "p" { on = { ["*"] = function(s) s.year = os.date("!%Y", 0) end } },
        m.aggregate "a" { apply = { E = note },
          commands = { c = function() return m.reject(os.date("!%Y", 0)) end } } }]])
      app:write("try.lua", [[local testing, list = require "moontide.testing", dofile "handlers/p.lua"
        print(pcall(function() return testing.project(list[1], { { type = "E", key = "k", payload = {} } }).k.year end))
        print(pcall(function() return testing.given(list[2]):when("c").reason end))]])
      assert.matches("^false.*\nfalse", app:ok("lua", "try.lua"))
      app:configure 'grants = { "os" }, database = file "absent"'
      assert.equal("true\t1970\ntrue\t1970\n", app:ok("lua", "try.lua"))
    end)
  end)
end)
