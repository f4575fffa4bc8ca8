-- The repaired sagas, pending requests, rollbacks and figures that version 6 left behind continue. See README.md.
local scenario = require "spec.compat.scenario"

local HOUR = 3600

scenario.each(function(database)
  local app

  before_each(function() app = scenario.restore(database, 6) end)
  after_each(function() app:close() end)

  -- Exits with 75 while the reply to the moved step waits.
  local function run(code) app:expect(code or 75, "run", "--until-idle") end

  -- The sorted values of the emitted events, by type.
  local function emitted()
    local values = {}
    for _, event in ipairs(app:events("--topic", "event-capture")) do
      values[event.type] = values[event.type] or {}
      table.insert(values[event.type], event.payload.value)
    end
    for _, list in pairs(values) do table.sort(list) end
    return values
  end

  local function manifest()
    local entries = {}
    for _, row in ipairs(app.db:query "SELECT name, state_key, value FROM MOONTIDE_STATE WHERE kind = 'manifest'") do
      -- A deployment drops a mark for 0.5.0, and the number of a release.
      entries[row.name .. "." .. row.state_key] = tostring(row.value):gsub("%+$", ""):gsub('^(%["[^"]*",)"%d"', '%1""')
    end
    return entries
  end

  -- A later version may add entries.
  local function assert_kept(entries)
    local current = manifest()
    for name, value in pairs(entries) do
      -- The migration can only estimate the successes of a step.
      if not name:find "successes of" then assert.equal(value, current[name], name) end
    end
  end

  local function sent(trip, event_type)
    local sql = "SELECT status, payload FROM OUTBOX WHERE ordering_key = '%s' AND event_type = '%s' ORDER BY 1"
    return app.db:value(sql:format(trip, event_type))
  end

  -- One line for each round of a step: its state, the operator's actions and its reason.
  local function rounds(trip, step)
    local lines = {}
    for _, row in ipairs(app:json("sagas", "show", "trip", trip).steps) do
      local words = { row.state }
      for _, item in ipairs(row.operator or {}) do
        words[#words + 1] = item.action .. (item.compensation and "-compensation" or "")
      end
      if type(row.failure_reason) == "string" then words[#words + 1] = "(" .. row.failure_reason .. ")" end
      if row.step == step then lines[#lines + 1] = table.concat(words, " ") end
    end
    return lines
  end

  local function continue_requests()
    -- Without the request, only the mark in the step's reason keeps this reply from advancing the saga.
    scenario.tell(app, "trip", { ["to-cancel"] = "pay.Done" })
    app.db:execute "DELETE FROM SAGA_DEADLINES WHERE name = 'moontide:cancel'"
    run()
    assert.same({ "COMPENSATING retry cancel (cancelled by an operator)" }, rounds("to-cancel", "pay"))
    assert.same({ "SENT retry" }, rounds("to-retry", "pay"))
    assert.same({ "SUCCEEDED confirm" }, rounds("to-confirm", "pay"))
    assert.same({ "REPLACED fresh (replaced by round 2)", "SENT" }, rounds("to-replace", "pay"))
    assert.equal('cancelled|{"cause":"trip.Booked"}\npending|{"cause":"trip.Booked"}', sent("to-replace", "pay.Do"))
    assert.equal('pending|{"receipt":"R-3"}', sent("to-supply", "pack.Do"))
  end

  local function continue_trips()
    local finish = " pack.Done ship.Done mail.Done"
    scenario.tell(app, "trip", {
      ["timed-out"] = "pay.Undone",
      ["declined-late"] = "pack.Refused pack.Undone pay.Undone",
      overdue = "ship.Done mail.Done",
      bounced = "mail.Done",
      cancelled = "pay.Undone",
      replaced = "pay.Done@pay/command/1" .. finish,
      ["replaced-declined"] = "pay.Refused@pay/command/1 pay.Done@pay/command/2" .. finish,
      doubled = "pack.Refused pay.Undone pay.Undone",
      confirmed = finish,
      ["to-cancel"] = "pay.Undone",
    })
    -- Only the stored reason links this message to the round that has replaced it.
    local former = app.db:value "SELECT compensation_id FROM SAGA_STEPS WHERE saga_id = 'replaced-undo' \z
      AND step_name = 'pay' AND round = 1"
    app:append { { type = "pay.Undone", payload = '{"trip":"replaced-undo"}',
      metadata = ('{"command_id":"%s"}'):format(former) } }
    run()
    assert.same({ "bounced Completed", "cancelled Cancelled", "confirmed Completed", "cut Cancelled",
      "declined-late Cancelled", "doubled Cancelled", "overdue Completed", "rejected Cancelled", "replaced Completed",
      "replaced-declined Completed", "replaced-undo Cancelled", "stopped Cancelled", "timed-out Cancelled",
      "to-cancel Cancelled" }, emitted()["trip.Ended"])
    assert.same({ "COMPENSATED retry retry-compensation (no answer within 120 min)" }, rounds("timed-out", "pay"))
    assert.same({ "COMPENSATED (no answer within 7230 s; declined later)" }, rounds("declined-late", "pack"))
    assert.equal("REPLACED fresh (replaced by round 2; declined later)", rounds("replaced-declined", "pay")[1])
    assert.same({ "REPLACED fresh (replaced by round 2)", "COMPENSATED", "COMPENSATED" }, rounds("doubled", "pay"))
  end

  local function stored_delivery_ids()
    local ids = {}
    local errors = app:ok("jobs", "list", "--json") .. app:ok("dead-letters", "list", "--consumer", "charges", "--json")
    for id in errors:gmatch "unpaid ([%x-]+)" do
      if ids[#ids] ~= id then ids[#ids + 1] = id end
    end
    table.sort(ids)
    assert.equal(3, #ids)
    return ids
  end

  -- Each listener ends with each of its events once, although two rollbacks have passed some.
  local function return_to_newer_scripts()
    local ids = stored_delivery_ids()
    for _, name in ipairs { "audit", "office" } do app:ok("resume", name) end
    run()
    scenario.deploy(app, "newer")
    scenario.configure(app, HOUR + 1800) -- the waiting reply is due
    run(0)
    assert.equal("archive|2\naudit|3\nbooks|2\nledger|2\nmails|2\nvisit|1",
      app.db:value "SELECT consumer_name, count(*) FROM CONSUMER_UNDELIVERED_MESSAGES JOIN CONSUMERS c \z
        ON c.id = consumer_id WHERE status = 'DEAD_LETTER' AND failure_reason LIKE 'rollback:%' GROUP BY 1 ORDER BY 1")
    for name in ("archive audit books ledger mails visit charges"):gmatch "%S+" do
      app:ok("dead-letters", "retry", "--consumer", name)
    end
    app:ok("jobs", "retry", "--listener", "fees")
    scenario.configure(app, HOUR + 1810) -- the dead letter of `visit` has postponed its deadline
    run(0)

    local function each(stream, times)
      local list = {}
      for i = 1, 4 * times do list[i] = stream .. math.ceil(i / times) end
      return list
    end
    local values = emitted()
    for name, expected in pairs { mails = each("order", 2), audit = each("order", 2), ledger = each("invoice", 1),
      books = each("invoice", 1), archive = each("cart", 1), files = { "order1", "order3" },
      office = { "order1", "order2", "order2", "order3", "order4", "order4" } } do
      assert.same(expected, values[name .. ".Handled"], name)
    end
    assert.same({ "V-1" }, values["visit.Reminded"])
    assert.same(ids, values["bill.Paid"])
    assert.equal("T-1|fly\nV-1|book", app.db:value "SELECT saga_id, step_name FROM SAGA_STEPS \z
      WHERE saga_id IN ('T-1', 'V-1') AND state = 'SENT' ORDER BY 1")
    assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    assert.equal(0, app:count [[MOONTIDE_STATE WHERE kind = 'missed-range' AND value LIKE '%"phase":"closed"%']])
  end

  it("a database of version 6 continues", function()
    local declared, entries = scenario.declarations(app), manifest()
    scenario.configure(app, HOUR)
    continue_requests()
    continue_trips()
    assert_kept(entries)
    return_to_newer_scripts()
    assert.same(declared, scenario.declarations(app))
  end)

  it("a cancellation that version 6 has stored is executed", function()
    run()
    assert.same({ "COMPENSATING retry cancel (cancelled by an operator)" }, rounds("to-cancel", "pay"))
  end)

  it("status reports the activity, missed events and stranded data of version 6", function()
    scenario.configure(app, -120) -- activity is kept for a minute
    local status, activity = scenario.ask(app, "status").output[1], {}
    for _, item in ipairs(status.activity) do activity[item.consumer] = item end
    assert.same({ 2, 20 }, { activity.bills.messages, activity.reminders.messages })
    assert.is_true(activity.trip.seconds.database > 0)
    local text = table.concat(status.problems, "\n") .. table.concat(status.notes, "\n")
    for _, finding in ipairs { "'mails' has passed [^\n]*'order.Refunded'", "awaits the step 'greet'",
      "would skip the step 'fly'", "deadline called 'remind'", "apply function for 'card.Frozen'" } do
      assert.matches(finding, text)
    end
  end)
end)
