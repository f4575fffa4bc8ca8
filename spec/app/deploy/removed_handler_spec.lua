-- A handler that a deployment removes: its events become dead letters when it returns.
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
        assert.equal(name == "a saga", text:find "hold back the deadlines" ~= nil)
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

    it("causes no warning while it is absent", function()
      t:run(BOTH)
      assert.not_matches("warn", plan(ONE))
      t:apply(ONE, "B")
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
      assert.matches("handles 'B' again.*%-%-aggregate invoice", plan(all))
      t:run(all)
      assert.equal(16, letters())
    end)

    it("leaves the exact gap to a listener whose partitions are apart", function()
      local idle, other = ', on("y", "C")', ONE .. ', on("y", "B C")'
      t:run(BOTH .. idle)
      t:apply(ONE .. idle, "B B")
      t.app.db:execute [[UPDATE CONSUMER_CHECKPOINTS SET position = 4 WHERE partition_no < 2
        AND consumer_id IN (SELECT id FROM CONSUMERS WHERE consumer_name = 'y')]]
      t:apply(other, "B")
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

    -- Positions 1 to 8 are the discarded events.
    for name, case in pairs {
      ['"*" that has lost aggregates'] = { ANY, ORDERS },
      ['"*" that a rollback has narrowed #slow'] = { ORDERS, ANY, ORDERS },
      ['an absent "*" #slow'] = { ANY, ONE },
      ["an absent handler #slow"] = { 'on("x", "A B C")', ONE },
      ["a handler that a rollback has removed"] = { ONE, 'on("x", "A B C")', ONE },
    } do
      it("loses only the named type and aggregate so far, of " .. name, function()
        for _, release in ipairs(case) do t:run(release) end
        t:apply(case[#case], "B:invoice B:cart C:invoice")
        local command = { "discard-missed", "x", "--type", "B", "--aggregate", "invoice" }
        assert.is_true(t.app:json(unpack(command)).changed)
        assert.is_false(t.app:json(unpack(command)).changed)
        t:apply(case[#case], "B:invoice B:cart")
        t:run(case[#case - 1])
        assert.same({ 32, 0 }, { letters(), t.app:count(LETTERS .. " WHERE message_position <= 8") })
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

    describe("that returns after deploy.keep_missed", function()
      before_each(function()
        t.app:configure 'partitions = 4, deploy = { keep_missed = "1h" }'
        remove()
        t:age()
        t:write(BOTH)
        assert.matches("late%-return %(accept%)[^\n]* 9 and 24 [^\n]*discard%-missed x", t.app:expect(3, "plan").out)
        assert.matches("plan/late%-return", t:run(BOTH, 3))
      end)

      it("gets its dead letters with --accept", function()
        t:accept(BOTH)
        recover(BOTH, 8)
      end)

      it("gets only the later ones after discard-missed", function()
        t.app:ok("discard-missed", "x")
        t:apply(ONE, "B")
        t:run(BOTH)
        assert.same({ 8, 0 }, { letters(), t.app:count(LETTERS .. " WHERE message_position <= 24") })
      end)
    end)

    it("needs no choice after deploy.keep_missed if it has missed nothing", function()
      t.app:configure "partitions = 4, deploy = { keep_missed = 0 }"
      t:apply(BOTH, "B")
      t:apply(ONE, "A")
      recover(BOTH, 0)
    end)

    it("keeps its dead letters if they are retried while it is absent again, and halts nothing", function()
      remove()
      t:run(BOTH)
      t:append "B"
      assert.matches("some are waiting; they become dead letters when the handler returns", plan 'on("x", "A C")')
      t:run 'on("x", "A C")'
      t.app:ok("dead-letters", "retry", "--consumer", "x")
      t:run 'on("x", "A C")'
      assert.equal(8, letters())
      recover(BOTH, 16)
    end)

    describe("whose type another listener gains later", function()
      local OTHER = ONE .. ', on("y", "B")'

      before_each(function() remove() end)

      it("leaves dead letters in that listener, which move back with the type", function()
        assert.matches("'y' takes 'B' from listener 'x', and has passed[^\n]* 9 and 24", plan(OTHER))
        t:apply(OTHER, "B")
        assert.equal(8, letters())
        recover(BOTH, 8)
      end)

      it("leaves the gap for its own return after deploy.keep_missed", function()
        t:age()
        assert.matches("does not get the events between positions 9 and 24", plan(OTHER))
        t:apply(OTHER, "B")
        assert.equal(0, letters())
        assert.matches("plan/late%-return", t:run(BOTH, 3))
        t:accept(BOTH)
        recover(BOTH, 8)
      end)

      it("gets the later events if the other one keeps the type #slow", function()
        t:apply(OTHER, "B")
        t:run(BOTH .. ', on("y", "B")')
        assert.equal(16, t.app:count(LETTERS .. " u JOIN CONSUMERS c ON c.id = u.consumer_id AND consumer_name = 'x'"))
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
