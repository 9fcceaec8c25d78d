package dev.faultline.program.kernel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteQueueTest {

  @Test
  void keepsBytesInOrderThroughRandomReadsAndWrites() throws Exception {
    Random random = new Random(1);
    ByteQueue queue = new ByteQueue();
    StringBuilder model = new StringBuilder();
    for (int step = 0; step < 5000; step++) {
      byte[] array = new byte[3 + random.nextInt(100)];
      random.nextBytes(array);
      ByteBuffer buffer = ByteBuffer.wrap(array).position(3);
      int limit = random.nextInt(120);
      int count = Math.min(limit, buffer.remaining());
      if (random.nextBoolean()) {
        assertThat(queue.write(buffer, limit)).isEqualTo(count);
        model.append(new String(array, 3, count, ISO_8859_1));
      } else {
        count = Math.min(count, model.length());
        assertThat(queue.read(buffer, limit)).isEqualTo(count);
        assertThat(new String(array, 3, count, ISO_8859_1)).isEqualTo(model.substring(0, count));
        model.delete(0, count);
      }
      assertThat(buffer.position()).isEqualTo(3 + count);
      assertThat(queue.size()).isEqualTo(model.length());
    }
    assertThat(queue.take(queue.size())).isEqualTo(model.toString());
    assertThat(queue.isEmpty()).isTrue();
  }
}
