-- The consumers of a worker share the pages that they read.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local proxy = require "spec.support.proxy"

-- Each handler lists its events and then damages the payload.
local SCRIPT = [[
  local function note(state, event)
    state.total = (state.total or "") .. event.payload.n .. " "
    event.payload.n, event.payload.key = "changed", "changed"
  end
  local function list(name, spec)
    spec.on = spec.on or { Even = note, Odd = note }
    return moontide.projection(name)(spec)
  end
  return { %s }]]

dialect.each(function(database)
  describe("a shared page", function()
    local rig

    local function start(list)
      rig = kit.start(database, SCRIPT:format(list), { batch = 5 })
      local events = {}
      for n = 1, 60 do events[n] = { "k" .. n % 7, n % 2 == 0 and "Even" or "Odd", { n = n, key = "k" .. n % 7 } } end
      rig:append_all(events)
    end

    local function expected(first, step)
      local lists = {}
      for n = first, 60, step do lists["k" .. n % 7] = (lists["k" .. n % 7] or "") .. n .. " " end
      return lists
    end

    after_each(function() rig:close() end)

    it("gives each consumer its own types and aggregates, and an unchanged payload", function()
      start [[list("a", { on = { Odd = note } }), list("b", { aggregates = { "other" } }), list("c", {}),
        list("d", { key = moontide.by "key" }), list("e", { on = { Even = note } }),
        list("f", { aggregates = { "third" } }), list("g", { on = { ["*"] = note } }),
        list("h", { key = function(event) event.payload.n = "changed" return event.payload.key, "all" end })]]
      rig:run()
      local all = expected(1, 1)
      for name, lists in pairs { a = expected(1, 2), b = {}, c = all, d = all, e = expected(2, 2), f = {}, g = all } do
        assert.same(lists, rig:totals(name), name)
      end
      assert.equal(all.k3, rig:totals "h".k3)
      assert.is_nil(rig:totals "h".all:find "changed")
    end)

    it("serves consumers that read different partitions", function()
      start 'list("a", {}), list("b", {}), list("c", {}), list("d", {})'
      local skipped = { a = "< 6", b = ">= 6", c = "< 0", d = "> 3" }
      for name, condition in pairs(skipped) do
        rig:query("UPDATE CONSUMER_CHECKPOINTS SET position = 60 WHERE partition_no " .. condition
          .. " AND consumer_id = (SELECT id FROM CONSUMERS WHERE consumer_name = ?)", name)
      end
      rig:reopen()
      rig:run()
      for name, condition in pairs(skipped) do
        local lists = expected(1, 1)
        for _, row in ipairs(rig:query("SELECT aggregate_id FROM EVENT_STORE WHERE partition_key " .. condition)) do
          lists[row.aggregate_id] = nil
        end
        assert.is_not_nil(next(lists))
        assert.same(lists, rig:totals(name), name)
      end
    end)

    it("is not reused by a rebuild after the events were edited", function()
      start 'list("a", {}), list("b", {})'
      rig:run()
      rig:query [[UPDATE EVENT_STORE SET payload = '{"n":"erased"}' WHERE global_position = 56]]
      rig.host:rebuild "b"
      rig:run()
      assert.matches("49 erased $", rig:totals "b".k0)
    end)

    if database.name == "sqlite" then return end

    it("is read once for four consumers", function()
      start 'list("a", {}), list("b", {}), list("c", {}), list("d", {})'
      rig.host:close()
      rig.host = nil
      rig.app:configure "partitions = 12, batch = 5"
      local proxied, pages = proxy.start(rig.app, {}), 0
      rig.app:ok("run", "--until-idle", "--database", proxied.url)
      for _, event in ipairs(proxied:trace()) do
        if (event.statement or ""):find "^SELECT global_position" then pages = pages + 1 end
      end
      assert.is_true(pages >= 12 and pages < 24, pages .. " queries for 12 pages")
    end)
  end)
end)
