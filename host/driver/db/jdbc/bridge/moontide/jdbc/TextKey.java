package moontide.jdbc;

import java.sql.Types;

/**
 * Spells an upsert's key as its text column holds it. H2 would convert the column instead, so 7 would find '007', and
 * 'a' would be an error. HSQLDB adds and removes trailing spaces when it stores text, but not when it compares it.
 */
record TextKey(Engine engine, boolean padded, int width) {
    /** H2 stores a boolean in the first way, and also reads the others, which other programs write. */
    private static final String[][] H2_BOOLEANS = {
        {"TRUE", "FALSE"}, {"true", "false"}, {"1", "0"}, {"Y", "N"}, {"T", "F"}, {"y", "n"}, {"t", "f"},
        {"True", "False"}, {"YES", "NO"}, {"yes", "no"}, {"Yes", "No"},
    };
    /** Several flags may differ in their spelling. There are too many combinations, so H2 converts the columns. */
    static final int MIXED = H2_BOOLEANS.length;

    static boolean isText(int type) {
        return type == Types.CHAR || type == Types.VARCHAR;
    }

    static int countSpellings(int flags) {
        return flags == 0 ? 1 : flags == 1 ? H2_BOOLEANS.length : MIXED + 1;
    }

    boolean isFlag(Object key) {
        return key instanceof Boolean && engine == Engine.H2;
    }

    /** A key with only one spelling ignores `spelling`. */
    Object spell(Object key, int spelling) {
        if (key instanceof Boolean truth && engine == Engine.H2)
            return spelling == MIXED ? key : fit(H2_BOOLEANS[spelling][truth ? 0 : 1]);
        if (key instanceof Boolean truth && padded && width == 1)
            return truth ? "1" : "0";
        return key instanceof String || key instanceof Number || key instanceof Boolean ? fit(key.toString()) : key;
    }

    private String fit(String text) {
        int end = text.length();

        while (engine == Engine.HSQLDB && end > width && text.charAt(end - 1) == ' ')
            end--;
        return padded && end < width ? text + " ".repeat(width - end) : text.substring(0, end);
    }
}
