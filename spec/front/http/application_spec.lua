-- The application API: writes, commands, reads and the event stream.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local added, json = http.added, application.json

local ITEMS = [[
local moontide = require "moontide"
local t = moontide.types
return moontide.projection "items" { source = "event-capture",
  fields = { n = t.integer { optional = true }, price = t.decimal(8, 2), at = t.timestamp(), name = t.text(),
    ratio = t.double(), even = t.boolean(), day = t.date() },
  on = { Set = function(_, event) return event.payload end } }]]

dialect.each(function(database)
  describe("the application API", function()
    local app, api

    before_each(function()
      app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS, ["items.lua"] = ITEMS } }
      api = http.serve(app)
    end)
    after_each(function()
      local stopped, problem = pcall(api.stop, api)
      app:close()
      assert(stopped, problem)
    end)

    local function read(path, written)
      assert.equal(200, written.code, written.body)
      return api:get(("/v1/read-models/%s?timeout=60s&wait=%s"):format(path, written.headers["moontide-position"]))
    end

    -- Stopping the server makes the requests arrive together.
    local function together(count, request)
      local list, codes = {}, {}
      assert.equal(200, api:get("/livez").code)
      process.signal(api:pid(), "STOP")
      for i = 1, count do list[i] = api:send("POST", request(i)) end
      process.signal(api:pid(), "CONT")
      for i = 1, count do
        list[i] = list[i]:response()
        codes[list[i].code] = (codes[list[i].code] or 0) + 1
      end
      return codes, list
    end

    it("appends each request atomically, with its own outcome", function()
      assert.equal(2, api:post("/v1/events", json.encode(added "A") .. "\n" .. json.encode(added "A")).json.appended)
      assert.equal(1, api:post("/v1/emit", { specversion = "1.0", id = "1", source = "/s", type = "T", data = 1 },
        { ["Content-Type"] = "application/cloudevents+json" }).json.emitted)
      local _, responses = together(30, function(i)
        return "/v1/events", { added("K" .. i), i % 5 == 0 and { type = 1 } or added("K" .. i, nil, i % 2) }
      end)
      for i, response in ipairs(responses) do
        assert.equal(i % 5 == 0 and 400 or i % 2 == 1 and 409 or 200, response.code)
      end
      assert.equal(2 + 12 * 2, app:count())
      assert.same({ [200] = 1, [409] = 7 }, (together(8, function() return "/v1/events", added("B", nil, "none") end)))
      local key = { ["Idempotency-Key"] = "once" }
      assert.same({ [200] = 8 }, (together(8, function() return "/v1/events", { added "C", added "C" }, key end)))
      assert.equal(409, api:post("/v1/events", added "D", key).code)
      assert.equal(29, app:count())
      for id, code in pairs { A = 409, Z = 200 } do
        local event = added(id)
        event.expected = -1
        assert.equal(code, api:post("/v1/events", event).code)
      end
    end)

    it("runs commands", function()
      local path, key = "/v1/commands/counter/A/", { ["Idempotency-Key"] = "k", ["Moontide-Metadata"] = '{"user":7}' }
      local first = api:post(path .. "add?expected=-1", { by = 5 }, key)
      assert.equal(7, first.json.events[1].metadata.user)
      local again = api:post(path .. "add?expected=-1", { by = 5 }, key)
      assert.same({ true, first.json.events }, { again.json.repeated, again.json.events })
      assert.equal(5, read("totals/A", again).json.state.total)
      assert.equal(409, api:post(path .. "add?expected=-1", { by = 5 }).code)
      assert.equal(409, api:post(path .. "add?expected=none", { by = 5 }).code)
      assert.equal(200, api:post(path .. "nothing?expected=any", {}).code)
      assert.matches("a whole number or one of any, none", api:post(path .. "nothing?expected=some", {}).json.detail)
      app:fails(3, "command", "counter", "A", "nothing", "--expected", "none")
      app:ok("command", "counter", "A", "nothing", "--expected", "any")
      assert.matches("expected 4", app:fails(3, "command", "counter", "A", "nothing", "--expected", "4"))
      local rejected = api:post(path .. "add", { by = -6 }).json
      assert.same({ 422, "negative", { total = 5 } }, { rejected.status, rejected.reason, rejected.details })
      local invalid = api:post(path .. "add", { by = 1, tags = { "a", 2 } }).json
      assert.same({ 400, "args.tags[2]" }, { invalid.status, invalid.detail:match "args[^:]*" })
      assert.matches("args.by", app:fails(1, "command", "counter", "A", "add"))
      assert.equal(400, api:post(path .. "nothing", "null").code)
      for _, text in ipairs { '{"n":99999999999999999999}', '{"n":1e999}' } do
        assert.equal(400, api:post(path .. "nothing", text).code)
        assert.equal(400, api:post(path .. "nothing", nil, { ["Moontide-Metadata"] = text }).code)
      end
      assert.same({ 404, 500, 409 },
        { api:post(path .. "ad").code, api:post(path .. "crash").code, api:post(path .. "nothing", nil, key).code })
      assert.equal(200, read("totals/A", api:post(path .. "nothing")).code)

      assert.same({ [200] = 5 + 8, [422] = 3, [500] = 8 }, (together(24, function(i)
        if i % 3 == 0 then return path .. "add", { by = -1 } end
        return ("/v1/commands/counter/K%d/%s"):format(i, i % 3 == 1 and "add" or "crash"), { by = 1 }
      end)))
      assert.same({ [200] = 1, [409] = 3 }, (together(4, function(i)
        return ("/v1/commands/counter/L%d/add"):format(i), { by = 1 }, { ["Idempotency-Key"] = "shared" }
      end)))
      assert.equal(1 + 13 + 1, app:count())
    end)

    it("gives concurrent commands the state of their own aggregate", function()
      local events = {}
      for i = 1, 8 do
        for _ = 1, i do events[#events + 1] = added("K" .. i, { by = i }) end
      end
      api:post("/v1/events", events)
      for round = 1, 3 do
        local _, responses = together(8, function(i)
          return ("/v1/commands/counter/K%d/add"):format(i), { by = -99 }, { ["Idempotency-Key"] = i .. round % 2 }
        end)
        for i, response in ipairs(responses) do
          assert.same({ i * i, round == 3 }, { response.json.details.total, response.json.repeated })
          if round == 2 then assert.equal(i < 5 and i or 0, response.json.loaded) end
        end
      end
    end)

    it("answers with the stored events if concurrent commands take different paths", function()
      api:stop()
      app:write("handlers/spec.lua", (http.HANDLERS:gsub("nothing = function%(%) end",
        'give = function(_, args) return moontide.event("Added", { by = 1 }, args) end')))
      api = http.serve(app)
      local function request(i)
        local path, key = "/v1/commands/counter/K" .. i, { ["Idempotency-Key"] = "key-" .. i }
        return path .. (i % 2 == 0 and "/add" or "/give"), i % 2 == 0 and { by = 1 } or { aggregate_id = "L" .. i }, key
      end
      local codes, answers = together(12, request)
      assert.same({ [200] = 12 }, codes)
      for i, answer in ipairs(answers) do assert.same(api:post(request(i)).json.events, answer.json.events) end
    end)

    it("reads its own writes, also from idle partitions", function()
      for i = 1, 8 do
        local written = api:post("/v1/events", added("K" .. i))
        assert.equal(1, read("totals/K" .. i, written).json.state.total)
        assert.equal(i, read("sum/all", written).json.state.total)
      end
      local ignored = api:post("/v1/events", application.event())
      assert.equal(8, #read("totals", ignored).json.read_models)
      assert.equal(1, #read("sum", ignored).json.read_models)
      assert.equal(404, read("totals/nobody", ignored).code)
      assert.equal(400, read("items/K1", ignored).code)

      api:post "/v1/consumers/totals/pause"
      local position = api:post("/v1/events", added "K1").headers["moontide-position"]
      local waiter = api:send("GET", "/v1/read-models/totals/K1?timeout=60s&wait=" .. position)
      assert.equal(504, api:get("/v1/read-models/totals/K1?timeout=50ms&wait=" .. position).code)
      assert.equal(504, api:get("/v1/read-models/sum/all?timeout=50ms&wait=9999").code)
      app:fails(75, "read", "totals", "K1", "--wait", position, "--timeout", "50ms")
      api:post "/v1/consumers/totals/resume"
      assert.equal(2, app:json("read", "totals", "K1", "--wait", position, "--timeout", "2m")[1].state.total)
      assert.equal(2, waiter:response().json.state.total)
    end)

    it("does not wait for a dead letter or a halted projection", function()
      local written = api:post("/v1/events", { added "A", added("A", { by = 1, poison = "bad" }), added "B" })
      assert.same({ 409, 200, 409 },
        { read("totals/A", written).code, read("totals/B", written).code, read("totals", written).code })
      assert.matches("dead letter", app:fails(3, "read", "totals", "A", "--wait", written.json.last_position))
      assert.same(app:json "dead-letters", api:get("/v1/dead-letters").json)
      assert.equal(1, api:post("/v1/dead-letters/delete", { key = "A" }).json.deleted)
      assert.equal(1, read("totals/A", written).json.state.total)
      local halted = read("sum/all", api:post("/v1/events", added("C", { by = "x" }))).json
      assert.same({ 409, "halted" }, { halted.status, halted.detail:match "halted" })
    end)

    it("filters and pages read models", function()
      local events = {}
      for i = 1, 9 do
        events[i] = { type = "Set", key = tostring(i), payload = { n = i % 4 ~= 0 and i % 4 * 1e15 or nil,
          price = i % 2 == 0 and "9.1" or "10.25", at = ("2027-01-01T12:00:00.5+0%d:00"):format(i % 3),
          name = ({ "", "null", "'é\"" })[i % 3 + 1], ratio = i % 3 / 3, even = i % 2 == 0,
          day = ("000%d-01-01"):format(i) } }
      end
      assert.equal(200, read("items", api:post("/v1/emit", events)).code)
      local function keys(query)
        local found, cursor = "", ""
        repeat
          local page = api:get("/v1/read-models/items?limit=2&" .. query .. cursor)
          for _, model in ipairs((assert(page.json.read_models, page.body))) do found = found .. model.key end
          cursor = type(page.json.cursor) == "string" and "&cursor=" .. page.json.cursor
        until not cursor or #found > 9
        return found
      end
      for query, expected in pairs {
        ["order=-key"] = "987654321", ["order=n"] = "159263748", ["order=n:desc"] = "372615948",
        ["order=price"] = "246813579", ["order=at"] = "258147369", ["order=name"] = "369258147",
        ["order=-ratio"] = "258147369", ["order=even"] = "135792468", ["where=n="] = "48",
        ["where=n!=null"] = "1235679", ["where=n!=1000000000000000"] = "234678",
        ["where=price>9.1&where=ratio<=0.5&order=n"] = "1937",
        ["where=day>=0001-01-01&where=day<0004-01-01&order=-day"] = "321",
      } do
        assert.equal(expected, keys(query), query)
      end
      assert.equal(5, #app:json("read", "items", "--where", "price>=10"))
      assert.matches("6 digits before the point and 2 after", api:get("/v1/read-models/items?where=price>1.001").body)
      assert.equal("123456789", keys(database.name == "hsqldb" and "where=day>=0001-01-01" or "where=day>0000-01-01"))
      local cursor = api:get("/v1/read-models/items?limit=1").json.cursor
      for _, query in ipairs { "cursor=x", "order=n&cursor=" .. cursor, "where=n>x", "where=m=1", "order=;" } do
        assert.equal(400, api:get("/v1/read-models/items?" .. query).code, query)
      end
    end)

    it("streams events, resumes, and keeps their text intact", function()
      local key = 'a/b+%2F "<i>\r\n\r\ndata: x'
      local all, filtered = api:stream "", api:stream("key=" .. http.escape(key))
      local events = { added(key, { by = 1, note = key }) }
      for i = 2, 600 do events[i] = added("K" .. i % 3) end
      local written = api:post("/v1/events", events)
      assert.equal(key, read("totals/" .. http.escape(key), written).json.key)
      local event, id = filtered:event()
      assert.same({ key, key }, { event.key, event.payload.note })
      local resumed = api:stream("after=0", id)
      for i, stored in ipairs(written.json.events) do
        assert.equal(stored.id, all:event().id)
        if i > 1 then assert.equal(stored.id, resumed:event().id) end
      end
      local last = api:post("/v1/events", added(key)).json.events[1].id
      assert.same({ last, last, last }, { all:event().id, filtered:event().id, resumed:event().id })
      local page = api:get("/v1/events?limit=600").json
      assert.is_true(page.more)
      assert.equal(last, api:get("/v1/events?after=" .. page.next).json.events[1].id)
    end)

    -- Kills the processes that `victims` lists while writes are in progress. Returns the number of writes.
    local function write_through_kills(victims, recover)
      local function send(i)
        local key = { ["Idempotency-Key"] = "request-" .. i }
        if i % 2 == 0 then return api:send("POST", "/v1/events", added("E", { by = i }), key) end
        return api:send("POST", ("/v1/commands/counter/C%d/add"):format(i % 8), { by = i }, key)
      end
      local sent, interrupted = 0, 0
      for _ = 1, 30 do
        assert.equal(200, api:get("/livez").code)
        local pids, open, codes = victims(), {}, {}
        for i = 1, 40 do open[i] = send(sent + i) end
        for i = 1, 40 do
          codes[i] = open[i]:response().code
          if i == 2 then
            for _, pid in ipairs(pids) do process.signal(pid, "KILL") end
          end
        end
        recover(pids)
        local lost = 0
        for i, code in ipairs(codes) do
          if code ~= 200 then
            lost = 1
            assert.equal(200, send(sent + i):response().code)
          end
        end
        sent, interrupted = sent + 40, interrupted + lost
        if interrupted == 3 then break end
      end
      assert.equal(3, interrupted)
      local seen = {}
      for _, event in ipairs(app:events()) do seen[event.payload.by] = (seen[event.payload.by] or 0) + 1 end
      for i = 1, sent do assert.equal(1, seen[i], i) end
      return sent
    end

    it("keeps acknowledged writes through kill -9, and stores a retried one once", function()
      write_through_kills(function() return { api:pid() } end, function(pids)
        process.wait_until(function() return api:pid() ~= pids[1] end, 30, "a new server")
      end)
    end)

    it("stores and projects each write once through kill -9 of the whole host #slow", function()
      api:stop()
      app:shorten_leases()
      app:configure 'retry = { attempts = 100, delay = "1ms" }' -- repeated kills use up attempts
      api = http.serve(app)
      local sent = write_through_kills(function()
        return { api.host.pid, api:pid(), unpack(api.host:workers()) }
      end, function()
        api.host:wait()
        api = http.serve(app)
      end)
      local sum = read("sum/all", api:post("/v1/events", added("E", { by = 0 })))
      assert.equal(200, sum.code, sum.body)
      assert.equal(sent * (sent + 1) / 2, sum.json.state.total)
    end)
  end)
end)
