package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.Version;
import dev.faultline.distribution.Installation.Done;
import dev.faultline.documentation.Modules;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Somebody else's machine, with Maven, Gradle and a local repository that is empty at first.
 *
 * @param folder where all its files are
 */
record BuildMachine(Path folder) {
  static final Path ROOT = Path.of(System.getProperty("faultline.root", "."));
  static final String VERSION = Version.current().number();

  private static final Path MAVEN = Path.of(System.getProperty("faultline.maven", "missing"));
  private static final String BUILD = System.getProperty("faultline.build", "target");
  private static final String JVM_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  /** What this machine has fetched before: it serves as one more repository, beside the public. */
  private static final Path FETCHED =
      Path.of(System.getProperty("faultline.repository", "missing"));

  /** Returns the first block in this language of the guide to installing. */
  static String shownBuildFile(String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(Files.readString(ROOT.resolve("docs/guides/install.md")));
    assertThat(block.find()).as("install.md has a block of %s", language).isTrue();
    return block.group(1);
  }

  /** Returns the folder of our group in the local repository. */
  Path installed() {
    return folder.resolve("repository/dev/faultline");
  }

  /** Returns a folder that Maven uses as a remote repository, once it exists. */
  Path release() {
    return folder.resolve("release");
  }

  /** Returns a copy of the checkout that has this build's classes, for {@code maven.main.skip}. */
  Path checkout() throws IOException {
    assumeThat(MAVEN).isExecutable();
    Path checkout = folder.resolve("checkout");
    copy(ROOT.resolve("pom.xml"), checkout.resolve("pom.xml"));
    copy(ROOT.resolve("scenarios/library"), checkout.resolve("scenarios/library"));
    for (Path module : Modules.all()) {
      copy(ROOT.resolve(module).resolve("pom.xml"), checkout.resolve(module).resolve("pom.xml"));
    }
    for (Path module : Modules.ofDefaultBuild()) {
      Path from = ROOT.resolve(module);
      Path to = checkout.resolve(module);

      if (Files.exists(from.resolve("src/main"))) {
        copy(from.resolve("src/main"), to.resolve("src/main"));
        copy(from.resolve(BUILD).resolve("classes"), to.resolve("target/quick/classes"));
      }
    }
    return checkout;
  }

  /** Generates a Maven project with a protocol and two simulation tests. */
  Path newProtocol(String name, String template) {
    Path project = folder.resolve(name);
    InProcess.Done generated =
        InProcess.run("new", "protocol", project.toString(), "--template=" + template, "--maven");
    assertThat(generated.exit()).as(generated.output()).isZero();
    return project;
  }

  /** Fails unless Maven succeeds. */
  void maven(Path project, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(MAVEN.toString(), "-B", "-q"));
    command.addAll(mavenOptions());
    command.addAll(List.of(arguments));
    Done done = run(project, Map.of(), command);
    assertThat(done.exit()).as(done.output()).isZero();
  }

  /** Returns the options that give Maven this machine's repositories. */
  List<String> mavenOptions() throws IOException {
    Path settings = Files.writeString(folder.resolve("settings.xml"), settings());
    return List.of("-s", settings.toString(), localRepositoryOption());
  }

  /** Fails unless the Gradle on the PATH runs a generated protocol's tests with this build file. */
  void gradleTests(String name, String buildFile) throws IOException, InterruptedException {
    Path project = newProtocol(name, "single");
    Files.delete(project.resolve("pom.xml"));
    Files.writeString(project.resolve("settings.gradle"), "");
    Files.writeString(project.resolve("build.gradle"), buildFile);
    Done done =
        run(
            project,
            Map.of("GRADLE_USER_HOME", folder.resolve("gradle").toString()),
            List.of(
                "gradle",
                "--no-daemon",
                "-Dorg.gradle.jvmargs=" + JVM_OPTIONS,
                localRepositoryOption(),
                "test"));
    assertThat(done.exit()).as(done.output()).isZero();
    assertRanBothTests(project.resolve("build/test-results/test"), name);
  }

  /** Fails unless the folder has the report of both tests of a generated protocol. */
  static void assertRanBothTests(Path reports, String name) {
    assertThat(reports.resolve("TEST-" + name.replace("-", "") + ".ScenarioTest.xml"))
        .content()
        .containsPattern("<testsuite [^>]*tests=\"2\"")
        .containsPattern("<testsuite [^>]*skipped=\"0\"");
  }

  Done run(Path directory, Map<String, String> variables, List<String> command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("MAVEN_OPTS", JVM_OPTIONS);
    builder.environment().merge("PATH", File.pathSeparator + MAVEN.getParent(), String::concat);
    builder.environment().putAll(variables);
    return Installation.run(builder, Duration.ofMinutes(20));
  }

  private String localRepositoryOption() {
    return "-Dmaven.repo.local=" + folder.resolve("repository");
  }

  private String settings() {
    String place = "<id>fetched</id><url>" + FETCHED.toUri() + "</url>";
    // The release comes first, because a developer may have installed the same version.
    String release =
        "<repository><id>release</id><url>" + release().toUri() + "</url></repository>";
    return """
    <settings>
      <profiles>
        <profile>
          <id>fetched</id>
          <repositories>%2$s<repository>%1$s</repository></repositories>
          <pluginRepositories><pluginRepository>%1$s</pluginRepository></pluginRepositories>
        </profile>
      </profiles>
      <activeProfiles><activeProfile>fetched</activeProfile></activeProfiles>
    </settings>
    """
        .formatted(place, Files.exists(release()) ? release : "");
  }

  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path place = to.resolve(from.relativize(file).toString());
        Files.createDirectories(place.getParent());
        Files.copy(file, place, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
