local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local WRITERS, ROWS = 4, 150

dialect.only("postgres", function(database)
  it("applies every committed row once and in order, while writers overlap and hosts are killed #slow", function()
    local app = source.new(database, { host = database, config = "workers = 2, batch = 7" })
    finally(function() app:close() end)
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
end)
