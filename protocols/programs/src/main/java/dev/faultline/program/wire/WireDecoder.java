package dev.faultline.program.wire;

import dev.faultline.network.Domain;
import dev.faultline.network.Domains;
import dev.faultline.values.NodeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decodes what one {@link WireEncoder} wrote. */
public final class WireDecoder {

  private static final List<WireTypeTag> TYPES = List.of(WireTypeTag.values());

  private final ClassLoader loader;
  private final List<Class<?>> classes = new ArrayList<>();

  public WireDecoder(ClassLoader loader) {
    this.loader = loader;
  }

  /** Decodes the result of {@link WireEncoder#toText}. */
  public static Object fromText(String text, ClassLoader loader) {
    return new WireDecoder(loader)
        .read(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
  }

  /** Reads a frame, and passes on the text that a debugger or profiler has printed before it. */
  public Object readFrame(DataInputStream in, OutputStream text) throws IOException {
    for (byte next = in.readByte(); next != WireEncoder.FRAME_START; next = in.readByte()) {
      text.write(next);
    }
    byte[] frame = new byte[in.readInt()];
    in.readFully(frame);
    return read(ByteBuffer.wrap(frame));
  }

  private Object read(ByteBuffer in) {
    try {
      return switch (TYPES.get(in.get())) {
        case BOOLEAN -> in.get() != 0;
        case INT -> in.getInt();
        case LONG -> in.getLong();
        case DOUBLE -> in.getDouble();
        case LATIN1 -> readLatin1(in);
        case UTF16 -> readUtf16(in);
        case NODE -> NodeId.of((String) read(in));
        case DURATION -> Duration.ofNanos(in.getLong());
        case OPTIONAL -> readList(in).stream().findFirst();
        case LIST -> readList(in);
        case SET -> Collections.unmodifiableSortedSet(new TreeSet<>(readList(in)));
        case MAP -> readMap(in);
        case ENUM -> constant(readClass(in), (String) read(in));
        case PATH -> Path.of((String) read(in));
        case DOMAINS -> new Domains(readDomains(in), readDomains(in), readDomains(in));
        case RECORD -> readRecord(readClass(in), in);
      };
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "cannot decode a value that was sent between the simulator and a worker JVM: " + e, e);
    }
  }

  private static String readLatin1(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static String readUtf16(ByteBuffer in) {
    char[] text = new char[in.getInt()];
    for (int i = 0; i < text.length; i++) {
      text[i] = in.getChar();
    }
    return new String(text);
  }

  private List<Object> readList(ByteBuffer in) {
    return List.of(readValues(in, in.getInt()));
  }

  private List<Domain> readDomains(ByteBuffer in) {
    return ((List<?>) read(in)).stream().map(Domain.class::cast).toList();
  }

  private Object[] readValues(ByteBuffer in, int count) {
    Object[] values = new Object[count];
    for (int i = 0; i < count; i++) {
      values[i] = read(in);
    }
    return values;
  }

  private SortedMap<Object, Object> readMap(ByteBuffer in) {
    SortedMap<Object, Object> map = new TreeMap<>();
    readList(in).forEach(key -> map.put(key, read(in)));
    return Collections.unmodifiableSortedMap(map);
  }

  private static Object constant(Class<?> type, String name) {
    return Stream.of(type.getEnumConstants())
        .filter(each -> ((Enum<?>) each).name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private Class<?> readClass(ByteBuffer in) throws ClassNotFoundException {
    int id = in.getInt();
    if (id == classes.size()) {
      classes.add(Class.forName((String) read(in), false, loader));
    }
    return classes.get(id);
  }

  private Object readRecord(Class<?> type, ByteBuffer in) {
    RecordReflection shape = RecordReflection.of(type);
    return shape.constructor().apply(readValues(in, shape.size()));
  }
}
