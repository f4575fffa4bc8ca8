local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local encodings = require "spec.support.encodings"

local ONE = [[{"id":"e-1","aggregate_type":"a","aggregate_id":"7","type":"T","payload":{"x":"é, \"🌙\" ]}"}}]]
local TWO = [[{"id":2,"aggregate_type":"a","aggregate_id":7,"type":"T","payload":{"x":""},"metadata":null,]]
  .. [["revision":null,"occurred_at":null,"expected":null}]]
local ROWS = 'id|aggregate_type|aggregate_id|type|x\ne-1|a|7|T|"é, ""🌙"" ]}"\n\n||||\n2|a|7|T|\n'
local HEADER = "aggregate_type,aggregate_id,type"
local CLOUD = '{"specversion":"1.0","id":"1","source":"/shop","type":"T"%s}\n'

local function pretty(json) return (json:gsub('([{,])"', '%1\n  "'):gsub('":', '": ')) end
local function rows(delimiter) return (ROWS:gsub("|", delimiter)) end

-- The same two events.
local FORMS = {
  ["NDJSON"] = { "json", ONE .. "\n" .. TWO },
  ["concatenated files"] = { "json", ONE .. "\n\239\187\191[\n" .. TWO .. "\n][]" },
  ["an id with a point"] = { "json", ONE .. "\n" .. TWO:gsub(":7,", ":7.0,") },
  ["an array"] = { "json", "[" .. ONE .. "," .. TWO .. "]" },
  ["a pretty array"] = { "json", "[\n" .. pretty(ONE) .. ",\n" .. pretty(TWO) .. "\n]\n" },
  ["pretty objects"] = { "json", pretty(ONE) .. "\n" .. pretty(TWO) .. "\n" },
  ["commas"] = { "csv", rows "," },
  ["padded commas"] = { "csv", rows ", " },
  ["semicolons"] = { "csv", "\n;;\n" .. rows ";" },
  ["tabs"] = { "csv", rows "\t" },
  ["a sep= line"] = { "csv", "sep=|\n" .. ROWS },
  ["a repeated header"] = { "csv", rows(","):match "^.-\n" .. rows "," },
  ["a payload column"] = { "csv", 'ID,Aggregate Type,Aggregate ID,Type,Revision,Payload\n'
    .. [[e-1,a,7,T,0,"{""x"":""é, \""🌙\"" ]}""}"]] .. '\n2,a,7,T,,{"x":""}' },
}

local ERRORS = {
  { "json", "[\n" .. ONE .. "\n" .. TWO .. "]", ":3: record 2: not JSON: expected ',' or ']'" },
  { "json", "[\n" .. ONE, ":2: record 2: not JSON: the input ends in the array that starts on line 1" },
  { "json", "[" .. ONE .. ",]", ":1: record 2: not JSON" },
  { "json", '{\r\n"type": "T",\r\n"payload": oops\r\n}', ":3: not JSON" },
  { "json", '{"aggregate_id":1e21}', ":1: aggregate_id must be a string or an integer" },
  { "json", rows ",", "use --format csv" },
  { "json", "\31\139\8\0\0", "the gzip data is truncated" },
  { "json", "\31\139garbage", "the gzip data is damaged" },
  { "json", "\255\254\n\0\0\220", ":2: invalid UTF-16" },
  { "json", "\255\254\0\0", "UTF-32" },
  { "json", '{"specversion":"1.0","id":"1","type":"T"}', ':1: CloudEvent: "source" is required' },
  { "json", CLOUD:format ',"data":1,"data_base64":"MQ=="', "only one of" },
  { "json", '{"a":1, }', "trailing commas" },
  { "json", '{"a":NaN}', "does not allow NaN" },
  { "json", "// a, b\n{}", "does not allow comments" },
  { "csv", HEADER .. "\na,1,T ", ":2: column type has spaces around its value" },
  { "csv", "PK\3\4", "ZIP" },
  { "csv", "a,b;c\n1,2;3", ":1: the delimiter is ambiguous" },
  { "csv", "a,a\n1,2", ':1: the header has two columns named "a"' },
  { "csv", "Title\n" .. rows ";", ":2: the row has 5 cells, but the header on line 1 has 1" },
  { "csv", HEADER .. '\n"a\nb",1,T\na,1', ":4: the row has 2 cells" },
  { "csv", HEADER .. '\na,"1,T\na,2,T', ":2: column 2 has no closing quote" },
  { "csv", HEADER .. '\na,"1"2,T', ":2: column 2 has text after its closing quote" },
  { "csv", HEADER .. "\na,\233,T", ":2: column 2 is not valid UTF-8" },
  { "csv", HEADER .. ",payload\na,1,T,oops", ":2: column payload is not JSON" },
  { "csv", HEADER .. ",payload,other\na,1,T,1,2", ':2: unknown field "other"' },
  { "csv", HEADER .. ",occurred_at\na,1,T,2025-01-02 03:04:05", "the offset from UTC is missing" },
  { "csv", "case,activity\n1,T", "or use --map" },
}

dialect.only("sqlite", function(database)
  describe("an import", function()
    local app

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    for name, form in pairs(FORMS) do
      it("reads the same events from " .. name .. " in every encoding", function()
        app:append { ONE, TWO }
        for encoding, encode in pairs(encodings) do
          app:write("in", encode(form[2]))
          assert.equal(2, app:json("append", "--format", form[1], "in").repeated, encoding)
        end
        app:shell "(head -c 9 in | gzip; tail -c +10 in | gzip) >in.gz"
        assert.equal(2, app:json("append", "--format", form[1], "in.gz").repeated)
        assert.equal(2, app:count())
      end)
    end

    it("names the line and the cause of bad input", function()
      for _, case in ipairs(ERRORS) do
        assert.matches(case[3], app:fails(1, "append", "--format", case[1], { stdin = case[2] }), 1, true)
      end
      assert.equal(0, app:count())
    end)

    it("stores nothing from damaged gzip data, in a file or a pipe", function()
      local events = {}
      for i = 1, 1500 do events[i] = { id = "e" .. i } end
      app:write("in", application.ndjson(events))
      local good = app:shell("gzip <in").out
      for expected, bytes in pairs {
        ["incorrect data check"] = good:sub(1, -9) .. "\0\0\0\0" .. good:sub(-4),
        ["truncated"] = good:sub(1, -2),
        ["incorrect header check"] = good .. "trailing text",
      } do
        app:write("in.gz", bytes)
        assert.matches(expected .. ".*nothing was appended", app:fails(1, "append", "in.gz"))
        assert.matches(expected, app:fails(1, "append", { stdin = bytes, pipe = true }))
      end
      assert.matches("set TMPDIR", app:fails(1, "append", { stdin = good, pipe = true, env = { TMPDIR = "absent" } }))
      assert.equal(0, app:count())
      assert.equal(1500, app:json("append", { stdin = good .. ("\0"):rep(512), pipe = true }).appended)
    end)

    it("warns once about a CSV column that resembles an event field", function()
      local function warnings(columns)
        local row = "\na,1,T," .. columns:gsub("[^,]+", "2020-01-05T10:00:00Z")
        return app:expect(0, "append", "-q", "--format=csv", { stdin = HEADER .. "," .. columns .. row:rep(2) }).err
      end
      for column, field in pairs { occurredAt = "occurred_at", ["Occured-At"] = "occurred_at",
        timestamp = "occurred_at", eventId = "id", meta_data = "metadata" } do
        assert.matches(("^[^\n]*column '%s' is stored in the payload[^\n]* to %s\"\n$")
          :format(column:gsub("%p", "%%%0"), field), warnings(column))
      end
      assert.equal("", warnings "occurred_at,timestamp,paid,key")
    end)

    it("reads a time with a space before its offset", function()
      for _, time in ipairs { "10:15:00 -0400", "15:15:00.0 +01:00", "14:15:00 UTC", "14:15:00 Z" } do
        app:append { { occurred_at = "2020-01-05 " .. time } }
        assert.equal("2020-01-05T14:15:00.000000Z", table.remove(app:events()).occurred_at)
      end
      assert.matches("offset from UTC", app:refuses({ { occurred_at = "2020-01-05 10:15:00 EST" } }, 1))
    end)

    it("derives the ids that Python's uuid5 gives", function()
      app:append { ONE, CLOUD:format "" }
      local events = app:events()
      assert.equal("3d6658c2-fb69-58cd-a0be-416e5ef405cc", events[1].id)
      assert.equal("04f28eca-351a-55aa-af07-96b0e9a7e4cd", events[2].id)
    end)

    it("accepts a payload of 512 levels, and no more", function()
      app:append { { payload = ("["):rep(512) .. ("]"):rep(512) } }
      assert.matches("512 levels", app:refuses({ { payload = ("["):rep(513) .. ("]"):rep(513) } }, 1))
    end)

    it("translates CloudEvents", function()
      local text = CLOUD:format ',"subject":"O-1","time":"2025-01-02T03:04:05Z","revision":"2","zone":1,"data":[1.0]'
        .. CLOUD:gsub("shop", "b"):format ',"datacontenttype":"application/json","data_base64":"WzJd"'
        .. CLOUD:gsub("shop", "c"):format ',"partitionkey":"k","data_base64":"WzJd","subject":null'
      for verb, topic in pairs { append = "event-store", emit = "event-capture" } do
        app:ok(verb, { stdin = text })
        assert.equal(3, app:json(verb, { stdin = text }).repeated)
        local a, b, c = unpack(app:events("--topic", topic))
        assert.same({ "O-1", "2025-01-02T03:04:05.000000Z", 2, "k" }, { a.key, a.occurred_at, a.revision, c.key })
        assert.same({ id = "1", source = "/shop", subject = "O-1", zone = 1 }, a.metadata)
        assert.same({ { 1 }, { 2 }, "WzJd" }, { a.payload, b.payload, c.payload })
      end
    end)

    it("keeps random CSV cells intact across buffer boundaries", function()
      math.randomseed(14)
      local pieces, cells, lines = { '"', ",", ";", "\t", "\r\n", "\n", " ", "\\", "🌙", "007" }, {}, { HEADER .. ",x" }
      for i = 1, 300 do
        cells[i] = ""
        for _ = 1, math.random(0, 600) do cells[i] = cells[i] .. pieces[math.random(#pieces)] end
        lines[i + 1] = 'a,1,T,"' .. cells[i]:gsub('"', '""') .. '"'
      end
      app:ok("append", "--format", "csv", { stdin = encodings["UTF-16BE"](table.concat(lines, "\n")) })
      local found = {}
      for i, event in ipairs(app:events("--limit", "300")) do found[i] = event.payload.x end
      assert.same(cells, found)
    end)

    it("maps a record to any number of events, commits them together and resumes with --skip", function()
      app:write("map.lua", [[local moontide = require "moontide"
        return function(row, number)
          local events = {}
          for i = 1, assert(tonumber(row.n), "no count") do
            events[i] = moontide.event("T", number * 10 + i, { aggregate_type = "a", aggregate_id = number,
              occurred_at = moontide.date.from_unix(tonumber(row.at)) })
          end
          return #events == 1 and events[1] or events
        end]])
      local text = "n|at\n0|0\n3|1700000000.123\n%s|-0.5\n"
      local err = app:fails(1, "append", "--format=csv", "--delimiter=|", "--map=map.lua", "--batch=2",
        { stdin = text:format "x" })
      assert.matches("standard input:4: map.lua:4: no count", err, 1, true)
      app:ok("append", "--format=csv", "--delimiter=|", "--map=map.lua", "--skip", err:match "%-%-skip (%d+)",
        { stdin = text:format "1" })
      assert.same({ "21", "22", "23", "31" }, app:payloads())
      local events = app:events()
      assert.equal("2023-11-14T22:13:20.123000Z", events[1].occurred_at)
      assert.equal("1969-12-31T23:59:59.500000Z", events[4].occurred_at)
    end)

    it("reports a faulty map #wide", function()
      app:configure 'limits = { time = "300ms" }'
      for source, expected in pairs {
        ["return {}"] = { 78, "must return a function" },
        ["return function() return nil, 'why' end"] = { 1, "the map function returned" },
        ["return function() return { type = 'T' } end"] = { 1, 'invalid event: field "payload" is missing' },
        ["return function() return os.time() end"] = { 1, "grants" },
        ["return function() while true do end end"] = { 1, "limits.time" },
      } do
        app:write("map.lua", source)
        assert.matches(expected[2], app:fails(expected[1], "emit", "--map=map.lua", { stdin = "{}" }), 1, true)
      end
    end)
  end)
end)
