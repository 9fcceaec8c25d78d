package dev.faultline.program.fs;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.bytes;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.inBackground;
import static dev.faultline.program.InGuest.pattern;
import static dev.faultline.program.InGuest.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.SyncFailedException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;

@Tag("system")
class FilesTest {

  private final Path file = Path.of("file");

  @GuestTest
  void temporaryFilesHaveSeededNames() throws Exception {
    Path folder = Files.createTempDirectory("a");
    Path inner = Files.createTempFile(folder, "b", null);
    Path old = File.createTempFile("ccc", null).toPath();
    System.out.println(inner + " " + old);
    try (Stream<Path> all = Files.walk(Path.of("/tmp"))) {
      assertThat(all.skip(1)).containsExactly(folder, inner, old);
    }
    Files.newByteChannel(inner, DELETE_ON_CLOSE).close();
    assertThat(inner).doesNotExist();
  }

  @GuestTest
  void timesAreVirtualAndPermissionsAreKept() throws Exception {
    Thread.sleep(5000);
    Path created = Files.createFile(Path.of("/tmp/a"));
    assertThat(Files.getLastModifiedTime(created).toMillis()).isEqualTo(System.currentTimeMillis());
    assertThat(new File("/tmp").lastModified()).isEqualTo(System.currentTimeMillis());
    Files.setLastModifiedTime(created, FileTime.fromMillis(42));
    Files.setPosixFilePermissions(created, PosixFilePermissions.fromString("rwx------"));
    Files.copy(created, file, StandardCopyOption.COPY_ATTRIBUTES);
    assertThat(file.toFile().lastModified()).isEqualTo(42);
    assertThat(file).isExecutable();
    assertThat(Files.getOwner(file).getName()).isEqualTo("faultline");
    assertThat(Files.getFileStore(file).type()).isEqualTo("ext4");
    assertThat(Files.getFileStore(file).getUsableSpace()).isEqualTo(1L << 40);
  }

  @GuestTest
  void filesAreSparseAndLimited() throws Exception {
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      channel.write(bytes("x"), 1L << 39);
      assertThat(channel.size()).isEqualTo((1L << 39) + 1);
      assertThatThrownBy(() -> channel.write(bytes("x"), Long.MAX_VALUE))
          .hasMessageContaining("File too large");
    }
    assertThatThrownBy(() -> Files.createFile(Path.of("é".repeat(128))))
        .hasMessageContaining("File name too long");
  }

  @GuestTest
  void channelsTransferBytesBetweenFiles() throws Exception {
    Files.write(file, pattern(100_000));
    try (FileChannel from = FileChannel.open(file);
        FileChannel to = FileChannel.open(Path.of("copy"), CREATE, WRITE)) {
      assertThat(from.transferTo(0, 50_000, to)).isEqualTo(50_000);
      assertThat(to.transferFrom(from.position(50_000), 50_000, 99_999)).isEqualTo(50_000);
    }
    assertThat(Files.mismatch(file, Path.of("copy"))).isEqualTo(-1);
  }

  @GuestTest
  void asynchronousChannelsReadAndWrite() throws Exception {
    try (AsynchronousFileChannel channel =
        AsynchronousFileChannel.open(file, CREATE, READ, WRITE)) {
      assertThat(channel.write(bytes("hello"), 3).get()).isEqualTo(5);
      channel.force(true);
      ByteBuffer read = ByteBuffer.allocate(9);
      channel.read(read, 4).get();
      assertThat(text(read)).isEqualTo("ello");
      assertThat(channel.lock().get().isValid()).isTrue();
    }
  }

  @GuestTest({TWO_NODES, "faults=[{at: 1s, for: 1s, kill: {target: n1}}]"})
  void locksBelongToOneProcess() throws Exception {
    FileChannel first = FileChannel.open(file, CREATE, WRITE);
    FileChannel second = FileChannel.open(file, WRITE);
    FileLock lock = first.lock(0, 10, false);
    assertThatThrownBy(() -> second.tryLock()).isInstanceOf(OverlappingFileLockException.class);
    second.lock(10, 10, false).release();
    lock.release();
    assertThat(second.tryLock()).isNotNull();
  }

  @GuestTest(TWO_NODES)
  void eachNodeReadsItsOwnZipFile() throws Exception {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
      out.putNextEntry(new ZipEntry("name"));
      out.write(host().getBytes(UTF_8));
    }
    Files.setLastModifiedTime(file, FileTime.fromMillis(1));
    // These stay open, and so in the JDK's caches.
    ZipFile zip = new ZipFile(file.toFile());
    assertThat(zip.getInputStream(zip.getEntry("name"))).hasContent(host());
    assertThat(URI.create("jar:file:/file!/name").toURL().openStream()).hasContent(host());
    assertThat(FileSystems.newFileSystem(URI.create("jar:file:/file"), Map.of()).getPath("name"))
        .hasContent(host());
  }

  @GuestTest
  void theNullAndRandomDevicesWork() throws Exception {
    assertThat(new File("/dev/urandom")).exists();
    Files.writeString(Path.of("/dev/null"), "x");
    assertThat(Files.readAllBytes(Path.of("/dev/null"))).isEmpty();
    try (DataInputStream in = new DataInputStream(new FileInputStream("/dev/urandom"))) {
      assertThat(in.readLong()).isNotEqualTo(in.readLong());
      System.out.println(in.readLong());
    }
  }

  @GuestTest
  void aClosedStreamFails() throws Exception {
    FileOutputStream out = new FileOutputStream("file");
    out.close();
    assertThatThrownBy(() -> out.write(1)).hasMessageContaining("Stream Closed");
    assertThatThrownBy(() -> out.getFD().sync()).isInstanceOf(SyncFailedException.class);
  }

  @GuestTest("disk.sync=1s")
  void anInterruptDuringASyncClosesTheChannel() throws Exception {
    FileChannel channel = FileChannel.open(file, CREATE, WRITE);
    Thread syncing =
        inBackground(() ->
            assertThatThrownBy(() -> channel.force(true))
                .isInstanceOf(ClosedByInterruptException.class));
    Thread.sleep(10);
    syncing.interrupt();
    syncing.join();
  }
}
