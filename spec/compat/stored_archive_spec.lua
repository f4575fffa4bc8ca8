-- The closed streams, archive file and strict data that version 4 left behind continue. See README.md.
local scenario = require "spec.compat.scenario"

scenario.each(function(database)
  local app

  before_each(function() app = scenario.restore(database, 4) end)
  after_each(function() app:close() end)

  local function run() app:ok("run", "--until-idle") end

  local function cents(projection)
    local list = {}
    for i, row in ipairs(app:json("read", projection)) do list[i] = row.state.cents end
    return list
  end

  local function continue_commands()
    for _, till in ipairs { "T-1", "T-2" } do
      assert.matches("is closed", app:fails(3, "command", "till", till, "sell", '{"cents":1}'))
    end
    assert.is_true(app:json("command", "till", "T-3", "sell", '{"cents":100}', "--id", scenario.COMMAND_ID).repeated)
    app:fails(3, "command", "till", "T-3", "sell", '{"cents":101}', "--id", scenario.COMMAND_ID)
    local finished = app:json("command", "till", "T-3", "finish")
    assert.equal(600, finished.events[1].payload.cents)
  end

  local function continue_decisions()
    local rejected = app:expect(3, "decide", "book", '{"at":"2020-02-01T09:00:00Z","guest":"Ada"}')
    assert.matches("yours already", rejected.out .. rejected.err)
    assert.equal(71, app:json("decide", "issue", '{"first":70}').events[1].payload.number)
  end

  local function continue_archive()
    assert.equal(1, app:append { scenario.ARCHIVED }.repeated)
    app:ok("rebuild", "tills")
    run()
    assert.same({ 6, 30, 600 }, cents "tills")
    assert.matches("tills.archive", app:fails(3, "rebuild", "moments"), 1, true)
    app:ok("archive", "--restore", scenario.fixture(4, database.name .. ".archive"))
    app:ok("rebuild", "moments")
    run()
    assert.same({ 636 }, cents "moments")
    assert.matches("archived 2 streams", app:ok("archive", "--closed-before", "30m", "--to", "again.archive"))
  end

  it("a database of version 4 continues", function()
    local declared = scenario.declarations(app)
    scenario.configure(app, 3600)
    continue_commands()
    continue_decisions()
    run()
    assert.same({ 636 }, cents "moments")
    assert.same(declared, scenario.declarations(app))
    continue_archive()
    app:ok "status"
  end)
end)
