package moontide.jdbc;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import moontide.jdbc.Failure.Kind;

/** A JDBC URL. The account is kept apart, because the drivers quote the URL in their errors. */
final class Address {
    private static final Map<String, Driver> DRIVERS = new HashMap<>();

    final Engine engine;
    final boolean embedded;
    private final Properties account = new Properties();
    private final String url;
    private String schema;

    Address(String whole) {
        String[] parts = whole.split(";");
        StringBuilder rest = new StringBuilder(parts[0]);

        engine = Engine.valueOf(whole.split(":")[1].toUpperCase(Locale.ROOT));
        embedded = !parts[0].matches("(?i)jdbc:\\w+:(tcp|ssl|hsqls?|https?)://.*");
        for (int i = 1; i < parts.length; i++) {
            String[] option = parts[i].split("=", 2);
            String name = option[0].strip().toLowerCase(Locale.ROOT);

            if (option.length == 2 && name.equals("schema"))
                schema = option[1];
            else if (option.length == 2 && (name.equals("user") || name.equals("password")))
                account.setProperty(name, option[1]);
            else
                rest.append(';').append(parts[i]);
        }
        if (embedded)
            rest.append(engine == Engine.H2 ? ";DB_CLOSE_DELAY=-1"
                                            : ";hsqldb.tx=mvcc;sql.pad_space=false;sql.char_literal=false");
        url = rest.toString();
    }

    /** Equal for sessions that share a lock row. */
    String key() {
        return url + ";" + schema;
    }

    private Driver driver(String jar) throws Failure {
        synchronized (DRIVERS) {
            try {
                if (!DRIVERS.containsKey(engine + jar)) {
                    ClassLoader loader = new URLClassLoader(new URL[] {Path.of(jar).toUri().toURL()});

                    DRIVERS.put(engine + jar, (Driver) loader.loadClass(engine.driver).getConstructor().newInstance());
                }
            } catch (IOException | ReflectiveOperationException | LinkageError failure) {
                throw new Failure(Kind.CONFIG, jar + " has no usable " + engine.driver + " (" + failure + ")");
            }
            return DRIVERS.get(engine + jar);
        }
    }

    /** The drivers' errors do not name the server. */
    private Connection open(String jar) throws Failure {
        try {
            return driver(jar).connect(url, account);
        } catch (SQLException error) {
            String place = url.split(";")[0];
            String reason = Failure.of(engine, error).getMessage();

            // Any other form may hold a password.
            throw new Failure(Kind.UNAVAILABLE, place.matches("[\\w:]+//[\\w.-]+(:\\d+)?/[\\w./~:-]*")
                ? place + ": " + reason : reason);
        }
    }

    Connection connect(String jar, long lockWaitMs) throws Failure, SQLException {
        Connection db = open(jar);

        if (db == null)
            throw new Failure(Kind.CONFIG, "the driver does not accept the URL");
        try (Statement statement = db.createStatement()) {
            for (String setting : engine.setup(lockWaitMs))
                statement.execute(setting);
            if (schema != null && !schema.matches("\\w+"))
                throw new Failure(Kind.CONFIG, "the schema in the URL may have only letters, digits and underscores");
            if (schema != null)
                statement.execute("SET SCHEMA " + schema);
            db.setAutoCommit(false);
            db.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            return db;
        } catch (SQLException | Failure failure) {
            db.close();
            throw failure;
        }
    }
}
