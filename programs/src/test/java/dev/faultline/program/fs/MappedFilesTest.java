package dev.faultline.program.fs;

import static dev.faultline.program.InGuest.bytes;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.incarnation;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;

@Tag("system")
class MappedFilesTest {
  private static final String CRASH = "faults=[{at: 1s, for: 1s, crash: {target: n1}}]";
  private static final String KILL = "faults=[{at: 1s, for: 1s, kill: {target: n1}}]";

  private final Path file = Path.of("file");

  @GuestTest
  void mappingsReadsAndWritesAreCoherent() throws Exception {
    FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE);
    ByteBuffer small = channel.map(MapMode.READ_WRITE, 0, 4).put(bytes("abcd"));
    MappedByteBuffer large = channel.map(MapMode.READ_ONLY, 0, 100_000).load();
    channel.write(bytes("X"), 1);
    small.put(2, (byte) 'Y');
    channel.map(MapMode.PRIVATE, 0, 4).put(bytes("mine"));
    assertThat(large.slice(0, 4)).isEqualTo(bytes("aXYd"));
    channel.truncate(3).close();
    assertThat(file).hasContent("aXY");
  }

  @GuestTest
  void unmappingKeepsStores() throws Exception {
    Class<?> unsafe = Class.forName("sun.misc.Unsafe");
    Field instance = unsafe.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    unsafe
        .getMethod("invokeCleaner", ByteBuffer.class)
        .invoke(instance.get(null), map(file).put(bytes("data")));
    assertThat(file).hasContent("data");
    assertThat(map(file)).isEqualTo(bytes("data"));
  }

  @GuestTest(KILL)
  void storesSurviveAKill() throws Exception {
    if (incarnation() == 1) {
      map(file).put(bytes("data"));
      hang();
    }
    assertThat(file).hasContent("data");
  }

  @GuestTest("system.config.restartAfter=1s")
  void storesSurviveAnExit() throws Exception {
    if (incarnation() == 1) {
      map(file).put(bytes("data"));
      Runtime.getRuntime().halt(0);
    }
    assertThat(file).hasContent("data");
  }

  @GuestTest(CRASH)
  void onlyForcedStoresAreSureToSurviveACrash() throws Exception {
    if (incarnation() == 1) {
      for (int i = 0; i < 20; i++) {
        MappedByteBuffer buffer = map(Path.of("f" + i));
        buffer.put(bytes("safe"));
        buffer.force().rewind().put(bytes("late"));
      }
      hang();
    }
    assertThat(IntStream.range(0, 20).mapToObj(i -> Assertions.contentOf(new File("f" + i))))
        .containsOnly("safe", "late");
  }

  private static MappedByteBuffer map(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, CREATE, READ, WRITE)) {
      return channel.map(MapMode.READ_WRITE, 0, 4);
    }
  }
}
