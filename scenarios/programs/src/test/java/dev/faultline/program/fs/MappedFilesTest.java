package dev.faultline.program.fs;

import static dev.faultline.program.InGuest.bytes;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.incarnation;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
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
    unsafe("invokeCleaner", List.of(ByteBuffer.class), map(file).put(bytes("data")));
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

  @GuestTest(KILL)
  void everyKindOfStoreReachesTheFile() throws Exception {
    if (incarnation() == 1) {
      ByteBuffer all =
          FileChannel.open(file, CREATE, READ, WRITE).map(MapMode.READ_WRITE, 0, 8 << 10);
      // Each store has sectors of its own, and the first spans two.
      all.putInt(510, 0x61616161);
      all.put(1 << 10, bytes("bbbb").array());
      all.slice(2 << 10, 4).asShortBuffer().put(new short[] {0x6363, 0x6363});
      MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN)
          .compareAndSet(all, 3 << 10, 0, 0x64646464);
      Field address = Buffer.class.getDeclaredField("address");
      long start =
          (long)
              unsafe(
                  "getLong",
                  List.of(Object.class, long.class),
                  all,
                  unsafe("objectFieldOffset", List.of(Field.class), address));
      unsafe("putInt", List.of(long.class, int.class), start + (4 << 10), 0x65656565);
      List<Class<?>> fill = List.of(long.class, long.class, byte.class);
      unsafe("setMemory", fill, start + (5 << 10), 4, (byte) 'f');
      List<Class<?>> copy = List.of(long.class, long.class, long.class);
      unsafe("copyMemory", copy, start + 510, start + (6 << 10), 4);
      ByteArrayOutputStream compressed = new ByteArrayOutputStream();
      try (DeflaterOutputStream out = new DeflaterOutputStream(compressed)) {
        out.write(bytes("zlib").array());
      }
      Inflater inflater = new Inflater();
      inflater.setInput(compressed.toByteArray());
      inflater.inflate(all.position(7 << 10));
      hang();
    }
    assertThat(Files.readString(file).replace("\0", ""))
        .isEqualTo("aaaabbbbccccddddeeeeffffaaaazlib");
  }

  /** Comparing 25 GiB after each of these events would count as a hang. */
  @GuestTest
  void untouchedPartsOfMappingsCostNothing() throws Exception {
    for (int i = 0; i < 100; i++) {
      FileChannel.open(Path.of("f" + i), CREATE, READ, WRITE)
          .map(MapMode.READ_WRITE, 0, MappedFile.MAX_BYTES)
          .put(MappedFile.MAX_BYTES - 1, (byte) 1);
      Thread.sleep(1);
    }
    ByteBuffer last = ByteBuffer.allocate(1);
    FileChannel.open(Path.of("f0")).read(last, MappedFile.MAX_BYTES - 1);
    assertThat(last.get(0)).isEqualTo((byte) 1);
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

  private static Object unsafe(String method, List<Class<?>> types, Object... arguments)
      throws ReflectiveOperationException {
    Class<?> unsafe = Class.forName("sun.misc.Unsafe");
    Field instance = unsafe.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    return unsafe
        .getMethod(method, types.toArray(Class<?>[]::new))
        .invoke(instance.get(null), arguments);
  }

  private static MappedByteBuffer map(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, CREATE, READ, WRITE)) {
      return channel.map(MapMode.READ_WRITE, 0, 4);
    }
  }
}
