-- Deployments that switch links or change files under a running host.
-- Tags: #wide
local application = require("spec.support.application").continuing
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"

local PROJECTION = [[local lib = require "lib.shared"
return require("moontide").projection "p" { key = lib.key,
  on = { E = function(state) state.version = lib.version end } }]]
local LIBRARY = [[return {
  key = function(event) return event.key end,
  version = %d,
}]]

describe("a deployed host", function()
  local app, host

  before_each(function() app = application.new {} end)
  after_each(function() app:close() end)

  local function shell(line)
    local result = app:shell(line)
    assert.equal(0, result.code, result.err)
    return result.out
  end

  local function started(new)
    host = await.ready(new)
  end

  local function database(path)
    return dialect.sqlite():create(app, path)
  end

  local function scripts(path, version)
    app:write(path .. "/p.lua", PROJECTION)
    app:write(path .. "/lib/shared.lua", LIBRARY:format(version))
  end

  local function release(number, config)
    scripts(("r%d/handlers"):format(number), number)
    app:write(("r%d/moontide.conf.lua"):format(number), ("return { %s }"):format(config or ""))
    shell(("ln -s r%d next && mv -T next current"):format(number))
  end

  -- The version that handles a new event in this database.
  local function live_version(path)
    path = path or "moontide.db"
    local key = tostring(process.now())
    app:append({ { type = "E", aggregate_id = key } }, "--database", "sqlite:" .. path)
    return process.wait_until(function()
      return tonumber(app:exec("sqlite3", path,
        ("SELECT state ->> 'version' FROM p WHERE read_model_id = '%s'"):format(key)).out)
    end, 30, function() return host:err() end)
  end

  it("keeps the values that its configuration read from files", function()
    scripts("handlers", 1)
    app:write("url", "sqlite:a.db")
    app:write("name", "first")
    app:configure 'database = file "url", app = { name = file "name" }'
    started(await.start(app, "run"))
    app:write("url", "sqlite:b.db")
    os.remove(app:file "name")
    await.replace_worker(host, database "a.db", "TERM")
    host:signal "HUP"
    await.logged(host, "url has changed")
    await.logged(host, "the scripts are unchanged")
    assert.is_nil(app:read "b.db")
    app:configure 'app = { name = env "NAME" }'
    assert.equal(1, live_version "a.db")
  end)

  it("follows a release link, but keeps its database", function()
    local function stored_in(name) return ("database = 'sqlite:%s'"):format(app:file(name)) end
    release(1, stored_in "moontide.db")
    started(await.start(app, "--config", "current/moontide.conf.lua", "run"))
    release(2, stored_in "other.db")
    await.reloads(host, database(), 1)
    await.replace_worker(host, database(), "TERM")
    assert.equal(2, live_version())
    assert.is_nil(app:read "other.db")
  end)

  it("is found by `moontide reload` through any path to the current release", function()
    local config = ("database = 'sqlite:%s', reload = { watch = false }"):format(app:file "moontide.db")
    release(1, config)
    started(await.start(app, "run", { cwd = app:file "current", env = { PWD = app:file "current" } }))
    for number, line in ipairs { "cd current && $MOONTIDE", "cd r3 && $MOONTIDE",
      "rm -r r1 && $MOONTIDE --config current/moontide.conf.lua" } do
      release(number + 1, config)
      assert.matches("^version %S+ is live[^\n]*\ncode %(allow%)[^\n]*\n$", shell(line .. " reload"))
      assert.equal(number + 1, live_version())
    end
    assert.matches("no host of this application", app:fails(69, "--config", "r2/moontide.conf.lua", "reload"))
  end)

  it("reloads a Kubernetes volume, in which only a link changes", function()
    local function publish(version)
      scripts("handlers/..v" .. version, version)
      shell(("cd handlers && ln -s ..v%d ..new && mv -T ..new ..data"):format(version))
    end
    publish(1)
    shell "cd handlers && ln -s ..data/p.lua ..data/lib ."
    started(await.start(app, "run"))
    for version = 2, 3 do
      publish(version)
      await.reloads(host, database(), version - 1)
      assert.equal(version, live_version())
    end
    app:write("handlers/..v3/q.lua", 'return require("moontide").projection "q" { on = { E = function() end } }')
    shell "ln -s ..data/q.lua handlers"
    await.reloads(host, database(), 3)
    assert.not_matches("%.%.v%d", host:err())
  end)

  it("watches scripts at an absolute path, and the target of a linked script", function()
    scripts("code", 1)
    shell "mkdir other && mv code/p.lua other && ln -s ../other/p.lua code"
    app:configure(("scripts = %q, reload = { watch = true }"):format(app:file "code"))
    started(await.start(app, "run"))
    app:write("code/lib/shared.lua", LIBRARY:format(2))
    await.reloads(host, database(), 1)
    app:write("other/p.lua", (PROJECTION:gsub("lib.version", "7")))
    await.reloads(host, database(), 2)
    assert.equal(7, live_version())
  end)

  it("warns if it cannot watch its folders #slow", function()
    started(await.launch(app, "unshare", "-Ur", "sh", "-c",
      'echo 0 >/proc/sys/user/max_inotify_watches && exec "$0" run',
      folder.program))
    assert.matches("max_user_watches is reached; run `moontide reload`", host:err(), 1, true)
  end)

  it("is reloaded by root, and names its user to anybody else #slow", function()
    local function as(user) return ("setpriv --reuid %d --regid %d --clear-groups ./moontide "):format(user, user) end
    shell 'cp "$MOONTIDE" . && chmod -R a+rX .. && chown -R 12345 .'
    started(await.launch(app, "sh", "-c", "exec " .. as(12345) .. "run"))
    assert.matches("nothing has changed", app:ok "reload")
    assert.matches("runs as user 12345", app:shell(as(12346) .. "reload").err)
  end)
end)
