package moontide.jdbc;

import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An error as the host sees it. */
final class Failure extends Exception {
    private static final long serialVersionUID = 1;
    private static final Pattern QUOTED = Pattern.compile("\"(?:\\w+\\.)?(\\w+)|: (?:\\w+\\.)?(\\w+)|; (\\w+) table");
    private static final Pattern NAME = Pattern.compile("'.*'|(?<=[\".(]|[:;] |[,] | ON )([A-Z][A-Z0-9_]*)\\b(?! NULL)");

    /** The order is part of the protocol: see host/driver/db/jdbc/jdbc_wire.c. */
    enum Kind { PERMANENT, MALFORMED, DENIED, UNIQUE, CONFLICT, LOCK_TIMEOUT, DEADLINE, LOST, UNAVAILABLE, CONFIG }

    final Kind kind;
    /** The violated constraint or the missing table; otherwise empty. */
    final String name;

    Failure(Kind kind, String message) {
        this(kind, message, "");
    }

    private Failure(Kind kind, String message, String name) {
        super(message, null, false, false);
        this.kind = kind;
        this.name = name;
    }

    /** Adds the start of the statement. */
    Failure in(String statement) {
        String text = statement.replaceAll("--.*", "").strip().replaceAll("\\s+", " ");

        return new Failure(kind, getMessage() + ", in `" + text.substring(0, Math.min(text.length(), 100)) + "`", name);
    }

    static Failure of(Engine engine, SQLException error) {
        // The engines append the statement, and H2 also its error code and advice for embedded databases.
        String message = String.valueOf(error.getMessage())
            .split("; SQL statement:| in statement \\[| \\[\\d+-\\d+]| \\(to disable automatic")[0]
            .replaceAll("\\s+", " ");
        String state = String.valueOf(error.getSQLState());
        Kind kind = engine.classify(state, error.getErrorCode());

        // Scripts write names in lower case. Other messages can quote values.
        if (state.startsWith("23") || engine.meansMissingTable(state) || state.equals("42S22"))
            message = NAME.matcher(message).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) == null ? found.group() : found.group().toLowerCase(Locale.ROOT)));
        Matcher name = QUOTED.matcher(message);
        if ((kind == Kind.UNIQUE || engine.meansMissingTable(state)) && name.find())
            for (int i = 1; i <= name.groupCount(); i++)
                if (name.group(i) != null)
                    return new Failure(kind, message, name.group(i));
        return new Failure(kind, message);
    }
}
