package moontide.jdbc;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** One statement as tokens. The engine gets only these tokens, so it runs what Guard has checked. */
final class Sql {
    /** The host's statements use this word for the server's time: see Clock. */
    private static final String NOW = "MOONTIDE_NOW";
    static final String LONG_TEXT = "VARCHAR(1000000000)";
    /** The type of text that reads as a time. Beside a time, as in COALESCE, it must be one. */
    static final String TIME_TEXT = "TIME TEXT";
    /** Precedes the type of a parameter that keeps it in a comparison. */
    static final String OWN = "OWN ";
    private static final Set<String> CHOICES = Set.of("COALESCE", "GREATEST", "LEAST", "NULLIF", "IFNULL", "NVL");
    static final Set<String> WRITES = Set.of("INSERT", "UPDATE", "DELETE", "MERGE");
    private static final Set<String> QUERIES = Set.of("SELECT", "WITH", "VALUES", "(", "CALL", "EXPLAIN");
    /** After these tokens, the engine knows the type of a parameter. */
    private static final Set<String> TYPING = Set.of("=", "<", ">", "<=", ">=", "<>", "!=", "LIKE", "LIMIT", "OFFSET");
    private static final Set<String> AFTER_COLUMNS = Set.of("FROM", ")", "WHERE", "UNION", "EXCEPT", "INTERSECT",
        "ORDER", "LIMIT");
    private static final Set<String> SET_OPERATORS = Set.of("UNION", "EXCEPT", "MINUS", "INTERSECT");
    private static final Set<String> TAILS = Set.of("ORDER", "LIMIT", "OFFSET", "FETCH");
    private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "||");
    private static final Set<String> NUMERIC = Set.of("+", "-", "*", "/");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?\\d+(\\.\\d+)?");
    private static final Pattern LOWER_NAME = Pattern.compile("\"[a-z0-9_]+\"");

    private record Token(String text, String word, boolean spaced) {}

    /**
     * JDBC text, and for each `?` the number of its parameter. 0 is the time; a LIMIT is negated. `compared` has those
     * that take their type from the value with which they are compared.
     */
    record Translation(String text, int[] order, BitSet compared) {}

    private final List<Token> tokens = new ArrayList<>();
    /** The indexes of the parameters in arithmetic. */
    private final List<Integer> operands = new ArrayList<>();

    /**
     * Splits at semicolons. A quoted name in lower case means the unquoted name, as on other databases. With `exact`,
     * a qualified name is left alone, because it comes from the catalog.
     */
    static List<Sql> parse(String text, boolean exact) throws Failure {
        List<Sql> statements = new ArrayList<>(List.of(new Sql()));
        boolean spaced = false;

        for (int at = 0, end; at < text.length(); at = end) {
            end = endOfToken(text, at);
            String token = text.substring(at, end), word = token.toUpperCase(Locale.ROOT);
            boolean blank = token.isBlank() || token.startsWith("--") || token.startsWith("/*");
            boolean qualified = text.startsWith(".", at - 1) || text.startsWith(".", end);

            if (!(exact && qualified) && token.charAt(0) == '"' && LOWER_NAME.matcher(token).matches())
                token = word;
            if (token.equals(";"))
                statements.add(new Sql());
            else if (!blank)
                statements.get(statements.size() - 1).tokens.add(new Token(token, word, spaced));
            spaced = blank;
        }
        statements.removeIf(statement -> statement.tokens.isEmpty());
        statements.forEach(Sql::addMissingFrom);
        statements.forEach(Sql::putDefaultsFirst);
        statements.forEach(Sql::findOperands);
        return statements;
    }

    /** HSQLDB has no SELECT without FROM. */
    private void addMissingFrom() {
        for (int i = 0; i < size(); i++) {
            if (!word(i).equals("SELECT") || !QUERIES.contains(word(0)) && !WRITES.contains(word(0)))
                continue;
            int at = i + 1;

            for (int depth = 0; at < size() && (depth > 0 || !AFTER_COLUMNS.contains(word(at))
                                                || word(at - 1).equals("DISTINCT")); at++)
                depth += word(at).equals("(") ? 1 : word(at).equals(")") ? -1 : 0;
            if (!word(at).equals("FROM"))
                tokens.add(at, new Token("FROM (VALUES (0)) AS moontide_row (moontide_zero) ", "FROM", true));
        }
    }

    /** HSQLDB refuses NOT NULL before DEFAULT, so it moves to the end of the column. */
    private void putDefaultsFirst() {
        for (int i = 0; i < size(); i++) {
            if (!word(i).equals("NOT") || !word(i + 1).equals("NULL") || !word(i + 2).equals("DEFAULT"))
                continue;
            int at = i;

            for (int depth = 0; at < size() && (depth > 0 || !Set.of(",", ")").contains(word(at))); at++)
                depth += word(at).equals("(") ? 1 : word(at).equals(")") ? -1 : 0;
            tokens.set(i, new Token("NOT", "NOT", true));
            Collections.rotate(tokens.subList(i, at), -2);
        }
    }

    /** The number of a parameter token, or -1. */
    private int parameter(int i) {
        String word = word(i);

        return word.startsWith("?") && word.length() > 1 && word.length() < 8 ? Integer.parseInt(word.substring(1)) : -1;
    }

    private void findOperands() {
        for (int i = 0; i < size(); i++) {
            if (parameter(i) < 1)
                continue;
            int before = i - 1;

            while (word(before).equals("COALESCE") || word(before).equals("("))
                before--;
            if ((NUMERIC.contains(word(before)) || NUMERIC.contains(word(i + 1))) && !word(i + 1).equals("||"))
                operands.add(parameter(i) - 1);
        }
    }

    /** Scripts give decimals as text. HSQLDB would take a `+` with text as a concatenation. */
    Object[] withDecimals(Object[] row) {
        Object[] result = operands.isEmpty() ? row : row.clone();

        for (int i : operands)
            if (i < row.length && row[i] instanceof String text && DECIMAL.matcher(text).matches())
                result[i] = new BigDecimal(text);
        return result;
    }

    private static boolean isName(char c) {
        return Character.isLetterOrDigit(c) || c == '_';
    }

    private static int after(String text, String closing, int from) throws Failure {
        int at = text.indexOf(closing, from);

        if (at < 0)
            throw new Failure(Failure.Kind.MALFORMED, "the SQL lacks a closing " + closing);
        return at + closing.length();
    }

    private static int endOfToken(String text, int at) throws Failure {
        char c = text.charAt(at);
        int end = at + 1;

        if (c == '\'' || c == '"') {
            for (end = at; end < text.length() && text.charAt(end) == c;)
                end = after(text, String.valueOf(c), end + 1);
        } else if (text.startsWith("--", at)) {
            end = after(text + "\n", "\n", at) - 1;
        } else if (text.startsWith("/*", at)) {
            end = after(text, "*/", at + 2);
        } else if (isName(c) || c == '?') {
            while (end < text.length() && (c == '?' ? Character.isDigit(text.charAt(end)) : isName(text.charAt(end))))
                end++;
        } else if (c != ' ') {
            for (String pair : List.of("<=", ">=", "<>", "!=", "||", "//"))
                if (text.startsWith(pair, at))
                    end++;
        }
        return end;
    }

    int size() {
        return tokens.size();
    }

    /** The token in upper case, or "" outside the statement. */
    String word(int i) {
        return i >= 0 && i < size() ? tokens.get(i).word : "";
    }

    /** Whether the token starts a change of rows. H2 allows that inside a query. */
    boolean writesAt(int i) {
        return WRITES.contains(word(i)) && !word(i + 1).equals("(") && !Set.of("FOR", "ON").contains(word(i - 1));
    }

    boolean writes() {
        for (int i = 0; i < size(); i++)
            if (writesAt(i))
                return true;
        return false;
    }

    /** Whether a parameter may order or limit one branch of a UNION or a similar operation. */
    boolean limitsBranch() {
        boolean combines = false, inTail = false, found = false;

        for (int i = 0, depth = 0; i < size(); i++) {
            depth += word(i).equals("(") ? 1 : word(i).equals(")") ? -1 : 0;
            combines |= SET_OPERATORS.contains(word(i));
            inTail = depth > 0 && (inTail || TAILS.contains(word(i)));
            found |= inTail && parameter(i) > 0;
        }
        return combines && found;
    }

    /** Whether it is DDL or another command that can commit. */
    boolean isCommand() {
        return !QUERIES.contains(word(0)) && !WRITES.contains(word(0));
    }

    /** The text of a command. HSQLDB lacks the type TEXT, which portable tables files use. */
    String command() {
        StringBuilder out = new StringBuilder();

        for (int i = 0; i < size(); i++) {
            boolean type = word(i).equals("TEXT") && word(1).equals("TABLE") && i > 3
                && !Set.of("(", ",", "COLUMN", "ADD").contains(word(i - 1));

            out.append(tokens.get(i).spaced ? " " : "").append(type ? LONG_TEXT : tokens.get(i).text);
        }
        return out.toString();
    }

    /** Scripts give times as RFC 3339 text. Returns null for any other value. */
    static OffsetDateTime asTime(Object value) {
        if (!(value instanceof String text) || text.length() < 20 || text.length() > 35 || text.charAt(10) != 'T')
            return null;
        try {
            return OffsetDateTime.parse(text);
        } catch (DateTimeParseException other) {
            return null;
        }
    }

    /** A number, or the text of a decimal, as a BigDecimal. Returns null for any other value. */
    static BigDecimal asNumber(Object value) {
        if (value instanceof Double number)
            return Double.isFinite(number) ? BigDecimal.valueOf(number) : null;
        if (value instanceof String text)
            return text.length() < 100 && DECIMAL.matcher(text).matches() ? new BigDecimal(text) : null;
        return value instanceof Long number ? BigDecimal.valueOf(number)
            : value instanceof BigDecimal number ? number : null;
    }

    static String typeOf(Object value) {
        if (asTime(value) != null)
            return TIME_TEXT;
        if (value instanceof BigDecimal number)
            return "DECIMAL(200, " + Math.max(0, number.scale()) + ")";
        return value == null ? "NULL" : value instanceof String ? LONG_TEXT : value instanceof Long ? "BIGINT"
            : value instanceof LocalDateTime ? "TIMESTAMP(6)" : value instanceof Boolean ? "BOOLEAN"
            : value instanceof Double ? "DOUBLE" : value instanceof byte[] ? "VARBINARY(1000000000)"
            : value instanceof Long[] ? "BIGINT ARRAY[65536]" : LONG_TEXT + " ARRAY[65536]";
    }

    /** The opening parenthesis of the list of which the token is a whole item, or -1. */
    private int listOf(int i) {
        int depth = 0, at = i - 1;

        if (!Set.of("(", ",").contains(word(i - 1)) || !Set.of(")", ",").contains(word(i + 1)))
            return -1;
        for (; at > 0 && (depth > 0 || !word(at).equals("(")); at--)
            depth += word(at).equals(")") ? 1 : word(at).equals("(") ? -1 : 0;
        return at;
    }

    private boolean isCompared(int i) {
        boolean assigned = word(i - 1).equals("=") && Set.of("SET", ",").contains(word(i - 3)) && writes();

        return TYPING.contains(word(i - 1)) ? !assigned && !Set.of("LIMIT", "OFFSET").contains(word(i - 1))
            : word(listOf(i) - 1).equals("IN");
    }

    /** Whether the engine can type the parameter by its neighbours, although a cast is the rule. */
    private boolean hasNeighbour(int i) {
        return CHOICES.contains(word(listOf(i) - 1)) || TYPING.contains(word(i + 1))
            || Set.of("THEN", "ELSE", "BETWEEN").contains(word(i - 1)) || word(i - 3).equals("BETWEEN");
    }

    /** Whether the parameter is a whole item of the VALUES of an INSERT, or of an IN list. */
    private boolean isListed(int i) {
        int at = listOf(i);

        return word(at - 1).equals("IN") || word(at - 1).equals("ANY")
            || word(at - 1).equals("UNNEST") && word(at - 3).equals("IN")
            || word(0).equals("INSERT")
                && (word(at - 1).equals("VALUES") || word(at - 1).equals(",") && word(at - 2).equals(")"));
    }

    /**
     * HSQLDB needs the type of each parameter when it prepares. A parameter that gets none from a column is cast to
     * the type of its value, so the result depends on `types`. `nothing` stands for such a NULL. With `infers`,
     * the text of a time takes the type of its neighbours.
     */
    Translation translate(String[] types, String nothing, boolean infers) throws Failure {
        StringBuilder out = new StringBuilder();
        BitSet compared = new BitSet();
        List<Integer> order = new ArrayList<>();

        for (int i = 0; i < size(); i++) {
            String text = tokens.get(i).text;

            out.append(tokens.get(i).spaced ? " " : "");
            if (text.charAt(0) != '?' && !text.equals(NOW)) {
                out.append(text);
                continue;
            }
            int number = text.equals(NOW) ? 0 : parameter(i);
            if (number < 0 || number > types.length)
                throw new Failure(Failure.Kind.MALFORMED, "the parameter " + text + " has no value");
            String type = number == 0 ? "TIMESTAMP(6)" : types[number - 1];
            boolean negated = word(i + 2).equals("NOT"), operand = ARITHMETIC.contains(word(i - 1));
            boolean own = type.startsWith(OWN);

            if (!operand && word(i + 1).equals("IS") && word(i + (negated ? 3 : 2)).equals("NULL")) {
                out.append(type.equals("NULL") != negated ? "(1 = 1)" : "(1 = 0)");
                i += negated ? 3 : 2;
            } else if (!(own && isCompared(i))
                       && (TYPING.contains(word(i - 1)) && !ARITHMETIC.contains(word(i + 1)) || isListed(i)
                           || infers && type.equals(TIME_TEXT) && !operand && hasNeighbour(i))) {
                out.append('?');
                compared.set(order.size(), isCompared(i));
                order.add(word(i - 1).equals("LIMIT") ? -number : number);
            } else if (type.equals("NULL")) {
                out.append(nothing);
            } else {
                out.append("CAST(? AS ").append(type.equals(TIME_TEXT) ? LONG_TEXT : type.replace(OWN, "")).append(')');
                order.add(number);
            }
        }
        return new Translation(out.toString(), order.stream().mapToInt(Integer::intValue).toArray(), compared);
    }
}
