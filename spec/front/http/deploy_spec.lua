-- The examples in examples/deploy, on loopback ports.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local http = require "spec.support.http"
local process = require "spec.support.process"
local yaml = require "lyaml"

local function example(name) return process.read_file(folder.source("examples/deploy/" .. name)) end

describe("the deployment example", function()
  local app

  after_each(function() app:close() end)

  it("for Kubernetes passes its probes and reloads its ConfigMap", function()
    app = application.new { database = dialect.sqlite() }
    local map, deployment = unpack(yaml.load(example "kubernetes.yaml", { all = true }))
    local pod = deployment.spec.template.spec
    local container = pod.containers[1]
    local function publish(version)
      for _, item in ipairs(pod.volumes[1].configMap.items) do
        app:write(("volume/..v%d/%s"):format(version, item.path), map.data[item.key])
      end
      assert.equal(0, app:shell(([[cd volume && ln -s ..v%d ..new && mv -T ..new ..data && rm -rf ..v%d &&
        for file in ..data/*; do [ -e "${file#*/}" ] || ln -s "$file" .; done]]):format(version, version - 1)).code)
    end
    publish(1)
    assert.same({ "run" }, container.args)
    assert.matches(":" .. container.ports[1].containerPort .. '"', map.data["moontide.conf.lua"])
    local api = http.serve(app, { cwd = app:file "volume",
      env = { DATABASE_URL = "sqlite:" .. app:file "m.db", ADMIN_TOKEN = "example-token" } })
    for _, probe in ipairs { container.startupProbe, container.livenessProbe, container.readinessProbe } do
      assert.equal(200, api:get(probe.httpGet.path, { Host = "10.0.0.7:7780" }).code)
    end
    map.data["totals.lua"] = map.data["totals.lua"]:gsub("%+ event", "+ 10 * event")
    publish(2)
    await.reloads(api.host, dialect.sqlite():create(app, "m.db"), 1)
    api.token = "example-token"
    assert.equal(200, api:post("/v1/events", http.added "A").code)
    assert.matches('"total":10', app:ok("--config=volume/moontide.conf.lua", "--database=sqlite:m.db",
      "read", "totals", "A", "--wait=1", "--timeout=2m", "--json"))
    api:stop()
  end)

  it("for nginx passes large bodies, browser requests, escaped ids and streams #slow", function()
    app = application.new { database = dialect.sqlite(), config = 'admin = { token = "example-token" }',
      handlers = { ["a.lua"] = http.HANDLERS } }
    local api = http.serve(app)
    local address = "127.0.0.1:" .. cluster.free_port()
    assert.equal(0, app:shell([[openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=spec \
      -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out certificate.pem]]).code)
    local site = example("nginx.conf"):gsub("7780", api.port):gsub("443", address):gsub("/etc/moontide/", "")
    local paths = ("client_body proxy fastcgi uwsgi scgi "):gsub("%S+", "%0_temp_path %0;")
    app:write("nginx.conf",
      ("daemon off; master_process off; pid pid; events {} http { access_log off; %s\n%s }"):format(paths, site))
    local nginx = app:launch("/usr/sbin/nginx", "-e", "stderr", "-p", app.path, "-c", "nginx.conf")
    process.wait_until(function() return app:read "pid" end, 30, function() return nginx:err() end)

    local function curl(how, path, ...)
      return app[how](app, "curl", "-sSN", "--fail-with-body", "--cacert", "certificate.pem",
        "-H", "Authorization: Bearer example-token", "-H", "Origin: https://" .. address,
        "https://" .. address .. path, ...)
    end
    local stream = curl("launch", "/v1/events?after=0", "-H", "Accept: text/event-stream")
    local command = curl("exec", "/v1/commands/counter/a%2Fb/add", "--json", '{"by":1}')
    assert.equal(0, command.code, command.out .. command.err)
    process.wait_until(function() return stream:out():find '"a/b"' end, 30, function() return stream:err() end)
    app:write("large", application.json.encode(http.added "B") .. (" \n"):rep(2 ^ 20))
    assert.matches('"appended":1', curl("exec", "/v1/events", "--json", "@large").out)
    api:stop()
  end)
end)
