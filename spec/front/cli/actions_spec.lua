-- Tries every option of a subcommand on each of its bulk actions. The actions and options come from the OpenAPI
-- document, so a new one is tested too, or fails for want of a sample value.
local application = require "spec.support.application"
local backlog = require "spec.support.backlog"
local dialect = require "spec.support.dialect"

local TIMES = { since = "1d", ["until"] = "1d", text = "k1", limit = "2", cursor = "x" }

-- `table` holds the rows, `parts` their dependent rows, and `id` is their key. `status` is the default of the actions.
-- `with` is part of every command, and `skip` selects the rows of another case. `key` is the id in the JSON.
local SUBJECTS = {
  { "dead-letters", member = "messages", table = "CONSUMER_UNDELIVERED_MESSAGES",
    samples = { consumer = "first", type = "A", key = "k1", error = "k2", older_than = "1d", newer_than = "1d" } },
  { "deadlines", member = "deadlines", table = "SAGA_DEADLINES",
    samples = { type = "one-saga", saga = "k1", name = "A", due_before = "now" } },
  -- These sagas have no steps. saga_actions_spec.lua tests `retry` and `cancel`, which select rows in the same way.
  { "sagas", member = "sagas", table = "SAGA_INSTANCES", parts = "SAGA_DEADLINES", only = "delete", force = true,
    key = "instance", samples = { type = "one-saga", association = "a=b" } },
  { "outbox", member = "messages", table = "OUTBOX", status = "parked", skip = "--status=scheduled",
    samples = { publisher = "one", type = "A", key = "k1", from = "none", row = "k1" } },
  { "outbox", member = "messages", table = "MOONTIDE_OUTBOX_DELAYS", with = "--status=scheduled", only = "delete",
    samples = { publisher = "one", type = "A", key = "k1", from = "none", row = "k1", status = false } },
  { "outbox", member = "messages", table = "MOONTIDE_OUTBOX_CLAIMS", id = "row_id", with = "--from=legacy",
    status = "parked", samples = { publisher = "one", type = "A", key = "k1", row = "k1", from = false } },
  { "inbox", member = "dead_letters", table = "MOONTIDE_INBOX_LETTERS", parts = "MOONTIDE_INBOX_PARTS",
    samples = { inbox = "hooks" } },
  { "job-requests", member = "requests", table = "MOONTIDE_JOB_REQUESTS", samples = { type = "JobA" } },
  { "jobs", member = "jobs", table = "MOONTIDE_JOBS", status = "failed",
    samples = { listener = "mail", type = "JobA", key = "k1", event = backlog.id(3), unique = "u",
      payload = '"n":2' } },
}
local NOT_OPTIONS = { id = true, position = true, ids = true }

local function sorted_keys(set)
  local keys = {}
  for key in pairs(set) do keys[#keys + 1] = key end
  table.sort(keys)
  return keys
end

local function ids_of(rows, key)
  local ids = {}
  for _, row in ipairs(rows) do ids[#ids + 1] = row[key or "id"] end
  table.sort(ids)
  return ids
end

local paths
do
  local app = application.new { handlers = { ["spec.lua"] = 'return require "moontide".event_type "A" {}' } }
  paths = application.json.decode(app:ok "openapi").paths
  app:close()
end

--- The schemas of the parameters of each action that has `all`.
local function bulk_actions(name)
  local actions = {}
  for path, methods in pairs(paths) do
    local action = methods.post and path:match("^/v1/" .. name:gsub("%-", "%%-") .. "/(%a+)$")
    local properties = action and methods.post.requestBody.content["application/json"].schema.properties
    if properties and properties.all then actions[action] = properties end
  end
  return actions
end

--- Each option of the subject's list that takes a value, as arguments such as "--key=k1".
local function options_of(subject)
  local options = {}
  for _, parameter in ipairs(paths["/v1/" .. subject[1]].get.parameters) do
    local name, schema = parameter.name, parameter.schema
    if schema.type ~= "boolean" and not NOT_OPTIONS[name] and subject.samples[name] ~= false then
      local values = schema.enum or { assert(subject.samples[name] or TIMES[name], name .. " needs a sample"), "" }
      for _, value in ipairs(values) do
        local option = ("--%s=%s"):format(name:gsub("_", "-"), value)
        if option ~= subject.skip then options[#options + 1] = option end
      end
    end
  end
  return options
end

it("has a case for every subject with bulk actions", function()
  local described, tested = {}, {}
  for path in pairs(paths) do
    local name = path:match "^/v1/([%a-]+)/"
    if name and next(bulk_actions(name)) then described[name] = true end
  end
  for _, subject in ipairs(SUBJECTS) do tested[subject[1]] = true end
  assert.same(described, tested)
end)

dialect.each(function(database)
  local app

  local function snapshot(subject)
    local rows = {}
    for _, row in ipairs(app.db:query("SELECT * FROM " .. subject.table)) do
      rows[row[subject.id or "id"]] = application.json.encode(row)
    end
    return rows
  end

  --- Returns the ids of the rows that differ from the snapshot, and restores the table.
  local function changes(subject, before)
    local after, changed = snapshot(subject), {}
    for id, row in pairs(before) do changed[id] = after[id] ~= row or nil end
    for id in pairs(after) do changed[id] = changed[id] or not before[id] or nil end
    for _, name in ipairs(next(changed) and { subject.table, subject.parts } or {}) do
      app.db:execute(("DELETE FROM %s; INSERT INTO %s %s SELECT * FROM saved_%s;"):format(name, name,
        (database.name == "postgres" or database.jdbc and name == "MOONTIDE_JOB_REQUESTS")
          and "OVERRIDING SYSTEM VALUE" or "", name))
    end
    return sorted_keys(changed)
  end

  local function listed(subject, option)
    local words = { subject[1], "list" }
    words[#words + 1] = option
    words[#words + 1] = subject.with
    if subject.status and not (option or ""):find "^%-%-status" then
      words[#words + 1] = "--status=" .. subject.status
    end
    local ids = {}
    for _, row in ipairs(app:json(unpack(words))[subject.member]) do ids[row[subject.key or "id"]] = true end
    return ids
  end

  describe("an action", function()
    lazy_setup(function()
      app = backlog.new(database)
      local saved = {}
      for _, subject in ipairs(SUBJECTS) do
        for _, name in ipairs { subject.table, subject.parts } do
          if not saved[name] then app.db:execute(("CREATE TABLE saved_%s AS SELECT * FROM %s;"):format(name, name)) end
          saved[name] = true
        end
      end
    end)
    lazy_teardown(function() app:close() end)

    for _, subject in ipairs(SUBJECTS) do
      for _, action in ipairs(subject.only and { subject.only } or sorted_keys(bulk_actions(subject[1]))) do
        local title = ("%s %s %s"):format(subject[1], action, subject.with or "")

        it("changes the rows of its dry run, and none that the list omits: " .. title, function()
          local before, sizes = snapshot(subject), {}
          local function try(option)
            local words = { subject[1], action, subject.with }
            words[#words + 1] = subject.force and "--force" or nil
            words[#words + 1] = not (option or ""):find "^%-%-row" and "--all" or nil
            words[#words + 1] = option
            local dry, planned = app:moontide("--json", words[1], "--dry-run", unpack(words, 2)), {}
            if dry.code == 0 then planned = ids_of(application.json.decode(dry.out).rows, subject.key) end
            if #planned > 0 then assert.same(before, snapshot(subject), option) end
            assert.equal(dry.code, app:moontide(unpack(words)).code, option)
            assert.is_true(dry.code == 0 or dry.code == 64 or dry.err:find "there is no saga type" ~= nil, dry.err)
            assert.same(planned, changes(subject, before), option)
            local shown = #planned > 0 and listed(subject, option)
            for _, id in ipairs(planned) do assert.is_true(shown[id], option) end
            sizes[#planned] = true
          end
          try(nil)
          for _, option in ipairs(options_of(subject)) do try(option) end
          assert.is_true(#sorted_keys(sizes) >= 3, "the options select none, some and all of the rows")
        end)
      end
    end

    it("replays the events that its filters select, or refuses the filter", function()
      local jobs = SUBJECTS[#SUBJECTS]
      local before = snapshot(jobs)
      local function replayed(...)
        local planned = app:json("jobs", "replay", "mail", "--dry-run", ...).rows
        assert.same(before, snapshot(jobs))
        assert.equal(#planned, app:json("jobs", "replay", "mail", ...).changed)
        assert.same(ids_of(planned), changes(jobs, before))
        for i, row in ipairs(planned) do planned[i] = row.event_id:sub(-1) end
        table.sort(planned)
        return table.concat(planned)
      end
      local expected = { ["--type=JobA"] = "2", ["--key=k1"] = "4", ["--key="] = "", ["--event=" .. backlog.id(3)] = "",
        ["--since=1d"] = "4", ["--until=1d"] = "2" }
      for _, option in ipairs(options_of(jobs)) do
        if expected[option] then
          assert.equal(expected[option], replayed(option), option)
        else
          app:fails(64, "jobs", "replay", "mail", option)
        end
      end
      assert.same({ "24", "2", "" }, { replayed(), replayed("--event", backlog.id(2)), replayed "--missing" })
    end)

    it("refuses a filter if it acts on one named item", function()
      local named = { jobs = "mail", outbox = "one", inbox = "hooks" }
      for _, subject in ipairs(SUBJECTS) do
        for _, option in ipairs(not subject.with and named[subject[1]] and options_of(subject) or {}) do
          if not option:find "^%-%-limit" then app:fails(64, subject[1], "pause", named[subject[1]], option) end
        end
      end
      for _, option in ipairs { "--state=completed", "--outcome=cancelled", "--until=1d", "--text=x", "--type=x" } do
        assert.matches("cannot narrow sagas delete: nothing changed",
          app:fails(64, "sagas", "delete", "one-saga", "k1", "--force", option))
      end
      assert.matches("would be deleted, with 2 deadlines",
        app:ok("sagas", "delete", "one-saga", "k1", "--force", "--type=one-saga", "--dry-run"))
      assert.equal(6, app:json("sagas").total)
    end)

    it("warns of any other option that it ignores", function()
      local function warning(...) return app:expect(0, "--quiet", ...).err end
      assert.equal("warning: --key is ignored; it is for jobs list\n", warning("jobs", "counts", "--key=k1"))
      assert.matches("^warning: %-%-limit is ignored", warning("jobs", "resume", "mail", "--limit=1"))
      assert.matches("^warning: %-%-rows is ignored", warning("dead-letters", "retry", "--key=none", "--rows=5"))
      assert.equal("warning: --count has no effect without --json\n", warning("jobs", "--count"))
      assert.equal("", warning("--json", "jobs", "--count", "--key=k1"))
    end)

    it("prints the rows of a dry run like the list", function()
      local result = app:expect(0, "deadlines", "delete", "--saga=k2", "--type=one-saga", "--dry-run")
      assert.equal(app:ok("deadlines", "--saga=k2", "--type=one-saga"), result.out)
      assert.equal("dry run: 1 deadline would be deleted\n", result.err)
    end)
  end)
end)
