-- A removed listener that returns skips exactly the events that its replacement has applied.
-- Tags: #wide
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local moves = require "spec.support.moves"

local FIRST, REPLACEMENT = 'on("x", "A B")', 'on("y", "B")'
local LETTERS = "CONSUMER_UNDELIVERED_MESSAGES"

dialect.each(function(database)
  describe("a listener that returns after its replacement", function()
    local t

    -- No listener handles the positions from 9 to 16. The replacement has each B from 17 to 40.
    local function replace(replacement)
      t:apply(FIRST, "B")
      t:apply("", "B")
      t:apply(replacement or REPLACEMENT, "B A B")
    end

    local function assert_recovered(declarations)
      t:apply(declarations, "B")
      assert.equal(8, t.app:json("dead-letters", "retry", "--consumer", "x").retried)
      t:run(declarations)
      t:assert_once()
    end

    before_each(function() t = moves.new(database) end)
    after_each(function() t.app:close() end)

    for name, releases in pairs {
      ["is removed"] = { FIRST },
      ["only loses the handler #slow"] = { FIRST .. ', on("y", "C")' },
      ["was removed earlier #slow"] = { "", FIRST },
      ["was replaced too #slow"] = { 'on("z", "B")', FIRST },
    } do
      it("catches up on its other types, and gets the gap as dead letters, if the replacement " .. name, function()
        replace()
        for _, release in ipairs(releases) do assert.not_matches("seek", t:run(release)) end
        assert.same({ 16, 16 }, { t:seen_by "x", t:seen_by "y" })
        assert_recovered(releases[#releases])
      end)
    end

    it("needs no row for each event if it has no other backlog", function()
      t:apply(FIRST, "B")
      t:apply(REPLACEMENT, "B B")
      t:write(FIRST)
      t.app:ok "deploy"
      assert.equal(0, t.app:count "CONSUMER_SKIPPED_MESSAGES")
      t:run(FIRST)
      t:assert_once()
    end)

    it("takes over from a replacement on a running host", function()
      replace()
      local host = await.running(t.app, "run", "--workers", "1")
      t:append "B"
      t:write(FIRST)
      t.app:ok "deploy"
      t:append "B"
      await.value(host, t.app.db, "SELECT count(*) FROM seen", "48")
      host:signal "TERM"
      host:wait(60)
      assert_recovered(FIRST)
    end)

    it("skips those events even if it loses the handler again before it has caught up", function()
      replace()
      t:write(FIRST)
      t.app:ok "deploy"
      t:run 'on("x", "A")'
      assert_recovered(FIRST)
    end)

    it("skips the events that its replacement has replayed #slow", function()
      local replays = 'on("y", "B", { start = "beginning" })'
      t:apply(FIRST, "B")
      t:accept(replays)
      t:apply(replays, "B")
      t:run(FIRST)
      assert.same({ 8, 16 }, { t:seen_by "x", t:seen_by "y" })
    end)

    it("catches up on everything if the other listener denies moves #slow", function()
      replace 'on("y", "B", { renamed_from = false })'
      t:run(FIRST)
      assert.same({ 40, 0 }, { t:seen_by "x", t.app:count(LETTERS) })
    end)

    it("catches up, with a warning, if the replacement keeps the handler #slow", function()
      t:apply(FIRST, "B")
      t:apply(REPLACEMENT, "B")
      assert.matches("catches up from position 9", t:run(FIRST .. ", " .. REPLACEMENT))
      assert.equal(16, t:seen_by "x")
    end)

    it("catches up although a listener that never replaced it loses the type", function()
      t:apply('on("x", "B"), on("w", "B")', "B")
      t:apply('on("w", "B")', "B")
      assert.not_matches("takes", t:run 'on("x", "B")')
      assert.equal(16, t:seen_by "x")
    end)

    it("catches up on the aggregates that it did not hand over #slow", function()
      t:apply('on("x", "B"), on("w", "B")', "B")
      t:apply('on("y", "B", { aggregates = { "order" } }), on("w", "B")', "B:invoice B B:invoice")
      t:run 'on("x", "B"), on("w", "B")'
      assert.same({ 24, 8 }, { t:seen_by "x", t:seen_by "y" })
    end)
  end)
end)
