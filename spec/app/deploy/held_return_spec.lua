-- A listener that returns in the deployment that removes its replacement waits for an operator.
-- Tags: #wide
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local moves = require "spec.support.moves"
local process = require "spec.support.process"

local FIRST, REPLACEMENT = 'on("x", "B")', 'on("y", "B")'

dialect.each(function(database)
  describe("a listener that returns after its replacement", function()
    local t

    -- No listener handles the positions from 9 to 16, and the replacement has those from 17 to 24.
    local function replace(first, replacement)
      t:apply(first or FIRST, "B")
      t:apply("", "B")
      t:apply(replacement or REPLACEMENT, "B")
    end

    before_each(function() t = moves.new(database) end)
    after_each(function() t.app:close() end)

    describe("is held", function()
      before_each(function()
        replace()
        t:write(FIRST)
        assert.matches("repeats %(halt%).*listener 'y'.*`moontide seek x 24`", t.app:expect(3, "plan").out)
        t:append "B"
        t:run(FIRST, 1)
        assert.equal(8, t:seen_by "x")
      end)

      it("until a seek, also through later deployments", function()
        t:run('on("x", "B C")', 1)
        assert.matches("`moontide seek x 24`", t.app:moontide("status").out)
        t.app:expect(3, "resume", "x")
        assert.equal("HALTED", t.app:json("seek", "x", "24", "--dry-run").state)
        assert.equal("RUNNING", t.app:json("seek", "x", "24").state)
        t:run 'on("x", "B C")'
        assert.equal(16, t:seen_by "x")
        assert.not_matches("seek", t.app:ok "plan")
      end)

      it("until resume --accept", function()
        t.app:ok("resume", "x", "--accept")
        t:run(FIRST)
        assert.equal(32, t:seen_by "x")
        assert.equal(0, t.app:count "MOONTIDE_STATE WHERE kind = 'held-return'")
      end)

      it("until it denies moves #slow", function()
        t:run 'on("x", "B", { renamed_from = false })'
        assert.equal(32, t:seen_by "x")
      end)
    end)

    it("stops the replacement on an old host, so that the printed seek stays right", function()
      replace()
      local old = await.running(t.app, "run", "--workers", "1")
      local later = 'on("x", "B C")'
      t:write(later)
      assert.not_matches("seek x", t.app:expect(3, "plan").out)
      t:run(later, 1)
      t:append "B"
      process.wait_until(function() return old:err():find "is stalled" or t:seen_by "y" > 8 end, 60, "the old host")
      t.app:ok("seek", "x", t.app:ok("plan"):match "seek x (%d+)")
      t:run(later)
      assert.same({ 16, 8 }, { t:seen_by "x", t:seen_by "y" })
    end)

    it("is not released by a change to start = now #slow", function()
      local replays = 'on("x", "B", { start = "beginning" })'
      replace(replays)
      t:run(replays, 1)
      t:run(FIRST, 1)
      assert.equal(8, t:seen_by "x")
    end)

    it("is not held if the replacement denies moves #slow", function()
      replace(FIRST, 'on("y", "B", { renamed_from = false })')
      t:run(FIRST)
      assert.equal(24, t:seen_by "x")
    end)

    it("gets a warning if the replacement only loses the handler #slow", function()
      replace()
      assert.matches("from position 9, so it may repeat", t:run(FIRST .. ', on("y", "C")'))
      assert.equal(24, t:seen_by "x")
    end)
  end)
end)
