-- A database file inside a release folder would be left behind by the next release.
local application = require "spec.support.application"

describe("`run` with a SQLite file", function()
  local app

  --- Runs a host in `folder` with a shell's idea of the working folder.
  ---@param folder string
  ---@param prefix? string variables
  ---@param options? string
  ---@return { code: integer, err: string }
  local function run(folder, prefix, options)
    return app:shell(("cd %s && %s $MOONTIDE %s run --until-idle"):format(folder, prefix or "", options or ""))
  end

  ---@param result { code: integer, err: string }
  local function assert_silent(result)
    assert.equal(0, result.code, result.err)
    assert.not_matches("behind the link", result.err)
  end

  before_each(function()
    app = application.new {}
    for _, folder in ipairs { "releases/1", "releases/1/shop" } do
      app:write(folder .. "/moontide.conf.lua", "return {}")
      app:write(folder .. "/handlers/a.lua", 'return require("moontide").event_type "E" {}')
    end
    assert.equal(0, app:shell("ln -s releases/1 current && ln -s releases/1 live && mkdir shared").code)
  end)
  after_each(function() app:close() end)

  it("refuses a relative path that a release link would move", function()
    for _, result in ipairs { run "current", run "live", run "current/shop",
      run(".", "", "--config live/moontide.conf.lua"), run("live", "DATABASE_URL=sqlite:a.db") } do
      assert.equal(78, result.code, result.err)
      assert.matches("behind the link .* absolute path", result.err)
    end
    assert.equal("", app:shell("find . -name '*.db'").out)
  end)

  it("accepts a file that the link does not move", function()
    assert_silent(run "releases/1")
    assert_silent(run("current", "DATABASE_URL=sqlite:" .. app:file "releases/1/a.db"))
    assert_silent(run("current", "DATABASE_URL=sqlite:../../shared/a.db"))
    assert.equal(0, app:shell("ln -s ../../shared releases/1/data").code)
    assert_silent(run("current", "DATABASE_URL=sqlite:data/a.db"))
  end)

  it("accepts a linked home folder or temporary folder", function()
    for _, folder in ipairs { "live", "live/shop" } do
      assert_silent(run(folder, "HOME=" .. app:file "live"))
      assert_silent(run(folder, "TMPDIR=" .. app:file "live"))
    end
  end)

  it("only warns of a link that may stand for another disk", function()
    assert.equal(0, app:shell("ln -s releases/1/shop shop").code)
    for _, result in ipairs { run "live/shop", run "shop" } do
      assert.equal(0, result.code, result.err)
      assert.matches("behind the link", result.err)
    end
  end)
end)
