-- A source applies each stream in the order of its sequence numbers, or says that it cannot.
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

local FIELDS = [[database = "shop", ordered = true, table = %s, %s columns = { position = "seq", key = "stream",
  type = "kind", payload = "body", sequence = "version", tenant = "tenant", archived = "gone", stream = "stream" }]]

dialect.each(function(database)
  describe("the order of a stream", function()
    local app

    local function create(name)
      app.shop:execute((([[CREATE TABLE @ (seq BIGINT PRIMARY KEY, tenant VARCHAR(9), stream VARCHAR(9), version INT,
        gone INT, kind VARCHAR(9), body TEXT); CREATE INDEX @_stream ON @ (stream, version)]]):gsub("@", name)))
    end

    --- Adds rows like { POSITION, KEY, SEQUENCE }. The sequence is also the payload's number.
    local function add(rows)
      local statements = {}
      for i, row in ipairs(rows) do
        statements[i] = ([[INSERT INTO %s VALUES (%d, '%s', '%s', %d, %d, '%s', '{"n":%d}');]]):format(
          row.table or "events", row[1], row.tenant or "", row[2], row[3], row.gone or 0, row.type or "Added", row[3])
      end
      app.shop:execute(table.concat(statements))
    end

    local function disordered()
      app:moontide("run", "--until-idle")
      local positions = {}
      for i, letter in ipairs(app:letters()) do
        positions[i] = tonumber(letter:match "^(%d+) row: the row is out of order.*in blocks")
      end
      return positions
    end

    before_each(function()
      app = source.bare(database, { config = "batch = 2, workers = 1" })
      create "events"
      app:declare(FIELDS:format('"events"', ""))
    end)

    after_each(function() app:close() end)

    it("makes a dead letter of each row that follows a later one, and continues", function()
      add { { 1, "A", 0 }, { 2, "A", 3 } }
      app:drain()
      add { { 52, "A", 1 }, { 53, "A", 2 }, { 54, "A", 4 } }
      assert.same({ 52, 53 }, disordered())
      assert.same({ A = "0 3 4" }, app:seen())
      app:ok("dead-letters", "retry", "--all")
      app:drain()
      assert.same({ A = "0 3 4 1 2" }, app:seen())
    end)

    it("is checked before filters and map, and across tables", function()
      create "archive"
      app:declare(FIELDS:format('{ "archive", "events" }', "map = function() return {} end,"))
      add { { 1, "A", 0 }, { 2, "A", 2, type = "Other", table = "archive" }, { 3, "A", 1 } }
      assert.same({ 3 }, disordered())
    end)

    it("is not violated by other tenants, archived streams or unread types", function()
      add { { 1, "A", 0, gone = 1 }, { 2, "A", 1, gone = 1 }, { 3, "A", 0 }, { 4, "A", 1, type = "Other" },
        { 5, "A", 2 }, { 6, "A", 0, tenant = "red" } }
      app:drain()
      assert.same({ A = "0 2", ["red/A"] = "0" }, app:seen())
      assert.not_matches("lacks", app:ok "status")
    end)

    it("is checked in tables without an index on their streams", function()
      app.shop:execute [[CREATE TABLE bare (seq BIGINT PRIMARY KEY, tenant VARCHAR(9), stream VARCHAR(9), version INT,
        gone INT, kind VARCHAR(9), body TEXT)]]
      app:declare(FIELDS:format('{ "bare", "events" }', ""))
      add { { 1, "A", 0 }, { 2, "A", 3, type = "Other", table = "bare" } }
      app:drain()
      add { { 9000, "A", 1 }, { 9001, "B", 0 }, { 9002, "A", 2, table = "bare" }, { 9003, "A", 4, table = "bare" } }
      assert.same({ 9000, 9002 }, disordered())
    end)

    it("has only a warning if the key combines streams, until the stream is declared", function()
      local by_kind = FIELDS:gsub('key = "stream"', 'key = "kind"'):format('"events"', "")
      app:declare((by_kind:gsub(', stream = "stream"', "")))
      add { { 1, "A", 1 }, { 2, "A", 2 }, { 3, "B", 0 } }
      for _, said in ipairs { app:expect(0, "run", "--until-idle").err, (app:ok "status") } do
        assert.matches("position 3 has a higher sequence at a lower position.*columns.stream", said)
      end
      app:declare(by_kind)
      assert.not_matches("higher sequence", app:ok "status")
      add { { 4, "B", 2 }, { 5, "C", 0 }, { 6, "B", 1 } }
      assert.same({ { 6 }, { Added = "1 2 0 2 0" } }, { disordered(), app:seen() })
    end)

    it("follows the layout's streams under another key", function()
      app.shop:execute [[CREATE VIEW stored_events AS SELECT seq AS notification_id, stream AS originator_id,
        version AS originator_version, kind AS topic, body AS state FROM events]]
      app:declare 'database = "shop", ordered = true, layout = "eventsourcing", columns = { key = "topic" }'
      add { { 1, "A", 3 }, { 2, "B", 1 }, { 3, "A", 2 } }
      assert.same({ 3 }, disordered())
    end)

    it("has only a warning for a stream that starts again", function()
      add { { 1, "A", 0 }, { 2, "A", 1 }, { 3, "A", 0 }, { 4, "A", 1 }, { 5, "A", 2 } }
      app:drain()
      assert.same({ A = "0 1 0 1 2" }, app:seen())
      assert.matches("position 3 has a higher sequence", app:ok "status")
    end)

    it("has a warning for a gap, until the gap is filled", function()
      add { { 1, "A", 0 }, { 3, "A", 2 } }
      app:drain()
      assert.same({ A = "0 2" }, app:seen())
      assert.matches("the row at position 3 lacks the event before", app:ok "status")
      add { { 2, "A", 1 } }
      assert.not_matches("lacks", app:ok "status")
    end)
  end)
end)
