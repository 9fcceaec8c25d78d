package dev.faultline.program.storage;

import static dev.faultline.program.InGuest.pattern;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SparseBytesTest {

  @Test
  void behavesLikeAnArray() throws Exception {
    Random random = new Random(1);
    SparseBytes sparse = new SparseBytes();
    byte[] model = {};
    BitSet allocated = new BitSet();
    for (int step = 0; step < 5000; step++) {
      int offset = random.nextInt(3) == 0 ? model.length : random.nextInt(2000);
      if (random.nextInt(10) == 0) {
        sparse.truncate(offset);
        model = Arrays.copyOf(model, offset);
        allocated = allocated.get(0, offset);
      } else {
        int length = random.nextInt(1, 300);
        byte[] data = pattern(Math.clamp(random.nextInt(-100, 400), 0, length));
        sparse.write(offset, length, new String(data, ISO_8859_1));
        model = Arrays.copyOf(model, Math.max(model.length, offset + length));
        System.arraycopy(Arrays.copyOf(data, length), 0, model, offset, length);
        allocated.set(offset, offset + length);
      }
      int from = random.nextInt(model.length + 1);
      ByteBuffer target = ByteBuffer.wrap(pattern(500));
      int count = sparse.read(from, target);
      assertThat(count).isEqualTo(Math.min(500, model.length - from));
      assertThat(target.flip()).isEqualTo(ByteBuffer.wrap(model, from, count));
      assertThat(sparse.isAllocated(from, 100))
          .isEqualTo(allocated.nextClearBit(from) >= from + 100);
    }
  }
}
