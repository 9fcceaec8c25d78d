package dev.faultline.family.programs.traffic;

import dev.faultline.program.wire.TrafficSecrets;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Writes the parameters of statements as SQL literals. Types are the OIDs of {@code pg_type}. */
final class PostgresValues {
  private static final int BOOL = 16;
  private static final int INT8 = 20;
  private static final int INT2 = 21;
  private static final int INT4 = 23;
  private static final int OID = 26;
  private static final int FLOAT4 = 700;
  private static final int FLOAT8 = 701;
  private static final int DATE = 1082;
  private static final int TIMESTAMP = 1114;
  private static final int TIMESTAMPTZ = 1184;
  private static final int NUMERIC = 1700;
  private static final int UUID_TYPE = 2950;
  private static final int JSONB = 3802;

  /** The types name, text, json, char and varchar. */
  private static final Set<Integer> TEXTS = Set.of(19, 25, 114, 1042, 1043);

  /** The arrays of bool, the integers, text, varchar, the floats and uuid. */
  private static final Set<Integer> ARRAYS =
      Set.of(1000, 1005, 1007, 1016, 1009, 1015, 1021, 1022, 2951);

  private static final Set<Integer> UNQUOTED =
      Set.of(BOOL, INT8, INT2, INT4, OID, FLOAT4, FLOAT8, NUMERIC);

  private static final Instant EPOCH = Instant.parse("2000-01-01T00:00:00Z");

  /** A few bytes can stand for a number with thousands of digits. */
  private static final int MAX_NUMERIC_DIGITS = 100;

  private PostgresValues() {}

  /** Masks a string if {@code isSecret} is set, or if it names a password itself, as JSON may. */
  static String literal(int type, boolean isBinary, @Nullable String bytes, boolean isSecret) {
    if (bytes == null) {
      return "NULL";
    }
    String text = isBinary ? binary(type, bytes) : ShownText.utf8(bytes);
    String shown = ShownText.shortened(text, ShownText.MAX_PARAMETER);
    if (UNQUOTED.contains(type)) {
      return shown;
    }
    return isSecret || TrafficSecrets.areNamedIn(bytes)
        ? SqlStatement.MASKED
        : "'" + shown.replace("'", "''") + "'";
  }

  private static String binary(int type, String bytes) {
    String text = ARRAYS.contains(type) ? array(new PostgresFields(bytes)) : scalar(type, bytes);
    return text != null
        ? text
        : "\\x" + HexFormat.of().formatHex(bytes.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Returns null for another type, and for a value of the wrong size. */
  private static @Nullable String scalar(int type, String bytes) {
    int size = bytes.length();
    PostgresFields fields = new PostgresFields(bytes);
    return switch (type) {
      case BOOL -> size == 1 ? Boolean.toString(fields.code() != 0) : null;
      case INT2 -> size == 2 ? Short.toString((short) fields.count()) : null;
      case INT4 -> size == 4 ? Integer.toString(fields.int32()) : null;
      case OID -> size == 4 ? Long.toString(fields.number(4)) : null;
      case INT8 -> size == 8 ? Long.toString(fields.number(8)) : null;
      case FLOAT4 -> size == 4 ? Float.toString(Float.intBitsToFloat(fields.int32())) : null;
      case FLOAT8 -> size == 8 ? Double.toString(Double.longBitsToDouble(fields.number(8))) : null;
      case DATE -> size == 4 ? date(fields.int32()) : null;
      case TIMESTAMP -> size == 8 ? timestamp(fields.number(8), "") : null;
      case TIMESTAMPTZ -> size == 8 ? timestamp(fields.number(8), "+00") : null;
      case NUMERIC -> size >= 8 ? numeric(fields) : null;
      case UUID_TYPE -> size == 16 ? new UUID(fields.number(8), fields.number(8)).toString() : null;
      case JSONB -> size > 0 ? ShownText.utf8(bytes.substring(1)) : null;
      default -> TEXTS.contains(type) ? ShownText.utf8(bytes) : null;
    };
  }

  private static String date(int days) {
    if (days == Integer.MAX_VALUE || days == Integer.MIN_VALUE) {
      return days > 0 ? "infinity" : "-infinity";
    }
    return LocalDate.ofInstant(EPOCH, ZoneOffset.UTC).plusDays(days).toString();
  }

  private static String timestamp(long micros, String zone) {
    if (micros == Long.MAX_VALUE || micros == Long.MIN_VALUE) {
      return micros > 0 ? "infinity" : "-infinity";
    }
    LocalDateTime time =
        LocalDateTime.ofInstant(EPOCH.plus(micros, ChronoUnit.MICROS), ZoneOffset.UTC);
    return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time).replace('T', ' ') + zone;
  }

  /** The digits are in base 10 000, and the weight is the exponent of the first. */
  private static @Nullable String numeric(PostgresFields fields) {
    int digits = fields.count();
    int weight = (short) fields.count();
    int sign = fields.count();
    int scale = fields.count();
    if (Math.max(4 * Math.max(digits, Math.abs(weight)), scale) > MAX_NUMERIC_DIGITS) {
      return null;
    }
    BigInteger unscaled = BigInteger.ZERO;
    for (int i = 0; i < digits; i++) {
      unscaled =
          unscaled.multiply(BigInteger.valueOf(10_000)).add(BigInteger.valueOf(fields.count()));
    }
    BigDecimal value =
        new BigDecimal(unscaled, 4 * (digits - 1 - weight)).setScale(scale, RoundingMode.DOWN);
    return switch (sign) {
      case 0 -> value.toPlainString();
      case 0x4000 -> value.negate().toPlainString();
      case 0xC000 -> "NaN";
      default -> null;
    };
  }

  private static @Nullable String array(PostgresFields fields) {
    int dimensions = fields.int32();
    fields.int32(); // whether it has nulls
    int type = fields.int32();
    fields.number(8); // its length and lower bound
    if (dimensions > 1 || ARRAYS.contains(type)) {
      return null;
    }
    StringJoiner elements = new StringJoiner(",", "{", "}");
    while (fields.hasMore()) {
      String element = fields.value();
      elements.add(element == null ? "NULL" : binary(type, element));
    }
    return elements.toString();
  }
}
