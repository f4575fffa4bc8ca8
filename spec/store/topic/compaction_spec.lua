-- Compaction of read model topics deletes only messages that a newer one of their key supersedes. Tombstones are
-- deleted by age, once all consumers have passed them.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local statement_text = require "spec.support.statement_text"

local TOPIC, SOURCE = "totals", "read-model:totals"
local FIRST, SECOND = "0190f3a2-0000-7000-8000-0000000000a1", "0190f3a2-0000-7000-8000-0000000000a2"

dialect.each(function(database)
  local app

  local function start(config)
    app = application.new { database = database, config = config or "" }
    app:ok("run", "--until-idle")
  end

  after_each(function()
    app:close()
  end)

  local function time_ago(seconds)
    local text = os.date("!%Y-%m-%dT%H:%M:%S", os.time() - seconds)
    return database.name == "mysql" and text:gsub("T", " ") .. ".000000" or text .. ".000000Z"
  end

  -- The topic is readable up to here.
  local function set_mark(position, topic)
    if database.name == "postgres" then
      app.db:execute(("SELECT setval('read_model_capture_positions', %d)"):format(position))
      app.db:execute "DELETE FROM high_water_mark_store WHERE topic_name = 'read-model-topics'"
      app.db:execute(([[INSERT INTO high_water_mark_store (topic_name, high_water_mark)
        VALUES ('read-model-topics', %d)]]):format(position))
    else
      topic = topic or TOPIC
      app.db:execute(("DELETE FROM READ_MODEL_CAPTURE_POSITIONS WHERE topic = '%s'"):format(topic))
      app.db:execute(("INSERT INTO READ_MODEL_CAPTURE_POSITIONS (topic, val) VALUES ('%s', %d)"):format(topic,
        position))
    end
  end

  -- Inserts messages by position: a key, or "-key" for its tombstone. They are an hour old by default.
  local function write(messages, fields)
    fields = fields or {}
    local topic, rows, last = fields.topic or TOPIC, {}, 0
    for position, key in pairs(messages) do
      local deleted, name = key:match "^(%-?)(.*)$"
      local dead = deleted == "-"
      rows[#rows + 1] = ("('%08x-0000-7000-8000-%012d', '%s', %d, %d, '%s', 'total', '{}', 1, %s, '%s')"):format(
        #topic + topic:byte(-1), position, topic, position, #name % 3, name,
        database.name == "postgres" and tostring(dead) or dead and "1" or "0", time_ago(fields.age or 3600))
      last = math.max(last, position)
    end
    for first = 1, #rows, 2000 do
      app.db:execute(([[INSERT INTO READ_MODEL_CAPTURE_RECORDS (id, topic, topic_position, partition_key,
        read_model_key, read_model_type, payload, cascade_depth, deleted, occurred_at) VALUES %s]]):format(
        table.concat(rows, ",", first, math.min(first + 1999, #rows))))
    end
    set_mark(fields.mark or last, topic)
  end

  local function kept(topic)
    local list = {}
    for i, row in ipairs(app.db:query(([[SELECT topic_position AS p FROM READ_MODEL_CAPTURE_RECORDS
      WHERE topic = '%s' ORDER BY topic_position]]):format(topic or TOPIC))) do
      list[i] = tonumber(row.p)
    end
    return list
  end

  local function through(source)
    local row = app.db:query(([[SELECT compacted_through AS p FROM TOPIC_COMPACTION
      WHERE topic_name = '%s']]):format(source or SOURCE))[1]
    return row and tonumber(row.p)
  end

  -- Inserts the rows of a consumer of the topic.
  local function subscribe(id, positions)
    app.db:execute(([[INSERT INTO CONSUMERS (id, consumer_type, consumer_name, state_since)
      VALUES ('%s', 'listener', 'c%s', '%s')]]):format(id, id, time_ago(0)))
    for partition, position in ipairs(positions) do
      app.db:execute(([[INSERT INTO CONSUMER_CHECKPOINTS (consumer_id, source_name, partition_no, position)
        VALUES ('%s', '%s', %d, %s)]]):format(id, SOURCE, partition - 1, position))
    end
  end

  local function compact()
    app:ok("run", "--until-idle")
  end

  describe("compaction", function()
    it("keeps the latest message of each key, and records its progress", function()
      start()
      write { "a", "b", "a", "-b", "c", "a" }
      assert.is_nil(through())
      compact()
      assert.same({ 4, 5, 6 }, kept())
      assert.equal(6, through())
    end)

    it("continues where it stopped, with new messages and those that they supersede", function()
      start()
      write { "a", "b", "a" }
      compact()
      write { [4] = "b", [7] = "d", [9] = "b" }
      compact()
      assert.same({ 3, 7, 9 }, kept())
      assert.equal(9, through())
    end)

    it("looks no further than the topic is readable", function()
      start()
      write({ "a", "b", "a", "b" }, { mark = 3 })
      compact()
      assert.same({ 2, 3, 4 }, kept())
      assert.equal(3, through())
    end)

    it("handles each topic separately", function()
      start()
      write { "a", "a", "b" }
      write({ [5] = "a", [6] = "b", [7] = "b" }, { topic = "others" })
      compact()
      assert.same({ 2, 3 }, kept())
      assert.same({ 5, 7 }, kept "others")
      assert.equal(7, through "read-model:others")
    end)

    it("compares keys exactly, including case and trailing spaces", function()
      start()
      write { "a", "A", "a ", "ä", "a" }
      compact()
      assert.same({ 2, 3, 4, 5 }, kept())
    end)

    it("goes through thousands in batches, and over long gaps", function()
      start()
      local messages, wanted = {}, {}
      for i = 1, 6000 do messages[i] = "key-" .. i % 50 end
      for i = 1, 50 do messages[9000000 + i], wanted[i] = "key-" .. i % 50, 9000000 + i end
      write(messages)
      compact()
      assert.same(wanted, kept())
      assert.equal(9000050, through())
    end)

    it("does not wait for a consumer, which has missed nothing", function()
      start()
      write { "a", "b", "a" }
      subscribe(FIRST, { "NULL", "1" })
      compact()
      assert.same({ 2, 3 }, kept())
      assert.equal("0", app.db:value [[SELECT coalesce(max(topic_start), 0) FROM HIGH_WATER_MARK_STORE
        WHERE topic_name LIKE 'read-model%']])
    end)

    it("in a running host keeps messages younger than the schedule", function()
      start 'compaction = { schedule = "10m" }'
      write({ "a", "a", "b" }, { age = 500 })
      compact()
      assert.same({ 1, 2, 3 }, kept())
      assert.is_nil(through())
      app:configure 'compaction = { schedule = "8m" }'
      compact()
      assert.same({ 2, 3 }, kept())
    end)

    it("is not done when its schedule is none", function()
      start 'compaction = { schedule = "none" }'
      write { "a", "a" }
      compact()
      assert.same({ 1, 2 }, kept())
      assert.is_nil(through())
    end)

    it("is done by a running host as scheduled #wide", function()
      start 'compaction = { schedule = "50ms" }, poll = { max_interval = "20ms" }'
      write({ "a", "b", "a" }, { age = 0 })
      local host = app:start("run")
      local function reaches(position)
        process.wait_until(function() return through() == position end, 30, function()
          return ("compaction up to %d, it is at %s\n%s"):format(position, through(), host:err())
        end)
      end
      reaches(3)
      write({ [4] = "b" }, { age = 0 })
      reaches(4)
      assert.same({ 3, 4 }, kept())
      host:signal "TERM"
      assert.equal(0, host:wait(20).code)
      assert.matches("1 superseded messages and 0 tombstones deleted", host:err(), 1, true)
    end)
  end)

  describe("a tombstone", function()
    it("is kept forever unless an age is set", function()
      start()
      write { "a", "-a" }
      compact()
      assert.same({ 2 }, kept())
    end)

    it("that is older than that is deleted, once compaction has reached it", function()
      start 'tombstones = { max_age = "30m" }'
      write({ "a", "-a", "b", "-b" }, { mark = 3 })
      compact()
      assert.same({ 3, 4 }, kept())
      set_mark(4)
      compact()
      assert.same({}, kept())
    end)

    it("that is younger stays, and so do later ones until it is deleted", function()
      start 'tombstones = { max_age = "2h" }'
      write { "a", "-a", "-b" }
      compact()
      assert.same({ 2, 3 }, kept())
      app:configure 'tombstones = { max_age = "30m" }'
      compact()
      assert.same({}, kept())
    end)

    it("waits for every subscribed consumer, running or not", function()
      start 'tombstones = { max_age = "30m" }'
      write { "a", "-a", "b", "-b", "c", "-c" }
      subscribe(FIRST, { "6", "2" })
      subscribe(SECOND, { "5" })
      compact()
      assert.same({ 4, 6 }, kept())
      app.db:execute(("UPDATE CONSUMER_CHECKPOINTS SET position = 6 WHERE consumer_id = '%s'"):format(FIRST))
      compact()
      assert.same({ 6 }, kept())
      app:ok("unsubscribe", "c" .. SECOND, "--force")
      compact()
      assert.same({}, kept())
    end)

    it("waits for a consumer that has recorded no position", function()
      start 'tombstones = { max_age = "30m" }'
      write { "-a" }
      subscribe(FIRST, { "NULL" })
      compact()
      assert.same({ 1 }, kept())
    end)
  end)

  describe("the status", function()
    it("shows how far each topic is compacted, and which consumer holds tombstones back", function()
      start 'tombstones = { max_age = "30m" }'
      assert.same({}, app:json("status").compaction)
      write { "a", "b", "-a" }
      local null = require("moontide").null
      local before = app:json("status").compaction
      assert.same({ SOURCE, null, 3, null }, { before[1].topic, before[1].through, before[1].mark, before[1].held_by })
      assert.is_true(before[1].behind_seconds >= 3600 and before[1].behind_seconds < 4200)
      subscribe(FIRST, { "2", "3" })
      compact()
      assert.same({ { topic = SOURCE, through = 3, mark = 3, behind_seconds = 0,
        held_by = { type = "listener", name = "c" .. FIRST, position = 2 } } }, app:json("status").compaction)
      assert.matches("read%-model:totals%s+3%s+3%s+%-%s+listener 'c.-' at 2", app:ok "status")
    end)
  end)

  -- Checked before and after the tables are analyzed.
  describe("the statements of compaction", function()
    local function statement(name, values)
      local text = statement_text(database.sql_dialect, name)
      text = text:gsub("%${(.-)_table}", function(table_name) return table_name:upper() end)
      return (text:gsub("%?(%d)", function(n) return values[tonumber(n)] end))
    end

    -- The list of positions is the one table that is read as a whole.
    local function plan(sql)
      local word = database.name == "sqlite" and "EXPLAIN QUERY PLAN " or "EXPLAIN "
      return (app.db:value(word .. sql):gsub("[^\n]*|gone|[^\n]*", ""))
    end

    local SCANS = { sqlite = { "SCAN [noR]", "TEMP B%-TREE" }, postgres = { "Seq Scan on read_model", "Sort" },
      mysql = { "|[norR][_%u]*|ALL|", "|[norR][_%u]*|[^\n]*filesort" } }
    local POSITIONS = { sqlite = "'[17,400,5000]'", postgres = "'{17,400,5000}'", mysql = "'[17,400,5000]'" }

    it("use indexes, and sort nothing", function()
      start()
      local messages = {}
      for i = 1, 40000 do messages[i] = "key-" .. i % 9000 end
      write(messages)
      local topic = "'" .. TOPIC .. "'"
      local statements = {
        compaction_topic = { "''" },
        compaction_first = { topic, "100", "30000" },
        compaction_superseded = { topic, "100", "20100", "500" },
        compaction_tombstones = { topic, "100", "20100", "500" },
        compaction_delete = { topic, POSITIONS[database.name] },
      }
      for _, analyzed in ipairs { false, true } do
        if analyzed then app.db:execute(database.name == "mysql" and "ANALYZE TABLE READ_MODEL_CAPTURE_RECORDS"
          or "ANALYZE") end
        for name, values in pairs(statements) do
          local found = plan(statement(name, values))
          for _, scan in ipairs(SCANS[database.name]) do
            assert.is_nil(found:find(scan), ("%s %s\n%s"):format(name, analyzed and "analyzed" or "", found))
          end
        end
      end
    end)
  end)
end)
