-- The jobs, messages and kept table that version 2 left behind continue. See README.md.
-- Tags: #wide
local http = require "spec.support.http"
local scenario = require "spec.compat.scenario"
local process = require "spec.support.process"

local DAY = 86400

-- The numbers that a publisher printed, in order.
local function sent(output, publisher)
  local numbers = {}
  for n in output:gmatch("sent to " .. publisher .. ": (%d)") do numbers[#numbers + 1] = tonumber(n) end
  return numbers
end

scenario.each(function(database)
  local app

  before_each(function()
    app = scenario.restore(database, 2)
    app.db:execute "INSERT INTO seen VALUES ('fixed', 1)" -- lets the halted projection continue
  end)

  after_each(function() app:close() end)

  -- By then, the stored retries are due.
  local function repair() scenario.configure(app, DAY, "app = { fixed = true }") end

  it("finishes each job and message of version 2 once and in order", function()
    repair()
    scenario.move(app, 3) -- a stored id, which must change nothing
    scenario.move(app, 4)
    app:ok("jobs", "retry", "--all")
    app:ok("jobs", "resume", "resting")
    app:ok("outbox", "retry", "--publisher", "partner")
    app:ok("outbox", "resume", "archive")
    app:ok("inbox", "retry", "--all")
    local run = app:expect(0, "run", "--until-idle")

    assert.equal("at-once|1234\ndelayed|1234\nfailing|1234\nresting|1234\nscales|7",
      app.db:value "SELECT name, digits FROM moves ORDER BY name")
    local output = run.out .. run.err
    assert.same({ 2, 3, 4 }, sent(output, "partner"))
    assert.same({ 1, 2, 3, 4 }, sent(output, "archive"))
    assert.same({ 4 }, sent(output, "feed"))
    assert.equal(2, app:count "EVENT_STORE WHERE event_type = 'letter.Received'")
    assert.equal("10|4", app.db:value "SELECT total, notes FROM note_totals")
    app:ok "status"
  end)

  it("recognizes a message id that the inbox of version 2 stored", function()
    scenario.configure(app, nil)
    local api, body, now = http.serve(app, "--workers", "1"), '{"type":"letter.Received","n":1}', os.time()
    app:write("signed", ("m-1.%d.%s"):format(now, body))
    local signature = app:shell("openssl dgst -sha256 -binary -hmac " .. scenario.WEBHOOK_KEY .. " signed | base64 -w0")
    local response = api:post("/inbox/letters", body,
      { ["webhook-id"] = "m-1", ["webhook-timestamp"] = now, ["webhook-signature"] = "v1," .. signature.out })
    api:stop()
    assert.equal("duplicate", response.json.outcome)
    assert.equal(1, app:count "MOONTIDE_INBOX")
  end)

  it("rolls back to the table that version 2 kept", function()
    repair()
    app:write("handlers/note_totals.lua", process.read_file(scenario.fixture(2, "previous/note_totals.lua")))
    app:ok("rebuild", "note-totals", "--rollback")
    process.wait_until(function()
      app:ok("run", "--until-idle")
      return app.db:query "SELECT * FROM note_totals"[1].notes == nil
    end, 60, "the switch")
    assert.equal("10", app.db:value "SELECT total FROM note_totals")
  end)
end)
