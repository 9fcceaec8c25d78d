package dev.faultline.program.io;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.hang;
import static dev.faultline.program.InGuest.host;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import dev.faultline.program.ProgramRun;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class OutputTest {

  static final class Printer {
    public static void main(String[] arguments) throws IOException {
      System.out.print("one ");
      System.err.println("grüße");
      System.out.print("line\nanother\n");
      Files.writeString(Path.of("/dev/stdout"), "device\n");
      System.setOut(new PrintStream(OutputStream.nullOutputStream()));
      System.out.println("hidden");
      try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
        out.write("unfinished".getBytes(UTF_8));
      }
      System.err.println("input " + System.in.read());
    }
  }

  @Test
  void standardStreamsBecomeLinesAndInputBlocks() throws Exception {
    assertThat(ProgramRun.of(Printer.class).withoutViolation().log())
        .containsExactly("n1 grüße", "n1 one line", "n1 another", "n1 device", "n1 unfinished");
  }

  static final class Logging {
    public static void main(String[] arguments) throws IOException {
      Logger logger = Logger.getLogger("test");
      logger.addHandler(new FileHandler("log.xml"));
      logger.fine("hidden");
      logger.info("from " + host());
      System.getLogger("system").log(System.Logger.Level.WARNING, "warned");
      Logger.getGlobal().info("global");
      assertThat(Files.readString(Path.of("log.xml"))).containsOnlyOnce("<message>from " + host());
      System.out.print(Files.readString(Path.of("log.xml")));
      logger.setLevel(Level.OFF);
      Logger.getGlobal().setLevel(Level.OFF);
      hang();
    }
  }

  @Test
  void eachProcessHasItsOwnLoggers() throws Exception {
    assertThat(ProgramRun.of(Logging.class, TWO_NODES).withoutViolation().log())
        .containsOnlyOnce(
            "n1 INFO: from n1",
            "n2 INFO: from n2",
            "n1 WARNING: warned",
            "n2 WARNING: warned",
            "n1 INFO: global",
            "n2 INFO: global")
        .noneMatch(line -> line.contains("hidden"));
  }

  @GuestTest
  void loggingReadsItsConfiguration() throws Exception {
    Files.writeString(
        Path.of("logging"),
        "handlers=java.util.logging.FileHandler\n.level=FINE\njava.util.logging.FileHandler.pattern=out\njava.util.logging.FileHandler.formatter=java.util.logging.SimpleFormatter\njava.util.logging.SimpleFormatter.format=[%5$s]");
    System.setProperty("java.util.logging.config.file", "logging");
    Logger.getLogger("test").fine("detail");
    assertThat(Path.of("out")).hasContent("[detail]");
  }
}
