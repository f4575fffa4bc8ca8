-- `moontide seek` on a source: gaps, restores and delivery ids. spec/engine/seek_spec.lua has the general rules.
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local LISTENER = [[moontide.listener "mails" { source = "table:shop", start = "beginning", on_error = "dead_letter",
  retry = { attempts = 1 }, on = { Added = function(event, ctx)
    if event.payload.n == 13 then error(ctx.delivery_id) end
    ctx:emit("heard", { n = event.payload.n, id = ctx.delivery_id })
  end } },
]]

dialect.each(function(database)
  describe("seek on a source", function()
    local app

    --- The numbers that the listener has heard, and how many delivery ids they had.
    local function heard()
      local numbers, ids, count = {}, {}, 0
      for i, event in ipairs(app:events("--topic", "event-capture")) do
        numbers[i], count, ids[event.payload.id] = event.payload.n, count + (ids[event.payload.id] and 0 or 1), true
      end
      return table.concat(numbers, " "), count
    end

    local function restore(last, rows)
      app.shop:execute(("DELETE FROM events WHERE seq > %d; UPDATE sqlite_sequence SET seq = %d"):format(last, last))
      app:add(rows)
    end

    local function start(rows, options)
      options = options or {}
      options.host, options.others = database, LISTENER .. (options.others or "")
      app = source.new(dialect.sqlite(), options)
      app:add(rows)
      app:moontide("run", "--until-idle")
    end

    after_each(function() app:close() end)

    it("delivers the rows that replace lost ones with new ids, after each restore #wide", function()
      start { { "A", 1 }, { "A", 2 }, { "A", 3 } }
      local host = app:start "run"
      for round, want in ipairs { "1 2 3 12 12 12", "1 2 3 12 12 12 22 22 22" } do
        local n = 10 * round + 2
        app.shop:execute("BEGIN; DELETE FROM events WHERE seq > 1;"
          .. source.insert { { "A", n, at = 2 }, { "A", n, at = 3 }, { "A", n, at = 4 } }
          .. (round == 1 and "" or source.insert { { "A", 0, at = 5, type = "'Other'" } }) .. "COMMIT")
        process.wait_until(function() return select(2, app:topic()).consumers[1].state == "HALTED" end, 30, "the halt")
        local moved = app:json("seek", "mails", "1")
        assert.same({ true, "HALTED", false }, { moved.new_ids, moved.state, moved.incomplete })
        app:ok("resume", "mails", "--accept")
        process.wait_until(function() return heard() == want end, 30, want)
      end
      host:stop()
      assert.equal(9, select(2, heard()))
    end)

    it("takes a saga back only after a restore", function()
      start({ { "A", 1 }, { "B", 2 } }, { others = [[moontide.saga "ship" { source = "table:shop", starts = { "Added" },
        id = function(event) return event.key end, on = { Added = function() end } },]] })
      app:ok("pause", "ship")
      assert.matches("cannot go back", app:fails(3, "seek", "ship", "1"))
      app:ok("resume", "ship")
      restore(1, { { "C", 3 } })
      app:moontide("run", "--until-idle")
      app:ok("seek", "ship", "1")
      app:ok("resume", "ship", "--accept")
      app:moontide("run", "--until-idle")
      assert.equal(1, app:count "SAGA_INSTANCES WHERE saga_id = 'C'")
    end)

    it("stores a restore that no host has noticed, and halts the other readers", function()
      start({ { "A", 1 }, { "A", 2 }, { "A", 3 } }, { others = source.SEEN:format "" })
      app:ok("pause", "mails")
      restore(1, { { "A", 4 }, { "A", 5 }, { "A", 6 } })
      assert.matches("resume mails --accept", app:ok("seek", "mails", "1"), 1, true)
      app:ok("resume", "mails", "--accept")
      app:moontide("run", "--until-idle")
      assert.same({ "1 2 3 4 5 6", 6 }, { heard() })
      assert.same({ A = "1 2 3" }, app:seen())
      assert.matches("cannot go back", app:fails(3, "seek", "seen", "1"))
    end)

    it("keeps the ids of repeated rows and of earlier dead letters, unless new ones are asked for", function()
      start { { "A", 13 }, { "A", 2 } }
      local letters = app:letters()
      for _, case in ipairs { { {}, "2 2", 1 }, { { "--new-ids" }, "2 2 2", 2 } } do
        app:ok("pause", "mails")
        app:ok("seek", "mails", "1", unpack(case[1]))
        app:ok("resume", "mails")
        app:ok("dead-letters", "retry", "--all")
        app:moontide("run", "--until-idle")
        assert.same({ case[2], case[3] }, { heard() })
        assert.same(letters, app:letters())
      end
    end)

    it("gives new ids if only its repetition asks for them", function()
      start { { "A", 1 } }
      app:ok("pause", "mails")
      app:ok("seek", "mails", "0")
      assert.matches("with new ids for later rows; continue", app:ok("seek", "mails", "0", "--new-ids"))
      app:ok("resume", "mails")
      app:drain()
      assert.same({ "1 1", 2 }, { heard() })
    end)

    it("keeps the gaps before the position, and does not report a row that it reads again", function()
      start({ { "A", 1 }, { "A", 4, at = 4 } }, { rule = 'settle = "50ms"' })
      app:ok("pause", "mails")
      app:add { { "A", 2, at = 2 }, { "A", 3, at = 3 } }
      app:ok("seek", "mails", "2")
      app:ok("resume", "mails")
      app:moontide("run", "--until-idle")
      assert.equal("1 4 3 4", (heard()))
      assert.equal(1, #app:letters())
      assert.matches("^2 late", app:letters()[1])
    end)
  end)
end)

it("seek gives a route's messages new ids after a restore", function()
  local app = source.new(dialect.sqlite(), { config = "outbox = { relay = true }", others = [[
    moontide.publisher "out" { to = "stdout" },
    moontide.route "all" { source = "table:shop", to = "out", start = "beginning" }]] })
  finally(function() app:close() end)
  app:add { { "A", 1 } }
  local before = app:drain():match '"id":"(.-)"'
  app:ok("pause", "all")
  app.shop:execute [[UPDATE events SET body = '{"n":2}']]
  app:ok("seek", "all", "0")
  app:ok("resume", "all", "--accept")
  assert.not_equal(assert(before), assert(app:drain():match '"id":"(.-)".*"n":2'))
end)
