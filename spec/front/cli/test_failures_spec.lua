-- What `moontide test` prints under a failure, and its warnings about specs that test nothing.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local LIBRARY = [[
local moontide = require "moontide"
local t = moontide.types
local fees = require "lib.fees"
return {
  moontide.aggregate "book" {
    apply = { Lent = function() end, Returned = function(book) book.back = true end, Overdue = function() end },
    commands = {
      lend = function(_, args) return moontide.event("Lent", args) end,
      bring = function() return moontide.event("Returned", {}) end,
      flag = function(book) return book.back and moontide.reject "it is back" or moontide.event("Overdue", {}) end,
    } },
  moontide.projection "loans" { aggregates = { "book" }, fields = { who = t.text { unique = true, optional = true } },
    on = { Lent = function(loan, event) loan.who, loan.fee = event.payload.who, fees.of() end,
      Noted = function(loan, event) print(event.payload.text) loan[event.payload.text] = event.payload.text end } },
  moontide.saga "loan" { id = function(event) return event.aggregate_id end, starts = { "Lent" }, unknown = "ignore",
    start = "beginning", restart = true,
    on = { Lent = function(saga) saga:deadline("due", "1d") end, Renewed = function() end },
    deadlines = { due = function(saga, _, ctx)
      ctx:dispatch("book", saga.id, "flag", {})
      ctx:publish("mail", "Remind", { book = saga.id })
    end } },
  moontide.listener "clerk" { start = "beginning", on = { Lost = function(event, ctx)
    ctx:try(function() ctx:emit("Undone", {}) error "no" end)
    ctx:emit("Billed", { cents = 5 })
    if event.payload.fails then error "no address" end
  end } },
  moontide.publisher "mail" { to = "kafka:mail" },
  moontide.event_type "Seen" { store = "typed", fields = { n = t.integer() } },
}
]]

local HEAD = [[
local moontide, testing = require "moontide", require "moontide.testing"
local host
local function open() host = testing.host { now = "2025-03-01T08:00:00Z" } end
local function append(id, type, payload) host:append("book", id, { moontide.event(type, payload or {}) }) end
before_each(open)
after_each(function() host:close() testing.restore() end)
]]

local app

local function create(database)
  app = application.new { database = database,
    handlers = { ["library.lua"] = LIBRARY, ["lib/fees.lua"] = "return { of = function() return 1 end }" } }
end

--- Runs one spec for each body.
local function run(code, bodies, ...)
  local specs = {}
  for i, body in ipairs(bodies) do specs[i] = ('it("is spec %d", function()\n%s\nend)'):format(i, body) end
  app:write("spec/a_spec.lua", HEAD .. table.concat(specs, "\n"))
  return app:expect(code, "test", ...)
end

local function contains(text, ...)
  for _, part in ipairs { ... } do assert.matches(part, text, 1, true) end
end

dialect.each(function(database)
  describe("the trace of a failing spec", function()
    before_each(function() create(database) end)
    after_each(function() app:close() end)

    local function fail(body)
      local env = { DATABASE_URL = database.name ~= "sqlite" and app.db.url or "" }
      return run(1, { body .. " assert.is_true(false)" }, { env = env }).out
    end

    it("shows commands, handlers, deadlines and rejected dispatches in their order", function()
      local out = fail [[host:command("book", "B-1", "lend", { who = "ann" }) host:command("book", "B-1", "bring")
        host:run() host:advance "1d" host:run()]]
      contains(out, [[
  command book B-1 lend {"who":"ann"}
    accepted with Lent
  #1 Lent B-1 {"who":"ann"}
    projection loans B-1: fee = 1, who = "ann"
    saga loan B-1: sets deadline due
    deadline due is due at 2025-03-02T08:00:00.000000Z
  command book B-1 bring
]], [[
  the clock advances to 2025-03-02T08:00:00.000000Z
  deadline due B-1
    saga loan B-1
    command book B-1 flag: rejected: it is back
    published Remind to mail {"book":"B-1"}
]])
    end)

    it("shows the SQL writes of each kind of handler, without those that were undone", function()
      app:write("sql/fines.sql", "CREATE TABLE IF NOT EXISTS fines (who VARCHAR(20) PRIMARY KEY, cents BIGINT)")
      app:write("handlers/fines.lua", [=[local moontide = require "moontide"
        local function waive(ctx) ctx:update("DELETE FROM fines WHERE who = ?", "nobody") end
        return {
          moontide.sql_projection "fines" { tables = "sql/fines.sql", key = function(e) return e.payload.who end,
            on = { Fined = function(event, ctx)
              ctx:upsert("fines", { who = event.payload.who }, { cents = moontide.add(5) })
              ctx:try(function() ctx:execute "DELETE FROM fines WHERE 1 = 1" error "no" end)
              ctx:execute([[UPDATE fines
                SET cents = ? WHERE who = ?]], nil, 'a"b')
              if event.payload.fails then error "no" end
            end, Flooded = function(_, ctx)
              for i = 1, 500 do ctx:upsert("fines", { who = "n" .. i }) end
            end } },
          moontide.listener "pardon" { start = "beginning", on = { Waived = function(_, ctx) waive(ctx) end } },
          moontide.saga "appeal" { id = function() return "A" end, starts = { "Waived" }, start = "beginning",
            on = { Waived = function(saga, _, ctx) waive(ctx) saga:complete() end } },
        }]=])
      local out = fail [[append("B-1", "Fined", { who = "ann" }) append("B-1", "Waived")
        append("B-1", "Flooded", { who = "all" }) append("B-1", "Fined", { who = "bo", fails = true })
        host:run { failures = true }]]
      local waived = 'DELETE FROM fines WHERE who = ? with "nobody" (0 rows)\n'
      contains(out, 'projection fines ann: upsert fines (who = "ann") cents += 5; '
        .. 'UPDATE fines SET cents = ? WHERE who = ? with NULL, "a\\"b"\n',
        "listener pardon: " .. waived, "saga appeal A: completed; " .. waived, "projection fines bo: failed: ")
      assert.matches('fines all: upsert fines %(who = "n1"%); [^\n]*%.%.%.\n', out)
      assert.not_matches('who = "bo"', out)
    end)

    it("shows when the timeouts of steps and requests are due", function()
      app:write("handlers/order.lua", [[local moontide = require "moontide"
        local function id() return "A" end
        return {
          moontide.saga "order" { id = id, starts = { "Wanted" }, start = "beginning",
            steps = { { name = "buy", to = "mail", command = "Buy", succeeds = "Bought", timeout = "2h",
              compensate = false } } },
          moontide.saga "ask" { id = id, starts = { "Wanted" }, start = "beginning",
            on = { Wanted = function(saga) saga:request("mail", "Ask", {}, { timeout = "3h", deadline = "late" }) end },
            deadlines = { late = function() end } },
        }]])
      local out = fail 'append("B-1", "Wanted") host:run()'
      contains(out, "the deadline of step buy is due at 2025-03-01T10:00:00.000000Z",
        "deadline late is due at 2025-03-01T11:00:00.000000Z")
    end)

    it("shows no change that was rolled back", function()
      local out = fail [[append("B-1", "Lent", { who = "ann" }) append("B-2", "Lent", { who = "ann" })
        append("B-2", "Noted", { text = "torn" }) append("B-3", "Lost") append("B-4", "Lost", { fails = true })
        host:run { failures = true }]]
      contains(out, 'projection loans B-1: fee = 1, who = "ann"', "loans B-2: ran, but its changes were not committed",
        "loans #2 B-2: unique: ", "loans #3 B-2: waits for an earlier message", "listener clerk: failed: error: ",
        '#4 Lost B-3\n    listener clerk\n    emitted Billed {"cents":5}\n')
      assert.not_matches("loans B%-2: [ft][eo]", out)
      assert.not_matches("Undone", out)
      assert.equal(1, select(2, out:gsub("emitted Billed", "")))
    end)
  end)
end)

dialect.only("sqlite", function()
  describe("a failing spec", function()
    before_each(function() create() end)
    after_each(function() app:close() end)

    it("says why events were ignored", function()
      contains(run(1, { [[append("B-1", "Lemt") append("B-1", "Renewed") host:emit("Lost", {})
        host:append("dvd", "D-1", { moontide.event("Noted", {}) }) host:run()
        append("B-2", "Lent") error "stop"]] }).out,
        "no consumer has a handler for this type; did you mean Lent?",
        "saga loan B-1: ignored, because no such saga is active",
        "listener clerk: ignored, because it does not read event-capture",
        'projection loans: ignored, because its `aggregates` lack "dvd"',
        "projection loans: has not handled it; call host:run()")
    end)

    it("shows only its own trace, also of testing.project", function()
      local out = run(1, { 'append("B-1", "Lent") host:run()', [[testing.project(require "handlers.library",
        testing.stream("book", "B-2", { moontide.event("Lent", { who = "bo" }) })) error "stop"]] }).out
      contains(out, 'what happened:\n  #1 Lent B-2 {"who":"bo"}\n    projection loans B-2: fee = 1, who = "bo"\n')
      assert.not_matches("another host", out)
      assert.not_matches("B%-1", out)
    end)

    it("has a short trace, which includes a late failure", function()
      local out = run(1, { [[for i = 1, 300 do append("B-" .. i, "Lent", { who = i .. ("x"):rep(200) }) end
        append("B-0", "Lost", { fails = true }) host:run()]],
        'for i = 1, 80 do append("B-" .. i, "Lent") host:run() end error "stop"' }).out
      contains(out, "#301 Lost B-0", "further messages of this run are omitted", "earlier entries are omitted",
        "#80 Lent")
      assert.is_true(#out < 30000, #out)
    end)

    it("says what happened in place of the expected event", function()
      contains(run(1, {
        'assert.emitted(host, "Billed", { key = "B-1" })',
        'append("B-1", "Lent") assert.emitted(host, "Lent")',
        'append("B-1", "Lent", { who = "ann" }) assert.appended(host, "Lent", { payload = { who = "bo" } })',
        'append("B-1", "Lent") assert.is_not.appended(host, "Lent")',
      }).out, "expected Billed with the key B-1 to be emitted, but nothing was",
        "Lent was appended to a stream; use assert.appended",
        'but none of these matches:\n  1 Lent B-1 {"who":"ann"}; expected payload.who = "bo", not "ann"',
        "expected not Lent to be appended, but 1 of these matches:")
    end)

    describe("with awkward text", function()
      local BODIES = {
        [[local file = io.open "texts.json"
          for i, text in ipairs(moontide.json.decode(file:read "*a")) do
            append("B-" .. i % 7, "Noted", { text = text })
          end
          file:close() host:run { failures = true } error "stop"]],
        [=[append("B\nok 7 ]]> \239\191\191", "Noted", { text = "\27[2J\r\nok 8 <&\"" }) host:run()
          assert.equal("\1\255\rok 9", "\239\191\190")]=],
        "",
      }

      before_each(function()
        local file = assert(io.open "spec/support/awkward_text.json")
        app:write("texts.json", file:read "*a")
        file:close()
      end)

      local function parse(format, program)
        app:write("report", run(1, BODIES, "-o", format).out)
        local result = app:exec("python3", "-c", program)
        assert.equal(0, result.code, result.err)
        return result.out
      end

      it("gives valid TAP", function()
        local out, results = run(1, BODIES, "-o", "TAP").out, {}
        for line in out:gmatch "[^\r\n]+" do results[#results + 1] = line:find "^[^#]" and line or nil end
        assert.same({ "not ok 1 - is spec 1", "not ok 2 - is spec 2", "ok 3 - is spec 3", "1..3" }, results)
        contains(out, "# what happened:\n#   #1 Noted B\\nok 7 ]]> \\uffff")
      end)

      it("gives valid JUnit", function()
        contains(parse("junit", "import xml.etree.ElementTree as x; print(x.parse('report').find('.//failure').text)"),
          "what happened:\n  #1 Noted B\\nok 7 ]]> \\uffff")
      end)

      it("gives valid JSON", function()
        contains(parse("json",
          "import json; print(json.load(open('report', encoding='utf8'))['failures'][0]['message'])"),
          "what happened:\n  #1 Noted B\\nok 7 ]]> \\uffff", "\\u0001\\xff\\u000dok 9")
      end)
    end)
  end)

  describe("moontide test", function()
    before_each(function() create() end)
    after_each(function() app:close() end)

    local LEND = 'host:command("book", "B-1", "lend", {}) host:run() '
    local MOCK = 'testing.mock_module(%q, { of = function() return 2 end }) '
    local REOPEN = "host:close() open() "
    local PROJECT = 'testing.project(require "handlers.library", testing.stream("book", "B", { { type = "Lent" } })) '

    local function warnings_of(bodies)
      local list = {}
      for line in run(0, bodies).err:gmatch "warning: (spec/[^\n]*)" do list[#list + 1] = line end
      return list
    end

    it("warns of specs that test nothing, and keeps their verdict", function()
      local cases = {
        { 'assert.is_not.emitted(host, "Overdue")', "Overdue is an event of a stream; use assert.appended" },
        { 'assert.emitted(host, "Overdue", { count = 0 })', "this assert.emitted can never fail" },
        { 'assert.is_not.appended(host, "Seen")', "Seen is emitted, and belongs to no stream" },
        { 'host:emit("Billed", {}) assert.is_not.appended(host, "Billed")', "use assert.emitted" },
        { 'assert.is_not.appended(host, "Retruned")', "names the event type 'Retruned'; did you mean 'Returned'?" },
        { 'assert.appended(host, "Burnt", { count = 0 })', "no script names the event type 'Burnt'" },
        { 'assert.is_not.appended(host, "Lent", { aggregate = "boko" })', "no script names the aggregate 'boko'" },
        { 'assert.is_not.appended(host, nil, { aggregate = "dvd" })', "no script names the aggregate 'dvd'" },
        { 'assert.is_not.published(host, "mial")', "no publisher 'mial' is declared" },
        { 'assert.is_not.dispatched(host, "book", "B-1", "flag")', "'flag' is a command" },
        { 'assert.is_not.dispatched(host, "book", "B-1", "Overdeu")', "has no event Overdeu" },
        { 'assert.is_not.dispatched(host, "boko", "B-1")', "no aggregate 'boko' is declared" },
        { 'assert.is_not.skipped(host, "lons")', "no consumer 'lons' is declared" },
        { 'local saga = testing.saga(require "handlers.library") assert.is_not.scheduled_in(saga, "deu") saga:close()',
          "declares no deadline 'deu'" },
        { MOCK:format "lib.fees" .. LEND, "the host was opened earlier" },
        { MOCK:format "handlers.lib.fees" .. REOPEN, "the scripts require that file as lib.fees" },
        { MOCK:format "lib.feez" .. REOPEN, "there is no such module" },
        { 'local m = mock(require "lib.fees", true) ' .. LEND .. "mock.revert(m)", "lib.fees.of cannot reach" },
        { 'local s = spy.on(require "lib.fees", "of") ' .. PROJECT .. "s:revert()", "lib.fees.of cannot reach" },
      }
      local bodies = {}
      for i, case in ipairs(cases) do bodies[i] = case[1] end
      local list = warnings_of(bodies)
      for i, case in ipairs(cases) do contains(list[i] or "", ("spec/a_spec.lua:%d: "):format(5 + 3 * i), case[2]) end
      assert.equal(#cases, #list)
    end)

    it("does not warn of specs that resemble those", function()
      app:write("spec/helper.lua", "return { of = function() end }")
      assert.same({}, warnings_of {
        LEND .. [[assert.is_not.emitted(host, "Billed") assert.is_not.appended(host, "Overdue")
          assert.is_not.published(host, "mail") assert.is_not.dispatched(host, "book", "B-1", "Overdue")
          assert.is_not.dead_lettered(host, "loans") assert.is_not.in_state(host, "loans", "HALTED")]],
        'append("B-1", "Lost") assert.is_not.emitted(host, "Lost")',
        'assert.is_not.emitted(host, "Returned")',
        [[assert.is_not.appended(host) assert.is_not.appended(host, "Renewed", { aggregate = "book" })
          assert.is_not.appended(host, "stream.Closed") assert.is_not.appended(host, "subject.Forgotten")]],
        'assert.is_not.appended(host, "Played", { aggregate = "dvd" })',
        'host:append("dvd", "D-1", { moontide.event("Played", {}) })',
        'host:emit("Returned", {}) assert.emitted(host, "Returned")',
        MOCK:format "lib.fees" .. REOPEN .. LEND .. 'assert.equal(2, host:read("loans", "B-1").fee)',
        MOCK:format "lib.fees" .. PROJECT,
        MOCK:format "lib.never",
        [[local fees = { of = function() end } testing.mock_module("lib.fees", fees)
          mock(fees, true).of.returns(3) ]] .. REOPEN .. LEND .. 'assert.equal(3, host:read("loans", "B-1").fee)',
        'local m = mock(require "lib.fees", true) mock.revert(m) ' .. LEND,
        'local fees = require "lib.fees" local s = spy.on(fees, "of") ' .. LEND .. "fees.of() s:revert()",
        'local m = mock(require "spec.helper", true) ' .. LEND .. PROJECT .. "mock.revert(m)",
        'local s = spy.on(io, "write") ' .. LEND .. "s:revert()",
      })
    end)

    it("does not warn of a type that a command appends to an undeclared aggregate", function()
      app:write("handlers/shelf.lua", [[local moontide = require "moontide"
        return moontide.aggregate "shelf" { apply = { Filled = function() end }, commands = { audit = function()
          return moontide.event("Audited", {}, { aggregate_type = 'log', aggregate_id = "L" })
        end } }]])
      assert.same({}, warnings_of { 'assert.is_not.appended(host, "Audited", { aggregate = "log" })' })
    end)

    it("warns only of likely misspellings if an inbox can append any type", function()
      app:write("handlers/in.lua", 'return require("moontide").inbox "in" { from = "kafka:in", aggregate = "post" }')
      local list = warnings_of { 'assert.is_not.appended(host, "Arrived", { aggregate = "post" })',
        'assert.is_not.appended(host, "Retruned")' }
      assert.equal(1, #list)
      contains(list[1], "did you mean 'Returned'?")
    end)

    it("finds the events of streams with assert.appended", function()
      run(0, { LEND .. [[host:advance "1d" host:run() append("B-2", "Lent", { who = "bo" })
        assert.appended(host, "Overdue", { aggregate = "book", key = "B-1", count = 1 })
        assert.appended(host, "Lent", { count = 2 })
        assert.appended(host, "Lent", { payload = { who = match.is_string() } })
        assert.is_not.appended(host, "Overdue", { key = "B-2" })
        assert.is_not.appended(host, "Overdue", { aggregate = "dvd" })
        assert.has_error(function() assert.appended(host, "Lent", { id = "B-1" }) end)
        assert.has_error(function() assert.appended(host, "book", "B-1") end)]] })
    end)
  end)
end)
