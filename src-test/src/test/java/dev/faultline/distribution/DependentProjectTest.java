package dev.faultline.distribution;

import static dev.faultline.distribution.BuildMachine.ROOT;
import static dev.faultline.distribution.BuildMachine.VERSION;
import static dev.faultline.distribution.BuildMachine.assertRanBothTests;
import static dev.faultline.distribution.BuildMachine.copy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.distribution.Installation.Done;
import dev.faultline.documentation.Modules;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Somebody else's project, built with Maven on a machine that has only what we installed there. */
@Tag("nightly")
@Execution(ExecutionMode.SAME_THREAD) // The builds share a local repository.
class DependentProjectTest {

  private static final Path RELEASED_PROGRAMS = ROOT.resolve("src-test/compat/50d419b1b/programs");

  @TempDir private static Path folder;
  private static BuildMachine machine;

  @BeforeAll
  static void install() throws Exception {
    machine = new BuildMachine(folder);

    machine.maven(
        machine.checkout(),
        "install",
        "--projects=:scenarios,:protocols,:faultline-standins,:faultline-bom",
        "--also-make",
        "-Dquick",
        "-Dmaven.main.skip=true",
        "-Dmaven.test.skip=true",
        "-Dassembly.skipAssembly=true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"simulator-engine", "simulator-core", "protocols-kit"})
  void theSourcesWithTheirJavadocAreInstalled(String artifact) {
    assertThat(machine.installed().resolve(artifact))
        .isDirectoryRecursivelyContaining("glob:**/" + artifact + "-*-sources.jar");
  }

  @Test
  void aGeneratedProtocolBuildsAndPassesItsSimulationTests() throws Exception {
    Path project = machine.newProtocol("my-cluster", "replicated");

    machine.maven(project, "test", "-Dfaultline.seeds=20");

    assertRanBothTests(project.resolve("target/surefire-reports"), "my-cluster");
  }

  /**
   * Starts the alias as JBang does, with the libraries of the distribution for its dependencies.
   */
  @Test
  void theAliasForJBangRunsAScenarioOfTheLibraryInTheJar() throws Exception {
    JsonNode alias =
        JsonMapper.shared().readTree(ROOT.resolve("jbang-catalog.json")).at("/aliases/faultline");
    assertThat(alias.get("script-ref").asString()).isEqualTo("dev.faultline:scenarios:" + VERSION);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    alias.get("java-options").forEach(option -> command.add(option.asString()));
    String dependencies = System.getProperty("faultline.dist") + "/lib/*";
    command.addAll(List.of("-cp", installedJar() + File.pathSeparator + dependencies));
    command.addAll(List.of(alias.get("main").asString(), "run", "raft/calm", "--no-files"));

    Done done =
        machine.run(folder, Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString()), command);

    assertThat(done.output()).startsWith("PASS  raft-calm");
    assertThat(done.exit()).isZero();
  }

  @Test
  void theBomChoosesTheVersionOfEachOfOurArtifactsAndOfNoOther() throws IOException {
    List<String> ours = new ArrayList<>();
    for (Path module : Modules.ofProduct()) {
      String pom = Files.readString(ROOT.resolve(module).resolve("pom.xml"));
      if (!pom.contains("<packaging>pom<") && !pom.contains("<maven.deploy.skip>true<")) {
        ours.add(artifactIds(pom).get(1));
      }
    }
    ours.add("faultline-bom");

    String bom = Files.readString(installed("faultline-bom", VERSION, ".pom"));

    assertThat(artifactIds(bom)).containsExactlyInAnyOrderElementsOf(ours);
  }

  @Test
  void theSpringTemplatePassesAndItsThreeBugsFail() throws Exception {
    Path project = folder.resolve("my-shop");
    assertThat(InProcess.run("new", "program", project.toString(), "--spring").exit()).isZero();

    assertPassesItsFourTests(project);
  }

  @Test
  void theJpaTemplatePassesAndItsThreeBugsFail() throws Exception {
    Path project = folder.resolve("my-jpa-shop");
    assertThat(InProcess.run("new", "program", project.toString(), "--spring", "--jpa").exit())
        .isZero();

    assertPassesItsFourTests(project);
  }

  @Test
  void theProtocolProjectOfRelease110PassesWithOnlyItsVersionChanged() throws Exception {
    Path project = releasedProject("store-maven");

    machine.maven(project, "test", "-Dfaultline.seeds=5");

    assertRanBothTests(project.resolve("target/surefire-reports"), "store");
    assertThat(project.resolve("target/surefire-reports/TEST-store.StoreTest.xml")).exists();
  }

  @Test
  void theOtherBuildsOfRelease110PassWithOnlyTheirVersionChanged() throws Exception {
    machine.maven(releasedProject("my-store"), "test");
    assertPassesItsFourTests(releasedProject("my-shop"));
    assertPassesItsFourTests(releasedProject("my-shop-jpa"));
    machine.gradleTests(
        "released-gradle", withCurrentVersion(RELEASED_PROGRAMS.resolve("builds/build.gradle")));
  }

  private static Path releasedProject(String name) throws IOException {
    Path project = folder.resolve("released").resolve(name);
    copy(RELEASED_PROGRAMS.resolve(name), project);
    Files.writeString(project.resolve("pom.xml"), withCurrentVersion(project.resolve("pom.xml")));
    return project;
  }

  private static String withCurrentVersion(Path buildFile) throws IOException {
    return Files.readString(buildFile).replaceAll("(?<=[>:])1\\.1\\.0\\b", VERSION);
  }

  private static void assertPassesItsFourTests(Path project) throws Exception {
    machine.maven(project, "test");

    assertThat(project.resolve("target/surefire-reports/TEST-com.example.orders.OrdersTest.xml"))
        .content()
        .containsPattern("<testsuite [^>]*tests=\"4\"");
  }

  @Test
  @DisplayName("after `mvn install`, the README's lines are all that a project needs")
  void dependsOnInstalledModules() throws Exception {
    assertThat(jarsNamedByTheInstalledJar())
        .as("compilers warn of jars that are not there")
        .isNull();

    Path project = folder.resolve("project");
    for (String part : List.of("pom.xml", "scenarios", "src")) {
      copy(ROOT.resolve("src-test/example").resolve(part), project.resolve(part));
    }
    Path pom = project.resolve("pom.xml");
    Files.writeString(pom, withLinesOfReadme(Files.readString(pom)));
    machine.maven(
        project,
        "test",
        "-Dtest=MirrorTest#noticesAPrimaryThatDoesNotWait",
        // The jar only names the agent; the class is in one of its dependencies.
        "-DargLine=-javaagent:" + installedJar());
    assertThat(project.resolve("target/surefire-reports/TEST-com.example.mirror.MirrorTest.xml"))
        .content()
        .containsPattern("<testsuite [^>]*tests=\"[1-9]");
  }

  private @Nullable String jarsNamedByTheInstalledJar() throws IOException {
    try (JarFile open = new JarFile(installedJar().toFile())) {
      return open.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
    }
  }

  private static Path installedJar() {
    return installed("scenarios", VERSION, ".jar");
  }

  private static Path installed(String artifact, String version, String ending) {
    return machine
        .installed()
        .resolve(Path.of(artifact, version, artifact + "-" + version + ending));
  }

  private static List<String> artifactIds(String pom) {
    return Pattern.compile("<artifactId>(.*?)<")
        .matcher(pom)
        .results()
        .map(id -> id.group(1))
        .toList();
  }

  /** Our example, with its dependency on us as the README says it. */
  private static String withLinesOfReadme(String pom) throws IOException {
    Pattern dependency =
        Pattern.compile(
            "<dependency>\\s*<groupId>dev\\.faultline</groupId>\\s*"
                + "<artifactId>scenarios</artifactId>.*?</dependency>",
            Pattern.DOTALL);
    Matcher readme = dependency.matcher(Files.readString(ROOT.resolve("README.md")));
    assertThat(readme.find()).as("README.md says how another project depends on us").isTrue();
    assertThat(pom).containsPattern(dependency);
    return dependency.matcher(pom).replaceFirst(Matcher.quoteReplacement(readme.group()));
  }
}
