package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Modules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the comments of all pinned types in one run, which costs less than one for each module.
 */
@Tag("system")
class JavadocTest {
  @TempDir private Path folder;

  private record Done(int exit, String output) {}

  @Test
  void thePinnedTypesHaveValidJavadoc() throws Exception {
    List<Path> sources = pinnedSources();
    assertThat(sources).hasSizeGreaterThan(200);

    Done done = javadoc(sources);

    assertThat(done.exit()).as(done.output()).isZero();
  }

  @Test
  void aBrokenLinkIsFound() throws Exception {
    Path source = folder.resolve("Broken.java");
    Files.writeString(source, "/** See {@link Missing}. */ public class Broken {}");

    Done done = javadoc(List.of(source));

    assertThat(done.output()).contains("Broken.java:1");
    assertThat(done.exit()).isNotZero();
  }

  /** Returns the files that the root pom selects for the Javadoc. */
  private static List<Path> pinnedSources() throws IOException {
    List<String> names =
        Release.lines(ApiFile.PINNED).stream()
            .filter(line -> line.matches("dev[.\\w]+"))
            .map(type -> type.replace('.', '/'))
            .flatMap(type -> Stream.of(type, type.replaceFirst("\\w+$", "package-info")))
            .distinct()
            .toList();
    return Modules.ofDefaultBuild().stream()
        .map(Release.ROOT::resolve)
        .map(module -> module.resolve("src/main/java"))
        .flatMap(root -> names.stream().map(name -> root.resolve(name + ".java")))
        .filter(Files::exists)
        .toList();
  }

  private Done javadoc(List<Path> sources) throws IOException, InterruptedException {
    Path files = folder.resolve("sources.txt");
    Files.write(files, sources.stream().map(file -> "'" + file + "'").toList());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "javadoc").toString());
    command.addAll(List.of("-J-XX:+UseSerialGC", "-J-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-Xdoclint:all,-missing", "-quiet", "-encoding", "UTF-8"));
    command.addAll(List.of("-noindex", "-notree", "-d", folder.resolve("apidocs").toString()));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "@" + files));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Done(process.waitFor(), output);
  }
}
