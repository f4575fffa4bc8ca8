package moontide.jdbc;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The bridge's end of the protocol, which host/driver/db/jdbc/jdbc_wire.h describes. */
final class Wire {
    // enum db_type in host/driver/db/value.h
    private static final int NULL = 0, INT64 = 1, DOUBLE = 2, BOOL = 3, TEXT = 4, BYTES = 5, DECIMAL = 6,
        TIMESTAMP = 7, INT64_ARRAY = 9, TEXT_ARRAY = 10;
    private static final int FRAME_BYTES = 256 * 1024;

    private final SocketChannel channel;
    private final ByteArrayOutputStream frame = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(frame);
    private ByteBuffer in;
    private volatile long waitingSince;

    Wire(SocketChannel channel) {
        this.channel = channel;
    }

    /** Any thread may call it, to end a waiting receive. */
    void close() {
        try {
            channel.close();
        } catch (IOException failure) {
            // The descriptor is released anyway.
        }
    }

    private ByteBuffer read(int size) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(size);

        while (buffer.hasRemaining())
            if (channel.read(buffer) < 0)
                throw new EOFException();
        return buffer.flip();
    }

    void receive() throws IOException {
        waitingSince = Clock.monotonicUs();
        in = read(read(Integer.BYTES).getInt());
        waitingSince = 0;
    }

    /** How long the bridge has been waiting for the client to write or read. Any thread may call it. */
    long waitedUs() {
        long since = waitingSince;

        return since == 0 ? 0 : Clock.monotonicUs() - since;
    }

    boolean hasCommand() {
        return in.hasRemaining();
    }

    char command() {
        return (char) in.get();
    }

    long number() {
        return in.getLong();
    }

    private byte[] bytes() {
        byte[] bytes = new byte[(int) number()];

        in.get(bytes);
        return bytes;
    }

    String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    static LocalDateTime time(long us) {
        return LocalDateTime.ofEpochSecond(Math.floorDiv(us, 1_000_000), Math.floorMod(us, 1_000_000) * 1000,
                                           ZoneOffset.UTC);
    }

    static long micros(OffsetDateTime time) {
        return time.toEpochSecond() * 1_000_000 + time.getNano() / 1000;
    }

    Object value() {
        int type = in.get();

        return switch (type) {
            case INT64 -> Long.valueOf(number());
            case DOUBLE -> Double.valueOf(in.getDouble() + 0.0); // HSQLDB compares -0.0 and 0.0 as different
            case BOOL -> Boolean.valueOf(number() != 0);
            case TEXT -> text();
            case BYTES -> bytes();
            case DECIMAL -> new BigDecimal(text());
            case TIMESTAMP -> time(number());
            case INT64_ARRAY, TEXT_ARRAY -> {
                Object[] items = type == TEXT_ARRAY ? new String[(int) number()] : new Long[(int) number()];

                for (int i = 0; i < items.length; i++)
                    items[i] = type == TEXT_ARRAY ? text() : Long.valueOf(number());
                yield items;
            }
            default -> null;
        };
    }

    private void put(int type, long number) throws IOException {
        out.write(type);
        out.writeLong(number);
    }

    private void put(int type, byte[] bytes) throws IOException {
        put(type, bytes.length);
        out.write(bytes);
    }

    private void put(int type, String text) throws IOException {
        put(type, text.getBytes(StandardCharsets.UTF_8));
    }

    private void send(char kind) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES + 1 + frame.size());

        buffer.putInt(frame.size()).put((byte) kind).put(frame.toByteArray()).flip();
        frame.reset();
        waitingSince = Clock.monotonicUs();
        while (buffer.hasRemaining())
            channel.write(buffer);
        waitingSince = 0;
    }

    void sendDone(long result) throws IOException {
        put(INT64, result);
        send('K');
    }

    void sendFailure(int command, Failure failure) throws IOException {
        frame.reset();
        put(INT64, command);
        put(INT64, failure.kind.ordinal());
        put(TEXT, failure.getMessage());
        put(TEXT, failure.name);
        send('E');
    }

    void sendRows(ResultSet rows) throws IOException, SQLException {
        ResultSetMetaData columns = rows.getMetaData();
        int[] types = new int[columns.getColumnCount()];

        for (int i = 0; i < types.length; i++) {
            String label = columns.getColumnLabel(i + 1);

            types[i] = columns.getColumnType(i + 1);
            if (types[i] == Types.BINARY && columns.getColumnTypeName(i + 1).equals("UUID"))
                types[i] = Types.VARCHAR;
            if (columns.getColumnTypeName(i + 1).equals("DECFLOAT"))
                types[i] = Types.FLOAT;
            put(TEXT, label.equals(label.toUpperCase(Locale.ROOT)) ? label.toLowerCase(Locale.ROOT) : label);
        }
        send('H');
        while (rows.next()) {
            for (int i = 0; i < types.length; i++)
                putCell(cell(rows, i + 1, types[i]));
            if (frame.size() >= FRAME_BYTES)
                send('R');
        }
        if (frame.size() > 0)
            send('R');
    }

    private static Object cell(ResultSet rows, int i, int type) throws SQLException {
        return switch (type) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT, Types.DECIMAL, Types.NUMERIC,
                Types.BOOLEAN -> rows.getObject(i);
            case Types.REAL, Types.FLOAT, Types.DOUBLE -> rows.getObject(i) instanceof Number number
                ? Double.valueOf(number.doubleValue()) : null;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> rows.getBytes(i);
            case Types.TIMESTAMP -> rows.getObject(i, LocalDateTime.class);
            case Types.TIMESTAMP_WITH_TIMEZONE -> rows.getObject(i, OffsetDateTime.class);
            case Types.TIME -> rows.getObject(i, java.time.LocalTime.class);
            default -> rows.getString(i);
        };
    }

    private void putCell(Object value) throws IOException {
        if (value == null)
            out.write(NULL);
        else if (value instanceof String text)
            put(TEXT, text);
        else if (value instanceof BigDecimal number && (number.scale() > 0 || number.toBigInteger().bitLength() > 63))
            put(DECIMAL, number.toPlainString());
        else if (value instanceof Double number)
            put(DOUBLE, Double.doubleToLongBits(number));
        else if (value instanceof Number number)
            put(INT64, number.longValue());
        else if (value instanceof Boolean flag)
            put(BOOL, flag ? 1 : 0);
        else if (value instanceof byte[] bytes)
            put(BYTES, bytes);
        else if (value instanceof LocalDateTime time)
            put(TIMESTAMP, micros(time.atOffset(ZoneOffset.UTC)));
        else if (value instanceof OffsetDateTime time)
            put(TIMESTAMP, micros(time));
        else
            put(TEXT, DateTimeFormatter.ISO_LOCAL_TIME.format((java.time.LocalTime) value));
    }
}
