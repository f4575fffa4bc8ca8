-- Tags: #wide
local application = require "spec.support.application"
local broker = require "spec.support.broker"
local folder = require "spec.support.folder"
local process = require "spec.support.process"
local sender = require "spec.driver.net.sender"

describe("Debezium #slow", function()
  it("reads OUTBOX with the properties in the manual", function()
    local out = sender.new ""
    local app = out.app
    finally(function() app:close() end)

    -- wal_level needs a restart, so this spec has its own server.
    local function servers(action, name)
      local words = { action, name }
      words[#words + 1] = { env = { MOONTIDE_SERVERS = (os.getenv "MOONTIDE_SERVERS" or "servers") .. "-debezium" } }
      local result = app:exec(folder.source "scripts/servers", unpack(words))
      assert.equal(0, result.code, result.err)
      return result.out
    end
    app:on_close(function() servers "stop" end)
    servers("start", "--no-sync")
    local url = servers "env":match "POSTGRES_URL='(.-)'"
    assert.equal(0, app:exec("psql", url, "-Xc", "ALTER SYSTEM SET wal_level = logical").code)
    servers("crash", "postgres")
    app:configure(("database = %q"):format(url))
    out:declare "kafka:unused"
    out:say "a1"
    out:run()

    local page = process.read_file "docs/reference/connectors/debezium.md"
    local properties = page:match "```properties\n(.-)```" .. [[
      name=spec
      converter.schemas.enable=false
      offset.storage=org.apache.kafka.connect.storage.FileOffsetBackingStore
      offset.storage.file.filename=offsets
      database.hostname=127.0.0.1
      database.user=moontide
      database.dbname=postgres
      database.port=]] .. url:match ":(%d+)/"
    local engine = app:launch("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
      broker.download(app, "debezium") .. "/*", folder.source "spec/driver/net/Engine.java", { stdin = properties })

    local function assert_record(number, key)
      local record = process.wait_until(function()
        assert(engine:alive(), engine:err())
        return application.lines(engine:out():match ".*\n" or "")[number]
      end, 300, function() return "a record\n" .. engine:err() end)
      assert.same({ "outbox.event.out", key, app:json("outbox").messages[number].event_id, "Heard", key .. "1" },
        { record.topic, record.key, record.id, record.type, application.json.decode(record.value).n })
    end
    assert_record(1, "a") -- from the snapshot
    out:say "b1"
    out:run()
    assert_record(2, "b") -- from the log
  end)
end)
