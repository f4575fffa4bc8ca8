-- The round trips of single requests, and the checks that travel with them.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"
local tagged = require "spec.support.tagged"

local ADD = "/v1/commands/counter/A/add"

dialect.servers(function(database)
  local app, api

  before_each(function()
    app = application.new { database = database, config = "workers = 1, strict = true,",
      handlers = { ["spec.lua"] = http.HANDLERS:gsub("snapshot = %b{},", "") } }
    app:append { { aggregate_type = "counter", aggregate_id = "A", type = "Added", payload = '{"by":1}' } }
  end)
  after_each(function() app:close() end)

  it("answers a command with the events that its repeat reads from the store", function()
    api = http.serve(app)
    for i = 1, 2 do
      local key = { ["Idempotency-Key"] = "key-" .. i }
      local first, again = api:post(ADD, { by = i }, key), api:post(ADD, { by = i }, key)
      assert.same({ false, true, i }, { first.json.repeated, again.json.repeated, first.json.version })
      assert.same(again.json.events, first.json.events)
      assert.equal(again.headers["moontide-position"], first.headers["moontide-position"])
    end
    assert.equal(3, app:count())
  end)

  -- On MariaDB, the proxy cannot tell where a round trip ends. The driver's C tests count those.
  if database.name ~= "postgres" then return end

  it("appends commands to a table with a rule, from requests and from a batch", function()
    app:write("handlers/more.lua", [[return require("moontide").listener "more" { start = "beginning",
      on = { Asked = function(_, ctx) assert(ctx:dispatch("counter", "B", "add", { by = 1 })) end } }]])
    local asked = { aggregate_id = "ask", type = "Asked" }
    app:append { asked, asked, asked }
    app.db:execute "CREATE TABLE copies (place bigint)"
    app.db:execute "CREATE RULE copy AS ON INSERT TO event_store DO INSERT INTO copies VALUES (new.global_position)"
    finally(function() app.db:execute "DROP RULE copy ON event_store" end)
    assert.not_matches("level=warn", app:start("run", "--until-idle"):wait(60).err)
    api = http.serve(app)
    for i = 1, 2 do assert.equal(i, api:post(ADD, { by = i }).json.version) end
    assert.equal(5, app:count "copies JOIN event_store ON global_position = place")
  end)

  it("serves each kind of request in a few round trips", function()
    app:write("handlers/users.lua", tagged.HEAD .. tagged.users())
    app:ok("run", "--until-idle")
    local proxied = proxy.start(app, {})
    api = http.serve(app, "--database", proxied.url)

    -- Counts on the connection that runs `statement`. The answer to a ROLLBACK is not awaited.
    local function count(statement, request)
      local before, turns, used = #proxied:trace(), {}, nil
      assert.equal(200, request().code)
      for i, event in ipairs(proxied:trace()) do
        if i > before and event.statement and event.statement ~= "ROLLBACK" then
          local list = turns[event.connection] or {}
          turns[event.connection] = list
          if list[#list] ~= event.turn then list[#list + 1] = event.turn end
          if event.statement:find(statement, 1, true) then used = list end
        end
      end
      return #assert(used, statement)
    end

    -- A request takes more while the connection is new, or shared with a sample of the history.
    local function reaches(goal, statement, request)
      local seen
      process.wait_until(function()
        seen = count(statement, request)
        return seen <= goal
      end, 30, function() return ("%d round trips, not %d"):format(goal, seen) end)
    end

    local keys = 0
    local function keyed(step)
      keys = keys + step
      return api:post(ADD, { by = 1 }, { ["Idempotency-Key"] = "key-" .. keys })
    end
    reaches(1, "k.partition_no, k.position, c.state", function() return api:get "/v1/read-models/totals/A" end)
    reaches(2, 'FROM "totals"', function() return api:get "/v1/read-models/totals?where=total=1" end)
    reaches(2, "SELECT topic_start FROM", function() return api:get "/v1/events" end)
    reaches(2, "COMMAND_RESULTS", function() return api:post(ADD, { by = 1 }) end)
    reaches(3, "COMMAND_RESULTS", function() return keyed(1) end)
    reaches(4, "COMMAND_RESULTS", function() return keyed(0) end)
    reaches(2, "INSERT INTO", function() return api:post("/v1/events", http.added "B") end)
    for _, has_key in ipairs { false, true } do
      reaches(has_key and 4 or 3, "COMMAND_RESULTS", function()
        keys = keys + 1
        local headers = { ["Idempotency-Key"] = has_key and "key-" .. keys or nil }
        return api:post("/v1/decisions/register", { email = keys }, headers)
      end)
    end
  end)
end)
