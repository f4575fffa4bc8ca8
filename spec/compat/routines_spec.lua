-- The SQL routines take the arguments, and return the columns, that version 3 released.
local dialect = require "spec.support.dialect"
local scenario = require "spec.compat.scenario"

local ID, TIME = "00000000-0000-4000-8000-0000000000a1", "2020-01-01 08:00:00"

local CALLS = {
  postgres = {
    append = [[SELECT * FROM moontide_append(store => NULL::event_store, aggregate_type => 'note',
      aggregate_id => 'N-1', expected => 'none',
      types => ARRAY['note.Written'], payloads => ARRAY['{"n":1}']::json[],
      metadata => ARRAY['{"by":"Ada"}']::json[], ids => ARRAY['@id']::uuid[], revisions => ARRAY[2],
      times => ARRAY[moontide_time('@time+00')])]],
    emit = [[SELECT * FROM moontide_emit(type => 'note.Written', payload => '{"n":1}', key => 'N-1',
      metadata => '{"by":"Ada"}', event_id => '@id', revision => 2, occurred_at => '@time+00')]],
    others = {
      [[SELECT moontide_append(NULL::event_store, 'note', 'N-2', 'any', ARRAY['note.Short'], ARRAY['{}']::json[])]],
      [[SELECT moontide_emit('note.Short', '{}')]],
      [[SELECT moontide_enqueue(type => 'reminder.Due', payload => '{"n":7}', options => '{"key":"R-7"}')]],
    },
  },
  mysql = {
    append = [[CALL moontide_append('note', 'N-1', 'none', '[{"type":"note.Written","payload":{"n":1},
      "metadata":{"by":"Ada"},"id":"@id","revision":2,"occurred_at":"@timeZ"}]')]],
    emit = [[CALL moontide_emit('note.Written', '{"n":1}', 'N-1', '{"by":"Ada"}', '@id', 2, '@time')]],
    others = {
      [[CALL moontide_append('note', 'N-2', 'any', '[{"type":"note.Short","payload":{}}]')]],
      [[BEGIN; CALL moontide_emit_quiet('note.Short', '{}', NULL, NULL, NULL, NULL, NULL); COMMIT]],
      [[CALL moontide_enqueue('reminder.Due', '{"n":7}', '{"key":"R-7"}')]],
    },
  },
}

dialect.servers(function(database)
  it("the SQL routines accept the calls of version 3", function()
    local app, calls = scenario.new(database, 3), CALLS[database.name]
    finally(function() app:close() end)
    assert(os.remove(app:file "handlers/shop.lua")) -- its source has no table here
    scenario.configure(app, nil)
    app:ok("run", "--until-idle")

    for topic, call in pairs { ["event-store"] = calls.append, ["event-capture"] = calls.emit } do
      call = call:gsub("@id", ID):gsub("@time", TIME)
      local first, again = app.db:query(call)[1], app.db:query(call)[1]
      local event = app:events("--topic", topic, "--type", "note.Written")[1]
      assert.same({ ID, 2, { n = 1 }, { by = "Ada" }, "2020-01-01T08:00:00.000000Z" },
        { event.id, event.revision, event.payload, event.metadata, event.occurred_at })
      assert.same({ ID, event.position }, { first.id, first.global_position })
      assert.same({ ID, event.position }, { again.id, again.global_position })
      assert.same(database.name == "mysql" and { 0, 1 } or { false, true }, { first.repeated, again.repeated })
      assert.equal(topic == "event-store" and 0 or nil, first.sequence_no)
    end

    for _, call in ipairs(calls.others) do app.db:execute(call) end
    app:ok("run", "--until-idle")
    assert.equal(1, app:count "EVENT_STORE WHERE event_type = 'note.Short'")
    assert.equal(1, app:count "EVENT_CAPTURE_RECORDS WHERE event_type = 'note.Short'")
    assert.equal("7", app.db:value "SELECT digits FROM reminded")
  end)
end)
