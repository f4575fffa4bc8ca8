-- A migration leaves a copy of a SQLite file beside it, which an erasure cannot change.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local process = require "spec.support.process"

local SCRIPT = 'local moontide = require "moontide"\nlocal t = moontide.types\n' .. erasure.PEOPLE .. "return all"

describe("an erasure of a SQLite file", function()
  it("names each backup of a migration while it exists", function()
    local app = application.new { database = dialect.sqlite(), handlers = { ["spec.lua"] = SCRIPT } }
    finally(function() app:close() end)
    -- The brackets must not be taken for a pattern.
    local path = app.db.url:gsub("^sqlite:", "") .. "[1]"
    local url = "--database=sqlite:" .. path
    app:ok("append", url,
      { stdin = '{"aggregate_type":"c","aggregate_id":"1","type":"Named","payload":{"customer":"C-1","name":"Ann"}}' })
    app:ok("run", "--until-idle", url)
    local backups = { path .. ".before-schema-3", path .. ".before-schema-4" }
    for _, backup in ipairs(backups) do process.write_file(backup, "Ann") end

    local text = app:ok("forget", "C-1", url)
    for _, backup in ipairs(backups) do assert.matches(("backups '%s'"):format(backup), text, 1, true) end
    assert.not_matches("no copy is known", text)

    assert(os.remove(backups[1]))
    local report = app:json("forget", "C-1", url)
    assert.same({ "backups " .. backups[2] .. " -" }, erasure.summary(report.remaining))
    assert.same({ false, false }, { report.complete, report.partial })

    assert(os.remove(backups[2]))
    assert.is_true(app:json("forget", "C-1", url).complete)
  end)
end)
