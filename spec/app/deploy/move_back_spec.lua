-- A rollback hands a moved handler back although the newer scripts can no longer remove any lag.
-- Tags: #wide #asan
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local moves = require "spec.support.moves"
local source = require "spec.support.source"

local SLOW = " #slow"
local BEFORE, AFTER = 'on("x", "A B"), on("y", "C")', 'on("x", "A"), on("y", "B C")'

dialect.each(function(database)
  describe("the rollback of a move", function()
    local t

    before_each(function() t = moves.new(database) end)
    after_each(function() t.app:close() end)

    local function shift(app, name, partitions, amount)
      app.db:execute(([[UPDATE CONSUMER_CHECKPOINTS SET position = coalesce(position, 0) + %d
        WHERE partition_no IN (%s) AND consumer_id = (SELECT id FROM CONSUMERS WHERE consumer_name = '%s')]])
        :format(amount, partitions, name))
    end

    -- Runs the scripts as if the worker of some partitions of one consumer had died before the last `count` events.
    local function run_without(app, name, partitions, count)
      shift(app, name, partitions, count)
      local out = app:ok("run", "--until-idle")
      shift(app, name, partitions, -count)
      return out
    end

    local function apply_without(name, partitions, declarations, words)
      local count = 8 * select(2, words:gsub("%u", ""))
      t:run(declarations)
      t:append(words)
      if words:find "V" then
        t.app:ok("pause", name)
        t:run(declarations)
        t.app:ok("resume", name)
      end
      run_without(t.app, name, partitions, count)
      assert.is_true(t.app:count "seen" < t.app:count "EVENT_STORE")
    end

    local function letters() return t.app:count "CONSUMER_UNDELIVERED_MESSAGES" end

    for name, case in pairs {
      ["a moved handler"] = { BEFORE, AFTER },
      ["a key function" .. SLOW] = { 'on("x", "A B C", { key = by_place })',
        'on("x", "A", { key = by_place }), on("y", "B C", { key = by_place })' },
      ["the keys of sagas" .. SLOW] = { 'saga("x", "A B"), saga("y", "C")', 'saga("x", "A"), saga("y", "B C")' },
      ["a split" .. SLOW] = { 'on("x", "A B C")', 'on("x", "A"), on("y", "B C")' },
      ["all types" .. SLOW] = { 'on("x", "*")', 'on("x", "A"), on("y", "B C")' },
    } do
      for _, slow in ipairs { "x", "y" } do
        it(("applies each event once with lag in %s: %s"):format(slow, name), function()
          local before = case[1]
          t:apply(before, "B")
          apply_without(slow, "0, 1", case[2], "A B C A B")
          t:append "B A"
          t:run(before)
          t:assert_once()
          apply_without("x", "1, 2", before, "B C A B C")
          t:apply(case[2], "B")
          t:assert_once()
          assert.same({ 0, 0 }, { letters(), t.app:count "CONSUMER_SKIPPED_MESSAGES" })
          if name:find "key" then return end
          assert.equal(0, t.app:count [[seen a, seen b, EVENT_STORE e, EVENT_STORE f WHERE a.stream = b.stream
            AND e.global_position = a.place AND f.global_position = b.place AND e.event_type = f.event_type
            AND a.place < b.place AND a.turn > b.turn]])
        end)
      end
    end

    for _, slow in ipairs { "x", "y" } do
      it("applies each of several keys once, although one has failed, with lag in " .. slow, function()
        local before = 'on("x", "A B", { key = by_three })'
        t:run(before)
        t:run [[on("x", "A", { key = by_three }),
          on("y", "B", { key = by_three, fails = "b", on_error = "dead_letter" })]]
        t:append "A B A"
        run_without(t.app, slow, "0, 1", 24)
        local failed = letters()
        t:run(before)
        assert.is_true(failed > 0)
        assert.equal(failed, letters())
        t.app:ok("dead-letters", "retry", "--consumer", "x")
        t:run(before)
        assert.same({ 72, 72 }, { t.app:count "seen", t.app:count "(SELECT DISTINCT stream FROM seen) s" })
      end)

      it("reaches sagas through an association, with lag in " .. slow .. SLOW, function()
        local form = [[saga(%q, %q, { id = function(e) return "s" .. e.key end,
          associations = { stream = { value = function(e) return e.key end, events = { %q } } } }),]]
        local before = form:format("x", "A B", "B")
        local after = form:format("x", "A D", "D") .. form:format("y", "C B", "B")
        t:apply(before, "A")
        t:apply(after, "C")
        apply_without(slow, "0, 1, 2, 3", after, "A B A")
        t:run(before)
        t:assert_once()
      end)

      it("lets a route forward each event once, with lag in " .. slow .. SLOW, function()
        local routes = [[m.publisher "out" { to = "stdout:" },
          m.route "x" { to = "out", start = "now", types = { "A", %s } },
          m.route "y" { to = "out", start = "now", types = { "C", %s } }]]
        t:run(routes:format('"B"', ""))
        t:run(routes:format("", '"B"'))
        t:append "A B C A B"
        local first = application.lines(run_without(t.app, slow, "0, 1", 40))
        t:write(routes:format('"B"', ""))
        local rest, ids = application.lines(t.app:ok("run", "--until-idle")), {}
        assert.is_true(#rest > 0)
        assert.equal(40, #first + #rest)
        for i = 1, 40 do
          local id = (first[i] or rest[i - #first]).id
          assert.is_nil(ids[id])
          ids[id] = true
        end
      end)

      if database.name == "postgres" then
        it("applies each row of a table source once, including flawed ones, with lag in " .. slow .. SLOW, function()
          local form = [[moontide.listener %q { source = "table:shop", start = "now", on = { %s = type,
            %s = function(e, ctx) ctx:execute("INSERT INTO seen VALUES (?)", e.position) end } },]]
          local before = form:format("x", "A", "B") .. form:format("y", "C", "D")
          local app = source.new(database, { host = database, others = before, config = "partitions = 4" })
          finally(function() app:close() end)
          app.db:execute "CREATE TABLE seen (place BIGINT)"
          app:drain()
          app:declare(app.fields, form:format("x", "A", "E") .. form:format("y", "C", "B"))
          app:drain()
          for i = 1, 16 do app:add { { "k" .. i, i, type = "'B'" } } end
          app.shop:execute "UPDATE events SET stream = NULL WHERE seq > 8"
          app:ok("pause", slow)
          app:drain()
          app:ok("resume", slow)
          run_without(app, slow, "0, 1", 16)
          app:declare(app.fields, before)
          app:drain()
          assert.equal(8, app:count "seen")
          app.shop:execute "UPDATE events SET stream = 'k' || seq"
          app:ok("dead-letters", "retry", "--consumer", "x")
          app:drain()
          assert.equal(app.shop:value "SELECT seq FROM events ORDER BY 1",
            app.db:value "SELECT place FROM seen ORDER BY 1")
        end)
      end

      it("hands 20,000 events of lag over, in " .. slow .. SLOW, function()
        local function both(x, y)
          local form = [[m.listener %q { start = "now", on = { %s } }]]
          local note = '%0 = function(e, ctx) ctx:execute("INSERT INTO seen (place) VALUES (?)", e.position) end,'
          return form:format("x", x:gsub(".", note)) .. ", " .. form:format("y", y:gsub(".", note))
        end
        t:run(both("AB", "C"))
        apply_without(slow, "0, 1, 2, 3", both("A", "BC"), "A " .. ("B "):rep(2500) .. "A")
        t:run(both("AB", "C"))
        t:assert_once()
      end)
    end

    it("repeats nothing if the handler moves again before the taker has caught up" .. SLOW, function()
      t:run(BEFORE)
      apply_without("x", "0, 1, 2, 3", AFTER, "A B")
      t.app:ok("pause", "x")
      t:run(BEFORE)
      t.app:ok("resume", "x")
      t:run(AFTER)
      t:assert_once()
    end)

    it("hands a read model's changes back" .. SLOW, function()
      local reader = 'on(%q, "read-model.Changed", { source = "read-model:view" })'
      t:apply(reader:format "x", "V")
      apply_without("y", "0, 1", reader:format "y", "V V")
      t:run(reader:format "x")
      t:assert_once()
    end)

    it("computes the giver's partitions with the key function of the current release" .. SLOW, function()
      t:run 'on("x", "A B")'
      apply_without("y", "0, 1", 'on("x", "A"), on("y", "B", { key = by_type })', "B")
      t:append "B"
      t:run 'on("x", "A B")'
      t:assert_once()
    end)

    it("makes dead letters where only an earlier key function knows what was applied" .. SLOW, function()
      t:run 'on("x", "A B")'
      apply_without("y", "0, 1", 'on("x", "A"), on("y", "B", { key = by_type })', "B")
      t:run 'on("x", "A")'
      t:run 'on("x", "A B")'
      assert.same({ 0, 8 }, { t:seen_by "x", letters() })
      assert.matches("check for its effect", t.app:ok("dead-letters", "--json"))
    end)

    it("hands over from a halted listener whose partitions are apart", function()
      t:run(BEFORE)
      t:run 'on("x", "A"), on("y", "B C", { fails = "C", on_error = "halt" })'
      t:append "B C B"
      t.app:expect(1, "run", "--until-idle")
      t:append "B"
      t:run(BEFORE)
      t:assert_once()
    end)

    it("makes dead letters of the backlog of a paused listener" .. SLOW, function()
      t:run 'on("x", "A B")'
      t:apply('on("x", "A"), on("y", "B")', "B")
      t.app:ok("pause", "y")
      t:apply('on("x", "A"), on("y", "B")', "B A")
      t:append "B A"
      t:write 'on("x", "A B")'
      t.app:moontide("run", "--until-idle")
      assert.same({ 16, 16 }, { t:seen_by "x", letters() })
      t.app:ok("dead-letters", "retry", "--consumer", "x")
      t:run 'on("x", "A B")'
      t:assert_once()
    end)

    for policy, tag in pairs { halt = SLOW, dead_letter = SLOW, dead_letter_key = "" } do
      it("takes the failed messages along: " .. policy .. tag, function()
        t:run(BEFORE)
        t:run(('on("x", "A"), on("y", "B C", { fails = "B", on_error = %q })'):format(policy))
        t:append "B A C B"
        t.app:moontide("run", "--until-idle")
        t:write(BEFORE)
        t.app:moontide("run", "--until-idle")
        assert.equal(policy == "halt" and 0 or 16, letters())
        if policy ~= "halt" then t.app:ok("dead-letters", "retry", "--consumer", "x") end
        t:run(BEFORE)
        t:assert_once()
      end)
    end

    local ORDERS, INVOICES = '{ aggregates = { "order" } }', '{ aggregates = { "invoice" } }'
    local APART = ('on("x", "A B", %s), on("y", "A B", %s)'):format(ORDERS, INVOICES)

    for name, releases in pairs {
      ["types"] = { 'on("x", "A"), on("y", "B")', 'on("x", "A B")' },
      ["aggregates"] = { APART, 'on("x", "A B", { aggregates = { "order", "invoice" } })' },
      ["all aggregates"] = { APART, 'on("x", "A B")' },
      ["aggregates under a new name"] = { (APART:gsub('"x"', '"z"')), 'on("x", "A B")' },
      ["names"] = { 'on("z", "A", { renamed_from = "x" }), on("y", "B")',
        'on("x", "A B", { renamed_from = { "z", "y" } })' },
    } do
      it("undoes and repeats a merge of " .. name .. SLOW, function()
        for _ = 1, 2 do
          t:apply(releases[1], "A B:invoice")
          t:assert_once()
          t:append "B:invoice A"
          apply_without("x", "0, 1", releases[2], "B A:invoice A B:invoice")
        end
        t:run(releases[2])
        t:assert_once()
      end)
    end

    it("undoes a merge of listeners that share a type" .. SLOW, function()
      t:run 'on("x", "A C"), on("y", "B C")'
      t:apply('on("x", "A B C")', "C B")
      t:run 'on("x", "A C"), on("y", "B C")'
      assert.same({ 8, 8 }, { t.app:count "seen WHERE place > 8", t:seen_by "y" })
    end)
  end)
end)
