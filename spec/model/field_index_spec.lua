local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local t = require "moontide".types

local SCRIPT = [[
  return moontide.projection "sums" { fields = { total = t.integer { %s }, name = t.text() },
    on = { Put = function(state) state.total, state.name = (state.total or 0) + 1, "n" end } }]]

it("a unique field cannot have index = false", function()
  assert.error_matches(function() t.text { unique = true, index = false } end, "a unique field needs its index")
end)

dialect.each(function(database)
  describe("index = false", function()
    local rig

    local function indexes()
      local names = {}
      for _, index in ipairs(rig.app.db:indexes "sums") do names[#names + 1] = index.name:match "^idx_sums_(.*)" end
      table.sort(names)
      return names
    end

    local function put()
      rig:append("A", "Put", {})
      rig:run()
      return rig:value "SELECT total AS value FROM sums"
    end

    after_each(function() rig:close() end)

    it("creates the column without an index", function()
      rig = kit.start(database, SCRIPT:format "index = false")
      assert.same({ 1, 2 }, { put(), put() })
      rig:reopen()
      assert.same({ "name" }, indexes())
      if database.name == "postgres" then
        assert.equal("fillfactor=50",
          rig:value "SELECT reloptions[1] AS value FROM pg_class WHERE oid = 'sums'::regclass")
      end
    end)

    it("neither halts an existing projection nor alters its table", function()
      rig = kit.start(database, SCRIPT:format "")
      put()
      rig:script(SCRIPT:format "index = false")
      rig:reopen()
      assert.equal(2, put())
      assert.same({ "name", "total" }, indexes())
      rig:query("DROP INDEX idx_sums_total" .. (database.name == "mysql" and " ON sums" or ""))
      rig:reopen()
      assert.equal(3, put())
      assert.same({ "name" }, indexes())
    end)
  end)
end)
