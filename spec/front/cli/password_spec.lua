-- No part of a password is printed, however the URL is written.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

-- Every URL names a socket in the spec's own folder, so nothing is contacted.
local FORMS = {
  "postgresql://u:PW@/d?host=DIR", "postgresql:///d?host=DIR&password=PW", "postgresql:///d?sslpassword=PW&host=DIR",
  "postgresql:///d?pass%77ord=PW&host=DIR", "postgresql://u:PW@[/d?host=DIR", "mariadb://u:PW@/d?socket=DIR/s",
  "mariadb:///d?password=PW&socket=DIR/s", "mariadb:///d?socket=DIR/s;password=PW", "jdbc:other://u:PW@/d",
  "host=DIR password = 'PW'", "u:PW@unix(DIR/s)/d",
}

dialect.only("sqlite", function()
  it("hides the password of a misplaced URL", function()
    local app = application.new {}
    finally(function() app:close() end)
    local url, masked = "postgresql://u:QQQ@/d", "postgresql://u:***@/d"
    assert.matches(masked, app:fails(64, "run", url), 1, true)
    for _, config in ipairs { "database = { '%s' }", "database = '%s", "batch = '%s'" } do
      app:configure(config:format(url))
      assert.matches(masked, app:fails(78, "check"), 1, true)
    end
  end)

  for _, form in ipairs(FORMS) do
    it("hides the password of " .. form, function()
      local app = application.new {}
      finally(function() app:close() end)
      for _, sign in ipairs { "", "?", "/", "@", ":", "#", "&", "%", "%00", " ", "=", "?a=" } do
        local url = form:gsub("%u+", { PW = "QQQ" .. sign .. "ZZZ", DIR = app.path })
        for _, subcommand in ipairs { "check", "status" } do
          local result = app:moontide(subcommand, "--database", url, { env = { PGHOST = app.path } })
          local said = result.out .. result.err
          assert.matches("database", said)
          assert.is_nil(said:find "QQQ" or said:find "ZZZ", url .. "\n" .. said)
        end
      end
    end)
  end
end)
