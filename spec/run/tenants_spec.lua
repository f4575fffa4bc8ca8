-- A database per tenant, and one report over all of them.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local proxy = require "spec.support.proxy"

local TENANT = 'return require("moontide").projection "orders" { on = { Placed = function(s) s.seen = true end } }'
local REPORT = [[local m = require "moontide"
local all, topics = {}, {}
for i = 1, %d do all[i], topics[i] = m.source("t" .. i) { database = "t" .. i, layout = "moontide" }, "table:t" .. i end
all[#all + 1] = m.projection "seen" { source = topics, key = function(event) return event.id end,
  fields = { n = m.types.integer() }, on = { Placed = function(s) s.n = (s.n or 0) + 1 end } }
return all]]

dialect.servers(function(database)
  local report, tenants, host

  local function add_tenant(url)
    local app = application.new { database = not url and database or nil, handlers = { ["a.lua"] = TENANT } }
    if url then app.db = dialect.at("postgres", app, url) end
    app:configure(('workers = 1, installation = "t%d"'):format(#tenants + 1))
    tenants[#tenants + 1], app.url = app, app.db.url
    return app
  end

  local function order(app)
    app:append { { type = "Placed" } }
    app:ok("run", "--until-idle")
  end

  local function declare()
    local urls = {}
    for i, app in ipairs(tenants) do urls[i] = ("t%d = %q"):format(i, app.url) end
    report:configure(("workers = 2, reload = { watch = false }, databases = { %s }"):format(table.concat(urls, ", ")))
    report:write("handlers/report.lua", REPORT:format(#tenants))
  end

  local function await_total(n)
    await.value(host, report.db, "SELECT concat(count(*), ' ', sum(n)) FROM seen", n .. " " .. n)
  end

  before_each(function() report, tenants = application.new { database = database }, {} end)
  after_each(function()
    for _, app in ipairs(tenants) do app:close() end
    report:close()
  end)

  it("an idle tenant with HTTP holds at most four connections, and opens more on demand", function()
    local api = http.serve(add_tenant())
    for _, path in ipairs { "/readyz", "/v1/status", "/v1/events" } do assert.equal(200, api:get(path).code) end
    assert.equal(200, api:post("/v1/events", application.event()).code)
    await.few_connections(api.host, tenants[1].url, database.name == "postgres" and 4 or 3, api:pid())
    assert.equal(200, api:post("/v1/events", application.event()).code)
    assert.equal(2, #api:get("/v1/events").json.events)
  end)

  describe("a report", function()
    before_each(function()
      for _ = 1, 3 do order(add_tenant()) end
    end)

    it("watches idle tenants with one connection per worker, and misses none of their events", function()
      declare()
      host = await.running(report, "run")
      await_total(3)
      if database.name == "postgres" then -- a host that has just started has few connections too
        await.value(host, report.db, [[SELECT least(count(*), 1) FROM pg_stat_activity
          WHERE query ~ '(t[.]high_water_mark.*){3}']], 1)
      end
      await.few_connections(host, tenants[1].url, 2 + 4) -- with those to its own database
      for i, app in ipairs(tenants) do
        order(app)
        await_total(3 + i)
      end
    end)

    it("starts to watch idle tenants at once after a restart", function()
      declare()
      report:ok("run", "--until-idle")
      local proxied = proxy.start(tenants[1], {})
      tenants[1].url = proxied.url
      declare()
      host = await.running(report, "run", "--workers", "1")
      local polls = await.state(host, "the query of the watch", function()
        local count = 0
        for _, event in ipairs(proxied:trace()) do
          local statement = event.statement or ""
          if statement:find "^SELECT %d+, t.high_water_mark" then return count end
          if statement:find "topic_start" then count = count + 1 end
        end
      end)
      assert.is_true(polls >= 1 and polls <= 4, polls)
      order(tenants[1])
      await_total(4)
    end)

    it("continues without an unreachable tenant, also after a restart", function()
      local proxied = proxy.start(tenants[1], {})
      tenants[1].url = proxied.url
      declare()
      host = await.running(report, "run")
      await_total(3)
      proxied:leave()
      await.logged(host, "is stalled")
      order(tenants[1])
      order(tenants[2])
      await_total(4)
      host:signal "TERM"
      host:wait()
      order(tenants[3])
      host = await.running(report, "run")
      await_total(5)
      proxied:come_back()
      await_total(6)
    end)

    it("finishes a rebuild once an unreachable tenant is back", function()
      local proxied = proxy.start(tenants[2], {})
      tenants[2].url = proxied.url
      declare()
      report:ok("run", "--until-idle")
      report:ok("rebuild", "seen")
      proxied:leave()
      order(tenants[1])
      host = await.running(report, "run")
      await.logged(host, "is stalled")
      proxied:come_back()
      await.logged(host, "rebuilt")
      await_total(4)
    end)

    it("takes a new tenant with a reload, but not a known one under another name", function()
      declare()
      host = await.running(report, "run")
      await_total(3)
      order(add_tenant())
      tenants[4].url = tenants[4].db.url .. "_typo"
      declare()
      assert.matches("added-source (allow)", report:moontide("plan").out, 1, true)
      report:ok "reload"
      await.logged(host, "is stalled")
      tenants[4].url = tenants[4].db.url
      declare()
      await_total(4)
      assert.equal("0", report.db:value "SELECT coalesce(epoch, 0) FROM CONSUMERS")
      add_tenant().url = tenants[1].url
      declare()
      local refusal
      await.state(host, "every worker to use the corrected URL", function()
        refusal = report:moontide("reload").err
        return not (refusal:find "_typo" or refusal:find "has no table") -- PostgreSQL does not name the schema
      end)
      assert.matches("'seen' cannot continue", refusal)
    end)
  end)

  if database.name ~= "postgres" then return end

  it("ten tenants on two servers reach the report once, although one server is killed #slow", function()
    local servers, total = { cluster.postgres(report), cluster.postgres(report) }, 0
    local function feed(step)
      for i = 1, #tenants, step do
        tenants[i]:ok("append", "--batch", "1", { stdin = (application.event { type = "Placed" } .. "\n"):rep(50) })
        total = total + 50
      end
    end
    for i = 1, 10 do
      local server = servers[2 - i % 2]
      server:value("CREATE SCHEMA t" .. i)
      await.running(add_tenant(server.url .. "?options=-csearch_path%3Dt" .. i), "run")
    end
    declare()
    host = await.running(report, "run")
    feed(1)
    servers[2]:crash()
    await.logged(host, "is stalled")
    feed(2)
    local last = tenants[9]:events()[100].id
    await.value(host, report.db, ("SELECT n FROM seen WHERE read_model_id = '%s'"):format(last), "1")
    servers[2]:start()
    feed(1)
    await_total(total)
    local written, seen = {}, {}
    for _, app in ipairs(tenants) do
      for _, event in ipairs(app:events()) do written[event.id] = 1 end
    end
    for _, row in ipairs(report.db:query "SELECT read_model_id, n FROM seen") do seen[row.read_model_id] = row.n end
    assert.same(written, seen)
  end)
end)
