package dev.faultline.program.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.values.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EncodingTest {

  private record Pair(Object first, Object second) {}

  @Test
  void randomValuesSurviveAloneAndInOneStream() throws Exception {
    Random random = new Random(1);
    List<Object> values = Stream.generate(() -> value(random, 4)).limit(500).toList();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    WireEncoder encoder = new WireEncoder();
    for (Object value : values) {
      encoder.writeFrame(value, out);
    }
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(out.toByteArray()));
    WireDecoder decoder = new WireDecoder(getClass().getClassLoader());
    for (Object value : values) {
      assertThat(decoder.readFrame(in, System.err)).isEqualTo(value);
      assertThat(WireDecoder.fromText(WireEncoder.toText(value), getClass().getClassLoader()))
          .isEqualTo(value);
    }
    assertThatThrownBy(() -> decoder.readFrame(in, System.err)).isInstanceOf(EOFException.class);
  }

  @Test
  void aValueWithoutAnOrderIsRefusedByItsClass() throws Exception {
    assertThatThrownBy(() -> WireEncoder.toText(new Pair(1, new HashSet<>())))
        .hasMessageContaining("got java.util.HashSet");
  }

  private static Object value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 10 : 14)) {
      case 0 -> random.nextBoolean();
      case 1 -> random.nextInt();
      case 2 -> random.nextLong();
      case 3 -> random.nextGaussian();
      case 4 -> string(random, 256);
      case 5 -> string(random, 65_536);
      case 6 -> Duration.ofNanos(random.nextLong());
      case 7 -> NodeId.of("n" + random.nextInt(1, 9));
      case 8 -> FailureKind.HANG;
      case 9 -> new TreeSet<>(random.ints(3).boxed().toList());
      case 10 -> Optional.of(value(random, depth - 1)).filter(each -> random.nextBoolean());
      case 11 -> Stream.generate(() -> value(random, depth - 1)).limit(random.nextInt(5)).toList();
      case 12 ->
          new TreeMap<>(Map.of("b", value(random, depth - 1), "a", value(random, depth - 1)));
      default -> new Pair(value(random, depth - 1), value(random, depth - 1));
    };
  }

  private static String string(Random random, int bound) {
    int length = random.nextInt(700);
    return new String(random.ints(length, 0, bound).toArray(), 0, length);
  }
}
