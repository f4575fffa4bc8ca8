-- A handler that an ordinary deployment removes: its events become dead letters if it returns in time.
-- Tags: #wide
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local moves = require "spec.support.moves"

local BOTH, ONE = 'on("x", "A B")', 'on("x", "A")'
local LETTERS = "CONSUMER_UNDELIVERED_MESSAGES"

dialect.each(function(database)
  describe("a removed handler", function()
    local t

    before_each(function() t = moves.new(database) end)
    after_each(function() t.app:close() end)

    local function letters() return t.app:count(LETTERS .. " WHERE failure_reason LIKE 'rollback:%'") end

    local function plan(declarations)
      t:write(declarations)
      return t.app:ok "plan"
    end

    local function recover(declarations, count)
      t:run(declarations)
      assert.equal(count, letters())
      t.app:ok("dead-letters", "retry", "--consumer", "x")
      t:run(declarations)
      t:assert_once()
    end

    -- Positions 1 to 8 are handled, and 9 to 16 are missed.
    local function remove(both, one)
      t:apply(both or BOTH, "B")
      t:apply(one or ONE, "B A")
    end

    for name, case in pairs {
      ["a rollback"] = { BOTH, ONE, BOTH },
      ["new scripts"] = { BOTH, ONE, 'on("x", "A B C")' },
      ["a saga"] = { 'saga("x", "A B")', 'saga("x", "A")', 'saga("x", "A B")' },
      ['"*" #slow'] = { 'on("x", "*")', ONE, BOTH },
    } do
      it("leaves dead letters when it returns in " .. name, function()
        remove(case[1], case[2])
        local text = plan(case[3])
        assert.matches("unhandled %(warn%)[^\n]*'B' again, and has passed[^\n]* 9 and 24 [^\n]*dead letters", text)
        assert.equal(name == "a saga", text:find "deadlines will not wait" ~= nil)
        recover(case[3], 8)
        assert.not_matches("passed", plan(case[3]))
      end)
    end

    it("leaves dead letters when an aggregate returns", function()
      t:run(BOTH)
      t:apply('on("x", "A B", { aggregates = { "order" } })', "B B:invoice")
      assert.matches("'B' again, and has passed[^\n]* 9 and 16 ", plan(BOTH))
      recover(BOTH, 8)
    end)

    it("causes no warning and no note while it is absent", function()
      t:run(BOTH)
      assert.not_matches("warn", plan(ONE))
      t:apply(ONE, "B")
      assert.not_matches("'B'", t.app:ok "status")
      assert.not_matches("warn", plan 'on("x", "A C")')
    end)

    it("is not announced if it has missed nothing", function()
      t:apply(BOTH, "B")
      t:apply(ONE, "A")
      assert.not_matches("again", plan(BOTH))
      t:run(BOTH)
      assert.equal(0, letters())
    end)

    it("gets no dead letters after the command that the plan prints", function()
      local odd = "it's$(odd)"
      local all = ('on("x", "A B %s")'):format(odd)
      remove(all)
      t.app:append { { type = odd } }
      t:run(ONE)
      local command = plan(all):match "`moontide (discard%-missed x %-%-type 'it[^`]*)`"
      assert.equal(0, t.app:exec("sh", "-c", '"$0" ' .. command, folder.program).code)
      assert.not_matches("odd", plan(all))
      assert.is_false(t.app:json("discard-missed", "x", "--type", odd).changed)
      t:run(all)
      assert.equal(8, letters())
    end)

    it("keeps the record of an absent aggregate through that command, whatever its name is #slow", function()
      local function on(types, aggregates)
        return ('on("-x", %q, { aggregates = { %s } })'):format(types, aggregates)
      end
      local all, back = on("A B", '"order", "invoice"'), on("A B", '"order"')
      t:run(all)
      t:apply(on("A B C", '"order"'), "B:invoice")
      t:apply(on("A", '"order"'), "B")
      local command = plan(back):match "`moontide (discard%-missed [^`]*)`"
      assert.equal(0, t.app:exec("sh", "-c", '"$0" ' .. command, folder.program).code)
      t:apply(back, "B:invoice")
      assert.equal(0, letters())
      assert.matches("further aggregates of 'B' again", plan(all))
      t:run(all)
      assert.equal(16, letters())
    end)

    it("gets the exact gap back from a listener whose partitions were apart", function()
      local idle = ', on("y", "C")'
      t:run(BOTH .. idle)
      t:apply(ONE .. idle, "B B")
      t.app.db:execute [[UPDATE CONSUMER_CHECKPOINTS SET position = 4 WHERE partition_no < 2
        AND consumer_id IN (SELECT id FROM CONSUMERS WHERE consumer_name = 'y')]]
      t:apply(ONE .. ', on("y", "B C")', "B")
      assert.is_true(t:seen_by "y" > 8)
      recover(BOTH .. idle, 24 - t:seen_by "y")
    end)

    it('can be discarded for one type of "*", or for all #slow', function()
      remove('on("x", "*")')
      t:append "C D"
      t:run(ONE)
      t.app:ok("discard-missed", "x", "--type", "B")
      t:run 'on("x", "A B C")'
      assert.equal(8, letters())
      assert.is_true(t.app:json("discard-missed", "x").changed)
      t:run 'on("x", "A B C D")'
      assert.equal(8, letters())
      assert.matches("'y'", t.app:expect(64, "discard-missed", "y").err)
    end)

    local ANY, ORDERS = 'on("x", "*")', 'on("x", "*", { aggregates = { "order" } })'

    -- Positions 1 to 8 are the discarded events. `later` counts the letters of such events after the command.
    for name, case in pairs {
      ['"*" that has lost aggregates'] = { ANY, ORDERS, later = 8 },
      ['"*" that a rollback has narrowed #slow'] = { ORDERS, ANY, ORDERS, later = 0 },
      ['an absent "*" #slow'] = { ANY, ONE, later = 8 },
      ["an absent handler #slow"] = { 'on("x", "A B C")', ONE, later = 8 },
      ["a handler that a rollback has removed #slow"] = { ONE, 'on("x", "A B C")', ONE, later = 0 },
    } do
      it("loses only the named type and aggregate of " .. name, function()
        for _, release in ipairs(case) do t:run(release) end
        t:apply(case[#case], "B:invoice B:cart C:invoice")
        local command = { "discard-missed", "x", "--type", "B", "--aggregate", "invoice" }
        assert.is_true(t.app:json(unpack(command)).changed)
        assert.is_false(t.app:json(unpack(command)).changed)
        t:apply(case[#case], "B:invoice B:cart")
        t:run(case[#case - 1])
        assert.same({ 24 + case.later, 0 }, { letters(), t.app:count(LETTERS .. " WHERE message_position <= 8") })
      end)
    end

    it("loses only those events after its return, while its listener is paused #slow", function()
      t:run(ANY)
      t:apply(ORDERS, "B:invoice B:cart C:invoice")
      t.app:ok("pause", "x")
      t:run(ANY)
      t.app:ok("discard-missed", "x", "--type", "B", "--aggregate", "invoice")
      t.app:ok("resume", "x")
      t:run(ANY)
      assert.same({ 16, 0 }, { letters(), t.app:count(LETTERS .. " WHERE message_position <= 8") })
    end)

    it("refuses to discard a part of a warning, which has no aggregates #slow", function()
      t:run(ONE)
      remove()
      -- Version 0.5.0 stores no edges.
      t.app.db:execute "UPDATE MOONTIDE_STATE SET value = '8 24' WHERE kind = 'passed-type'"
      local refused = t.app:expect(3, "discard-missed", "x", "--type", "B", "--aggregate", "order")
      assert.matches("cannot be discarded in parts; omit %-%-aggregate", refused.err)
      assert.matches("passed events of type 'B'", t.app:ok "status")
      t.app:ok("discard-missed", "x", "--type", "B")
      assert.not_matches("passed events", t.app:ok "status")
    end)

    it("keeps its record through discard-missed with an empty name #slow", function()
      t:run(ANY)
      t:apply(ORDERS, "B:invoice")
      assert.matches("must not be empty", t.app:expect(64, "discard-missed", "x", "--type", "").err)
      assert.matches("must not be empty", t.app:expect(64, "discard-missed", "x", "--aggregate", "").err)
      t:apply(ORDERS, "B")
      recover(ANY, 8)
    end)

    it("keeps the backlog of a paused listener through discard-missed #slow", function()
      remove()
      t.app:ok("pause", "x")
      t:append "B"
      t.app:ok("discard-missed", "x")
      t.app:ok("resume", "x")
      t:run(ONE)
      t:run(BOTH)
      assert.same({ 8, 0 }, { letters(), t.app:count(LETTERS .. " WHERE message_position <= 24") })
    end)

    it("is not announced for aggregates that it does not read again #slow", function()
      local back = 'on("x", "A B", { aggregates = { "order" } })'
      t:run(BOTH)
      t:apply(ONE, "B B:invoice")
      local command = plan(back):match "`moontide (discard%-missed [^`]*)`"
      assert.equal(0, t.app:exec("sh", "-c", '"$0" ' .. command, folder.program).code)
      assert.not_matches("again", plan(back))
      t:run(back)
      assert.equal(0, letters())
    end)

    for name, keep in pairs { ["records nothing"] = "0", ["has passed"] = '"1ms"' } do
      it("gets no dead letters if deploy.keep_missed " .. name, function()
        t.app:configure(("partitions = 4, deploy = { keep_missed = %s }"):format(keep))
        remove()
        assert.equal(keep ~= "0", t.app:count "MOONTIDE_STATE WHERE kind = 'passed-type'" > 0)
        assert.not_matches("again", plan(BOTH))
        t:run(BOTH)
        assert.same({ 0, 0 }, { letters(), t.app:count "MOONTIDE_STATE WHERE kind = 'passed-type'" })
      end)
    end

    it("keeps its dead letters if they are retried while it is absent again, and halts nothing", function()
      remove()
      t:run(BOTH)
      t:append "B"
      assert.matches("some are waiting; they become dead letters if the handler returns", plan 'on("x", "A C")')
      t:run 'on("x", "A C")'
      t.app:ok("dead-letters", "retry", "--consumer", "x")
      t:run 'on("x", "A C")'
      assert.equal(8, letters())
      recover(BOTH, 16)
    end)

    describe("whose type another listener gains later", function()
      local OTHER = ONE .. ', on("y", "B")'

      before_each(function()
        remove()
        assert.matches("'y' does not get the events of type 'B'[^\n]* between positions 9 and 24", plan(OTHER))
        t:apply(OTHER, "B")
        assert.equal(0, letters())
      end)

      it("gets only the gap when the type moves back", function() recover(BOTH, 8) end)

      it("gets all events if the other one keeps the type #slow", function()
        t:run(BOTH .. ', on("y", "B")')
        assert.equal(16, letters())
      end)
    end)

    it("gets no dead letters for the work of a listener that had replaced its own #slow", function()
      t:apply('on("x", "B")', "B")
      t:apply('on("y", "B")', "B")
      t:run(ONE)
      t:run(BOTH)
      assert.equal(0, letters())
      t:assert_once()
    end)

    it("repeats nothing if its listener takes a backlog meanwhile #slow", function()
      local first = BOTH .. ', on("y", "C")'
      t:run(first)
      t.app:ok("pause", "y")
      t:append "C B"
      t:run(first)
      t.app:ok("resume", "y")
      t.app:ok("pause", "x")
      t:run 'on("x", "A C")'
      t:run 'on("x", "A B C")'
      t.app:ok("resume", "x")
      t:run 'on("x", "A B C")'
      t:assert_once()
    end)
  end)
end)
