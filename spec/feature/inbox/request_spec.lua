-- Requests and replies between a saga and a listener, through two inboxes.
-- Tags: #asan
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SCRIPT = [[
local function by_key(event) return event.key end
local function answer(event, ctx) ctx:reply(event.type == "Ask" and "Answer" or "Booked", { n = 1 }) end
return {
  moontide.publisher "asks" { to = "kafka:asks" }, moontide.publisher "answers" { to = "kafka:answers" },
  moontide.inbox "asks" { from = "kafka:asks", reply_to = "answers" },
  moontide.inbox "answers" { from = "kafka:answers", aggregate = "answer" },
  moontide.listener "service" { source = "event-capture", start = "beginning", on = { Ask = answer, Book = answer,
    Later = function(event, ctx) ctx:reply("Answer", nil, { request = event.payload, to = "answers" }) end } },
  moontide.saga "trip" { id = by_key, starts = { "Trip" }, on_end = function(_, how, ctx) ctx:emit(how, {}) end,
    steps = { { name = "car", to = "asks", command = "Book", succeeds = "Booked", timeout = "1h", pivot = true } } },
  moontide.saga "asker" { id = by_key, starts = { "Go" }, retry = { attempts = 2, delay = "1m" },
    on = {
      Go = function(saga, event, ctx) ctx:emit("Asked", saga:request("asks", "Ask", {}, event.payload)) end,
      Answer = function(_, event, ctx) ctx:emit("Answered", event.metadata.command_id) end,
    },
    deadlines = { Ask = function(_, deadline, ctx) ctx:emit("TimedOut", deadline.payload.command_id) end } },
}]]

dialect.each(function(database)
  describe("request and reply", function()
    local rig, host

    before_each(function()
      rig = kit.start(database, SCRIPT, { outbox = { relay = true } })
      host = rig.host
    end)

    after_each(function() rig:close() end)

    local function ids(event_type)
      local list = {}
      for index, event in ipairs(host:emitted(event_type)) do list[index] = event.payload end
      return list
    end

    local function ask()
      rig:append("a", "Go", { timeout = "1h", reply_to = "kafka:answers" })
      return host:relay()[1]
    end

    local function serve(request)
      assert.equal("stored", (host:deliver("asks", request)))
      return host:relay()[1]
    end

    local function answer(reply, id)
      reply.id = id or reply.id
      assert.equal("stored", (host:deliver("answers", reply)))
    end

    it("runs exactly one handler for each of several pending requests", function()
      local first, second = ask(), ask()
      local early, late = serve(first), serve(second)
      assert.same({ first.id, second.id }, ids "Asked")
      assert.same({ "answers", "a", "a", first.id, first.correlation_id },
        { early.publisher, early.key, early.metadata.saga_id, early.metadata.command_id, early.correlation_id })
      answer(early)
      answer(early, "again in the same batch")
      host:run()
      answer(early, "again later")
      host:restart()
      host:advance "2h"
      host:run()
      answer(late)
      host:run()
      assert.same({ { first.id }, { second.id } }, { ids "Answered", ids "TimedOut" })
      assert.same({}, host:call "deadlines.list".deadlines)
    end)

    local function rename(name, former)
      rig:script((SCRIPT:gsub('"asker" {', ('%q { renamed_from = %s,'):format(name, former))))
      rig:reload()
    end

    it("runs exactly one handler for a request from before the saga's rename", function()
      local first, second = ask(), ask()
      local early, late = serve(first), serve(second)
      rename("buyer", '"asker"')
      answer(early)
      answer(early, "again")
      host:advance "2h"
      host:run()
      answer(late)
      host:run()
      assert.same({ { first.id }, { second.id } }, { ids "Answered", ids "TimedOut" })
    end)

    it("ends a pending request after renamed_from is removed, and still handles ordinary events", function()
      local request = ask()
      rename("buyer", '"asker"')
      rename("buyer", "nil")
      answer { id = "1", type = "Answer", key = "a", metadata = { command_id = request.correlation_id } }
      answer(serve(request))
      host:advance "2h"
      host:run()
      assert.same({ { request.correlation_id, request.id }, {} }, { ids "Answered", ids "TimedOut" })
    end)

    it("keeps the request pending while its reply handler fails", function()
      local request = ask()
      answer(serve(request))
      host:fail("asker", "Answer", 1)
      rig:run()
      assert.same({}, ids "Answered")
      host:advance "2h"
      host:run()
      assert.same({ { request.id }, {} }, { ids "Answered", ids "TimedOut" })
    end)

    it("treats an event with another command id as an ordinary event", function()
      local request = ask()
      answer { id = "1", type = "Answer", key = "a", metadata = { command_id = request.correlation_id } }
      host:advance "2h"
      host:run()
      assert.same({ { request.correlation_id }, { request.id } }, { ids "Answered", ids "TimedOut" })
    end)

    it("drops and counts an expired request", function()
      local request = ask()
      host:advance "61m"
      assert.equal("expired", (host:deliver("asks", request)))
      assert.equal("duplicate", (host:deliver("asks", request)))
      assert.same({}, host:relay())
      assert.equal(1, rig:value "SELECT expired_count AS value FROM MOONTIDE_INBOX_STATE")
    end)

    it("answers a resent saga step again", function()
      rig:append("t", "Trip", {})
      local lost = serve(host:relay()[1])
      host:advance "61m"
      local reply = serve(host:relay()[1])
      assert.equal(lost.metadata.command_id, reply.metadata.command_id)
      answer(reply)
      host:run()
      assert.equal(1, #ids "Completed")
    end)

    it("answers an earlier request, and only through a declared publisher", function()
      host:emit("Later", { message_id = "m", saga_id = "s" })
      assert.same({ kind = "reply", command_id = "m", saga_id = "s" }, host:relay()[1].metadata)
      host:deliver("asks", { id = "1", type = "Ask", metadata = { reply_to = "kafka:other" } })
      rig:run()
      assert.matches("no publisher has the name or destination", rig:undelivered "service"[1].reason)
    end)

    it("stages nothing for invalid options", function()
      local cases = { { "timeout" }, { "timeout", timeout = -1 }, { "timeout", timeout = "soon" },
        { "no handler", timeout = 1, deadline = "x" }, { "replyto", timeout = 1, replyto = "x" } }
      for index, options in ipairs(cases) do
        local reason = table.remove(options)
        rig:append("k" .. index, "Go", options)
        rig:run()
        assert.matches(reason, rig:undelivered "asker"[index].reason)
      end
      assert.same({}, host:published())
    end)
  end)
end)
