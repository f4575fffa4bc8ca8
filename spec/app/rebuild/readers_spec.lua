-- What the readers of a projection see of its rebuild in place.
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local kit = require "spec.support.kit"

local SCRIPT = [[return {
  moontide.projection "sums" { changes = "every", fields = { total = t.integer(), %s },
    on = { Put = function(s, e) s.total = (s.total or 0) + e.payload.n %s end } },
  moontide.projection "copy" { source = "read-model:sums",
    on = { ["read-model.Changed"] = function(_, e) return e.payload end } },
  moontide.query "all" { reads = { "sums" }, fields = { total = t.integer() }, sql = "SELECT total FROM sums" },
  moontide.listener "echo" { source = "read-model:%s", start = "now", %s on = {
    ["*"] = function(e, ctx) ctx:emit("Echo", { text = e.key .. "=" .. e.payload.total }) end } } }]]
local FIX = 'if e.key == "B" then s.total = s.total + 1 end'

local function script(s) return SCRIPT:format(s.field or "", s.code or "", s.source or "sums", s.option or "") end

dialect.each(function(database)
  local rig

  after_each(function() rig:close() end)

  describe("a rebuild in place", function()
    local function start(options)
      rig = kit.start(database, script(options or {}))
      rig:run()
      rig:append_all { { "A", "Put", { n = 1 } }, { "A", "Put", { n = 2 } }, { "B", "Put", { n = 5 } } }
      rig:run()
    end

    -- Returns what the listener gets of the rebuild.
    local function rebuild(options, ...)
      local before, texts = #rig.host:emitted "Echo", {}
      rig:script(script(options))
      rig.host:close()
      rig.app:ok("rebuild", "sums", ... or "--in-place", select(2, ...))
      rig:open()
      rig:run()
      for i, event in ipairs { unpack(rig.host:emitted "Echo", before + 1) } do texts[i] = event.payload.text end
      return table.concat(texts, " ")
    end

    for name, words in pairs { ["all keys"] = {}, ["one key"] = { "--key", "B" } } do
      it("publishes only the final states that it changes, for " .. name, function()
        start()
        assert.equal("", rebuild({}, unpack(words)))
        assert.equal("B=6", rebuild({ code = FIX }, unpack(words)))
        assert.same({ A = 3, B = 6 }, rig:totals "copy")
      end)
    end

    for _, source in ipairs { "sums", "copy" } do
      it("needs on_rebuild for a new field, from a listener of " .. source, function()
        local options = { source = source, field = "big = t.boolean()", code = "s.big = true" }
        start { source = source }
        rig:script(script(options))
        assert.matches("new field 'big'.*listener 'echo'", rig.app:fails(3, "rebuild", "sums"))
        options.option = 'on_rebuild = "ignore",'
        assert.equal("", rebuild(options))
        rig:append("A", "Put", { n = 1 })
        rig:run()
        assert.equal("A=4", table.remove(rig.host:emitted "Echo").payload.text)
        assert.is_true(rig.host:read("copy", "B").big)
      end)
    end

    it("gives every row with a new field to a listener that wants them", function()
      start()
      assert.equal("A=3 B=5",
        rebuild { field = "big = t.boolean()", code = "s.big = true", option = 'on_rebuild = "handle",' })
    end)

    it("refuses reads until its end, unless they ask for partial rows #wide", function()
      start()
      rig.host:close()
      rig.app:ok("rebuild", "sums", "--in-place")
      rig.app:ok("pause", "sums")
      for _, words in ipairs { { "read", "sums" }, { "read", "sums", "A" }, { "query", "all" } } do
        assert.matches("being replayed in place", rig.app:fails(3, unpack(words)))
        table.insert(words, "--partial-rows")
        assert.matches("3", rig.app:ok(unpack(words)))
      end
      local api = http.serve(rig.app)
      for _, path in ipairs { "/v1/read-models/sums", "/v1/read-models/sums/A", "/v1/queries/all" } do
        assert.equal(503, api:get(path).code)
        assert.matches("projection%-replaying", api:get(path).body)
        assert.equal(200, api:get(path .. "?partial_rows=true").code)
      end
      assert.equal(200, api:get("/v1/read-models/copy/A").code)
      rig.app:ok("resume", "sums")
      assert.equal(3, api:get("/v1/read-models/sums/A?wait=event-store:3&timeout=60s").json.state.total)
      api:stop()
    end)
  end)

  describe("the rebuild of a SQL projection", function()
    local function start(reset)
      rig = kit.start(database, ([[return moontide.sql_projection "p" { tables = "t.sql",
        reset = function(ctx) ctx:execute "DELETE FROM sales" %s end,
        on = { Sold = function(e, ctx)
          ctx:query "SELECT n FROM rates"
          ctx:execute("INSERT INTO sales VALUES (?)", e.position)
          ctx:upsert("totals", { id = 1 }, { n = moontide.add(1) })
        end } }]]):format(reset), { files = { ["t.sql"] = [[CREATE TABLE sales (n INTEGER);
          CREATE TABLE totals (id INTEGER PRIMARY KEY, n INTEGER);]] } })
      rig:query "CREATE TABLE rates (n INTEGER)"
      rig:query "INSERT INTO rates VALUES (1)"
      rig:append("A", "Sold", {})
      rig:run()
    end

    it("is refused if reset omits a table that the handlers write", function()
      start ""
      assert.matches("write the table totals", rig.app:fails(3, "rebuild", "p"))
      assert.equal(1, rig.app:count "sales")
    end)

    it("may keep rows that reset sets to zero, and rows that the handlers only read", function()
      start 'ctx:execute "UPDATE totals SET n = 0"'
      rig.host:rebuild "p"
      rig:run()
      assert.equal(1, rig:value "SELECT n AS value FROM totals")
    end)
  end)
end)
