-- A start, a reload, `deploy` and `plan` reach the same finding and verdict for each change.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local PRELUDE = [[
local m = require "moontide"
local function count(s) s.n = s.n + 1 end
local function totals(name, spec)
  spec.fields, spec.on = spec.fields or { n = m.types.integer() }, spec.on or { Paid = count }
  spec.initial = function() return { n = 0 } end
  if spec.on_change == nil then spec.on_change = "continue" end
  spec.on_change = spec.on_change or nil
  return m.projection(name)(spec)
end
local function copy(name) return m.projection(name) { on = { Paid = function(s, e) s.who = e.payload.who end } } end
local RETRACTS = { ["read-model.Changed"] = function() end, ["read-model.Retracted"] = function() end }
local function step(name)
  return { name = name, to = "out", command = "Do", timeout = "1h", succeeds = name .. ".Done", compensate = false }
end
local function undone(s) s.compensate = { command = "Undo", succeeds = "Undone" } return s end
]]

local function saga(fields) return 'm.saga "c" { id = m.by "who", starts = { "Paid" }, ' .. fields .. " }" end

local function keyed(key)
  return ('m.listener "c" { start = "beginning", key = %s, on = { Paid = function() end } }'):format(key)
end

local function helped(key)
  return keyed(("(function() local key = %q\nreturn function() return key end end)()"):format(key))
end

local function undoing(source, case)
  return ([[copy "a", copy "b", (function() local function fold(text) return text:%s() end
    return m.saga "c" { source = "read-model:%s", starts = { "read-model.Changed" }, on = RETRACTS,
      id = function(e) return fold(e.payload.who) end } end)()]]):format(case, source)
end

local function summing(source)
  return ('copy "a", copy "b", totals("c", { source = "read-model:%s", key = m.by "who", on = RETRACTS })')
    :format(source)
end

local function associated(name)
  return saga(([[associations = { %s = { value = m.by "who", events = { "Sent" } } },
    on = { Paid = function(s, e) s:associate(%q, e.payload.who) end, Sent = function() end }]]):format(name, name))
end

local WAITS = 'on = { Paid = function(s, e) s:deadline("late", "1h") end }, deadlines = { %s = function() end }'
local OUT = 'm.publisher "out" { to = "stdout:" }, '
local PLAIN, WIDER = 'totals("c", {})', "on = { Paid = count, Noted = count }"

-- Leaves one partition at the start, as a slow worker would.
local function behind(app) app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no = 0" end

-- The pause keeps it there.
local function lag(app)
  app:ok("pause", "c")
  behind(app)
end

-- A trigger prevents a side-by-side rebuild.
local function watch(app)
  for _, sql in ipairs(app.db:trigger { name = "watch", at = "BEFORE DELETE", on = "e", fails = "no" }) do
    app.db:execute(sql)
  end
end

-- Neither is due during the run, because firing would replace the shifted time.
local HOUR = os.date("!*t").hour
local DAILY = ('m.schedule "a" { cron = "0 %d * * *", emit = "A" }, '
  .. 'm.schedule "b" { cron = "0 %d * * *", emit = "B" }, '):format((HOUR + 11) % 24, (HOUR + 12) % 24)

-- The stored due time is an hour off, as after a change of the zone's rules.
local function shift(app)
  app.db:execute(("UPDATE MOONTIDE_SCHEDULES SET next_at = '%s' WHERE schedule_name = 'a'")
    :format(app.db:value "SELECT next_at FROM MOONTIDE_SCHEDULES WHERE schedule_name = 'b'"))
end

local function tagged(tags, rest) return ('m.event_type "Paid" { tags = { %s }, %s }'):format(tags, rest or "") end

local function typed(field)
  return ('m.event_type "Due" { store = "typed", recorded = true, fields = { %s = m.types.integer() } }'):format(field)
end

local function worker(name, rest)
  return typed "n" .. (', m.listener %q { delivery = "deferred", on = { Due = function() end }, %s }')
    :format(name, rest or "")
end

local function enqueue(app) app:ok("emit", "--after", "1h", { stdin = '{"type":"Due","payload":{"n":1}}\n' }) end

local function outbox(name)
  return OUT .. ('m.outbox %q { table = "legacy", layout = "debezium", to = "out" }'):format(name)
end

local function fielded(kind) return ('m.event_type "Paid" { fields = { who = m.types.%s() } }'):format(kind) end

local LEGACY = [[CREATE TABLE legacy (id VARCHAR(36) PRIMARY KEY, aggregatetype VARCHAR(9), aggregateid VARCHAR(9),
  type VARCHAR(9), payload VARCHAR(9));]]
local SENT = LEGACY .. "INSERT INTO legacy VALUES ('x', 'a', 'b', 'T', '{}');"
local SHOP = "CREATE TABLE shop (seq BIGINT PRIMARY KEY, stream TEXT, kind TEXT, body TEXT, is_deleted BOOLEAN)"

local function sourced(payload)
  return PLAIN .. ([[, m.source "shop" { table = "shop", settle = "50ms", columns = { position = "seq", key = "stream",
    type = "kind", payload = %q } }, totals("d", { source = "table:shop" })]]):format(payload)
end

local function execute(sql) return function(app) app.db:execute(sql) end end

local function filed(name)
  return ('m.listener "c" { start = "now", tables = "%s.sql", on = { Paid = function() end } }'):format(name)
end

local CLOSES = [[m.aggregate "spec.thing" { closes = true, apply = { Paid = function() end },
  commands = { pay = function() return m.event "Paid" end } }, ]]

local function archive(app)
  app:append { { type = "Paid" }, { type = "stream.Closed" } }
  app:ok("run", "--until-idle")
  app:ok("archive", "--closed-before", "1ms", "--to", "archived")
end

local function heard(on) return ('m.listener "c" { start = "beginning", on = { %s } }'):format(on) end

local function late(app)
  app:ok("pause", "c")
  app:append { { type = "Late" } }
  app:ok("run", "--until-idle")
end

local function applying(name, event_type)
  return ('m.aggregate %q { commands = { go = function() end }, apply = { %s = function() end } }')
    :format(name, event_type)
end

local HOOK = 'm.inbox %q { from = "http:", secret = "s" }'

local TRIAL = "the trial of rebuilding 'c'"

-- The finding, the declarations before and after, and what happens in between. `unchecked` is what `plan` cannot know.
local CASES = {
  { "added", PLAIN, PLAIN .. ', totals("d", {})' },
  { "removed", PLAIN .. ', totals("d", {})', PLAIN, says = "it does not run" },
  { "renamed", PLAIN, 'totals("d", { renamed_from = "c" })' },
  { "code", PLAIN, 'totals("c", { revision = 2 })' },
  { "declaration", PLAIN, 'totals("c", { ' .. WIDER .. " })", says = "moontide rebuild c" },
  { "totals", summing "a", summing "b", says = "moontide rebuild c" },
  { "stopped", PLAIN, 'totals("c", { ' .. WIDER .. " })", function(app) app:ok("pause", "c") end,
    status = "projection 'c' is paused" },
  { "rebuild", PLAIN, 'totals("c", { on_change = "rebuild", ' .. WIDER .. " })", unchecked = TRIAL },
  { "side-by-side", PLAIN, 'totals("c", { on_change = "side-by-side", ' .. WIDER .. " })", unchecked = TRIAL },
  { "side-by-side", PLAIN, 'totals("c", { on_change = false, revision = 2 })', unchecked = TRIAL,
    name = "the default" },
  { "cannot-rebuild", PLAIN .. ', totals("e", {})',
    'totals("d", { renamed_from = "c" }), totals("e", { on_change = "side-by-side", revision = 2 })', watch,
    unchecked = "rebuilding 'e'" },
  { "cannot-rename", PLAIN, 'totals("d", { renamed_from = "c", ' .. WIDER .. " })" },
  { "table", PLAIN, 'totals("c", { fields = { n = m.types.integer(), x = m.types.integer() } })', code = 78,
    status = "projection 'c' cannot continue", unaccepted = { message = "projection 'c' cannot continue" } },
  { "table", PLAIN, 'totals("c", { fields = { n = m.types.integer(), x = m.types.text() } })', code = 78,
    name = "the note of status", status = "the next start will be refused",
    unaccepted = { message = "projection 'c' cannot continue" } },
  { "old-rows", PLAIN, 'totals("d", { table = "c" })', code = 78 },
  { "unsubscribed", PLAIN .. ', totals("d", {})', PLAIN .. ', totals("d", { revision = 2 })',
    function(app) app:ok("unsubscribe", "d", "--force") end },
  { "key", keyed 'function() return "a" end', keyed 'function() return "b" end', lag },
  { "key-code", helped "a", helped "b" },
  { "key", helped "a", helped "b", lag, name = "a helper" },
  { "saga-ids", saga(WAITS:format "late"),
    (saga(WAITS:format "late"):gsub('m.by "who"', "function(e) return e.payload.who or e.key end")) },
  { "types", PLAIN, 'totals("c", { on = { Paid = count, Unused = count } })' },
  { "unhandled", heard "Paid = type, Late = type", heard "Paid = type", late, says = "no longer handles 'Late'" },
  { "moved", heard "Paid = type", heard "Late = type" .. ', m.listener "d" { start = "now", on = { Paid = type } }' },
  { "cannot-move", saga "on = { Paid = function() end, Late = function() end }" .. ", "
    .. heard "Noted = type":gsub('"c"', '"d"'),
    (heard "Noted = type, Late = type":gsub('"c"', '"d"')) },
  { "likely-rename", heard "Paid = type", heard "Late = type" .. ", " .. heard "Paid = type":gsub('"c"', '"d"'),
    name = "a moved handler" },
  { "likely-rename", heard "Paid = type", (heard "Paid = type":gsub('"c"', '"d"')) },
  { "renamed", heard "Paid = type", (heard "Paid = type":gsub('"c" {', '"d" { renamed_from = "c",')),
    name = "a listener" },
  { "aggregate", applying("a", "Paid"), applying("a", "Settled"), says = "lost its apply function for 'Paid'" },
  { "aggregate", applying("a", "Paid"), applying("b", "Paid"), name = "another name", says = "'a' is no longer" },
  { "retractions", undoing("a", "upper"), undoing("a", "lower"), name = "a helper of id" },
  { "retractions", undoing("a", "upper"), undoing("b", "upper"), name = "another source" },
  { "step", OUT .. saga 'steps = { undone(step "one"), step "two" }', OUT .. saga 'steps = { step "two" }',
    says = "is no longer declared" },
  { "stranded", OUT .. saga 'steps = { step "one" }', name = "a reply", says = "no longer accepts the reply",
    OUT .. saga 'steps = { (function(s) s.succeeds = "Finished" return s end)(step "one") }' },
  { "one-way", applying("a", "Paid"), applying("a", "Sent = type, Paid") },
  { "association", associated "one", associated "two" },
  { "deadline", saga(WAITS:format "late"), saga(WAITS:format "other") },
  { "webhook", HOOK:format "a", HOOK:format "b" },
  { "state", saga(WAITS:format "late"), saga("revision = 2, upcast = { type }, " .. WAITS:format "late") },
  { "environment", PLAIN,
    PLAIN .. ', m.schedule "daily" { cron = "0 3 * * *", emit = "Due", overlap = "skip" }', code = 78 },
  { "environment", typed "n", typed "other", code = 78, name = "a typed event's table" },
  { "schedule", DAILY, (DAILY:gsub('"0 ', '"30 ', 1)) },
  { "tag", tagged '"who"', tagged '"who", "other"', keeps_epochs = true, name = "a new one" },
  { "tag", tagged 'who = "other"', tagged '"who"', keeps_epochs = true, name = "another member" },
  { "missed-events", tagged '"who"', tagged 'who = "other"' },
  { "older-tag", tagged('who = "other"', "revision = 1, upcast = { [0] = { remove = { 'x' } } }"), tagged '"who"',
    says = "decisions are refused until" },
  { "correction", PLAIN,
    PLAIN .. ', m.event_type "Noted" { corrections = { ["0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07"] = "ignore" } }' },
  { "removed-tag", tagged '"who", "other"', tagged '"who"' },
  { "removed-tag", tagged '"who"', PLAIN, name = "the last one" },
  { "added", typed "n", worker "w", name = "a deferred listener" },
  { "renamed", worker "w", worker("v", 'renamed_from = "w"'), name = "a deferred listener" },
  { "removed", worker "w", worker "v", enqueue, name = "a listener with jobs", status = "1 blocked job" },
  { "schedule", DAILY, PLAIN, name = "a removed one" },
  { "query", PLAIN, PLAIN .. ', m.query "q" { sql = "SELECT n FROM c", fields = { m = m.types.text() } }',
    says = "no column 'm'", not_in_status = true },
  { "fields", fielded "text", fielded "integer", says = "changed incompatibly" },
  { "environment", PLAIN, outbox "a", code = 78, name = "another outbox", not_in_status = true },
  { "outbox", outbox "a", outbox "b", sql = LEGACY },
  { "sent-rows", outbox "a", outbox "b", sql = SENT, not_in_status = true },
  { "sent-rows", outbox "a", (outbox "b":gsub('"out"', '"hook"')), sql = SENT, not_in_status = true,
    name = "another publisher with the same destination" },
  { "sent-rows", outbox "a", outbox "b", execute "DELETE FROM MOONTIDE_STATE WHERE kind = 'manifest'", sql = SENT,
    not_in_status = true, name = "without a manifest" },
  { "source", PLAIN, sourced "nothing", sql = SHOP, says = "source 'shop': " },
  { "source-warning", PLAIN, sourced "body", sql = SHOP, says = "is ignored; if it", status = "is ignored; if it" },
  { "archived", CLOSES .. PLAIN, CLOSES .. PLAIN .. ', totals("d", {})', archive,
    says = "MISSING_HISTORY" },
  { "added", PLAIN, PLAIN .. ", " .. filed "a":gsub('"c"', '"d"'), name = "a tables file", unchecked = "file of 'd'" },
  { "added", filed "a", filed "b" .. ', totals("d", {})', name = "another tables file", unchecked = "file of 'c'" },
  { "listener-table", filed "a", filed "b", sql = "CREATE TABLE file_b (other INT)", unchecked = "file of 'c'" },
  { "added", filed "a", filed "a" .. ', totals("d", {})', name = "the same tables file" },
  { "cannot-rebuild", PLAIN, 'totals("c", { on_change = "side-by-side", table = "other" })', name = "another table",
    unchecked = TRIAL },
  { "time-zone", DAILY, DAILY .. PLAIN, shift, again = shift, says = "gets another due time" },
}

local function read(path)
  local file = assert(io.open(path))
  local text = file:read "*a"
  file:close()
  return text
end

-- The changes that `status` reports in its own words.
local STATUS = { declaration = "'c' cannot continue", totals = "'c' cannot continue", removed = "declare",
  step = "is no longer declared", state = "`moontide plan` shows", association = "`moontide plan` shows" }

local BLOCKS = { halt = true, accept = true, refuse = true }
local VERDICTS = {}
for change, verdict in read "host/app/deploy/plan/verdicts.h":gmatch 'X%([%u_]+, "([%w-]+)", (%u+)%)' do
  VERDICTS[change] = verdict:lower()
end

describe("the manual's page of codes", function()
  it("has the verdicts of the code", function()
    local manual = {}
    for change, verdict in read "docs/reference/codes.md":gmatch "\n### plan/([%w-]+)\n[^#]-Verdict:%s+`(%l+)`" do
      manual[change] = verdict
    end
    assert.same(VERDICTS, manual)
    assert.equal("allow", manual.added)
  end)

  it("has a case for each change of the scripts", function()
    -- These come from a server or a setting; see below, storage/grants_spec.lua and model/tag_change_spec.lua.
    local covered = { routine = true, trigger = true, grants = true, ["optional-grants"] = true, spelling = true }
    covered["added-source"] = true -- spec/run/tenants_spec.lua has the databases for it
    covered["failing-commands"], covered["past-events"], covered["step-payload"] = true, true, true -- stranded_spec.lua
    covered["kept-table"], covered["abandoned-rebuild"] = true, true -- follow_spec.lua deploys three times
    covered["late-return"] = true -- missed_spec.lua deploys three times
    covered.unrelated, covered["shared-name"], covered["former-release"] = true, true, true -- lineage_spec.lua
    covered.inputs = true -- inputs_spec.lua changes a setting and another file
    covered["shared-table"] = true -- prefixes_spec.lua has two applications
    covered.decimals = true -- spec/compat/decimal_columns_spec.lua has the tables of earlier releases
    covered.migration = true -- spec/store/migration/plan_spec.lua has the databases of earlier releases
    for _, case in ipairs(CASES) do
      covered[case[1]] = true
      if case.unchecked then covered["not-checked"] = true end
    end
    for change in pairs(VERDICTS) do assert.is_true(covered[change], change) end
  end)
end)

dialect.each(function(database)
  describe("a deployment", function()
    local app

    after_each(function() app:close() end)

    -- The aggregate makes all versions one application.
    local function write(declarations)
      app:write("handlers/c.lua", PRELUDE .. "return { " .. declarations .. " }")
      app:write("handlers/common.lua", 'local m = require "moontide"\nreturn ' .. applying("common", "Other"))
    end

    -- Everything that a deployment may change, without the records of running hosts.
    local function stored()
      return { app.db:tables(), app.db:value "SELECT * FROM CONSUMERS ORDER BY 1",
        app.db:value "SELECT * FROM MOONTIDE_STATE WHERE kind = 'manifest' ORDER BY 2, 3",
        app.db:value "SELECT count(*) FROM MOONTIDE_RELEASES" }
    end

    local function prepare(case)
      app = application.new { database = database, config = [[partitions = 4, reload = { watch = false },
        secrets = { s = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3" }]] }
      write(case[2])
      for _, name in ipairs { "a", "b" } do
        app:write(name .. ".sql", ("CREATE TABLE IF NOT EXISTS file_%s (n INT);"):format(name))
      end
      if case.sql then app.db:execute(case.sql) end
      app:append { { aggregate_type = "note", type = "Noted" }, { type = "Paid", payload = '{"who":"Ann"}' } }
      app:ok("run", "--until-idle")
      if case[4] then case[4](app) end
    end

    -- Checks the plan against the verdicts, and returns the finding and the set of all changes.
    local function plan(case)
      write(case[3])
      local before, result = stored(), app:moontide("plan", "--json")
      assert.same(before, stored())
      assert.not_equal("", result.out, result.err)
      local verdict, found, unchecked, changes = VERDICTS[case[1]], nil, "", {}
      for _, finding in ipairs(application.json.decode(result.out).changes) do
        changes[finding.change] = true
        if finding.change == case[1] then found = finding end
        if finding.change == "not-checked" then unchecked = unchecked .. finding.message end
      end
      assert.matches(case.unchecked or "^$", unchecked)
      assert.is_table(found, result.out)
      assert.same({ verdict, verdict }, { found.start, found.reload })
      assert.equal(BLOCKS[verdict] and 3 or 0, result.code, result.out)
      return found, changes
    end

    -- `status` repeats the plan's verdict or refers to the plan, and predicts nothing else.
    local function check_status(case, found, changes)
      local status = application.json.decode(app:moontide("status", "--json").out)
      local sentences = table.concat(status.problems, "\n") .. "\n" .. table.concat(status.notes, "\n")
      local function says(text) return sentences:find(text, 1, true) and true end
      assert.equal(changes.declaration or changes.totals, says "cannot continue", sentences)
      assert.equal(changes.rebuild or changes["side-by-side"], says "will be rebuilt", sentences)
      if found.start == "refuse" and not case.not_in_status and not changes.totals then
        assert.is_true(says "will be refused", sentences)
      elseif not BLOCKS[found.start] then
        assert.is_nil(says "will be refused", sentences)
      end
      if found.start == "allow" or found.start == "rebuild" then
        assert.is_nil(says(found.message), sentences)
      elseif not case.not_in_status then
        assert.matches(case.status or STATUS[found.change] or found.message, sentences, 1, true)
      end
    end

    -- A reload checks everything that the plan could not.
    local function checked_lines() return (app:moontide("plan").out:gsub("not%-checked [^\n]*\n", "")) end

    local function check_refusal(case, found, ...)
      local before = stored()
      local result = app:expect(case.code or 3, ...)
      assert.matches(found.message, result.err, 1, true)
      if ... == "reload" and not case.by_trial then
        assert.matches(found.message, result.out, 1, true)
        assert.equal(checked_lines(), result.out)
      end
      assert.same(before, stored())
    end

    for _, case in ipairs(CASES) do
      local name = case[1] .. (case.name and (" (%s)"):format(case.name) or "")

      it("follows the plan at a start: " .. name .. (database.name == "sqlite" and "" or " #slow"), function()
        prepare(case)
        local found, changes = plan(case)
        check_status(case, found, changes)
        if found.start == "accept" or found.start == "refuse" then
          for _, words in ipairs { { "run", "--until-idle" }, { "deploy" } } do
            check_refusal(case.unaccepted and {} or case, case.unaccepted or found, unpack(words))
          end
          if found.start == "refuse" then return check_refusal(case, found, "deploy", "--accept") end
          app:ok("deploy", "--accept")
          -- A restart decides nothing again, although an accepted change may stop a consumer.
          assert.not_matches("%[plan/", app:moontide("run", "--until-idle").err)
          return
        end
        local result = app:moontide("run", "--until-idle")
        assert.equal(found.start == "halt", result.code ~= 0, result.err)
        if found.start == "halt" or found.start == "warn" then
          assert.matches(case.says or found.message:gsub('".*', ""), result.err, 1, true)
        end
        assert.equal(found.start == "rebuild" and not case.keeps_epochs, app:count "CONSUMERS WHERE epoch > 0" > 0)
      end)

      -- No other spec of --wide counts deadlines on MariaDB.
      local tags = (database.one_writer or case[1] == "deadline") and " #wide" or " #slow"
      it("follows the plan at a reload: " .. name .. tags, function()
        prepare(case)
        if case[1] == "unsubscribed" then write(PLAIN) end
        local host = await.running(app, "run", "--workers", "1")
        if case.again then case.again(app) end -- the start has undone it
        local found = plan(case)
        if case.unaccepted then -- the changed declaration is reported first
          check_refusal({}, case.unaccepted, "reload")
          assert.not_matches("--accept", app:expect(3, "plan").out, 1, true)
        elseif found.reload == "accept" or found.reload == "refuse" then
          check_refusal(case, found, "reload")
        end
        if found.reload == "refuse" then return check_refusal(case, found, "reload", "--accept") end
        if case[1] == "declaration" then assert.matches("deploy --accept", found.message, 1, true) end
        local lines = checked_lines()
        local out = found.reload == "accept" and app:ok("reload", "--accept") or app:ok "reload"
        assert.equal(lines, out:match "^version [^\n]*\n(.*)")
        if found.reload == "warn" then await.logged(host, case.says or (found.message:gsub('".*', ""))) end
        if found.reload == "rebuild" and not case.keeps_epochs then
          await.state(host, "the rebuild", function() return app:count "CONSUMERS WHERE epoch > 0" > 0 end)
        end
      end)
    end

    it("finds no change in deployed scripts, and prints each finding on a line", function()
      prepare(CASES[1])
      assert.same({ changes = {}, deployable = true }, app:json "plan")
      write('totals("c", { ' .. WIDER .. " })")
      assert.matches("^declaration %(accept%): handlers/c.lua:%d+: projection 'c' [^\n]*\n"
        .. "one%-way %(allow%): [^\n]*\n$", app:expect(3, "plan").out)
    end)

    if database.name == "postgres" then
      it("reports a disabled trigger and the routines of a renamed schema", function()
        prepare { "trigger", PLAIN .. ', m.event_type "Paid" { tags = { "who" } }' }
        app.db:execute "ALTER TABLE event_store DISABLE TRIGGER moontide_tags"
        app.db:execute "ALTER FUNCTION moontide_emit SET search_path = former_name"
        local changes = app:json "plan".changes
        assert.same({ 2, "routine", "trigger" }, { #changes, changes[1].change, changes[2].change })
        assert.matches(changes[2].message, app:expect(0, "run", "--until-idle").err, 1, true)
        assert.same({}, app:json "plan".changes)

        await.running(app, "run", "--workers", "1")
        app.db:execute "ALTER FUNCTION moontide_emit SET search_path = former_name"
        write(PLAIN)
        assert.matches(changes[1].message, app:ok "reload", 1, true)
      end)
    end

    it("sends no row again after the remedy for a renamed outbox", function()
      prepare { "sent-rows", outbox "a", sql = SENT }
      write(outbox "b")
      app.db:execute "UPDATE MOONTIDE_OUTBOX_CLAIMS SET outbox_name = 'b'"
      assert.same({}, app:json "plan".changes)
      assert.not_matches('"x"', app:ok("run", "--until-idle"))
      write(outbox "b" .. ', m.outbox "second" { table = "legacy", layout = "debezium", to = "out" }')
      assert.matches('"x"', app:ok("run", "--until-idle"))
    end)

    it("sends no row again with renamed_from, and keeps the source after that is removed", function()
      prepare { "sent-rows", outbox "a", sql = SENT }
      write((outbox "b":gsub('"legacy"', '"LEGACY"')))
      if database.name ~= "mysql" then assert.matches("^sent%-rows", app:expect(3, "plan").out) end
      local renamed = outbox "b":gsub('outbox "b" {', '%0 renamed_from = "a",')
      for i, declaration in ipairs { renamed, (outbox "b") } do
        write(declaration)
        assert.matches(i == 1 and "^renamed" or "^$", app:ok "plan")
        assert.not_matches('"x"', app:ok("run", "--until-idle"))
      end
      for _, name in ipairs { "b", "a" } do -- the recipe of 0.4.0
        app.db:execute(("UPDATE MOONTIDE_OUTBOX_CLAIMS SET outbox_name = '%s'"):format(name))
        assert.not_matches('"x"', app:ok("run", "--until-idle"))
      end
      assert.equal(1, #app:json("outbox", "--from", "b").messages)
      app.db:execute "DELETE FROM MOONTIDE_OUTBOX_CLAIMS"
      assert.matches('"/moontide/outboxes/a"', app:ok("run", "--until-idle"), 1, true)
      write(outbox "b" .. ', m.outbox "a" { table = "legacy", layout = "debezium", to = "out" }')
      assert.matches("would share its rows", app:fails(78, "run", "--until-idle"))
    end)

    it("can pause a projection before on_change has begun its rebuild #wide", function()
      prepare(CASES[1])
      write('totals("c", { on_change = "rebuild", ' .. WIDER .. " })")
      local host = require "moontide.testing".host { app = app:file ".", database = app.db.url }
      app:on_close(function() host:close() end)
      host:restart()
      assert.is_true(app:json("pause", "c").changed)
      host:run()
      assert.equal(0, app:count "CONSUMERS WHERE epoch > 0")
      app:ok("resume", "c")
      require "spec.support.process".wait_until(function()
        host:run()
        return app:count "CONSUMERS WHERE epoch > 0" == 1
      end, 10)
    end)

    it("refuses to accept a projection's new key while its partitions differ", function()
      local function by(key) return ('totals("c", { key = function() return %q end })'):format(key) end
      prepare { "key", by "a" }
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no = 0"
      write(by "b")
      local refusal = "skipped or applied twice; run `moontide rebuild c`"
      assert.matches(refusal, app:fails(3, "deploy", "--accept"))
      assert.matches(refusal, app:fails(3, "resume", "c", "--accept"))
    end)

    it("keeps the rows of an accepted projection, and starts a new listener, without a host", function()
      prepare(CASES[1])
      write('totals("c", { source = { "event-store", "event-capture" }, ' .. WIDER .. [[ }),
        m.listener "d" { start = "now", on = { Paid = function(_, ctx) ctx:emit("Seen", {}) end } }]])
      app:ok("deploy", "--accept")
      assert.same({ changes = {}, deployable = true }, app:json "plan")
      app:append { { type = "Paid" } }
      app:ok("run", "--until-idle")
      assert.same({ 2, 1 }, { tonumber(app.db:value "SELECT sum(n) FROM c"), app:count "EVENT_CAPTURE_RECORDS" })
    end)

    it("writes no manifest at a restart", function()
      prepare(CASES[1])
      app.db:execute "DELETE FROM MOONTIDE_STATE WHERE kind = 'manifest' AND state_key = 'inputs'"
      local before = stored()
      app:ok("run", "--until-idle")
      assert.same(before, stored())
    end)

    it("needs no second --accept for a change that is in effect", function()
      prepare { "deadline", saga(WAITS:format "late") }
      write(saga(WAITS:format "other"))
      app:ok("deploy", "--accept")
      app:write("handlers/d.lua", PRELUDE .. "return " .. PLAIN:gsub('"c"', '"d"'))
      app:ok "deploy"
    end)

    it("cancels no paid order if a start renames the reply that running sagas await", function()
      local function paying(replies)
        return OUT .. saga(('steps = { (function(s) s.succeeds = { %s } return s end)(step "pay") }'):format(replies))
      end
      prepare { "stranded", paying '"Charged"' }
      app:append { { type = "Charged", payload = '{"who":"Ann"}' } }
      write(paying '"Captured"')
      assert.matches("no longer accepts the reply 'Charged'", app:fails(3, "run", "--until-idle"))
      write(paying '"Captured", "Charged"')
      app:ok("run", "--until-idle")
      assert.equal(1, app:count "SAGA_STEPS WHERE state = 'SUCCEEDED'")
    end)

    it("applies no event twice after an unsubscribed source, a refusal and a return", function()
      local function both(on) return ('totals("c", { source = { "event-store", "event-capture" }, %s })'):format(on) end
      prepare { "unsubscribed", both "" }
      app:ok("emit", { stdin = '{"key":"A-1","type":"Paid","payload":{}}\n' })
      app:ok("run", "--until-idle")
      app:ok("unsubscribe", "c", "--source", "event-capture", "--force")
      write(both(WIDER))
      app:fails(3, "run", "--until-idle")
      assert.matches("was unsubscribed from event%-capture", app:fails(3, "resume", "c", "--accept"))
      write(both "")
      app:ok("run", "--until-idle")
      assert.equal(2, tonumber(app.db:value "SELECT sum(n) FROM c"))
    end)

    it("renames nothing if only a trial refuses a rebuild #wide", function()
      local sql = [[m.sql_projection "s" { on_change = "side-by-side", revision = %d, reset = function() end,
        tables = "s.sql", on = { Paid = function() end } }]]
      prepare { "renamed", PLAIN }
      app:write("s.sql", "CREATE TABLE IF NOT EXISTS kept_rows (id INT PRIMARY KEY);")
      write(PLAIN .. ", " .. sql:format(1))
      app:ok("run", "--until-idle")
      await.running(app, "run", "--workers", "1")
      write('totals("d", { renamed_from = "c" }), ' .. sql:format(2))
      check_refusal({ by_trial = true }, { message = "does not run `DELETE FROM kept_rows`" }, "reload")
    end)

    it("refuses to accept another source for totals with retractions", function()
      prepare { "totals", summing "a" }
      write(summing "b")
      app:fails(3, "run", "--until-idle")
      assert.matches("could apply every row twice", app:fails(3, "resume", "c", "--accept"))
    end)
  end)
end)
