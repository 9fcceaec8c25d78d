package dev.faultline.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.faultline.campaign.FailureSignature;
import dev.faultline.documentation.Modules;
import dev.faultline.node.Node;
import dev.faultline.outside.NondeterminismDetector;
import dev.faultline.scenario.Protocols;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the structure in ARCHITECTURE.md. {@link RulesTest} shows that each rule can fail. */
@Tag("system")
class ArchitectureTest {
  private static final String ROOT = "dev.faultline";
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains("/test-classes/"))
          .withImportOption(location -> !location.contains("/dev/faultline/testkit/"))
          .importPackages(ROOT);

  /** The simulator, its checkers and the systems under test. */
  private static final DescribedPredicate<JavaClass> SIMULATED =
      resideInAPackage(ROOT + "..")
          .and(
              DescribedPredicate.not(
                  resideInAnyPackage(
                      ROOT + ".reports..",
                      ROOT + ".histories..",
                      ROOT + ".program..",
                      ROOT + ".maelstrom.process..",
                      ROOT + ".maelstrom.linux..",
                      ROOT + ".maelstrom.kernel..",
                      ROOT + ".maelstrom.syscall..",
                      ROOT + ".maelstrom.supervisor..",
                      ROOT + ".maelstrom.system..",
                      ROOT + ".standin..",
                      ROOT + ".outside..",
                      ROOT + ".scenario..",
                      ROOT + ".execution..",
                      ROOT + ".comparison..",
                      ROOT + ".sweep..",
                      ROOT + ".campaign..",
                      ROOT + ".explore..",
                      ROOT + ".bisect..",
                      ROOT + ".output..",
                      ROOT + ".debugger..",
                      ROOT + ".cli..",
                      ROOT + ".family..",
                      ROOT + ".junit..")))
          .as("simulated code");

  /** The code that runs in a worker JVM or manages processes, which are shared by a whole JVM. */
  private static final DescribedPredicate<JavaClass> WORKERS =
      resideInAPackage(ROOT + ".program.*")
          .and(
              DescribedPredicate.not(
                  resideInAnyPackage("..config", "..storage", "..system", "..wire")))
          .or(
              resideInAnyPackage(
                  ROOT + ".standin..",
                  ROOT + ".family.kafka.guest",
                  ROOT + ".maelstrom.linux",
                  ROOT + ".maelstrom.syscall",
                  ROOT + ".maelstrom.supervisor"));

  @Test
  void theProjectIsSeen() {
    assertThat(CLASSES.contain(Node.class)).isTrue();
    assertThat(CLASSES.contain(ArchitectureTest.class)).as("tests are left out").isFalse();
  }

  @Test
  void importsRunOneWay() {
    Rules.importsRunOneWay(ImportOrder.ofFaultline()).check(CLASSES);
  }

  /** Maven forbids only cycles between modules, which would still allow one between folders. */
  @Test
  void theTopFoldersDependOnEachOtherOneWay() throws IOException {
    List<String> order = List.of("simulator-core", "protocols", "reports", "scenarios", "src-test");
    Map<String, Integer> ranks = new HashMap<>();
    Map<Path, String> poms = new LinkedHashMap<>();
    for (Path module : Modules.ofProduct()) {
      if (module.startsWith("release")) {
        continue;
      }
      String pom = Files.readString(Scenarios.ROOT.resolve(module).resolve("pom.xml"));
      poms.put(module, pom);
      Matcher own = Pattern.compile("(?m)^  <artifactId>(.+)</artifactId>").matcher(pom);
      assertThat(own.find()).as("the artifact of %s", module).isTrue();
      ranks.put(own.group(1), order.indexOf(module.getName(0).toString()));
    }
    Pattern dependency = Pattern.compile("<artifactId>(.+)</artifactId>(?!\\s*<scope>test)");

    assertThat(poms.size()).isGreaterThan(20);
    poms.forEach((module, pom) ->
        assertThat(dependency.matcher(pom).results().map(found -> found.group(1)))
            .as("the dependencies of %s", module)
            .noneMatch(artifact ->
                ranks.getOrDefault(artifact, -1) > order.indexOf(module.getName(0).toString())));
  }

  @Test
  void thePackagesOfProgramsHaveAnOrder() {
    JavaClasses internal = CLASSES.that(resideInAPackage(ROOT + ".program.*"));
    Rules.importsRunOneWay(ImportOrder.ofPrograms()).check(internal);
    Rules.everyPackageHasItsPlace(ImportOrder.ofPrograms()).check(internal);
  }

  @Test
  void thePackagesOfMaelstromHaveAnOrder() {
    JavaClasses internal = CLASSES.that(resideInAPackage(ROOT + ".maelstrom.."));
    Rules.importsRunOneWay(ImportOrder.ofMaelstrom()).check(internal);
    Rules.everyPackageHasItsPlace(ImportOrder.ofMaelstrom()).check(internal);
  }

  @Test
  void everyPackageHasItsPlace() {
    Rules.everyPackageHasItsPlace(ImportOrder.ofFaultline()).check(CLASSES);
  }

  @Test
  void thePlatformDependsOnNoFamily() {
    Rules.platformKnowsNoFamily(FamilyCode::includes).check(CLASSES);
  }

  /** Bytecode does not show what a string is compared with, so this reads the sources. */
  @Test
  void thePlatformTestsForNoProtocolsName() throws IOException {
    List<String> protocols = Protocols.installed().all().stream().map(Protocol::name).toList();
    List<String> testing =
        sourcesThat(
            module -> !FamilyCode.isModuleOfAFamily(module),
            source -> !FamilyCode.comparisons(source, protocols).isEmpty());
    assertThat(testing).as("only the choice of a template").containsExactly("NewCommand.java");
  }

  /** Returns the names of the main source files of some modules whose text matches. */
  private static List<String> sourcesThat(Predicate<Path> modules, Predicate<String> matches)
      throws IOException {
    List<String> names = new ArrayList<>();
    for (Path module : Modules.ofProduct()) {
      Path sources = Scenarios.ROOT.resolve(module).resolve("src/main/java");
      if (!modules.test(module) || !Files.exists(sources)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (matches.test(Files.readString(file))) {
            names.add(file.getFileName().toString());
          }
        }
      }
    }
    return names;
  }

  @Test
  void packagesFormNoCycle() {
    Rules.noCycles(ROOT).check(CLASSES);
  }

  /** Hosting gives libraries executors and futures like those of the JDK. */
  @Test
  void simulatedCodeUsesNoClockThreadOrFile() {
    Rules.noOutsideWorld(
            SIMULATED
                .and(DescribedPredicate.not(resideInAPackage(ROOT + ".hosting")))
                .as("simulated code"))
        .check(CLASSES);
    Rules.noLocks(SIMULATED).check(CLASSES);
  }

  /** A thread knows its run: rewritten classes and the JDK have nothing else to ask. */
  @Test
  void staticFieldsAreConstants() {
    Rules.noStaticState(ROOT)
        .check(
            CLASSES.that(
                DescribedPredicate.not(equivalentTo(NondeterminismDetector.class).or(WORKERS))));
  }

  @Test
  void whatNodesExchangeIsImmutable() {
    Rules.dataIsImmutable(CLASSES, Fact.class, Node.class).check(CLASSES);
  }

  /** Code that only old programs use is deleted, not deprecated. */
  @Test
  void nothingIsDeprecated() {
    noClasses().should().beAnnotatedWith(Deprecated.class).check(CLASSES);
    noMembers().should().beAnnotatedWith(Deprecated.class).check(CLASSES);
  }

  /** A copy of a list loses whatever a subclass keeps beside the elements. A view is anonymous. */
  @Test
  void noClassImplementsList() {
    noClasses().that().areNotAnonymousClasses().should().beAssignableTo(List.class).check(CLASSES);
  }

  /**
   * {@link FailureSignature} is the exception: it derives a violation's default signature from the
   * message.
   */
  @Test
  void messagesAndLabelsAreNotParsed() {
    Rules.textIsNotParsed()
        .check(CLASSES.that(DescribedPredicate.not(equivalentTo(FailureSignature.class))));
  }

  @Test
  void onlyTheCommandLinePrints() {
    Rules.noPrinting(ROOT, ROOT + ".cli..", ROOT + ".output..")
        .check(CLASSES.that(DescribedPredicate.not(WORKERS)));
  }
}
