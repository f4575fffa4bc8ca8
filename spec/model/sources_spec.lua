local dialect = require "spec.support.dialect"
local kit = require("spec.support.kit").continuing
local process = require "spec.support.process"

local BOTH = '{ "event-store", "event-capture" }'

local function sums(source, extra)
  return ([[moontide.projection "sums" { source = %s, %s
    on = { Added = function(state, event)
      assert(not event.payload.bad or event.payload.bad < 1, "bad")
      state[event.topic] = (state[event.topic] or 0) + event.payload.by
    end } }]]):format(source, extra or "")
end

local function both(store, capture) return { ["event-store"] = store, ["event-capture"] = capture } end

dialect.each(function(database)
  describe("a consumer with several sources", function()
    local rig

    local function start(script) rig = kit.start(database, "return " .. script, { batch = 2 }) end
    local function store(key, by) rig:append(key, "Added", { by = by }) end
    local function emit(key, by, bad) rig.host:emit("Added", { by = by, bad = bad }, { key = key }) end
    local function run_and_read()
      rig:run()
      return rig.host:read "sums"
    end

    after_each(function() rig:close() end)

    it("feeds one key from both, and reports and awaits each source", function()
      start(sums(BOTH, 'aggregates = { "spec.thing" },'))
      for i = 1, 5 do store("A", i) emit("A", 10 * i) end
      assert.same({ A = both(15, 150) }, run_and_read())
      emit("A", 1)
      local status = rig.app:json("status").consumers[1]
      assert.same({ { name = "event-store", position = 5, lag = 0 },
        { name = "event-capture", position = 5, lag = 1 } }, status.sources)
      assert.equal(1, status.lag.messages)
      local function wait(position)
        return rig.app:moontide("read", "sums", "A", "--wait", position, "--timeout", "10ms")
      end
      assert.matches("has not applied position 6", wait("event-capture:6").err)
      assert.matches("name the topic", wait("5").err)
      rig:redeliver()
      assert.equal(0, wait("event-capture:6").code)
      assert.same({ A = both(15, 151) }, run_and_read())
    end)

    it("rebuilds all of them, also one that was empty at the reset", function()
      start(sums(BOTH))
      for i = 1, 7 do emit(i < 7 and "A" or "B", 1) end
      rig:run()
      rig.host:rebuild "sums"
      store("B", 2)
      store("C", 3)
      local expected = { A = both(nil, 6), B = both(2, 1), C = both(3) }
      assert.same(expected, run_and_read())
      rig:query "UPDATE sums SET state = '{}'"
      rig.host:rebuild("sums", { key = "B" })
      assert.same(both(2, 1), rig.host:read("sums", "B"))
      rig.host:rebuild "sums"
      store("B", 5)
      expected.B = both(7, 1)
      assert.same(expected, run_and_read())
      assert.equal(0, rig:value "SELECT count(replay_through) AS value FROM CONSUMER_CHECKPOINTS")
    end)

    it("blocks a key only in the source of its dead letter, and retries it there", function()
      local script = sums(BOTH, 'retry = { attempts = 1 }, on_error = "dead_letter_key",')
      start(script)
      emit("A", 1, 1)
      emit("A", 2)
      rig:run()
      store("A", 4)
      assert.same({ A = both(4) }, run_and_read())
      rig:script("return " .. script:gsub("< 1", "< 2"))
      rig.host:reload()
      rig.host:retry { consumer = "sums" }
      assert.same({ A = both(4, 3) }, run_and_read())
    end)

    it("halts and resumes as a whole", function()
      start(sums(BOTH, "retry = { attempts = 1 }, on_error = 'halt',"))
      emit("A", 1, 1)
      rig:run()
      store("B", 4)
      assert.same({}, run_and_read())
      rig.host:resume("sums", { past = true })
      emit("B", 2)
      assert.same({ B = both(4, 2) }, run_and_read())
    end)

    it("needs a rebuild for another set of sources, but not for another spelling", function()
      local function reload(...)
        rig:script("return " .. sums(...))
        rig.host:reload()
      end
      start(sums '"event-store"')
      store("A", 1)
      emit("A", 2)
      emit("B", 3)
      rig:run()
      reload '{ "event-store" }'
      assert.error_matches(function() reload(BOTH) end, "'sums' cannot continue: its source")
      rig.app:ok("rebuild", "sums")
      reload '{ "event-capture", "event-store" }'
      assert.same({ A = both(1, 2), B = both(nil, 3) }, run_and_read())
      rig.app:expect(3, "unsubscribe", "sums", "--source", "event-store")
      reload('"event-store"', 'on_change = "rebuild",')
      assert.same({ A = both(1) }, run_and_read())
      reload(BOTH, 'on_change = "rebuild", fields = { n = t.integer { optional = true } },')
      assert.same({ A = both(1, 2), B = both(nil, 3) }, run_and_read())
    end)

    it("reads a source from its beginning if a rebuild came between its removal and its return #slow", function()
      start(sums(BOTH))
      store("A", 1)
      emit("A", 2)
      rig:run()
      rig:script("return " .. sums('"event-store"', 'on_change = "rebuild",'))
      rig.host:reload()
      assert.same({ A = both(1) }, run_and_read())
      rig:script("return " .. sums(BOTH))
      rig.host:reload { accept = true }
      assert.same({ A = both(1, 2) }, run_and_read())
    end)

    it("joins read model topics, and refuses a cycle through any source", function()
      local script = [[{ moontide.projection "sums" { source = { "read-model:a", "read-model:b" },
          on = { ["read-model.Changed"] = function(state, event) state[event.topic:sub(-1)] = event.payload.n end } },
        moontide.projection "a" { on = { Added = function(state, event) state.n = event.payload.by end } },
        moontide.projection "b" { source = { "event-capture" },
          on = { Added = function(state, event) state.n = event.payload.by end } } }]]
      start((script:gsub(', "read%-model:b"', "")))
      store("A", 1)
      emit("A", 2)
      rig:run()
      rig:script("return " .. script)
      rig.app:ok("rebuild", "sums")
      rig.host:reload()
      assert.same({ A = { a = 1, b = 2 } }, run_and_read())
      rig:script("return " .. script:gsub('"event%-capture"', '%0, "read-model:sums"'))
      assert.error_matches(function() rig.host:reload() end, "sums reads b reads sums")
    end)

    it("starts a listener at the end of an added source", function()
      local script = [[moontide.listener "echo" { start = "now", source = %s,
        on = { Added = function(event, ctx) ctx:emit("Seen", event.payload) end } }]]
      start(script:format '"event-store"')
      store("A", 1)
      emit("A", 2)
      rig:script("return " .. script:format(BOTH))
      rig.host:reload()
      emit("A", 4)
      rig:run()
      local total = 0
      for _, event in ipairs(rig.host:emitted "Seen") do total = total + event.payload.by end
      assert.equal(5, total)
    end)

    it("fires a saga's deadline only after the messages of every source", function()
      start([[moontide.saga "wait" { source = ]] .. BOTH .. [[, id = function(event) return event.key end,
        starts = { "Begun" }, retry = { attempts = 1 }, on_error = "dead_letter_key",
        on = { Begun = function(saga) saga:deadline("late", "1h") end,
          Added = function(saga, event) assert(not event.payload.bad) saga:complete() end },
        deadlines = { late = function(saga, _, ctx) ctx:emit("Late", { id = saga.id }) end } }]])
      for _, id in ipairs { "answered", "blocked" } do rig:append(id, "Begun", {}) end
      rig.host:emit("Begun", {}, { key = "silent" })
      rig:run()
      for _ = 1, 6 do emit("other", 1) end
      emit("blocked", 1, 1)
      emit("answered", 1)
      rig.host:advance "2h"
      rig:run()
      local late = rig.host:emitted "Late"
      assert.equal(1, #late)
      assert.equal("silent", late[1].payload.id)
    end)
  end)
end)

dialect.servers(function(database)
  it("several hosts apply two sources once per key, through a rebuild and a kill #slow", function()
    local rig = kit.start(database, "return { " .. sums(BOTH) .. [[,
      moontide.listener "echo" { start = "beginning",
        on = { Added = function(event, ctx) ctx:emit("Added", event.payload, { key = event.key }) end } } }]])
    finally(function() rig:close() end)
    rig.host:close()
    rig.host = nil
    local app, rounds = rig.app, 0
    app:configure "partitions = 12, workers = 2, batch = 20, lease = { duration = '3s', heartbeat = '500ms' }"
    local hosts = { app:start "run", app:start "run" }
    local function logs() return hosts[1]:err() .. hosts[2]:err() end
    local function append()
      local list = {}
      for i = 1, 600 do list[i] = { aggregate_id = "K-" .. i % 30, type = "Added", payload = '{"by":1}' } end
      app:append(list)
      rounds = rounds + 1
    end
    local function await(value, sql)
      process.wait_until(function() return tonumber(app.db:value(sql)) == value end, 60, logs)
    end
    local function await_sums()
      await(0, "SELECT count(replay_through) FROM CONSUMER_CHECKPOINTS")
      await(30, ([[SELECT count(*) FROM sums WHERE state = '{"event-capture":%d,"event-store":%d}']])
        :format(20 * rounds, 20 * rounds))
    end
    append()
    await(4, "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP WHERE consumer_name = 'sums'")
    append()
    await_sums()
    append()
    app:ok("rebuild", "sums")
    hosts[1]:signal "KILL"
    append()
    await_sums()
  end)
end)
