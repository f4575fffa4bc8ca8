package moontide.jdbc;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The prepared statements of one connection. */
final class Statements {
    private static final int KEPT = 400;
    private static final int NO_KEY = -1;
    private static final Set<Integer> WHOLE = Set.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT);
    /** HSQLDB's state for a statement that DDL has invalidated. */
    private static final String INVALID = "07502";
    /** H2's state for text that it cannot read as the type of the compared value. */
    private static final String NOT_CONVERTIBLE = "22018";

    private record Key(Sql sql, List<String> types) {}

    /** The type that the engine gives a `?`. Only a compared one has `scale`, if it is an exact number, or `text`. */
    private record Target(int type, boolean json, int scale, TextKey text) {}

    private record Plan(PreparedStatement statement, int[] order, Target[] targets) {}

    private final Engine engine;
    private final Connection db;
    private final Clock clock;
    private final Engine.Canceller canceller;
    private final Map<Key, Plan> plans = new LinkedHashMap<>(16, 0.75f, true);
    private volatile Statement running;
    private long prepared;

    Statements(Engine engine, Connection db, Clock clock, Engine.Canceller canceller) {
        this.engine = engine;
        this.db = db;
        this.clock = clock;
        this.canceller = canceller;
    }

    /** Interrupts the running statement. Another thread calls it. */
    void cancel() {
        Statement statement = running;

        try {
            if (statement != null)
                canceller.cancel(statement);
        } catch (SQLException | Failure | RuntimeException failure) {
            // The statement has ended, or the connection is lost and its thread reports that.
        }
    }

    private void clear() throws SQLException {
        for (Plan plan : plans.values())
            plan.statement.close();
        plans.clear();
    }

    void command(String text) throws SQLException {
        clear();
        try (Statement statement = db.createStatement()) {
            running = statement;
            statement.execute(text);
        }
    }

    private Plan prepare(Sql.Translation translation) throws SQLException {
        // Each text is unique, because HSQLDB makes one invalid for good if a session prepares it again after DDL.
        PreparedStatement statement = db.prepareStatement(translation.text() + " /* " + ++prepared + " */");
        Target[] targets = new Target[translation.order().length];
        ParameterMetaData parameters = statement.getParameterMetaData();

        for (int i = 0; i < targets.length; i++) {
            int type = parameters.getParameterType(i + 1);
            int scale = WHOLE.contains(type) ? 0
                : type == Types.DECIMAL || type == Types.NUMERIC ? parameters.getScale(i + 1) : -1;
            boolean compared = translation.compared().get(i);
            TextKey text = compared && TextKey.isText(type)
                ? new TextKey(engine, type == Types.CHAR, parameters.getPrecision(i + 1)) : null;

            targets[i] = new Target(type, "JSON".equals(parameters.getParameterTypeName(i + 1)),
                                    compared ? scale : -1, text);
        }
        return new Plan(statement, translation.order(), targets);
    }

    private Plan plan(Sql sql, String[] types) throws SQLException, Failure {
        Key key = new Key(sql, Arrays.asList(types));
        Plan plan = plans.get(key);
        if (plan != null)
            return plan;
        for (int form = key.types.contains(Sql.TIME_TEXT) ? 0 : 2; plan == null; form++) {
            try {
                plan = prepare(sql.translate(types, form % 2 == 0 ? "NULL" : "CAST(NULL AS VARCHAR(1))", form < 2));
            } catch (SQLException failure) {
                String state = String.valueOf(failure.getSQLState());

                // H2 reports an unknown type as HY004.
                if (form == 3 || !state.startsWith("42") && !(form < 2 && state.equals("HY004"))
                    || form == 2 && !key.types.contains("NULL"))
                    throw failure;
            }
        }
        if (plans.size() >= KEPT)
            plans.remove(plans.keySet().iterator().next()).statement.close();
        plans.put(key, plan);
        return plan;
    }

    /**
     * HSQLDB converts a compared number to the column's type, so 10.5 would equal 10. Such a number keeps its own type.
     * Returns `types` itself if the row has none; otherwise the row is changed too.
     */
    private static String[] keepNumbers(Plan plan, String[] types, Object[] row) {
        String[] own = types;

        for (int i = 0; i < plan.order.length; i++) {
            Target target = plan.targets[i];
            int at = plan.order[i] - 1;
            BigDecimal number = target.scale >= 0 && at >= 0 ? Sql.asNumber(row[at]) : null;
            int bits = target.type == Types.TINYINT ? 7 : target.type == Types.SMALLINT ? 15
                : target.type == Types.INTEGER ? 31 : target.type == Types.BIGINT ? 63 : Integer.MAX_VALUE;

            if (number == null || (number.scale() <= target.scale || number.stripTrailingZeros().scale() <= target.scale)
                && number.toBigInteger().bitLength() <= bits)
                continue;
            own = own == types ? types.clone() : own;
            row[at] = number;
            own[at] = Sql.OWN + Sql.typeOf(number);
        }
        return own;
    }

    private static int countSpellings(Plan plan, Object[] row) {
        int flags = 0;

        for (int i = 0; i < plan.order.length; i++)
            if (plan.targets[i].text != null && plan.order[i] > 0 && plan.targets[i].text.isFlag(row[plan.order[i] - 1]))
                flags++;
        return TextKey.countSpellings(flags);
    }

    /** Unless `spelling` is NO_KEY, the compared values are the key of one row. */
    private void bind(Plan plan, Object[] row, int spelling) throws SQLException {
        for (int i = 0; i < plan.order.length; i++) {
            int number = plan.order[i], target = plan.targets[i].type;
            Object value = number == 0 ? Wire.time(clock.nowUs()) : row[Math.abs(number) - 1];

            if (number < 0 && value instanceof Long limit)
                value = (int) Math.min(limit, Integer.MAX_VALUE);
            if ((target == Types.TIMESTAMP || target == Types.TIMESTAMP_WITH_TIMEZONE || target == Types.DATE)
                && Sql.asTime(value) != null)
                value = target == Types.DATE ? Sql.asTime(value).toLocalDate() : Sql.asTime(value);
            if (value instanceof String text && plan.targets[i].json) // H2 would store text as a JSON string
                value = text.getBytes(StandardCharsets.UTF_8);
            if (value instanceof OffsetDateTime time && target == Types.TIMESTAMP)
                value = time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime();
            if (value instanceof LocalDateTime time && target == Types.TIMESTAMP_WITH_TIMEZONE)
                value = time.atOffset(ZoneOffset.UTC);
            if (value instanceof Object[] items)
                value = db.createArrayOf(items instanceof Long[] ? "BIGINT" : "VARCHAR", items);
            if (spelling != NO_KEY && plan.targets[i].text != null)
                value = plan.targets[i].text.spell(value, spelling);
            plan.statement.setObject(i + 1, value);
        }
    }

    private interface Action<T> {
        T run(Plan plan) throws SQLException;
    }

    private void discard(Sql sql, String[] types) {
        Plan plan = plans.remove(new Key(sql, Arrays.asList(types)));

        try {
            if (plan != null)
                plan.statement.close();
        } catch (SQLException lost) {
            // The next use of the connection reports that.
        }
    }

    private <T> T attempt(Sql sql, String[] types, Action<T> action) throws SQLException, Failure {
        for (boolean again = false;; again = true) {
            try {
                Plan plan = plan(sql, types);

                running = plan.statement;
                return action.run(plan);
            } catch (SQLException failure) {
                // H2's driver silently prepares an old statement again. If that failed, another use would hang.
                discard(sql, types);
                if (again || !INVALID.equals(failure.getSQLState()))
                    throw failure;
                clear();
            }
        }
    }

    private static String[] typesOf(Object[] row) {
        String[] types = new String[row.length];

        for (int i = 0; i < types.length; i++)
            types[i] = Sql.typeOf(row[i]);
        return types;
    }

    /** Adds a row's types to those of a batch. False if they differ, because a cast would then round its values. */
    private static boolean unite(String[] types, Object[] row) {
        String[] own = typesOf(row);

        for (int i = 0; i < types.length; i++)
            if (row[i] == null)
                own[i] = types[i];
            else if (!types[i].equals("NULL") && !types[i].equals(own[i]))
                return false;
        System.arraycopy(own, 0, types, 0, types.length);
        return true;
    }

    /** H2 repeats a branch's last rows if only the parameters of its order or limit have changed. */
    private boolean runsOnce(Sql sql) {
        return engine == Engine.H2 && sql.limitsBranch();
    }

    /** Returns the statement, which holds the result. */
    Statement run(Sql sql, Object... given) throws SQLException, Failure {
        return runOne(sql, given, NO_KEY);
    }

    private Statement runOne(Sql sql, Object[] given, int spelling) throws SQLException, Failure {
        Object[] row = sql.withDecimals(given).clone();
        String[] types = typesOf(row), own = attempt(sql, types, plan -> keepNumbers(plan, types, row));

        if (runsOnce(sql))
            discard(sql, own);
        return attempt(sql, own, plan -> {
            bind(plan, row, spelling);
            plan.statement.execute();
            return plan.statement;
        });
    }

    /** Runs a bulk statement for one row, with each spelling of its key until one exists. */
    private boolean finds(Sql sql, Object[] row) throws SQLException, Failure {
        int spellings = attempt(sql, typesOf(row), plan -> countSpellings(plan, row));

        for (int spelling = 0; spelling < spellings; spelling++) {
            try {
                Statement result = runOne(sql, row, spelling);

                if (sql.writes() ? result.getUpdateCount() != 0 : result.getResultSet().next())
                    return true;
            } catch (SQLException failure) {
                if (spelling != TextKey.MIXED || !NOT_CONVERTIBLE.equals(failure.getSQLState()))
                    throw failure;
            }
        }
        return false;
    }

    /** Runs a bulk statement for each row, and returns the rows whose key it did not find. */
    List<Object[]> runEach(Sql sql, List<Object[]> given) throws SQLException, Failure {
        List<Object[]> rows = given.stream().map(sql::withDecimals).toList(), missed = new ArrayList<>();

        if (!sql.writes()) {
            for (Object[] row : rows)
                if (!finds(sql, row))
                    missed.add(row);
            return missed;
        }
        for (int from = 0, to; from < rows.size(); from = to) {
            String[] types = typesOf(rows.get(from));

            for (to = from + 1; to < rows.size() && unite(types, rows.get(to));)
                to++;
            runBatch(sql, types, rows.subList(from, to), missed);
        }
        return missed;
    }

    private void runBatch(Sql sql, String[] types, List<Object[]> rows, List<Object[]> missed)
        throws SQLException, Failure {
        if (runsOnce(sql) || attempt(sql, types, plan -> rows.stream().anyMatch(
                row -> keepNumbers(plan, types, row.clone()) != types || countSpellings(plan, row) > 1))) {
            for (Object[] row : rows)
                if (!finds(sql, row))
                    missed.add(row);
            return;
        }
        int[] counts = attempt(sql, types, plan -> {
            plan.statement.clearBatch();
            for (Object[] row : rows) {
                bind(plan, row, 0);
                plan.statement.addBatch();
            }
            return plan.statement.executeBatch();
        });

        for (int i = 0; i < counts.length; i++)
            if (counts[i] == 0)
                missed.add(rows.get(i));
    }
}
