-- The stack traces of dead letters, and `moontide dead-letters debug`.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local HANDLERS = [[
local moontide = require "moontide"
local function check(n)
  if n < 0 then error("negative") end
end
local function again(n) check(n) end
return moontide.projection "sums" { on_error = "dead_letter_key", on = {
  ["spec.Put"] = function(state, event, ctx)
    local n = event.payload.n
    moontide.breakpoint()
    if ctx.attempt > 1 then again(n) end
    assert(ctx:try(function() check(n) end))
    state.sum = (state.sum or 0) + n
  end,
} }
]]
local REASON = "error: handlers/sums.lua:11: handlers/sums.lua:3: negative"
local TRACE = "handlers/sums.lua:3 in check\nhandlers/sums.lua:11\nhandlers/sums.lua:11"

dialect.each(function(database)
  describe("a dead letter", function()
    local app

    local function start(config)
      app = application.new { database = database, config = config, handlers = { ["sums.lua"] = HANDLERS } }
      app:append { { type = "spec.Put", payload = '{"n":5}' }, { type = "spec.Put", payload = '{"n":-1}' } }
    end

    local function run()
      return app:moontide("run", "--until-idle", "--workers", "0", { stdin = "n = 1\n" })
    end

    local function letter() return app:json("dead-letters", "show", "2").messages[1] end

    after_each(function() app:close() end)

    it("has a stack trace apart from its reason, and can be debugged without changing anything", function()
      start()
      assert.equal(1, select(2, run().err:gsub("breakpoint is ignored", "")))
      local before = letter()
      assert.equal(REASON, before.reason)
      assert.equal(TRACE, before.stack_trace)
      assert.matches("stack trace +handlers/sums.lua:3 in check\n +handlers/sums.lua:11\n",
        app:ok("dead-letters", "show", "2"))

      local failing = app:moontide("dead-letters", "debug", "2", { stdin = "state\nc\nc\nn * 2\nq\n" })
      assert.equal(1, failing.code)
      assert.matches("sums.lua:8\n.*{ sum = 5 }.*sums.lua:9\n.*sums.lua:3 in check\n.*%-2\n", failing.err)
      assert.matches("the message fails: " .. REASON, failing.out, 1, true)
      local fixed = app:ok("dead-letters", "debug", "2", "--break", "handlers/sums.lua:10",
        { stdin = "c\nn = 1\nc\n", env = { DATABASE_URL = app.db.url } })
      assert.matches("the message was applied", fixed, 1, true)
      assert.same(before, letter())
      assert.matches('"sum":5', app:ok("read", "sums", "A-1", "--json"), 1, true)
    end)

    it("has the trace of its last attempt #slow", function()
      start 'retry = { attempts = 2, delay = "1ms" }'
      process.wait_until(function() return run() and letter().failures == 2 end, 20, "the second attempt")
      assert.equal("handlers/sums.lua:3 in check\nhandlers/sums.lua:5 in again\nhandlers/sums.lua:10",
        letter().stack_trace)
    end)

    it("can be retried while a debugger waits, and the wait exceeds no time limit #slow #wide", function()
      start 'limits = { time = "500ms" }'
      run()
      assert.equal(0, os.execute("mkfifo " .. process.quote(app:file "input")))
      local input = assert(io.open(app:file "input", "r+"))
      local debugger = app:start("dead-letters", "debug", "2", "--scratch", app.db.url,
        { stdin = { file = app:file "input" } })
      process.wait_until(function() return debugger:err():find "%(debug%)" end, 20, "the prompt")
      app:ok("dead-letters", "retry", "2")
      run()
      assert.equal(1, letter().failures)
      process.pause(4000) -- longer than the time limit, the lease and the server's idle timeout
      input:write "c\nn = 1\nc\n"
      input:close()
      local result = debugger:wait(20)
      assert.equal(0, result.code, result.out .. result.err)
    end)
  end)
end)
