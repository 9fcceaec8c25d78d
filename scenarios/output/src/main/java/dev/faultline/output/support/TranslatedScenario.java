package dev.faultline.output.support;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioOptionsPlugin.Translation;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.tree.InputException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The scenario that {@link FamilyOptions} describe. It is a temporary file while the command runs,
 * so that commands and their child JVMs load it like any other. Printed commands repeat the
 * options, because the next command may replace the copy in the results.
 */
public final class TranslatedScenario implements AutoCloseable {
  private static final Pattern LEADING_KEY = Pattern.compile("^[a-z][\\w.\\[\\]]*: ");

  private final Translation translation;
  private final List<String> arguments;
  private final Path file;
  private final List<Diagnostic> diagnostics;
  private List<String> unsentRemarks;

  TranslatedScenario(Translation translation, List<String> arguments, List<Diagnostic> ofWords)
      throws IOException {
    this.translation = translation;
    this.diagnostics = Stream.concat(ofWords.stream(), translation.diagnostics().stream()).toList();
    this.unsentRemarks = translation.remarks();
    this.arguments = List.copyOf(arguments);
    this.file = Files.createTempFile("faultline-", ".yaml");
    file.toFile().deleteOnExit();
    Files.writeString(file, translation.text());
  }

  /** Returns the arguments that select this scenario in another command. */
  public List<String> arguments() {
    return arguments;
  }

  /** Returns the diagnostics of the options for a single run. */
  List<Diagnostic> diagnostics() {
    return diagnostics;
  }

  /** Returns the diagnostics of the options for a campaign. */
  public List<Diagnostic> campaignDiagnostics() {
    return Stream.concat(diagnostics.stream(), translation.campaignDiagnostics().stream()).toList();
  }

  public Path file() {
    return file;
  }

  /** Loads the file and, once, passes on the remarks. An error names the option, not a key. */
  public Scenario load(ScenarioLoader loader, List<String> overrides, Consumer<String> remarks) {
    try {
      Scenario loaded = loader.load(file, overrides);
      unsentRemarks.forEach(remarks);
      unsentRemarks = List.of();
      return loaded;
    } catch (ScenarioException e) {
      Optional<InputException> inFile =
          e.input().filter(input -> input.place().origin().equals(file.toString()));
      if (inFile.isEmpty()) {
        throw e;
      }
      int line = Math.clamp(inFile.get().place().line() - 1L, 0, translation.lines().size() - 1);
      throw new ScenarioException(
          "faultline: "
              + translation.lines().get(line).cause().name()
              + ": "
              + LEADING_KEY.matcher(inFile.get().problem()).replaceFirst(""));
    }
  }

  /** Writes a copy into the results below the root output folder, and returns its path. */
  public Path writeTo(Path out, OutputFiles files) throws IOException {
    Path copy = out.resolve(translation.name()).resolve(translation.name() + ".yaml");
    try {
      Files.createDirectories(out.resolve(translation.name()));
      files.write(
          copy,
          "# Each command with options in place of a scenario replaces this file; edit a copy.\n"
              + translation.text(),
          ChecksumComment.SCENARIO);
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(copy, e);
    }
    return copy;
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(file);
  }
}
