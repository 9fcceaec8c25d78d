package dev.faultline.program.io;

import static dev.faultline.program.InGuest.bytes;
import static dev.faultline.program.InGuest.hang;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.InGuest;
import dev.faultline.program.ProgramRun;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class HostIsolationTest {

  static final class Connecting {
    public static void main(String[] arguments) throws IOException {
      InetSocketAddress address =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
      assertThatThrownBy(() -> new Socket().connect(address))
          .hasMessageContaining("Connection refused");
      assertThatThrownBy(() -> SocketChannel.open(address))
          .hasMessageContaining("Connection refused");
      assertThatThrownBy(() -> AsynchronousSocketChannel.open().connect(address).get())
          .hasMessageContaining("Connection refused");
      new ServerSocket().bind(address);
      System.out.println("done");
      hang();
    }
  }

  @Test
  void aServerOfTheHostIsOutOfReach() throws Exception {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server
          .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .configureBlocking(false);
      run(Connecting.class, "system.config.args=['" + server.socket().getLocalPort() + "']");
      assertThat(server.accept()).isNull();
    }
  }

  static final class Overwriting {
    public static void main(String[] arguments) throws IOException {
      Path file = Path.of(arguments[0]);
      assertThatThrownBy(() -> Files.readString(file)).isInstanceOf(NoSuchFileException.class);
      assertThatThrownBy(() -> new FileInputStream(file.toFile()))
          .isInstanceOf(FileNotFoundException.class);
      assertThat(file.toFile().delete()).isFalse();
      Files.createDirectories(file.getParent());
      assertThat(Files.writeString(file, "simulated")).hasContent("simulated");
      System.out.println("done");
      hang();
    }
  }

  @Test
  void aFileOfTheHostIsOutOfReach(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "real");
    run(Overwriting.class, "system.config.args=['" + file + "']");
    assertThat(file).hasContent("real");
  }

  static final class ChangingTheClassPath {
    public static void main(String[] arguments) throws Exception {
      Path file = Path.of(ChangingTheClassPath.class.getResource("/resource").toURI());
      Path other = file.resolveSibling("other");
      Files.createDirectories(file.getParent());
      for (InGuest.Action change :
          List.<InGuest.Action>of(
              () -> Files.writeString(file, "x"),
              () -> new FileOutputStream(file.toFile()),
              () -> new RandomAccessFile(file.toFile(), "rw"),
              () -> Files.delete(file),
              () -> Files.move(file, other),
              () -> Files.createLink(Path.of("link"), file),
              () -> Files.createFile(other),
              () -> Files.createDirectory(other),
              () -> Files.setLastModifiedTime(file, FileTime.fromMillis(0)),
              () -> Files.setPosixFilePermissions(file, Set.of()),
              () -> Files.setAttribute(file, "unix:mode", 0, LinkOption.NOFOLLOW_LINKS))) {
        assertThatThrownBy(change::run).hasMessageContaining("Read-only file system");
      }
      File old = file.toFile();
      assertThat(
              List.of(
                  old.canWrite(),
                  old.delete(),
                  old.renameTo(other.toFile()),
                  old.setReadOnly(),
                  old.setLastModified(0)))
          .containsOnly(false);
      try (FileChannel channel = FileChannel.open(file, DELETE_ON_CLOSE)) {
        assertThat(channel.map(FileChannel.MapMode.READ_ONLY, 0, 4)).isEqualTo(bytes("real"));
      }
      assertThat(Files.copy(file, Path.of("copy"))).hasContent("real");
      assertThat(old.getParentFile().list()).containsExactly("resource");
      assertThat(file.resolveSibling("../outside")).doesNotExist();
      System.out.println("done");
      hang();
    }
  }

  @Test
  void theClassPathIsReadOnly(@TempDir Path folder) throws Exception {
    Path classes = Files.createDirectory(folder.resolve("classes"));
    Path file = Files.writeString(classes.resolve("resource"), "real");
    Files.createFile(folder.resolve("outside"));
    String attributes = "unix:mode,nlink,ctime,lastModifiedTime";
    Map<String, Object> before = Files.readAttributes(file, attributes);
    run(ChangingTheClassPath.class, "system.config.classpath=['" + classes + "']");
    assertThat(file).hasContent("real");
    assertThat(Files.readAttributes(file, attributes)).isEqualTo(before);
    assertThat(classes.toFile().list()).containsExactly("resource");
  }

  private static void run(Class<?> main, String setting) {
    assertThat(ProgramRun.of(main, setting).withoutViolation().log()).containsExactly("n1 done");
  }
}
