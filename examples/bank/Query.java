import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Prints the rows of a query on H2 or HSQLDB as the mariadb client does. verify.py runs it:
 * {@code DATABASE_URL=jdbc:... java -cp DRIVER.jar Query.java SQL}
 */
public class Query {
    public static void main(String[] args) throws SQLException, java.io.IOException {
        String[] url = System.getenv("DATABASE_URL").split(";schema=");
        PrintStream out = new PrintStream(new java.io.BufferedOutputStream(System.out), false, "UTF-8");

        try (Connection db = DriverManager.getConnection(url[0]); Statement statement = db.createStatement()) {
            if (url.length > 1)
                db.setSchema(url[url.length - 1].toUpperCase(Locale.ROOT));
            if (url[0].startsWith("jdbc:h2:"))
                statement.execute("SET NON_KEYWORDS DAY");
            for (ResultSet rows = statement.executeQuery(args[0]); rows.next();) {
                StringJoiner line = new StringJoiner("\t");

                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    String text = rows.getString(i);

                    line.add(text == null ? "NULL" : text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n"));
                }
                out.println(line);
            }
        }
        out.flush();
    }
}
