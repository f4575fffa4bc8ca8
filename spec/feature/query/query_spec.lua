-- Declared queries over HTTP, on the command line and in the testing kit.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local json = require("moontide").json
local kit = require "spec.support.kit"
local process = require "spec.support.process"

local HEAD = 'local moontide = require "moontide"\nlocal t = moontide.types\n'

local MODELS = HEAD .. [[
return {
  moontide.projection "articles" { source = "event-capture", on_error = "dead_letter_key",
    fields = { author = t.text(), n = t.integer(), draft = t.boolean(), written = t.timestamp(), ref = t.uuid(),
      price = t.decimal(8, 2), note = t.text { optional = true } },
    on = { Written = function(_, event) return event.payload end } },
  moontide.sql_projection "follows" { source = "event-capture", tables = "follows.sql",
    on = { Followed = function(event, ctx)
      ctx:upsert("follows", { reader = event.key, author = event.payload.author })
    end } },
}]]
local RENAMED = MODELS:gsub('"articles" {', '%0 renamed_from = "posts",')
local FOLLOWS = [[CREATE TABLE IF NOT EXISTS follows (reader VARCHAR(40) NOT NULL, author VARCHAR(40) NOT NULL,
  PRIMARY KEY (reader, author));]]

local QUERIES = HEAD .. [==[
local SLOW = "SELECT count(*) AS n FROM articles a"
for i = 1, 16 do SLOW = ("%s JOIN articles b%d ON b%d.n + a.n > 0"):format(SLOW, i, i) end
local slow = { sqlite = SLOW, mysql = SLOW, h2 = SLOW, hsqldb = SLOW }
slow.postgres = "SELECT 1 AS n FROM pg_sleep(600)" -- it ignores a cancel request while it compiles those joins
return {
  moontide.query "feed" {
    args = { reader = t.text(), after = t.integer { optional = true } },
    max_rows = 2,
    sql = [[SELECT a.read_model_id AS slug, a.n, a.author AS hidden, ':after' AS bigText -- not :this
      FROM articles a JOIN follows f ON f.author = a.author
      WHERE f.reader = :reader AND a.n > COALESCE(:after, 0) /* nor :that */ ORDER BY a.n]],
    fields = { slug = t.text(), n = t.integer(), bigText = t.text() },
  },
  moontide.query "typed" {
    args = { ref = t.uuid(), since = t.timestamp(), draft = t.boolean(), least = t.decimal(8, 2) },
    sql = [[SELECT draft, written, ref, price, note, state AS extra FROM articles
      WHERE ref = :ref AND written >= :since AND draft = :draft AND price >= :least]],
    fields = { draft = t.boolean(), written = t.timestamp(), ref = t.uuid(), price = t.decimal(8, 2),
      note = t.text { optional = true }, extra = t.record { tags = t.list(t.text()) } },
  },
  moontide.query "null" { sql = "SELECT note FROM articles", fields = { note = t.text() } },
  moontide.query "misfit" { sql = "SELECT author FROM articles", fields = { author = t.integer() } },
  moontide.query "slow" { sql = slow, time_limit = "100ms", fields = { n = t.integer() } },
  moontide.query "many" { sql = SLOW:gsub("count%(%*%)", "a.n"):gsub(" JOIN articles b7.*", ""), max_rows = 3,
    fields = { n = t.integer() } },
  moontide.query "unread" { sql = "SELECT count(*) AS n FROM CONSUMERS", fields = { n = t.integer() } },
}]==]

local REF = "0195f3a0-7c1e-7000-8000-00000000000a"

local function article(n, author)
  return { author = author, n = n, draft = n == 1, written = "2027-01-31T10:00:00+01:00", ref = REF, price = "12.5",
    tags = n == 1 and { "lua", "sql" } or {}, secret = "x" }
end

local function query(fields) return ('%sreturn moontide.query "q" { %s }'):format(HEAD, fields) end

dialect.each(function(database)
  describe("a declared query", function()
    local app, api

    local function emit(kind, key, payload)
      return api:post("/v1/emit", { type = kind, key = key, payload = payload }).headers["moontide-position"]
    end
    local function get(path, token)
      return api:get("/v1/queries/" .. path, token and { Authorization = "Bearer " .. token })
    end
    local function refused(path, code, problem, text)
      local response = get(path)
      assert.same({ code, "urn:moontide:problem:" .. problem }, { response.code, response.json.type }, response.body)
      assert.matches(text, response.json.detail, 1, true)
    end
    local function slugs(path)
      local response, found = get(path), {}
      for i, row in ipairs((assert(response.json.rows, response.body))) do found[i] = row.slug end
      return table.concat(found, " "), response.json.truncated
    end

    setup(function()
      app = application.new { database = database, handlers = { ["models.lua"] = MODELS, ["queries.lua"] = QUERIES },
        config = [[admin = { token = "all", tokens = { a = { token = "any", scopes = { "queries" } },
          b = { token = "feed", scopes = { "queries:feed" } }, c = { token = "read", scopes = { "read" } },
          d = { token = "models", scopes = { "read-models" } } } }]] }
      app:write("follows.sql", FOLLOWS)
      api = http.serve(app)
      api.token = "all"
      for n, author in ipairs { "bob", "eve", "bob", "bob" } do emit("Written", "a" .. n, article(n, author)) end
      assert.equal("a1 a3", (slugs("feed?reader=ann&timeout=60s&wait=" .. emit("Followed", "ann", { author = "bob" }))))
    end)
    teardown(function()
      api:stop()
      app:close()
    end)

    it("returns only its fields, reports the row limit, and pages by an argument", function()
      assert.same({ rows = { { slug = "a4", n = 4, bigText = ":after" } }, truncated = false },
        get("feed?reader=ann&after=3").json)
      assert.same({ "a1 a3", true }, { slugs "feed?reader=ann" })
      assert.same({ "a3 a4", false }, { slugs "feed?reader=ann&after=1" })
    end)

    it("binds arguments as values", function()
      assert.equal("", (slugs("feed?reader=" .. http.escape "x' OR '1'='1")))
    end)

    it("gives each type one form on every database", function()
      local path = ("typed?ref=%s&since=2027-01-31T09:00:00Z&draft=%%s&least=%%s"):format(REF:upper())
      assert.same({ { draft = true, written = "2027-01-31T09:00:00.000000Z", ref = REF, price = "12.50",
        note = json.decode "null", extra = { tags = { "lua", "sql" } } } }, get(path:format("true", "12.50")).json.rows)
      assert.matches('"extra":{"tags":[]}', get(path:format("false", "9")).body, 1, true)
      assert.same({}, get(path:format("true", "12.51")).json.rows)
    end)

    it("refuses bad arguments", function()
      refused("fed", 404, "unknown-query", "did you mean 'feed'?")
      refused("feed", 400, "invalid-arguments", "needs the argument 'reader'")
      refused("feed?raeder=a", 400, "invalid-arguments", "did you mean 'reader'?")
      refused("feed?reader=a&reader=b", 400, "invalid-arguments", "'reader' twice")
      refused("feed?reader=a&after=1.5", 400, "invalid-arguments", "'after' takes an integer")
      refused("feed?reader=%ff", 400, "invalid-arguments", "UTF-8")
      refused("feed?reader=a%00", 400, "invalid-arguments", "without NUL")
      refused("unread?wait=1", 400, "invalid-request", "cannot wait")
      refused("feed?reader=a&wait=event-store:1", 400, "invalid-request", "cannot wait")
    end)

    it("fails instead of returning a value that does not fit", function()
      refused("null", 500, "script-error", "field 'note' is null")
      refused("misfit", 500, "script-error", "field 'author' takes an integer")
    end)

    it("ends at its time limit", function()
      refused("slow", 504, "query-timeout", "did not finish within 0.1 s")
      assert.equal(200, get("feed?reader=ann").code)
    end)

    it("leaves its connection usable when it drops the rows after its limit", function()
      for _ = 1, 10 do
        local result = get("many").json
        assert.same({ 3, true }, { #result.rows, result.truncated })
      end
    end)

    it("waits for every projection whose table it names", function()
      app:ok("pause", "follows")
      local path = "feed?reader=joe&wait=" .. emit("Followed", "joe", { author = "eve" })
      refused(path .. "&timeout=50ms", 504, "wait-timeout", "projection 'follows'")
      app:ok("resume", "follows")
      assert.equal("a2", (slugs(path .. "&timeout=60s")))
    end)

    it("is allowed by the scopes read, queries and queries:NAME", function()
      for token, codes in pairs { read = { 200, 200 }, any = { 200, 200 }, feed = { 200, 403 },
        models = { 403, 403 } } do
        assert.same(codes, { get("feed?reader=ann", token).code, get("unread", token).code }, token)
      end
    end)

    it("is typed in the OpenAPI document", function()
      local document = api:get("/openapi.json?application=true").json
      local reader, after = unpack(document.paths["/v1/queries/feed"].get.parameters, 1, 2)
      if reader.name == "after" then reader, after = after, reader end
      assert.same({ true, "string", false, "integer" },
        { reader.required, reader.schema.type, after.required, after.schema.type })
      assert.same({ "bigText", "n", "slug" }, document.components.schemas.FeedRow.required)
    end)

    it("runs on the command line", function()
      assert.same(get("feed?reader=ann&after=1").json, app:json("query", "feed", '{"reader":"ann","after":1}'))
      local result = app:expect(0, "query", "feed", '{"reader":"ann","after":null}', "--wait", "1")
      assert.matches("^slug +n +bigText\na1 +1 +:after\na3 +3 +:after\n$", result.out)
      assert.matches("only the first 2 rows", result.err)
      assert.matches("needs the argument 'reader'", app:fails(64, "query", "feed"))
      assert.matches("must be a JSON object", app:fails(64, "query", "feed", "[1]"))
    end)

    it("is tried by a plan and a reload, and cannot write", function()
      -- HSQLDB reports a missing column like a missing table, which the plan does not refuse.
      local nope = database.name == "hsqldb" and "SELECT n FROM articles a nope" or "SELECT nope AS n FROM articles"
      local problems = { [nope] = "nope",
        ["SELECT author FROM articles"] = "no column 'n'",
        ["SELECT n, n FROM articles"] = "several columns",
        ["WITH a AS (SELECT 1 AS n) DELETE FROM follows"] = "would fail" }
      local function declare(sql)
        app:write("handlers/q.lua", query(("sql = %q, fields = { n = t.integer() }"):format(sql)))
      end
      for sql, problem in pairs(problems) do
        declare(sql)
        local plan = json.decode(app:moontide("plan", "--json").out)
        assert.same({ false, "query" }, { plan.deployable, plan.changes[1].change }, sql)
        assert.matches(problem, plan.changes[1].message:lower(), 1, true)
      end
      assert.matches("query 'q' would fail", app:moontide("reload").err)
      refused("q", 404, "unknown-query", "no query is called 'q'")
      for sql in pairs(problems) do
        declare(sql)
        app:ok("reload", "--accept")
        assert.matches("handlers/q.lua:3: query 'q'", app:fails(1, "query", "q"))
      end
      app:write("handlers/q.lua", query 'sql = "SELECT n FROM later", fields = { n = t.integer() }')
      assert.equal("not-checked", app:json("plan").changes[1].change)
      app:write("handlers/q.lua", query [[sql = "SELECT count(*) AS n FROM follows WHERE reader = 'ann'",
        fields = { n = t.integer() }]])
      app:ok "reload"
      assert.same({ { n = 1 } }, get("q").json.rows)
    end)
  end)

  it("asks to try again while a table lacks its new column", function()
    local script = HEAD .. [[local fields = { n = t.integer(), %s }
      return { moontide.projection "things" { on_change = "rebuild", fields = fields, on = { Set = type } },
        moontide.query "all" { sql = "SELECT n, z FROM things", fields = fields } }]]
    local app = application.new { database = database, handlers = { ["a.lua"] = script:format "" } }
    finally(function() app:close() end)
    app:ok("run", "--until-idle")
    app:write("handlers/a.lua", script:format "z = t.text()")
    assert.matches("'things' still has its former table", app:fails(75, "query", "all"))
  end)

  it("runs a query in the testing kit", function()
    local rig = kit.start(database, HEAD .. [[return {
      moontide.projection "things" { fields = { n = t.integer() }, on = { Set = function(_, e) return e.payload end } },
      moontide.query "above" { args = { n = t.integer() }, max_rows = 1, fields = { n = t.integer() },
        sql = "SELECT n FROM things WHERE n > :n ORDER BY n" } }]])
    finally(function() rig:close() end)
    rig:append_all { { "a", "Set", { n = 1 } }, { "b", "Set", { n = 2 } } }
    rig:run()
    assert.same({ { { n = 1 } }, true }, { rig.host:run_query("above", { n = 0 }) })
    assert.error_matches(function() rig.host:run_query "above" end, "needs the argument 'n'")
  end)
end)

dialect.servers(function(database)
  it("answers a query after a change of its table, and after another host has renamed that", function()
    local function script(name, options)
      return HEAD .. ([[return { moontide.projection %q { %s on_change = "rebuild", fields = { n = t.integer() },
        on = { Set = function() return { n = 1 } end } },
        moontide.query "all" { sql = "SELECT * FROM %s", fields = { n = t.integer() } } }]])
        :format(name, options, name)
    end
    local old = application.new { database = database, config = "reload = { watch = false }",
      handlers = { ["a.lua"] = script("things", "") } }
    local api = http.serve(old)
    finally(function()
      api:stop()
      old:close()
    end)
    local function codes()
      local seen = {}
      for _ = 1, 12 do seen[api:get("/v1/queries/all").code] = true end
      return seen
    end
    assert.same({ [200] = true }, codes())
    old.db:execute "ALTER TABLE things ADD COLUMN extra INTEGER"
    assert.same({ [200] = true }, codes())
    old.db:execute "ALTER TABLE things DROP COLUMN extra"
    old:write("handlers/a.lua", script("items", 'renamed_from = "things",'))
    local new = http.serve(old)
    process.wait_until(function() return new:get("/v1/queries/all").code == 200 end, 60, "the rename")
    new:stop()
    assert.same({ [200] = true }, codes())
  end)
end)

dialect.only("postgres", function(database)
  it("checks and returns times and records as the server makes them", function()
    local app = application.new { database = database, handlers = { ["q.lua"] = query [=[args = { at = t.timestamp() },
      fields = { r = t.record { dayBefore = t.timestamp() } },
      sql = [[SELECT row_to_json(x) AS r FROM (SELECT (:at - interval '1 day')::timestamp AS dayBefore) x]] ]=] } }
    finally(function() app:close() end)
    app:ok("run", "--until-idle")
    assert.same({}, app:json("plan").changes)
    assert.same({ { r = { dayBefore = "2027-01-30T12:00:00.000000Z" } } },
      app:json("query", "q", '{"at":"2027-01-31T12:00:00Z"}').rows)
  end)

  it("leaves casts, slices and dollar quotes alone", function()
    local rig = kit.start(database, query [=[args = { a = t.text() }, fields = { n = t.integer(), s = t.text() },
      sql = [[SELECT :a::int + cardinality((ARRAY[1, 2])[1:n]) AS n, $x$:b$x$::text AS s FROM (SELECT 1 AS n) one
        WHERE '{"k":1}'::jsonb ?? 'k']] ]=])
    finally(function() rig:close() end)
    assert.same({ { n = 5, s = ":b" } }, (rig.host:run_query("q", { a = "4" })))
  end)
end)

describe("the declaration of a query", function()
  local app
  setup(function()
    app = application.new { database = dialect.sqlite(), handlers = { ["models.lua"] = RENAMED } }
    app:write("follows.sql", FOLLOWS)
  end)
  teardown(function() app:close() end)

  local N = "fields = { n = t.integer() }"
  for _, case in ipairs {
    { 'sql = "SELECT :a AS n", ' .. N, "sql uses :a, which args does not declare" },
    { [[args = { a = t.text() }, sql = "SELECT ':a' AS n", ]] .. N, "sql does not use args.a" },
    { 'sql = "SELECT $1 AS n", ' .. N, "sql has a numbered parameter" },
    { 'sql = "DELETE FROM follows", ' .. N, "must be one SELECT statement" },
    { 'sql = "SELECT 1 AS n; SELECT 2", ' .. N, "must be one SELECT statement" },
    { 'sql = "SELECT n FROM posts", ' .. N, "the table of the renamed projection is articles" },
    { 'sql = "SELECT ? AS n", ' .. N, "a query's parameters have names" },
    { [[sql = "SELECT 'a", ]] .. N, "a string that is not closed" },
    { 'sql = { postgres = "SELECT 1 AS n" }, ' .. N, "sql has no text for sqlite" },
    { 'sql = { postgress = "SELECT 1 AS n" }, ' .. N, 'did you mean "postgres"?' },
    { 'args = { wait = t.text() }, sql = "SELECT :wait AS n", ' .. N, "already has an option with that name" },
    { 'args = { a = t.list(t.text()) }, sql = "SELECT :a AS n", ' .. N, "cannot be a list" },
    { 'reads = { "article" }, sql = "SELECT 1 AS n", ' .. N, 'did you mean "articles"?' },
    { 'sql = "SELECT 1 AS n"', "it must be a table of names and types" },
    { 'max_rows = 0, sql = "SELECT 1 AS n", ' .. N, "max_rows" },
  } do
    it("is refused with: " .. case[2], function()
      app:write("handlers/q.lua", query(case[1]))
      local message = app:fails(78, "check")
      assert.matches('handlers/q.lua:%d: query "q": ', message)
      assert.matches(case[2], message, 1, true)
    end)
  end
end)
