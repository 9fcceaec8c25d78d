package dev.faultline.terminal;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs commands with their default output, and with their files in a folder. */
record Terminal(Path folder) {
  /** What a command printed. */
  record Screen(int exit, List<String> lines) {
    /** Returns the output in one line, so that a phrase is found wherever it was wrapped. */
    String text() {
      return String.join(" ", lines).replaceAll("\\s+", " ");
    }

    String valueOf(String label) {
      return lines.stream()
          .filter(line -> line.startsWith(label + ":"))
          .map(line -> line.substring(label.length() + 1).strip())
          .findFirst()
          .orElseThrow();
    }
  }

  Screen type(String... arguments) {
    InProcess.Done done = InProcess.runConcise(arguments);
    return new Screen(done.exit(), done.output().lines().toList());
  }

  /** Runs the scenario with this text, without writing files. */
  Screen run(String yaml, String... options) {
    return type(
        Stream.concat(Stream.of("run", write(yaml), "--no-files"), Stream.of(options))
            .toArray(String[]::new));
  }

  String write(String yaml) {
    try {
      return Files.writeString(folder.resolve("case.yaml"), yaml).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String out() {
    return folder.resolve("out").toString();
  }
}
