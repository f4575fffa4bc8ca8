-- A rollback keeps a handler in its consumer, but with fewer aggregates.
-- Tags: #wide
local dialect = require "spec.support.dialect"
local moves = require "spec.support.moves"

---@param name string
---@param types string
---@param aggregates string separated by spaces
---@return string
local function on(name, types, aggregates)
  return ("on(%q, %q, { aggregates = { %s } }),"):format(name, types, (aggregates:gsub("%l+", '"%0",')))
end

local ONE, TWO, ALL = on("x", "A", "order"), on("x", "A", "order invoice"), 'on("x", "A"),'
local EVENTS = "A A:invoice A:cart"

dialect.each(function(database)
  describe("a rollback to fewer aggregates", function()
    local t

    before_each(function() t = moves.new(database) end)
    after_each(function() t.app:close() end)

    local function letters() return t.app:count "CONSUMER_UNDELIVERED_MESSAGES" end

    local function deploy(...)
      for _, release in ipairs { ... } do t:run(release) end
    end

    local function assert_recovered(release, count, still_open)
      t:run(release)
      assert.equal(count, letters())
      if count > 0 then t.app:ok("dead-letters", "retry", "--consumer", "x") end
      t:run(release)
      t:assert_once()
      assert.equal(still_open or 0,
        t.app:count [[MOONTIDE_STATE WHERE kind = 'missed-range' AND value LIKE '%"open"%']])
    end

    for name, case in pairs {
      ["a named type"] = { ONE, ALL },
      ['"*" #slow'] = { on("x", "*", "order"), 'on("x", "*")' },
      ['a type of "*" #slow'] = { ONE, 'on("x", "*")' },
    } do
      it("makes dead letters of the other aggregates' events: " .. name, function()
        t:run(case[1])
        t:apply(case[2], EVENTS)
        t:apply(case[1], EVENTS)
        assert_recovered(case[2], 16)
      end)
    end

    if database.name ~= "sqlite" then return end

    it("records each event once over several rollbacks #slow", function()
      local none = on("x", "B", "order")
      deploy(none, ONE, TWO, ALL)
      for _, release in ipairs { TWO, ONE, none, ONE } do t:apply(release, EVENTS) end
      assert_recovered(ALL, 64, 1) -- the handler of B does not return
    end)

    it("keeps recording the aggregates that have not returned #slow", function()
      deploy(ONE, TWO, ALL)
      t:apply(ONE, EVENTS)
      t:apply(TWO, EVENTS)
      assert.equal(8, letters())
      assert_recovered(ALL, 24)
    end)

    it("keeps the events if it is repeated before their dead letters are written #slow", function()
      deploy(ONE, ALL)
      t:apply(ONE, EVENTS)
      t.app:ok("pause", "x")
      deploy(ALL, ONE)
      t.app:ok("resume", "x")
      t:run(ONE)
      assert_recovered(ALL, 16)
    end)

    it("keeps the events through a deployment with --accept #slow", function()
      deploy(ONE, ALL)
      t:apply(ONE, EVENTS)
      t:accept(ONE)
      t:accept(ALL)
      assert_recovered(ALL, 16)
    end)

    it("makes no dead letters for a paused consumer #slow", function()
      deploy(ONE, ALL)
      t.app:ok("pause", "x")
      t:apply(ONE, EVENTS)
      t:run(ALL)
      t.app:ok("resume", "x")
      assert_recovered(ALL, 0)
    end)

    it("repeats nothing if it hands over the backlog of another type #slow", function()
      local old, new = on("x", "A C", "order") .. 'on("y", "D")', ALL .. 'on("y", "C D")'
      t:run(old)
      t.app:ok("pause", "y")
      t:apply(new, "C A:invoice")
      t.app:ok("resume", "y")
      t.app:ok("pause", "x")
      t:run(old)
      t.app:ok("resume", "x")
      t:run(new)
      t:assert_once()
    end)

    local OLD, NEW = ONE .. on("y", "A C", "invoice"), ALL .. on("y", "C", "invoice")

    it("repeats nothing if the taker of one aggregate lags #slow", function()
      t:run(OLD)
      t.app:ok("pause", "y")
      t:apply(NEW, "C:invoice A:invoice A:cart")
      t:apply(OLD, "A:invoice")
      t.app:ok("resume", "y")
      assert_recovered(NEW, 0)
    end)

    it("loses nothing if the giver of one aggregate lags #slow", function()
      deploy(OLD, NEW)
      t.app:ok("pause", "x")
      t:apply(OLD, "A:cart A:invoice")
      t:run(NEW)
      t.app:ok("resume", "x")
      assert_recovered(NEW, 0)
    end)
  end)
end)
