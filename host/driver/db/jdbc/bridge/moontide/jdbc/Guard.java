package moontide.jdbc;

import java.util.List;
import java.util.Set;

/** Refuses the statements of a script that would change the session, the schema or the host's tables. */
final class Guard {
    private static final Set<String> READS = Set.of("SELECT", "WITH", "VALUES");
    /** Functions that change the session or reach outside the database. */
    private static final Set<String> FUNCTIONS = Set.of("FILE_READ", "FILE_WRITE", "CSVREAD", "CSVWRITE", "LOAD_FILE",
        "LINK_SCHEMA", "ABORT_SESSION", "CANCEL_SESSION");
    /** Variables, and the quotes, comments and escapes that Sql does not read as the engines do. */
    private static final Set<String> SIGNS = Set.of("@", "$", "`", "//", "{", "&");

    private final Set<String> hostTables;

    /** `hostTables` are in upper case. */
    Guard(Set<String> hostTables) {
        this.hostTables = hostTables;
    }

    private static Failure refuse(String what, boolean readOnly, boolean creates) {
        return new Failure(Failure.Kind.PERMANENT, "a script may not run " + what + (readOnly
            ? " here: it may only read"
            : ": connection, transaction and tables belong to the host"
                + (creates ? "" : " (tables are created by the declaration's fields or tables file)")));
    }

    private static String name(Sql sql, int i) {
        return sql.word(i).replace("\"", "");
    }

    private void checkTarget(Sql sql, int verb) throws Failure {
        int at = verb + 1;

        if (sql.word(at).equals("TOP"))
            throw refuse("TOP", false, true);
        if (sql.word(at).equals("INTO") || sql.word(at).equals("FROM"))
            at++;
        while (sql.word(at + 1).equals("."))
            at += 2;
        if (hostTables.contains(name(sql, at)) || name(sql, at).equals(WriteLock.TABLE))
            throw new Failure(Failure.Kind.PERMANENT, "a script may not run INSERT, UPDATE or DELETE on a host table: "
                + name(sql, at) + " may only be read");
        if (sql.word(verb).equals("DELETE") && sql.word(at + 1).equals("FROM"))
            checkTarget(sql, at);
    }

    /** With `creates`, the text is a tables file. */
    void check(List<Sql> statements, boolean readOnly, boolean creates) throws Failure {
        for (Sql sql : statements) {
            int first = 0;

            while (sql.word(first).equals("("))
                first++;
            String verb = sql.word(first);
            String object = sql.word(Set.of("UNIQUE", "CACHED", "MEMORY").contains(sql.word(1)) ? 2 : 1);
            if (!READS.contains(verb) && !Sql.WRITES.contains(verb)
                && !(creates && verb.equals("CREATE") && Set.of("TABLE", "INDEX", "VIEW").contains(object)))
                throw refuse(verb, readOnly, creates);
            for (int i = 0; i < sql.size(); i++) {
                if (SIGNS.contains(sql.word(i)) || FUNCTIONS.contains(name(sql, i)) && sql.word(i + 1).equals("(")
                    || readOnly && sql.writesAt(i) || sql.word(i).equals("ENGINE") && sql.word(i - 1).equals(")"))
                    throw refuse(sql.word(i), readOnly, true);
                if (sql.writesAt(i))
                    checkTarget(sql, i);
            }
        }
    }
}
