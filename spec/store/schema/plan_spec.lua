-- How many rows the database reads for each frequent statement. It may read its result, or the rows of one consumer
-- or window, but never a whole table or the rest of a topic. The tables are large, and are checked before and after a
-- full ANALYZE.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local statement_text = require "spec.support.statement_text"

local ROWS, CONSUMERS, PARTITIONS = 40000, 300, 64
local WITH_BACKLOG = 4 -- consumers that share the undelivered messages
local END = "\n ORDER BY global_position\n LIMIT ?3" -- store/topic/event_page.c

-- The number of rows read, by the database's own counters.
local READ = {}

-- SQLite counts VM steps: about 8 to skip a row, and more to return it.
function READ.sqlite(db, sql)
  return tonumber(db:value(".stats on\n" .. sql .. ";"):match "Virtual Machine Steps:%s+(%d+)") / 8
end

-- Rows and index entries scanned. Conditions evaluated on an index entry are counted separately.
function READ.mysql(db, sql)
  -- MySQL does not count the entries that a pushed-down condition rejects.
  if db.oracle then sql = "SET optimizer_switch = 'index_condition_pushdown=off';" .. sql end
  sql = ("SET NAMES utf8mb4 COLLATE %s;"):format(db.exact_collation) .. sql -- as the host does; plans depend on it
  local said = db:value("FLUSH STATUS;\n" .. sql .. ";\nSHOW STATUS LIKE 'Handler%';")
  local function count(name) return tonumber(said:match("\nHandler_" .. name .. "|(%d+)")) end
  return math.max(count "read_next", db.oracle and 0 or count "icp_attempts")
    + count "read_prev" + count "read_rnd_next"
end

-- The rows that each scan returns and discards.
local function rows_of_plan(plan)
  local read, loops = 0, 1
  for line in plan:gmatch "[^\n]+" do
    local rows, times = line:match "rows=(%d+) loops=(%d+)"
    if rows then loops = tonumber(times) end
    if rows and line:find "Scan" then read = read + rows * times end
    read = read + (line:match "Rows Removed by [%a ]+: (%d+)" or 0) * loops
  end
  return read
end

-- The server makes custom plans a few times, and may then switch to a generic one.
function READ.postgres(db, sql, values)
  local arguments = #values > 0 and "(" .. table.concat(values, ", ") .. ")" or ""
  local explain = ("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) EXECUTE p%s;"):format(arguments)
  local said = db:value(("PREPARE p AS %s;\n%s"):format(sql, (explain .. "\nSELECT '---';\n"):rep(7)))
  local most = 0
  for plan in said:gmatch "(.-)%-%-%-" do most = math.max(most, rows_of_plan(plan)) end
  return most
end

dialect.each(function(database)
  describe("a statement that is run all the time", function()
    local app
    local postgres = database.name == "postgres"

    local function uuid(i) return ("'00000000-0000-7000-8000-%012d'"):format(i) end

    local function time(seconds)
      return os.date(database.name == "mysql" and "!'%Y-%m-%d %H:%M:%S.000000'" or "!'%Y-%m-%dT%H:%M:%S.000000Z'",
        1767225600 + seconds)
    end

    local function bool(value) return postgres and tostring(value) or value and "1" or "0" end

    local function list(...)
      local texts = { ... }
      if postgres then return "'{" .. table.concat(texts, ",") .. "}'" end
      for i, text in ipairs(texts) do texts[i] = type(text) == "string" and '"' .. text .. '"' or text end
      return "'[" .. table.concat(texts, ",") .. "]'"
    end

    local function fill(name, columns, count, row)
      for first = 1, count, 4000 do
        local rows = {}
        for i = first, math.min(first + 3999, count) do rows[#rows + 1] = "(" .. row(i) .. ")" end
        app.db:execute(("INSERT INTO %s (%s) VALUES %s"):format(name, columns, table.concat(rows, ",")))
      end
    end

    local function fill_topics()
      -- half of the events are of one aggregate
      fill("EVENT_STORE", [[id, aggregate_id, aggregate_type, sequence_no, event_type, payload, partition_key,
        global_position]], ROWS, function(i)
        local key = i % 2 == 0 and "large" or "key-" .. i % 900
        return ("%s, '%s', 'order', %d, 'order.T%d', '{}', %d, %d"):format(uuid(i), key, i, i % 5,
          key == "large" and 3 or i % 900 % 12, i)
      end)
      fill("EVENT_CAPTURE_RECORDS", [[id, global_position, partition_key, event_type, payload, occurred_at,
        message_key]], ROWS, function(i)
        return ("%s, %d, %d, 'order.T%d', '{}', %s, 'key-%d'"):format(uuid(i), i, i % 900 % 12, i % 5, time(i),
          i % 900)
      end)
      fill("READ_MODEL_CAPTURE_RECORDS", [[id, topic, topic_position, partition_key, read_model_key, read_model_type,
        payload, cascade_depth, deleted, occurred_at]], 2 * ROWS, function(n)
        local i = math.ceil(n / 2)
        return ("%s, '%s', %d, %d, 'key-%d', 'total', '{}', 1, %s, %s"):format(uuid(n), n % 2 == 0 and "totals" or
          "others", i, i % 900 % 12, i % 900, bool(i % 3 == 0), time(i))
      end)
      app.db:execute(([[INSERT INTO READ_MODEL_TOPICS (topic, switched_on_at, switched_off_at)
        VALUES ('totals', %s, %s)]]):format(time(0), time(1)))
    end

    -- One in a hundred backlog messages has failed, and the others wait.
    local function fill_consumers()
      fill("CONSUMERS", "id, consumer_type, consumer_name, state_since", CONSUMERS, function(i)
        return ("%s, 'listener', 'c%d', %s"):format(uuid(i), i, time(0))
      end)
      fill("CONSUMER_CHECKPOINTS", "consumer_id, source_name, partition_no, position", CONSUMERS * PARTITIONS,
        function(i)
          local consumer = 1 + (i - 1) % CONSUMERS
          return ("%s, '%s', %d, %d"):format(uuid(consumer), consumer > 290 and "read-model:totals" or "event-store",
            math.floor((i - 1) / CONSUMERS), ROWS)
        end)
      fill("CONSUMER_UNDELIVERED_MESSAGES", [[id, consumer_id, source_name, resolved_key, key_hash, message_position,
        partition_no, status, failure_count, next_retry_at, failure_reason, recorded_at, unresolved]], ROWS, function(i)
        local failed = i % 100 < WITH_BACKLOG
        return ("%s, %s, 'event-store', 'key-%d', %d, %d, %d, '%s', %d, %s, %s, %s, %s"):format(uuid(i),
          uuid(1 + i % WITH_BACKLOG), i % 900, i, i, i % 900 % 12, failed and "FAILED" or "WAITING", failed and 1 or 0,
          failed and time(i) or "NULL", failed and "'refused'" or "NULL", time(i), bool(false))
      end)
      app.db:execute(("INSERT INTO TOPIC_COMPACTION (topic_name, compacted_through) VALUES ('reader:%s, 0)")
        :format(uuid(CONSUMERS):sub(2)))
    end

    local function fill_deadlines()
      fill("SAGA_DEADLINES", "id, saga_type, saga_id, name, instance_id, due_at, partition_no, next_retry_at", ROWS,
        function(i)
          return ("%s, 'saga-%d', 'i%d', 'd', %s, %s, %d, %s"):format(uuid(i), i % 3, i, uuid(i), time(i), i % 12,
            time(i))
        end)
    end

    -- A host would refuse to start with positions above the counter.
    local function set_counters()
      app.db:set_counter(ROWS)
      if postgres then
        app.db:execute(([[SELECT setval('event_capture_global_position', %d),
          setval('read_model_capture_positions', %d)]]):format(ROWS, ROWS))
      else
        app.db:execute(("UPDATE EVENT_CAPTURE_GLOBAL_POSITION SET val = %d"):format(ROWS))
        app.db:execute(("INSERT INTO READ_MODEL_CAPTURE_POSITIONS (topic, val) VALUES ('totals', %d), ('others', %d)")
          :format(ROWS, ROWS))
      end
    end

    local function analyze()
      if database.name ~= "mysql" then return app.db:execute "ANALYZE" end
      app.db:value("ANALYZE TABLE " .. table.concat(app.db:tables(), ", "))
    end

    local function text_of(name, values, ending)
      local text = statement_text(database.sql_dialect, name)
      text = (text .. (ending or "")):gsub("%${(.-)_table}", function(word)
        return ((word:find "^job" or word == "outbox_delays") and "MOONTIDE_" or "") .. word:upper()
      end)
      return (text:gsub("%?(%d+)", function(n) return postgres and "$" .. n or values[tonumber(n)] end))
    end

    local function read_by(name, values, ending)
      return READ[database.name](app.db, text_of(name, values, ending), values)
    end

    -- Columns: statement, values, maximum rows read, and the statement's suffix.
    local function statements()
      local some, held, none = list("order.T1", "order.T2"), list(1, 2, 7), "NULL"
      local changed, topic, mine, source = list "read-model.Changed", "'totals'", uuid(1), "'event-store'"
      local after, upto, window = "20000", "40000", 21000 -- the window that event_page.c scans with a filter
      local backlog = ROWS / WITH_BACKLOG
      return {
        { "event_page", { "30000", upto, "500", none, none, none }, 1500, END },
        { "event_page", { after, upto, "500", some, none, held }, window, END },
        { "event_page_aggregate", { after, upto, "500", none, none, none, "'key-7'", "7" }, window, END },
        { "event_page_aggregate", { "30000", upto, "500", none, none, none, "'large'", "3" }, 1500, END },
        { "event_page_listed", { list(7, 907, 39999), none, "500", some, list "order", held }, 50, END },
        { "event_aggregate_next", { "''" }, 10 },
        { "event_aggregate_next", { "'order'" }, 10 },
        { "event_positions_stream", { "'order'", "100000", "'key-7'" }, 150 },
        { "event_positions_stream", { "'order'", "500", "'large'" }, 1500 },
        { "event_positions_streams", { "'order'", "10000000", list "key-7" }, 150 },
        { "event_positions_streams", { "'order'", "10000000", list("key-7", "key-9", "absent") }, 300 },
        { "event_positions_type", { "'rare'", "100000" }, 10 },
        { "event_positions_type", { "'order'", "500" }, 1500 },
        { "event_census", { "20000", "21000", "1000" }, 6000 },
        { "event_census_rows", { "20000", "21000", "1000" }, 2500 },
        { "event_stream", { "'order'", "'large'", "36000", "500" }, 1500 },
        { "event_firsts", { "'order'", list("large", "key-7") }, 50 },
        { "append_streams", { "'order'", list("large", "key-7") }, 50 },
        { "capture_page", { "30000", upto, "500", none, none, none }, 1500, END },
        { "capture_page", { after, upto, "500", some, none, held }, window, END },
        { "capture_page_key", { "0", upto, "500", none, none, none, "'key-7'", "7" }, 500, END },
        { "read_model_page", { "30000", "40000", "500", none, topic, none }, 1500, END },
        { "read_model_page", { after, upto, "500", changed, topic, held }, window, END },
        { "read_model_page_key", { "0", upto, "500", none, topic, none, "'key-7'", "7" }, 500, END },
        { "read_model_count", { "30000", "40000", "500", none, topic, none, none }, 1500 },
        { "read_model_census", { "30000", "40000", "500", topic }, 2500 },
        { "read_model_census_rows", { "30000", "31000", "1000", topic }, 2500 },
        { "read_model_topic_left", { topic, "1000" }, 2500 },
        { "read_model_previous", { topic, list(30007, 39999) }, 150 },
        { "compaction_hold", { "'read-model:totals'" }, 5 * CONSUMERS + 10 * PARTITIONS },
        { "compaction_first", { topic, "30000", "40000" }, 10 },
        { "compaction_superseded", { topic, "30000", "40000", "500" }, 6000 },
        { "compaction_tombstones", { topic, "30000", "40000", "500" }, 1500 },
        { "compaction_slowest", { "'read-model:totals'" }, 5 * CONSUMERS + 10 * PARTITIONS },
        { "undelivered_due", { mine, source, time(0), "500", held, "0" }, 2.5 * backlog },
        { "undelivered_recorded", { mine, source, "39000", "40000" }, 1500 },
        { "undelivered_next", { mine, source, held, "0" }, database.name == "mysql" and 2 * backlog or 1500 },
        { "deadline_due", { "'saga-1'", time(0), held, "100" }, 50 },
        { "deadline_due", { "'saga-1'", time(ROWS), held, "100" }, 1000 },
        { "deadline_next", { "'saga-1'", held }, 50 },
        { "deadline_firsts", { list("saga-0", "saga-1", "saga-2") }, 50 },
      }
    end

    local function check(cases)
      for _, when in ipairs { "as a host has left it", "analyzed" } do
        if when == "analyzed" then analyze() end
        for _, s in ipairs(cases) do
          local read = read_by(s[1], s[2], s[4])
          assert(read <= s[3], ("%s, %s, with %s: reads %d rows, %d at most are right"):format(s[1], when,
            table.concat(s[2], " "), read, s[3]))
        end
      end
    end

    it("reads no job or message that is scheduled for later #slow", function()
      app = application.new { database = database }
      finally(function() app:close() end)
      app:ok("run", "--until-idle")
      app.db:execute "INSERT INTO MOONTIDE_JOB_LISTENERS (listener) VALUES ('a')"
      fill("MOONTIDE_JOBS", "id, listener, event_type, event_id, event_size, ordering_key, created_at, status, due_at",
        ROWS, function(i)
          return ("%s, 'a', 'T', %s, 2, 'k', %s, '%s', %s"):format(uuid(i), uuid(i), time(i),
            i <= 10 and "pending" or "scheduled", time(i))
        end)
      fill("MOONTIDE_OUTBOX_DELAYS", "id, outbox_route, event_id, event_type, occurred_at, payload, created_at, due_at",
        ROWS, function(i)
          return ("%s, 'p', %s, 'T', %s, '{}', %s, %s"):format(uuid(i), uuid(i), time(0), time(0), time(i))
        end)
      app:ok("run", "--until-idle") -- analyzes the tables where needed
      local ids = list(uuid(1):sub(2, -2), uuid(2):sub(2, -2))
      check {
        { "job_heads", {}, 50 },
        { "job_take", { "'a'", "'pending'", time(2 * ROWS), "1000" }, 100 },
        { "job_take", { "'a'", "'scheduled'", time(20), "1000" }, 100 },
        { "job_take", { "'a'", "'scheduled'", time(2 * ROWS), "1000" }, 4000 }, -- 22 columns
        { "job_list_scheduled", { "'a'", "'scheduled'", "NULL", "NULL", "NULL", "NULL", "NULL", time(0), uuid(0), "9" },
          100 },
        { "job_count", { "'a'", "'running'" }, 50 },
        { "job_running_keys", { "'a'" }, 50 },
        { "job_held", { ids }, 100 },
        { "job_lock", { ids }, 50 },
        { "job_by_ids", { ids }, 50 },
        { "outbox_delay_first", {}, 50 },
        { "outbox_delay_due", { time(10), "200" }, 100 },
        { "outbox_delay_due", { time(2 * ROWS), "200" }, 1000 },
        { "outbox_delay_known", { ids }, 50 },
      }
    end)

    if database.name == "mysql" then
      it("reads a backlog only a few times, although it was prepared without one #slow", function()
        app = application.new { database = database }
        finally(function() app:close() end)
        app:ok("run", "--until-idle")
        fill("CONSUMERS", "id, consumer_type, consumer_name, state_since", 1,
          function() return uuid(1) .. ", 'saga', 'a', " .. time(0) end)
        fill("CONSUMER_CHECKPOINTS", "consumer_id, source_name, partition_no, position", 1,
          function() return uuid(1) .. ", 'event-store', 1, 1000" end)
        analyze()
        local function failed(first, last)
          local rows = {}
          for i = first, last do
            rows[#rows + 1] = ("(%s, %s, 'event-store', 'k%d', %d, %d, 1, 'FAILED', 1, 'why', %s, 0)")
              :format(uuid(i), uuid(1), i, i, i, time(0))
          end
          return [[INSERT INTO CONSUMER_UNDELIVERED_MESSAGES (id, consumer_id, source_name, resolved_key, key_hash,
            message_position, partition_no, status, failure_count, failure_reason, recorded_at, unresolved) VALUES ]]
            .. table.concat(rows, ",")
        end
        local text = text_of("undelivered_due", { "?", "'event-store'", time(0), "500", list(1), "0" })
        local due = "EXECUTE due USING @id, @id"
        local read = READ.mysql(app.db, table.concat({ "SET @id = " .. uuid(1), failed(1, 1),
          "PREPARE due FROM '" .. text:gsub("'", "''") .. "'", due, failed(2, 300), "FLUSH STATUS", due }, ";\n"))
        assert(read >= 300 and read <= 10 * 300, read .. " rows were read")
      end)
    end

    it("reads no more for the history of a key when ten times the events are stored #slow", function()
      app = application.new { database = database }
      finally(function() app:close() end)
      app:ok("run", "--until-idle")
      local function read_after(stored, added)
        fill("EVENT_STORE", [[id, aggregate_id, aggregate_type, sequence_no, event_type, payload, partition_key,
          global_position]], added, function(n)
          local i = stored + n
          return ("%s, 'key-%d', 'order', %d, 'T', '{}', 3, %d"):format(uuid(i), i <= 5 and 0 or 1 + i % 900, i, i)
        end)
        analyze()
        return read_by("event_aggregate_next", { "''" }) + read_by("event_aggregate_next", { "'order'" })
          + read_by("event_positions_streams", { "'order'", "10000000", list "key-0" })
          + read_by("event_page_listed", { list(1, 2, 3, 4, 5), "NULL", "2000", list "T", "NULL", "NULL" }, END)
      end
      local few = read_after(0, ROWS / 10)
      local many = read_after(ROWS / 10, ROWS * 0.9)
      assert(many >= 5 and many <= few + 5 and many <= 100, ("%s rows before, and %s after"):format(few, many))
    end)

    it("reads what it needs of large tables", function()
      app = application.new { database = database, config = 'compaction = { schedule = "none" }' }
      finally(function() app:close() end)
      app:ok("run", "--until-idle")
      fill_topics()
      fill_consumers()
      fill_deadlines()
      set_counters()
      app:ok("run", "--until-idle") -- analyzes the tables where needed
      check(statements())
    end)
  end)
end)
