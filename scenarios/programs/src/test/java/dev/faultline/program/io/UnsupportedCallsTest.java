package dev.faultline.program.io;

import static dev.faultline.program.InGuest.hang;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.ProgramRun;
import dev.faultline.program.Signals;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.prefs.Preferences;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class UnsupportedCallsTest {

  static final class Caller {
    public static void main(String[] arguments) {
      try {
        call(arguments[0], Path.of(arguments[1]));
      } catch (Throwable thrown) {
        System.out.println(thrown.getClass().getSimpleName());
      }
      hang();
    }

    private static void call(String method, Path file) throws Exception {
      Files.createDirectories(file.getParent());
      switch (method) {
        case "SocketChannel.open" -> SocketChannel.open(StandardProtocolFamily.UNIX);
        case "sendUrgentData" ->
            new Socket("localhost", new ServerSocket(0).getLocalPort()).sendUrgentData(1);
        case "isReachable" -> InetAddress.getLocalHost().isReachable(1);
        case "createSymbolicLink" -> Files.createSymbolicLink(file, file);
        case "newWatchService" -> FileSystems.getDefault().newWatchService();
        case "FileChannel.open" ->
            FileChannel.open(
                file,
                CREATE,
                WRITE,
                (OpenOption)
                    Class.forName("com.sun.nio.file.ExtendedOpenOption")
                        .getField("DIRECT")
                        .get(null));
        case "map" ->
            FileChannel.open(file, CREATE, READ, WRITE)
                .map(FileChannel.MapMode.READ_WRITE, 1 << 28, 1);
        case "setAttribute" -> Files.setAttribute(file.getParent(), "user:key", new byte[1]);
        case "ProcessBuilder.start" -> new ProcessBuilder(file.toString()).start();
        case "System.load" -> System.load(file.toString());
        case "Preferences.userRoot" -> Preferences.class.getMethod("userRoot").invoke(null);
        case "Signal.handle" -> Signals.handle("TERM", previous -> {});
        default -> throw new IllegalArgumentException(method);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SocketChannel.open, a Unix domain socket, UnsupportedOperationException",
    "createSymbolicLink, a symbolic link, UnsupportedOperationException",
    "FileChannel.open, direct I/O, UnsupportedOperationException",
    "map, a mapping beyond, IOException",
    "setAttribute, the native method, UnsupportedOperationException",
    "Preferences.userRoot, java.util.prefs, InvocationTargetException"
  })
  void endsTheRunAndPrintsTheLineThatMakesItThrow(
      String method, String feature, String exception, @TempDir Path folder) {
    String arguments = "system.config.args=[" + method + ", '" + folder.resolve("file") + "']";

    ProgramRun run = ProgramRun.of(Caller.class, arguments, "system.config.unavailable=[java.awt]");

    assertThat(run.violation().check()).isEqualTo("program/unsupported");
    assertThat(run.violation().message())
        .hasLineCount(1)
        .contains(
            method + " at " + Caller.class.getName() + ".call(UnsupportedCallsTest.java:",
            "but " + feature);
    assertThat(run.log()).isEmpty();
    String line = run.violation().stack().orElseThrow().lines().toList().get(1).strip();
    assertThat(line).startsWith("unavailable: [java.awt, ").endsWith(method + "]");
    assertThat(
            ProgramRun.of(Caller.class, arguments, "system.config." + line.replace(": ", "="))
                .withoutViolation()
                .log())
        .containsExactly("n1 " + exception);
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "isReachable, java.net.InetAddress.isReachable, IOException",
    "sendUrgentData, java.net.Socket.sendUrgentData, SocketException",
    "newWatchService, sun.nio.fs.LinuxFileSystem, UnsupportedOperationException",
    "ProcessBuilder.start, java.lang.ProcessBuilder, IOException",
    "System.load, java.lang.System.load, UnsatisfiedLinkError",
    "Signal.handle, jdk.internal.misc.Signal, InvocationTargetException"
  })
  void aHarmlessCallThrowsIfItIsListedAsUnavailable(
      String method, String prefix, String exception, @TempDir Path folder) {
    ProgramRun run =
        ProgramRun.once(
            Caller.class,
            "system.config.args=[" + method + ", '" + folder.resolve("file") + "']",
            "system.config.unavailable=[" + prefix + "]");

    assertThat(run.withoutViolation().log()).containsExactly("n1 " + exception);
    assertThat(folder).isEmptyDirectory();
  }
}
