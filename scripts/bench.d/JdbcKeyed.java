import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The account summary as a plain JDBC loop: {@code JdbcKeyed URL}. Each page of 500 events takes one query for
 * its accounts, batched writes and one commit. {@code JdbcKeyed URL reset} undoes a run.
 */
public class JdbcKeyed {
    private static final class Account {
        String iban;
        long balance;
        boolean stored, closed;
    }

    private record Event(String account, String type, String payload) {}

    private static String member(String json, String start, char end) {
        int at = json.indexOf(start) + start.length();

        return json.substring(at, json.indexOf(end, at));
    }

    private static void apply(Account account, Event event) {
        switch (event.type) {
            case "account.Opened" -> account.iban = member(event.payload, "\"iban\":\"", '"');
            case "account.Deposited" -> account.balance += Long.parseLong(member(event.payload, "\"amount\":", ','));
            case "account.Withdrawn" -> account.balance -= Long.parseLong(member(event.payload, "\"amount\":", ','));
            case "account.Closed" -> account.closed = true;
            default -> {}
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++)
            statement.setObject(i + 1, values[i]);
        return statement;
    }

    private static void write(Connection db, String sql, List<Object[]> rows) throws SQLException {
        if (rows.isEmpty())
            return;
        try (PreparedStatement statement = db.prepareStatement(sql)) {
            for (Object[] row : rows)
                bind(statement, row).addBatch();
            statement.executeBatch();
        }
    }

    private static void save(Connection db, Map<String, Account> accounts) throws SQLException {
        List<Object[]> added = new ArrayList<>(), changed = new ArrayList<>(), closed = new ArrayList<>();

        accounts.forEach((key, account) -> {
            String state = "{\"balance\":" + account.balance + ",\"iban\":\"" + account.iban + "\"}";

            if (account.closed)
                closed.add(new Object[] {key});
            else if (account.stored)
                changed.add(new Object[] {UUID.randomUUID(), state, account.balance, key});
            else
                added.add(new Object[] {key, UUID.randomUUID(), state, account.balance, account.iban});
        });
        write(db, "DELETE FROM account_summary WHERE read_model_id = ?", closed);
        write(db, "UPDATE account_summary SET message_id = ?, state = ?, balance = ? WHERE read_model_id = ?", changed);
        write(db, "INSERT INTO account_summary (read_model_id, message_id, state, balance, iban)"
            + " VALUES (?, ?, ?, ?, ?)", added);
    }

    public static void main(String[] args) throws SQLException {
        try (Connection db = DriverManager.getConnection(args[0])) {
            if (args.length > 1) {
                db.createStatement().execute("DELETE FROM account_summary; DELETE FROM READ_MODEL_EPOCHS;"
                    + " UPDATE CONSUMER_CHECKPOINTS SET position = 0");
                return;
            }
            db.setAutoCommit(false);
            PreparedStatement page = db.prepareStatement("SELECT global_position, aggregate_id, event_type, payload"
                + " FROM EVENT_STORE WHERE global_position > ? ORDER BY global_position LIMIT 500");
            PreparedStatement load = db.prepareStatement("SELECT read_model_id, iban, balance"
                + " FROM UNNEST(CAST(? AS VARCHAR(510) ARRAY)) AS k (id) JOIN account_summary ON read_model_id = k.id");
            PreparedStatement move = db.prepareStatement("UPDATE CONSUMER_CHECKPOINTS SET position = ?");

            for (long position = 0;; db.commit()) {
                Map<String, Account> accounts = new LinkedHashMap<>();
                List<Event> events = new ArrayList<>();

                for (ResultSet rows = bind(page, position).executeQuery(); rows.next();) {
                    position = rows.getLong(1);
                    events.add(new Event(rows.getString(2), rows.getString(3), rows.getString(4)));
                    accounts.putIfAbsent(rows.getString(2), new Account());
                }
                if (events.isEmpty())
                    return;
                bind(load, db.createArrayOf("VARCHAR", accounts.keySet().toArray()));
                for (ResultSet rows = load.executeQuery(); rows.next();) {
                    Account account = accounts.get(rows.getString(1));

                    account.iban = rows.getString(2);
                    account.balance = rows.getLong(3);
                    account.stored = true;
                }
                events.forEach(event -> apply(accounts.get(event.account), event));
                save(db, accounts);
                bind(move, position).execute();
            }
        }
    }
}
