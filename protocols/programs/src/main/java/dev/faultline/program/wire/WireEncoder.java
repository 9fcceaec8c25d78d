package dev.faultline.program.wire;

import dev.faultline.network.Domain.Extent;
import dev.faultline.network.Domains;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Encodes immutable values: records of numbers, strings, enums, optionals and collections. Each
 * class is named only once, so a {@link WireDecoder} must read all values in order.
 */
public final class WireEncoder {

  /** A byte that occurs in no text. */
  static final byte FRAME_START = 0;

  /** By name, because all classes have the same hash code in a worker. */
  private final Map<String, Integer> classes = new HashMap<>();

  private ByteBuffer buffer = ByteBuffer.allocate(512);

  /** Encodes one value by itself, with one character for each byte. */
  public static String toText(Object value) {
    WireEncoder encoder = new WireEncoder();
    encoder.write(value);
    return new String(
        encoder.buffer.array(),
        encoder.buffer.arrayOffset(),
        encoder.buffer.position(),
        StandardCharsets.ISO_8859_1);
  }

  /** Writes a value after its length, in one system call. */
  public void writeFrame(Object value, OutputStream out) throws IOException {
    buffer.clear().put(FRAME_START).putInt(0);
    int header = buffer.position();
    write(value);
    buffer.putInt(1, buffer.position() - header);
    out.write(buffer.array(), buffer.arrayOffset(), buffer.position());
    out.flush();
  }

  private void write(@Nullable Object value) {
    switch (value) {
      case Long number -> begin(WireTypeTag.LONG, 0).putLong(number);
      case Record record -> writeRecord(record);
      case String text -> writeText(text);
      case Integer number -> begin(WireTypeTag.INT, 0).putInt(number);
      case List<?> list -> writeAll(WireTypeTag.LIST, list);
      case Boolean flag -> begin(WireTypeTag.BOOLEAN, 0).put((byte) (flag ? 1 : 0));
      case Double number -> begin(WireTypeTag.DOUBLE, 0).putDouble(number);
      case Duration duration -> begin(WireTypeTag.DURATION, 0).putLong(duration.toNanos());
      case Optional<?> optional -> writeAll(WireTypeTag.OPTIONAL, optional.stream().toList());
      case SortedSet<?> set -> writeAll(WireTypeTag.SET, set);
      case SortedMap<?, ?> map -> {
        writeAll(WireTypeTag.MAP, map.keySet());
        map.values().forEach(this::write);
      }
      case NodeId node -> {
        begin(WireTypeTag.NODE, 0);
        writeText(node.name());
      }
      case Path path -> {
        // A worker has another working directory.
        begin(WireTypeTag.PATH, 0);
        writeText(path.toAbsolutePath().toString());
      }
      case Domains domains -> {
        begin(WireTypeTag.DOMAINS, 0);
        List.of(Extent.REGION, Extent.ZONE, Extent.RACK).forEach(level -> write(domains.of(level)));
      }
      case Enum<?> constant -> {
        writeClass(WireTypeTag.ENUM, constant.getDeclaringClass());
        writeText(constant.name());
      }
      case null, default ->
          throw new IllegalArgumentException(
              "a value that is sent to or from a worker JVM must consist of records, numbers, strings, enums, optionals, lists and sorted collections, got "
                  + (value == null ? null : value.getClass().getName()));
    }
  }

  private void writeAll(WireTypeTag type, Collection<?> values) {
    begin(type, 0).putInt(values.size());
    values.forEach(this::write);
  }

  private void writeText(String text) {
    byte[] latin1 = text.getBytes(StandardCharsets.ISO_8859_1);
    if (text.equals(new String(latin1, StandardCharsets.ISO_8859_1))) {
      begin(WireTypeTag.LATIN1, latin1.length).putInt(latin1.length).put(latin1);
    } else {
      begin(WireTypeTag.UTF16, 2 * text.length()).putInt(text.length());
      text.chars().forEach(each -> buffer.putChar((char) each));
    }
  }

  private void writeRecord(Record record) {
    writeClass(WireTypeTag.RECORD, record.getClass());
    for (Object component : RecordReflection.of(record.getClass()).components().apply(record)) {
      write(component);
    }
  }

  private void writeClass(WireTypeTag tag, Class<?> type) {
    int next = classes.size();
    Integer known = classes.putIfAbsent(type.getName(), next);
    begin(tag, 0).putInt(known == null ? next : known);
    if (known == null) {
      writeText(type.getName());
    }
  }

  /** Writes a tag, and makes room for a number and this many further bytes. */
  @SuppressWarnings("EnumOrdinal") // Both ends run the same code.
  private ByteBuffer begin(WireTypeTag type, int bytes) {
    int needed = 1 + Long.BYTES + bytes;
    if (buffer.remaining() < needed) {
      buffer = ByteBuffer.allocate(2 * buffer.position() + needed).put(buffer.flip());
    }
    return buffer.put((byte) type.ordinal());
  }
}
