local await = require "spec.support.await"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local WRITERS, ROWS = 4, 150

dialect.only("postgres", function(database)
  it("applies every committed row once and in order, while writers overlap and hosts are killed #slow", function()
    local app = source.new(database, { host = database, config = "workers = 2, batch = 7" })
    finally(function() app:close() end)
    app:shorten_leases()
    local writers = {}
    for w = 1, WRITERS do
      local lines = {}
      for n = 1, ROWS do
        lines[n] = ("BEGIN; %s SELECT pg_sleep(%g); %s;"):format(source.insert { { "K" .. (w + n) % 5, w * 1000 + n } },
          (n * w) % 7 * 0.01, n % 5 == 0 and "ROLLBACK" or "COMMIT")
      end
      app:write(w .. ".sql", table.concat(lines, "\n"))
      writers[w] = app:launch("psql", app.shop.url, "-Xq", "-v", "ON_ERROR_STOP=1", "-f", w .. ".sql")
    end
    local function applied()
      local good, seen = pcall(app.seen, app)
      return good and seen.K0 or ""
    end
    for _ = 1, 2 do
      local before, host = applied(), app:start "run"
      process.wait_until(function() return applied() ~= before or not writers[1]:alive() end, 30)
      host:signal_all "KILL"
      host:wait(30)
    end
    app:start "run"
    for _, writer in ipairs(writers) do assert.equal(0, writer:wait(60).code) end
    assert.equal(WRITERS * ROWS * 4 / 5, tonumber(app.shop:value "SELECT count(*) FROM events"))
    for _, row in ipairs(app.shop:query [[SELECT stream, string_agg(body::json->>'n', ' ' ORDER BY seq) AS numbers
        FROM events GROUP BY stream]]) do
      app:await(row.stream, row.numbers)
    end
    assert.same({}, app:letters())
  end)

  it("continues after a crash of the source, and reads its replica only with settle #slow", function()
    local app = source.new(database)
    finally(function() app:close() end)
    local server = cluster.postgres(app)
    app.shop = dialect.at("postgres", app, server.url)
    app.shop:execute "CREATE TABLE events (seq BIGSERIAL PRIMARY KEY, stream TEXT, kind TEXT, body TEXT)"
    app:configure(("databases = { shop = %q }"):format(server.url))
    app:add { { "A", 1 } }
    local host = app:start "run"
    app:await("A", "1")
    server:crash()
    await.problem(host, "table:shop")
    server:start()
    app:add { { "A", 2 } }
    app:await("A", "1 2")
    host:signal "TERM"
    assert.equal(0, host:wait(30).code)

    app:add { { "A", 3 } }
    local replica = server:standby()
    replica:await(server)
    app:configure(("databases = { shop = %q }"):format(replica.url))
    assert.matches("the table is on a replica", app:moontide("run", "--until-idle").err)
    app:declare(app.fields .. 'settle = "50ms"')
    app:drain()
    assert.same({ A = "1 2 3" }, app:seen())
  end)
end)
