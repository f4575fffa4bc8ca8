-- `status` names a full disk, whether or not the database still answers.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local fault = require "spec.support.fault"

describe("status", function()
  local app

  -- The script's `look NAME` saves the output of status, and its exit status, in a file.
  local function on_small_disk(script)
    local result, mounted = fault.on_small_disk(app, [[
      look() { "$MOONTIDE" status --database "$url" >"$1" 2>&1; echo "exit $?" >>"$1"; }
      ]] .. script)
    assert.equal(0, result.code, result.err)
    assert.is_true(mounted, "this spec must be allowed to mount a small file system")
    assert.not_matches("disk", (app:read "roomy":gsub("/disk/", "")))
    assert.matches("problem: the disk of the database is full.*exit 0", app:read "open")
  end

  before_each(function()
    app = application.new { handlers = { ["a.lua"] = [[
      return require("moontide").projection "sums" { on = { Put = function() end } }]] } }
  end)
  after_each(function() app:close() end)

  dialect.only("sqlite", function()
    it("names the full disk of a file", function()
      on_small_disk [[
        url=sqlite:$DISK/e.db
        "$MOONTIDE" run --until-idle --database "$url" 2>/dev/null || exit 98
        look roomy
        fill 100; look open; make_room
        sqlite3 "$DISK/e.db" 'PRAGMA wal_checkpoint(TRUNCATE)' >/dev/null
        fill 0; look closed
      ]]
      assert.matches("disk is full.*exit 69", app:read "closed")
    end)
  end)

  dialect.only("postgres", function()
    -- The server of this spec must share its mount namespace.
    it("names the full disk of a server #slow", function()
      on_small_disk [[
        mount -o remount,size=128m "$DISK"; chmod 755 . ..; chmod 777 "$DISK"
        bin=$(ls -d /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
        if [ "$(awk '{ print $3; exit }' /proc/self/uid_map)" = 1 ]; then as="unshare --map-user=1000"
        else as="setpriv --reuid postgres --regid postgres --clear-groups"; fi
        $as "$bin/initdb" -D "$DISK/data" -U moontide -A trust -E UTF8 --locale=C.UTF-8 --no-sync >/dev/null || exit 98
        $as "$bin/postgres" -D "$DISK/data" -c listen_addresses= -k "$DISK" -F -c autovacuum=off 2>server.log &
        trap "kill -QUIT $!; wait" EXIT
        url="postgresql://moontide@/postgres?host=$DISK"
        until psql "$url" -Xqc 'SELECT 1' >/dev/null 2>&1; do kill -0 $! || exit 97; sleep 0.1; done
        "$MOONTIDE" run --until-idle --database "$url" 2>/dev/null || exit 96
        look roomy
        fill 0; look open; make_room
        rm "$DISK"/data/base/*/pg_internal.init # as after a vacuum of a catalog
        fill 0; look closed
      ]]
      assert.matches("disk is full.*exit 69", app:read "closed")
    end)
  end)

  dialect.only("mysql", function()
    it("names the full disk of a server on this machine #slow", function()
      on_small_disk [[
        mount -o remount,size=128m "$DISK"; PATH=$PATH:/usr/sbin
        options="--no-defaults --datadir=$DISK/data --user=root --innodb-log-file-size=8M"
        mariadb-install-db $options --skip-test-db >/dev/null || exit 98
        mariadbd $options --skip-networking --skip-grant-tables --socket="$DISK/s" 2>server.log &
        trap "kill -KILL $!; wait" EXIT
        until mariadb --no-defaults -S "$DISK/s" -e 'CREATE DATABASE a' 2>/dev/null; do
          kill -0 $! || exit 97; sleep 0.1
        done
        url="mysql:///a?user=root&socket=$DISK/s"
        "$MOONTIDE" run --until-idle --database "$url" || exit 96
        look roomy
        fill 0; look open
      ]]
    end)
  end)
end)
