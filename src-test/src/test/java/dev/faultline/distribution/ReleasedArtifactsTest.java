package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.faultline.documentation.Modules;
import dev.faultline.family.programs.ProgramCampaignPlugin;
import dev.faultline.family.programs.ProgramRunExplainer;
import dev.faultline.family.programs.ProgramShrinkRestrictions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A family's module in {@code scenarios} brings everything that its plugins need. The class path of
 * each case is computed from the poms, as Maven would.
 */
@Tag("system")
class ReleasedArtifactsTest {
  private static final Path ROOT = Path.of(System.getProperty("faultline.root", "."));
  private static final Path LIB = Path.of(System.getProperty("faultline.dist", "missing"), "lib");
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)</artifactId>");
  private static final Pattern DEPENDENCY =
      Pattern.compile("<dependency>.*?</dependency>", Pattern.DOTALL);
  private static final Pattern NOT_TRANSITIVE =
      Pattern.compile("<optional>true|<scope>(test|provided)");

  /** The transitive dependencies that each of our artifacts declares or inherits. */
  private static final Map<String, List<String>> DECLARED = new HashMap<>();

  @BeforeAll
  static void readPoms() throws IOException {
    for (Path module : Modules.ofDefaultBuild()) {
      String pom = Files.readString(ROOT.resolve(module).resolve("pom.xml"));
      List<String> parentAndSelf = artifacts(pom).limit(2).toList();
      Stream<String> own =
          DEPENDENCY
              .matcher(pom)
              .results()
              .map(MatchResult::group)
              .filter(NOT_TRANSITIVE.asPredicate().negate())
              .flatMap(dependency -> artifacts(dependency).limit(1));
      List<String> inherited = DECLARED.getOrDefault(parentAndSelf.getFirst(), List.of());
      DECLARED.put(parentAndSelf.getLast(), Stream.concat(inherited.stream(), own).toList());
    }
  }

  @Test
  void campaignsFuzzAndShrinkServicesByTheirOwnRules() throws Exception {
    assertThat(run(UserCode.FuzzesServices.class, "scenarios-services"))
        .isEqualTo("3 seeds; keeps system, network, disk, clocks, workload; own shrinking: true");
  }

  @Test
  void theLanguageHasTheGatesOnPaging() throws Exception {
    assertThat(run(UserCode.EvaluatesPagingGates.class, "scenarios-services"))
        .contains("falsePages");
  }

  @Test
  void reportsExplainServicesAndHaveTheirMap() throws Exception {
    assertThat(run(UserCode.ReportsOnServices.class, "scenarios-services").lines())
        .satisfiesExactly(
            headline -> assertThat(headline).contains("rollout of api"),
            page -> assertThat(page).contains("\"callGraph\":{"));
  }

  @Test
  void theLanguageValidatesAProgramsFiles() {
    assertThatThrownBy(() -> run(UserCode.LoadsAProgram.class, "scenarios-programs"))
        .hasMessageContaining("there is no class 'Absent'");
  }

  @Test
  void reportsAndCampaignsHaveThePluginsOfPrograms() throws Exception {
    assertThat(run(UserCode.ListsExplainers.class, "scenarios-programs"))
        .contains(ProgramRunExplainer.class.getName());
    assertThat(run(UserCode.ListsCampaignPlugins.class, "scenarios-programs"))
        .contains(ProgramCampaignPlugin.class.getName(), ProgramShrinkRestrictions.class.getName());
  }

  @Test
  void aProtocolBringsNoToolsWithIt() {
    assertThat(withDependencies("protocols", "programs"))
        .contains("simulator-engine")
        .noneMatch(artifact -> artifact.matches("reports|scenarios.*"));
  }

  private static Stream<String> artifacts(String xml) {
    return ARTIFACT.matcher(xml).results().map(match -> match.group(1));
  }

  private static Set<String> withDependencies(String... artifacts) {
    Set<String> all = new HashSet<>(List.of(artifacts));
    for (String artifact : artifacts) {
      DECLARED
          .getOrDefault(artifact, List.of())
          .forEach(each -> all.addAll(withDependencies(each)));
    }
    return all;
  }

  /** Returns our jars that a build gets for these artifacts, and all jars of other projects. */
  private static URL[] classPath(String... artifacts) throws IOException {
    Set<String> ours = withDependencies(artifacts);
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> versioned = Files.newDirectoryStream(LIB, "*-[0-9]*.jar")) {
      for (Path jar : versioned) {
        String artifact = jar.getFileName().toString().replaceFirst("-[0-9].*", "");
        try (JarFile open = new JarFile(jar.toFile())) {
          if (ours.contains(artifact) || open.getEntry("dev/faultline/") == null) {
            jars.add(jar.toUri().toURL());
          }
        }
      }
    }
    return jars.toArray(URL[]::new);
  }

  private static String run(Class<? extends Supplier<String>> code, String... artifacts)
      throws IOException, ReflectiveOperationException {
    assumeThat(LIB).isDirectory();
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader build = new UserBuild(classPath(artifacts))) {
      thread.setContextClassLoader(build);
      Object instance = build.loadClass(code.getName()).getConstructor().newInstance();
      return (String) ((Supplier<?>) instance).get();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** Has the given jars and {@link UserCode}, but nothing else of this test's class path. */
  private static final class UserBuild extends URLClassLoader {
    UserBuild(URL[] jars) {
      super(jars, ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!name.startsWith(UserCode.class.getName())) {
        return super.findClass(name);
      }
      String file = "/" + name.replace('.', '/') + ".class";
      try (InputStream in = UserCode.class.getResourceAsStream(file)) {
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
