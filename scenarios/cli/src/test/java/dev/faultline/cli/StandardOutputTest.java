package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandListener;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ShutdownHandler;
import dev.faultline.output.support.StandardOutput;
import dev.faultline.output.terminal.TerminalStyle;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Results that do not arrive. */
class StandardOutputTest {
  @TempDir private Path folder;
  private final StringWriter err = new StringWriter();

  @Test
  void outputThatIsLostIsAnError() {
    assertThat(schemaTo("No space left on device")).isEqualTo(ExitCode.INTERNAL_ERROR);
    assertThat(err).hasToString("faultline: not all output could be written\n");
  }

  @Test
  void aReaderThatLeftWantsNoMore() {
    assertThat(schemaTo("Broken pipe")).isZero();
    String inTheLanguageOfTheUser = StandardOutput.brokenPipeMessage();
    assertThat(inTheLanguageOfTheUser).isNotEmpty();
    assertThat(schemaTo(inTheLanguageOfTheUser)).isZero();
    assertThat(err.toString()).isEmpty();
  }

  /** Prints much to a place that takes nothing. */
  private int schemaTo(String trouble) {
    OutputStream full =
        new OutputStream() {
          @Override
          public void write(int single) throws IOException {
            throw new IOException(trouble);
          }
        };
    CliEnvironment surroundings =
        new CliEnvironment(
            InputStream.nullInputStream(),
            new PrintWriter(new StandardOutput(full), false, StandardCharsets.UTF_8),
            new PrintWriter(err),
            new TerminalStyle(false, true),
            false,
            Optional.empty(),
            folder,
            "./faultline",
            "9.9+abc1234",
            Map.of(),
            new ShutdownHandler(),
            CommandListener.NONE);
    return new Faultline(surroundings).run("schema");
  }
}
