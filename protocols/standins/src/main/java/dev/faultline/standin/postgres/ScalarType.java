package dev.faultline.standin.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;

/** PostgreSQL's types that H2 has too, with their text and binary formats. */
enum ScalarType {
  BOOL(16, 1000, "BOOLEAN", Boolean.class),
  BYTEA(17, 1001, "BINARY VARYING", byte[].class),
  INT8(20, 1016, "BIGINT", Long.class),
  INT2(21, 1005, "SMALLINT", Short.class),
  INT4(23, 1007, "INTEGER", Integer.class),
  FLOAT4(700, 1021, "REAL", Float.class),
  FLOAT8(701, 1022, "DOUBLE PRECISION", Double.class),
  VARCHAR(1043, 1015, "CHARACTER VARYING", String.class),
  TEXT(25, 1009, "CHARACTER VARYING", String.class),
  DATE(1082, 1182, "DATE", LocalDate.class),
  TIME(1083, 1183, "TIME(6)", LocalTime.class),
  TIMESTAMP(1114, 1115, "TIMESTAMP", LocalDateTime.class),
  TIMESTAMPTZ(1184, 1185, "TIMESTAMP WITH TIME ZONE", OffsetDateTime.class),
  /** Without a precision, H2 would compute 100,000 digits of a quotient. */
  NUMERIC(1700, 1231, "DECFLOAT(100)", BigDecimal.class),
  UUID(2950, 2951, "UUID", java.util.UUID.class),
  /** Of a parameter whose type neither the client nor H2 knows. */
  UNKNOWN(705, -1, "CHARACTER VARYING", String.class);

  private static final LocalDateTime EPOCH = LocalDateTime.of(2000, 1, 1, 0, 0);
  private static final BigInteger NUMERIC_BASE = BigInteger.valueOf(10_000);
  private static final short NUMERIC_NEGATIVE = 0x4000;

  final int oid;
  final int arrayOid;
  final String h2Name;
  final Class<?> javaClass;

  ScalarType(int oid, int arrayOid, String h2Name, Class<?> javaClass) {
    this.oid = oid;
    this.arrayOid = arrayOid;
    this.h2Name = h2Name;
    this.javaClass = javaClass;
  }

  /** Returns a value that H2 converts to this type. */
  Object fromText(String text) {
    return switch (this) {
      case BYTEA -> text.startsWith("\\x") ? HexFormat.of().parseHex(text.substring(2)) : text;
      // PostgreSQL ignores the offset that its driver appends.
      case DATE, TIME, TIMESTAMP -> text.replaceFirst("(:[\\d.]+| )[+-][\\d:]+$", "$1").strip();
      case UNKNOWN -> text.replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) [+-][\\d:]+$", "$1");
      default -> text;
    };
  }

  Object fromBinary(ByteBuffer in) {
    return switch (this) {
      case BOOL -> in.get() != 0;
      case BYTEA -> {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        yield bytes;
      }
      case INT2 -> in.getShort();
      case INT4 -> in.getInt();
      case INT8 -> in.getLong();
      case FLOAT4 -> in.getFloat();
      case FLOAT8 -> in.getDouble();
      case VARCHAR, TEXT, UNKNOWN -> UTF_8.decode(in).toString();
      case DATE -> EPOCH.toLocalDate().plusDays(in.getInt());
      case TIME -> LocalTime.MIDNIGHT.plus(in.getLong(), ChronoUnit.MICROS);
      case TIMESTAMP -> EPOCH.plus(in.getLong(), ChronoUnit.MICROS);
      case TIMESTAMPTZ -> EPOCH.plus(in.getLong(), ChronoUnit.MICROS).atOffset(ZoneOffset.UTC);
      case NUMERIC -> readNumeric(in);
      case UUID -> new java.util.UUID(in.getLong(), in.getLong());
    };
  }

  String toText(Object value) {
    return switch (value) {
      case Boolean isTrue -> isTrue ? "t" : "f";
      case byte[] bytes -> "\\x" + HexFormat.of().formatHex(bytes);
      case BigDecimal number -> number.toPlainString();
      case Double number -> number.toString().replaceFirst("\\.0$", "");
      case Float number -> number.toString().replaceFirst("\\.0$", "");
      case LocalTime time -> DateTimeFormatter.ISO_LOCAL_TIME.format(time);
      case LocalDateTime time -> time.toLocalDate() + " " + toText(time.toLocalTime());
      case OffsetDateTime time -> toText(inUtc(time)) + "+00";
      default -> value.toString();
    };
  }

  byte[] toBinary(Object value) {
    return switch (value) {
      case Boolean isTrue -> new byte[] {(byte) (isTrue ? 1 : 0)};
      case byte[] bytes -> bytes;
      case Short number -> ByteBuffer.allocate(2).putShort(number).array();
      case Integer number -> ByteBuffer.allocate(4).putInt(number).array();
      case Long number -> ByteBuffer.allocate(8).putLong(number).array();
      case Float number -> toBinary(Float.floatToIntBits(number));
      case Double number -> toBinary(Double.doubleToLongBits(number));
      case LocalDate date -> toBinary((int) ChronoUnit.DAYS.between(EPOCH.toLocalDate(), date));
      case LocalTime time -> toBinary(time.toNanoOfDay() / 1000);
      case LocalDateTime time -> toBinary(ChronoUnit.MICROS.between(EPOCH, time));
      case OffsetDateTime time -> toBinary(inUtc(time));
      case BigDecimal number -> writeNumeric(number);
      case java.util.UUID id ->
          ByteBuffer.allocate(16)
              .putLong(id.getMostSignificantBits())
              .putLong(id.getLeastSignificantBits())
              .array();
      default -> value.toString().getBytes(UTF_8);
    };
  }

  private static LocalDateTime inUtc(OffsetDateTime time) {
    return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime();
  }

  /** The format has digits of base 10,000; the weight is the exponent of the first. */
  private static BigDecimal readNumeric(ByteBuffer in) {
    int count = in.getShort();
    int weight = in.getShort();
    boolean isNegative = in.getShort() == NUMERIC_NEGATIVE;
    int scale = in.getShort();
    BigInteger digits = BigInteger.ZERO;
    for (int i = 0; i < count; i++) {
      digits = digits.multiply(NUMERIC_BASE).add(BigInteger.valueOf(in.getShort()));
    }
    return new BigDecimal(isNegative ? digits.negate() : digits, 4 * (count - weight - 1))
        .setScale(scale);
  }

  private static byte[] writeNumeric(BigDecimal number) {
    int scale = Math.max(0, number.scale());
    int fractionCount = Math.ceilDiv(scale, 4);
    String decimal = number.abs().setScale(4 * fractionCount).unscaledValue().toString();
    int count = number.signum() == 0 ? 0 : Math.ceilDiv(decimal.length(), 4);
    ByteBuffer out = ByteBuffer.allocate(8 + 2 * count);
    out.putShort((short) count).putShort((short) (count == 0 ? 0 : count - fractionCount - 1));
    out.putShort(number.signum() < 0 ? NUMERIC_NEGATIVE : 0).putShort((short) scale);
    for (int i = count - 1; i >= 0; i--) {
      int end = decimal.length() - 4 * i;
      out.putShort(Short.parseShort(decimal.substring(Math.max(0, end - 4), end)));
    }
    return out.array();
  }
}
