-- Consumers that only share an event type are left alone.
-- Tags: #wide
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local moves = require "spec.support.moves"

local REPLAYS = 'on("y", "B", { start = "beginning" })'

dialect.each(function(database)
  describe("the evidence for a move", function()
    local t

    before_each(function() t = moves.new(database) end)
    after_each(function() t.app:close() end)

    it("needs a common aggregate", function()
      t:apply('on("x", "B", { aggregates = { "order" } })', "B:invoice B")
      assert.not_matches("takes", t:run 'on("y", "B", { start = "beginning", aggregates = { "invoice" } })')
      t:assert_once()
    end)

    it("needs a source that the giver still read #slow", function()
      t:apply('on("x", "B")', "B")
      t:run 'on("x", "B", { source = "event-capture" })'
      assert.not_matches("takes", t:run(REPLAYS))
    end)

    for name, later in pairs { existing = 'on("y", "A B")', new = 'on("y", "A"), on("z", "B")' } do
      it("does not run the backlog of a paused and removed listener in another one: " .. name, function()
        t:run 'on("x", "B"), on("y", "A")'
        t.app:ok("pause", "x")
        t:apply('on("x", "B"), on("y", "A")', "B")
        t:apply(later, "B")
        assert.same({ 8, 8 }, { t.app:count "seen", t.app:count "seen WHERE place > 8" })
        assert.equal(8, t.app:count "CONSUMER_UNDELIVERED_MESSAGES")
      end)
    end

    it("still refuses a new name that would repeat the work of a paused listener #slow", function()
      t:apply('on("x", "B")', "B")
      t.app:ok("pause", "x")
      assert.matches("would act again", t:run(REPLAYS, 3))
    end)

    it("is no handler of all types that was removed earlier #slow", function()
      t:apply('on("x", "*")', "B")
      t:write(REPLAYS)
      assert.matches("likely%-rename", t.app:expect(3, "plan").out)
      t:run ""
      t:run(REPLAYS)
      assert.equal(8, t:seen_by "y")
    end)

    for side, releases in pairs {
      giver = { 'on("x", "B", { renamed_from = false })', 'on("y", "B")' },
      taker = { 'on("x", "B")', 'on("y", "B", { renamed_from = false })' },
    } do
      it("is denied by the " .. side .. ", so scripts that take turns get every event", function()
        t:run(releases[1])
        for i = 1, 4 do t:apply(releases[i % 2 + 1], "B") end
        assert.not_matches("takes", t:run(releases[2]))
        assert.same({ 32, 32 }, { t:seen_by "x", t:seen_by "y" })
      end)
    end

    it("stays denied in a rollback to scripts without the option #slow", function()
      local before = 'on("x", "A B"), on("y", "C")'
      t:run(before)
      t:write 'on("x", "A"), on("y", "B C")'
      assert.matches("\nmoved.*set renamed_from = false in 'y'", t.app:ok "plan")
      t:run 'on("x", "A"), on("y", "B C", { renamed_from = false })'
      assert.not_matches("takes", t:run(before))
    end)

    for _, declaration in ipairs {
      'm.projection "p" { renamed_from = false, on = { A = type } }',
      'm.listener "l" { renamed_from = false, delivery = "deferred", on = { A = type } }',
    } do
      it("cannot be denied by " .. declaration:match "%S+" .. " without handovers", function()
        t:write(declaration)
        assert.matches("renamed_from is false, which only", t.app:moontide("check").err)
      end)
    end

    for remedy, case in pairs {
      ["--accept"] = { 'on("x", "A"), ' .. REPLAYS, x = 16, y = 16 },
      ["its denial"] = { 'on("x", "A"), on("y", "B", { start = "beginning", renamed_from = false })', x = 16, y = 16 },
      ["the giver's denial"] = { 'on("x", "A", { renamed_from = false }), ' .. REPLAYS, x = 16, y = 16 },
      ["a later start"] = { 'on("x", "A"), on("y", "B")', x = 16, y = 8 },
    } do
      it("refuses a new consumer that would repeat events, until " .. remedy .. " #slow", function()
        t:apply('on("x", "A B")', "B")
        t:append "B A"
        assert.matches("renamed_from = false", t:run('on("x", "A"), ' .. REPLAYS, 3))
        assert.same({ 8, 0 }, { t:seen_by "x", t:seen_by "y" })
        if remedy == "--accept" then t:accept(case[1]) end
        t:run(case[1])
        assert.same({ case.x, case.y }, { t:seen_by "x", t:seen_by "y" })
      end)
    end

    it("comes from no consumer of another application", function()
      t:apply('on("x", "B")', "B")
      t.app:configure 'partitions = 4, application = "other"'
      t.app:write("handlers/c.lua",
        [[return require "moontide".listener "y" { start = "beginning", on = { B = type } }]])
      assert.not_matches("takes", t.app:ok "plan")
    end)

    describe("that took two deployments", function()
      local FIRST, SECOND = 'on("x", "B"), on("y", "C")', 'on("y", "C")'

      for name, case in pairs {
        ["a new listener"] = { SECOND, 'on("y", "C"), on("z", "B")' },
        ["an existing listener"] = { SECOND, 'on("y", "B C")' },
        ["a listener that stays"] = { 'on("x", "A"), on("y", "C")', 'on("x", "A"), on("y", "B C")' },
      } do
        for steps, tag in ipairs { "", " #slow" } do
          it(("prevents repeats after %d rollbacks, with %s"):format(steps, name) .. tag, function()
            t:apply(FIRST, "B")
            t:apply(case[1], "C")
            t:apply(case[2], "B")
            if steps == 2 then t:run(case[1]) end
            t:apply(FIRST, "B")
            t:assert_once()
          end)
        end
      end
    end)

    it("gives a gained aggregate no event that a running host has passed", function()
      local before = 'on("x", "B", { aggregates = { "order" } }), on("y", "B")'
      t:run(before)
      local host = await.running(t.app, "run", "--workers", "1")
      t:append "B:invoice"
      await.state(host, "the invoices", function() return t:seen_by "y" == 8 end)
      t:accept 'on("x", "B"), on("y", "B")'
      assert.equal(0, t:seen_by "x")
      assert.equal(0, t.app:count [[CONSUMER_CHECKPOINTS k JOIN CONSUMERS c ON c.id = k.consumer_id
        WHERE consumer_name = 'x' AND coalesce(position, 0) < 8]])
    end)
  end)
end)
