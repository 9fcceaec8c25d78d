package dev.faultline.family.programs.traffic;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** Builds messages of PostgreSQL's protocol. */
public final class PostgresMessages {
  static final String SSL_REQUEST = int32(8) + int32(80877103);
  public static final String START_UP =
      message("", int32(3 << 16), "user\0app\0database\0shop\0\0");
  static final String EXECUTE = message("E", "\0", int32(0));
  static final String SYNC = message("S");
  public static final String IDLE = message("Z", "I");
  static final String IN_TRANSACTION = message("Z", "T");

  private PostgresMessages() {}

  static String message(String type, String... fields) {
    String body = String.join("", fields);
    return type + int32(body.length() + 4) + body;
  }

  public static String query(String sql) {
    return message("Q", sql, "\0");
  }

  static String parse(String name, String sql, int... types) {
    return message("P", name, "\0", sql, "\0", types(types));
  }

  static String types(int... types) {
    return int16(types.length)
        + Arrays.stream(types).mapToObj(PostgresMessages::int32).collect(Collectors.joining());
  }

  /** Binds values of one format; {@code "NULL"} stands for NULL. */
  static String bind(String name, int format, String... values) {
    String all =
        Arrays.stream(values)
            .map(value -> value.equals("NULL") ? int32(-1) : int32(value.length()) + value)
            .collect(Collectors.joining());
    return message(
        "B", "\0", name, "\0", int16(1), int16(format), int16(values.length), all, int16(0));
  }

  public static String complete(String tag) {
    return message("C", tag, "\0");
  }

  static String error(String code, String text) {
    return message("E", "SERROR\0C", code, "\0M", text, "\0\0");
  }

  static String hex(String digits) {
    return new String(HexFormat.of().parseHex(digits), StandardCharsets.ISO_8859_1);
  }

  static String int32(int value) {
    return hex(HexFormat.of().toHexDigits(value));
  }

  private static String int16(int value) {
    return int32(value).substring(2);
  }
}
