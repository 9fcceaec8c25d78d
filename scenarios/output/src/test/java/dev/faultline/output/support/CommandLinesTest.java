package dev.faultline.output.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class CommandLinesTest {
  @Test
  void escapedArgumentsAreNotExpandedAgain(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("arguments"), "other");
    List<String> expanded = List.of("plain", "@" + file, "@@twice");
    CommandLine parser = new CommandLine(CommandSpec.create()).setUnmatchedArgumentsAllowed(true);

    assertThat(parser.parseArgs(CommandLines.escaped(expanded)).expandedArgs()).isEqualTo(expanded);
  }
}
