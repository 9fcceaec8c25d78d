package dev.faultline.standin.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The type of a column or parameter: a scalar, or an array of one dimension. */
record DataType(ScalarType scalar, boolean isArray) {
  static final DataType TEXT = new DataType(ScalarType.TEXT, false);

  private static final Pattern ARRAY_ELEMENT =
      Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|[^{},\\s][^{},]*", Pattern.DOTALL);

  static Optional<DataType> ofOid(int oid) {
    return Stream.of(ScalarType.values())
        .filter(each -> each.oid == oid || each.arrayOid == oid)
        .map(each -> new DataType(each, each.arrayOid == oid))
        .findFirst();
  }

  /** Returns the type for a name in H2's JDBC metadata. Those without a counterpart are text. */
  static DataType ofH2(String name) {
    String plain = name.replaceAll("\\([^)]*\\)| ARRAY.*", "");
    ScalarType scalar =
        switch (plain) {
          case "DECFLOAT", "DECIMAL", "NUMERIC" -> ScalarType.NUMERIC;
          case "TIME" -> ScalarType.TIME;
          default ->
              Stream.of(ScalarType.values())
                  .filter(each -> each.h2Name.equals(plain))
                  .findFirst()
                  .orElse(ScalarType.TEXT);
        };
    return new DataType(scalar, name.contains(" ARRAY"));
  }

  int oid() {
    return isArray ? scalar.arrayOid : scalar.oid;
  }

  String h2Name() {
    return scalar.h2Name + (isArray ? " ARRAY" : "");
  }

  /** Returns the value of a column; that of an array is a list. */
  @Nullable Object read(ResultSet row, int column) throws SQLException {
    if (!isArray || row.getObject(column) == null) {
      return row.getObject(column, scalar.javaClass);
    }
    List<@Nullable Object> elements = new ArrayList<>();
    try (ResultSet indexed = row.getArray(column).getResultSet()) {
      while (indexed.next()) {
        elements.add(indexed.getObject(2, scalar.javaClass));
      }
    }
    return elements;
  }

  /** Returns a parameter's value for H2. */
  Object decode(ByteBuffer in, boolean isBinary) {
    if (isBinary) {
      return isArray ? arrayFromBinary(in).toArray() : scalar.fromBinary(in);
    }
    String text = UTF_8.decode(in).toString();
    return isArray ? arrayFromText(text).toArray() : scalar.fromText(text);
  }

  /** Encodes a value that {@link #read} has returned. */
  byte[] encode(Object value, boolean isBinary) {
    if (value instanceof List<?> elements) {
      return isBinary ? arrayToBinary(elements) : arrayToText(elements).getBytes(UTF_8);
    }
    return isBinary ? scalar.toBinary(value) : scalar.toText(value).getBytes(UTF_8);
  }

  List<@Nullable Object> arrayFromText(String text) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (Matcher element = ARRAY_ELEMENT.matcher(text); element.find(); ) {
      String quoted = element.group(1);
      if (quoted != null) {
        elements.add(scalar.fromText(quoted.replaceAll("(?s)\\\\(.)", "$1")));
      } else {
        String plain = element.group().strip();
        elements.add(plain.equalsIgnoreCase("null") ? null : scalar.fromText(plain));
      }
    }
    return elements;
  }

  private List<@Nullable Object> arrayFromBinary(ByteBuffer in) {
    int dimensions = in.getInt();
    if (dimensions > 1) {
      throw new IllegalArgumentException("an array must have one dimension");
    }
    // Skips the flags, the element's type, and the length and first index of the dimension.
    in.position(in.position() + 8 + 8 * dimensions);
    List<@Nullable Object> elements = new ArrayList<>();
    while (in.hasRemaining()) {
      elements.add(Message.readValue(in).map(scalar::fromBinary).orElse(null));
    }
    return elements;
  }

  private String arrayToText(List<?> elements) {
    StringJoiner text = new StringJoiner(",", "{", "}");
    for (Object element : elements) {
      String plain = element == null ? "NULL" : scalar.toText(element);
      boolean needsQuotes = element != null && plain.matches("(?is)|null|.*[\\s{},\"\\\\].*");
      text.add(needsQuotes ? '"' + plain.replaceAll("[\"\\\\]", "\\\\$0") + '"' : plain);
    }
    return text.toString();
  }

  private byte[] arrayToBinary(List<?> elements) {
    Message out = new Message().int32(elements.isEmpty() ? 0 : 1);
    out.int32(elements.contains(null) ? 1 : 0).int32(scalar.oid);
    if (!elements.isEmpty()) {
      out.int32(elements.size()).int32(1);
    }
    for (Object element : elements) {
      out.value(element == null ? null : scalar.toBinary(element));
    }
    return out.content();
  }
}
