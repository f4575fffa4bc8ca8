-- A rollback moves a type for some aggregates or sources, and leaves the others without a handler.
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

local WITHOUT, WITH, ANY = 'on("x", "A"),', 'on("x", "A B"),', 'on("x", "*"),'
local ORDERS, INVOICES, ALL = on("y", "B", "order"), on("z", "B", "invoice"), "order invoice cart"
local EVENTS = "B B:invoice B:cart"

dialect.each(function(database)
  describe("a rollback with a move", function()
    local t

    before_each(function() t = moves.new(database) end)
    after_each(function() t.app:close() end)

    local function letters() return t.app:count "CONSUMER_UNDELIVERED_MESSAGES" end
    local function warns() return t.app:ok "status":find "passed events" ~= nil end

    local function roll_back(old, new, words)
      t:run(old)
      t:apply(new, EVENTS)
      t:apply(old, words or EVENTS)
    end

    local function assert_recovered(release, count, consumers)
      t:run(release)
      assert.equal(count, letters())
      for name in (consumers or "x"):gmatch "%l" do
        if count > 0 then t.app:ok("dead-letters", "retry", "--consumer", name) end
      end
      t:run(release)
      t:assert_once()
      assert.is_false(warns())
    end

    for name, case in pairs {
      ["one aggregate"] = { WITHOUT .. on("y", "B C", "order"), WITH .. on("y", "C", "order"), 16 },
      ["two takers #slow"] = { WITHOUT .. ORDERS .. INVOICES, WITH, 8 },
      ["listed aggregates #slow"] = { on("x", "A", ALL) .. ORDERS, on("x", "A B", ALL), 16 },
      ['a type of "*" #slow'] = { WITHOUT .. ORDERS, ANY, 16 },
      ['a taker of "*" #slow'] = { WITHOUT .. on("y", "*", "order"), ANY, 16 },
      ["a whole move #slow"] = { WITHOUT .. 'on("y", "B")', WITH, 0 },
      ["a whole move to two takers #slow"] = { on("x", "A", ALL) .. on("y", "B", "order cart") .. INVOICES,
        on("x", "A B", ALL), 0 },
    } do
      it("makes dead letters of only the unhandled events: " .. name, function()
        local old, new, missed = case[1], case[2], case[3]
        roll_back(old, new)
        assert.equal(missed > 0, warns())
        assert_recovered(new, missed)
      end)
    end

    it("repeats no unmoved event if the taker lags until the handler returns", function()
      local old, new = WITHOUT .. on("y", "B C", "order"), WITH .. on("y", "C", "order")
      t:run(old)
      t.app:ok("pause", "y")
      t:apply(new, "C B B:invoice")
      t:apply(old, "B B:invoice")
      t.app:ok("resume", "y")
      assert_recovered(new, 8)
    end)

    if database.name ~= "sqlite" then return end

    it("repeats no dropped event if the rollback hands over the backlog of another type #slow", function()
      local old, new = 'on("x", "A C"), on("y", "D")', WITH .. 'on("y", "C D")'
      t:run(old)
      t.app:ok("pause", "y")
      t:apply(new, "C B")
      t.app:ok("resume", "y")
      t.app:ok("pause", "x")
      t:run(old)
      t.app:ok("resume", "x")
      assert_recovered(new, 0)
    end)

    it("does not report the events that the taker has handled #slow", function()
      roll_back(WITHOUT .. ORDERS, WITH, "B")
      assert.is_false(warns())
      assert_recovered(WITH, 0)
    end)

    it("records the source that the taker does not read #slow", function()
      local form = 'on("x", %q, { source = { "event-store", "event-capture" } }),'
      local old, new = form:format "A" .. 'on("y", "B")', form:format "A B"
      roll_back(old, new)
      t.app:ok("emit", { stdin = '{"type":"B","payload":{}}\n' })
      t:run(old)
      t:run(new)
      assert.equal("event-capture", t.app.db:value "SELECT source_name FROM CONSUMER_UNDELIVERED_MESSAGES")
      t:assert_once()
    end)

    it("divides the missed events between later takers #slow", function()
      roll_back(WITHOUT, WITH)
      assert_recovered(WITHOUT .. on("y", "B", "order cart") .. INVOICES, 24, "y z")
    end)

    it("keeps recording the rest after a later partial move #slow", function()
      roll_back(WITHOUT, WITH, "B:cart")
      t:apply(WITHOUT .. ORDERS, EVENTS)
      assert_recovered(WITH, 24)
    end)

    it("records each event once if a second rollback drops the rest #slow", function()
      t:run(WITHOUT .. on("y", "C", "order"))
      roll_back(WITHOUT .. on("y", "B C", "order"), WITH .. on("y", "C", "order"))
      t:apply(WITHOUT .. on("y", "C", "order"), EVENTS)
      assert_recovered(WITH .. on("y", "C", "order"), 40)
    end)

    for name, releases in pairs { has = { WITH }, had = { WITHOUT .. ORDERS, WITH } } do
      it(("collects the dead letters of a further consumer that %s the handler #slow"):format(name), function()
        roll_back(WITHOUT .. ORDERS, WITH)
        t:apply(WITHOUT .. ORDERS .. INVOICES, EVENTS)
        for _, release in ipairs(releases) do t:run(release) end
        assert_recovered(WITH, 24)
      end)
    end
  end)
end)
