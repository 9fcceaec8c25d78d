package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code faultline new}: what it writes can be used at once. */
@Tag("system")
class NewCommandTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  @Test
  void aNewScenarioValidatesAndPasses() {
    Path file = folder.resolve("my-first.yaml");
    Answer answer = shell.run("new", "scenario", folder.resolve("my-first").toString());

    assertThat(answer.code()).isZero();
    assertThat(answer.out()).contains("./faultline run " + file);
    assertThat(Shell.read(file)).contains("name: my-first\n").doesNotContain("${");
    assertThat(shell.run("validate", file.toString()).code()).isZero();
    Answer run = shell.run("run", file.toString(), "--no-files");
    assertThat(run.err()).isEmpty();
    assertThat(run.out()).startsWith("PASS  my-first  seed 1 ");
  }

  @Test
  void aNewScenarioOfServicesPassesItsGates() {
    Path file = folder.resolve("shop.yaml");
    shell.run("new", "scenario", folder.resolve("shop").toString(), "--protocol", "services");
    Answer run = shell.run("run", file.toString(), "--no-files");

    assertThat(Shell.read(file)).doesNotContain("${");
    assertThat(run.err()).isEmpty();
    assertThat(run.out())
        .startsWith("PASS  shop  seed 1 ")
        .contains("timeToPage.dead-host", "falsePages")
        .containsPattern("rollout api +100 %")
        .containsPattern("rollout api +never paged");
  }

  @Test
  void aProtocolOptionThatCannotBeHonouredWritesNothing() {
    String name = folder.resolve("shop").toString();
    Answer unknown = shell.run("new", "scenario", name, "--protocol", "paxos");
    Answer misplaced = shell.run("new", "protocol", name, "--protocol", "services");

    assertThat(unknown.code()).isEqualTo(64);
    assertThat(unknown.err())
        .isEqualTo("--protocol: expected raft or services, which have templates, got 'paxos'\n");
    assertThat(misplaced.code()).isEqualTo(64);
    assertThat(misplaced.err()).isEqualTo("--protocol: only 'new scenario' has this option\n");
    assertThat(folder.resolve("shop.yaml")).doesNotExist();
    assertThat(folder.resolve("shop")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"scenario, --maven, --maven", "program, --template=single, --template"})
  void theOptionsOfAProtocolAreRefusedForOtherKinds(String kind, String argument, String option) {
    Answer answer = shell.run("new", kind, folder.resolve("new/shop").toString(), argument);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).isEqualTo(option + ": only 'new protocol' has this option\n");
    assertThat(folder.resolve("new")).doesNotExist();
  }

  @Test
  void theSpringTemplateKeepsThePlaceholdersOfSpringAndOfItsStandIn() {
    Path made = folder.resolve("my-shop");
    Answer answer = shell.run("new", "program", made.toString(), "--spring");

    assertThat(answer.out()).contains("scenarios/orders.yaml", "target/lib/*", "bug=new-key");
    assertThat(Shell.read(made.resolve("scenarios/orders.yaml")))
        .contains("name: my-shop\n", "ch_${id}");
    assertThat(Shell.read(made.resolve("src/main/java/com/example/orders/OrderService.java")))
        .contains("@Value(\"${bug}\")");
  }

  @Test
  void theSpringTemplateUsesJdbcAndAStandIn() {
    Path made = folder.resolve("my-shop");
    Answer answer = shell.run("new", "program", made.toString(), "--spring");

    assertThat(answer.out()).doesNotContain("PostgreSQL");
    assertThat(Shell.read(made.resolve("pom.xml")))
        .contains("starter-jdbc", "faultline-standins,h2")
        .doesNotContain("jpa", "flyway");
    assertThat(Shell.read(made.resolve("scenarios/orders.yaml")))
        .contains("standin.Postgres")
        .doesNotContain("postgres:");
  }

  @Test
  void theJpaTemplateUsesFlywayAndTheRealServer() {
    Path made = folder.resolve("my-shop");
    Answer answer = shell.run("new", "program", made.toString(), "--spring", "--jpa");

    assertThat(answer.out()).contains("PostgreSQL");
    assertThat(Shell.read(made.resolve("pom.xml")))
        .contains("starter-data-jpa", "starter-flyway")
        .doesNotContain("h2", "{{");
    assertThat(Shell.read(made.resolve("scenarios/orders.yaml")))
        .contains("postgres: {")
        .doesNotContain("standin.Postgres");
    assertThat(Shell.read(made.resolve("src/main/resources/db/migration/V1__schema.sql")))
        .contains("create table orders");
  }

  @Test
  void jpaIsRefusedWithoutSpring() {
    Answer answer = shell.run("new", "program", folder.resolve("shop").toString(), "--jpa");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).isEqualTo("--jpa: only 'new program --spring' has this option\n");
    assertThat(folder.resolve("shop")).doesNotExist();
  }

  @Test
  void springIsRefusedForOtherKinds() {
    Answer answer = shell.run("new", "protocol", folder.resolve("shop").toString(), "--spring");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).isEqualTo("--spring: only 'new program' has this option\n");
  }

  @Test
  void theReplicatedTemplatePassesACampaign() throws IOException {
    // The template has a class Leader of its own.
    Path made = folder.resolve("leader");
    shell.run("new", "protocol", made.toString(), "--template", "replicated");
    assertThat(compile(sources(made), made.resolve("classes"))).isEmpty();

    Answer campaign =
        shell.run(
            "fuzz",
            made.resolve("leader.yaml").toString(),
            "--classpath=" + made.resolve("classes"),
            "--seeds=100",
            "--no-canary",
            "--out=" + folder.resolve("out"));

    assertThat(campaign.out()).startsWith("PASS  leader  ").contains("leader/read-locally");
  }

  @Test
  void aFactOfTheTemplateThatNoInvariantObservesCanTriggerAFault() throws IOException {
    Path made = folder.resolve("leased");
    shell.run("new", "protocol", made.toString(), "--template", "replicated");
    assertThat(compile(sources(made), made.resolve("classes"))).isEmpty();

    Answer run =
        shell.run(
            "run",
            made.resolve("leased.yaml").toString(),
            "--classpath=" + made.resolve("classes"),
            "--set=faults=[{ at: 2s, for: 2s, pause: { target: leader } },"
                + " { on: { fact: Resigned }, for: 10ms, crash: { target: reporter } }]",
            "--no-files");

    assertThat(run.out()).startsWith("PASS  leased  ").containsPattern("s +crash n\\d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "replicated"})
  void aMavenProjectHasTheStandardLayout(String template) throws IOException {
    Path made = folder.resolve("mine");
    Answer answer =
        shell.run("new", "protocol", made.toString(), "--maven", "--template", template);

    assertThat(answer.out())
        .contains("mvn -f " + made + " test", "--classpath " + made.resolve("target/classes"));
    assertThat(
            made.resolve("src/main/resources/META-INF/services/dev.faultline.simulation.Protocol"))
        .hasContent("mine.Mine");
    assertThat(sources(made))
        .contains(
            made.resolve("src/main/java/mine/Mine.java"),
            made.resolve("src/test/java/mine/ScenarioTest.java"));
    assertThat(made.resolve("pom.xml")).content().contains("<artifactId>mine</artifactId>");
  }

  @Test
  void mavenProjectsDependOnTheReleaseNumberWithoutTheCommit() {
    shell.run("new", "protocol", folder.resolve("one").toString(), "--maven");
    shell.run("new", "program", folder.resolve("two").toString());

    assertThat(List.of("one/pom.xml", "two/pom.xml"))
        .allSatisfy(
            pom -> assertThat(folder.resolve(pom)).content().contains("<version>9.9</version>"));
  }

  @Test
  void nothingIsOverwritten() {
    Path file = shell.write("mine.yaml", "precious");
    Answer answer = shell.run("new", "scenario", folder.resolve("mine").toString());

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).isEqualTo(file + " already exists; nothing was written\n");
    assertThat(Shell.read(file)).isEqualTo("precious");
    assertThat(shell.run("new", "protocol", folder.resolve("library/..").toString()).code())
        .isEqualTo(64);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aProjectThatCannotBeCompletedLeavesNothing() {
    // The project's folder fits into the 4096 bytes of a path on Linux, but not all of its files
    // do.
    String deep = ("d".repeat(200) + "/").repeat(18);
    String parent = folder.resolve(deep).toString();
    String target = parent + "/" + "e".repeat(4040 - parent.length() - 200) + "/" + "f".repeat(190);
    Answer answer = shell.run("new", "protocol", target + "/my-register");

    assertThat(answer.code()).isEqualTo(70);
    assertThat(answer.err()).contains("my-register", "nothing was written").hasLineCount(1);
    assertThat(folder.toFile().list()).containsExactly("classpath");
  }

  @Test
  void aFolderThatCannotBeMadeIsOneLine() {
    Path file = shell.write("file", "");
    Answer answer = shell.run("new", "scenario", file.resolve("below").toString());

    assertThat(answer.code()).isEqualTo(70);
    assertThat(answer.err()).startsWith("faultline: cannot write " + file).hasLineCount(1);
    assertThat(answer.err()).doesNotContain("internal error");
  }

  @ParameterizedTest
  @ValueSource(strings = {"My", "2pc", "a b", "a_b", "-a", "a-", ".."})
  void aNameIsWordsInLowerCase(String name) {
    Answer answer = shell.run("new", "scenario", folder + "/" + name);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .isEqualTo("expected a name of words in lower case, joined with '-', got '" + name + "'\n");
  }

  @Test
  void aNewProtocolCompilesAndItsScenarioPasses() {
    Path made = folder.resolve("my-register");
    assertThat(shell.run("new", "protocol", made.toString()).code()).isZero();
    Path source = made.resolve("src/myregister/MyRegister.java");
    assertThat(Shell.read(source)).doesNotContain("${");

    assertThat(compile(List.of(source), made.resolve("classes"))).isEmpty();
    Answer run =
        shell.run(
            "run",
            made.resolve("my-register.yaml").toString(),
            "--classpath",
            made.resolve("classes").toString(),
            "--keep-going",
            "--no-files");
    assertThat(run.out())
        .startsWith("PASS  my-register  seed 1 ")
        .containsPattern("held +.*my-register");
  }

  @Test
  void namesThatMeanSomethingInJavaCompileToo() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String name :
        List.of(
            "list",
            "client",
            "message",
            "node",
            "context",
            "record",
            "string",
            "class",
            "new",
            "java",
            "protocol",
            "system",
            "override",
            "object",
            "state",
            "enum",
            "yield")) {
      Path made = folder.resolve(name);
      assertThat(shell.run("new", "protocol", made.toString()).code()).isZero();
      sources.add(source(made));
    }
    Path classes = folder.resolve("java/classes");
    assertThat(compile(sources, classes)).isEmpty();

    String scenario = folder.resolve("java/java.yaml").toString();
    assertThat(shell.run("run", scenario, "--classpath", classes.toString(), "--no-files").out())
        .startsWith("PASS  java  ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "null"})
  void aNameThatIsAValueInYamlIsRefused(String name) {
    Answer answer = shell.run("new", "protocol", folder.resolve(name).toString());

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .isEqualTo("'" + name + "' is a reserved word in YAML; choose another name\n");
  }

  private static Path source(Path made) throws IOException {
    return sources(made).getFirst();
  }

  private static List<Path> sources(Path made) throws IOException {
    try (Stream<Path> files = Files.walk(made)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }

  @Test
  void aNameThatIsTakenIsRefused() {
    Answer answer = shell.run("new", "protocol", folder.resolve("raft").toString());

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).isEqualTo("the protocol 'raft' already exists; choose another name\n");
    assertThat(folder.resolve("raft")).doesNotExist();
  }

  @Test
  void theCommentsOfANewProtocolBearAnyFolder() throws IOException {
    Path made = folder.resolve("C:\\users and *").resolve("mine");
    assertThat(shell.run("new", "protocol", made.toString()).out())
        .contains("javac")
        .contains(" '" + source(made) + "'");
    assertThat(compile(List.of(source(made)), made.resolve("classes"))).isEmpty();
  }

  @Test
  void theCompilerIsTheOneThatBelongsToThisProgram() throws IOException {
    Path older = Files.createDirectories(folder.resolve("older"));
    Files.writeString(older.resolve("javac"), "");
    assertThat(older.resolve("javac").toFile().setExecutable(true)).isTrue();
    String ours = System.getProperty("java.home") + "/bin";

    assertThat(compileCommand("one", older + ":" + ours)).startsWith(ours + "/javac -cp ");
    assertThat(compileCommand("two", ours + ":" + older)).startsWith("javac -cp ");
  }

  @Test
  void thePrintedCommandCompilesTheTemplateWithoutWarnings() throws Exception {
    String command = compileCommand("printed", "");
    Process javac =
        new ProcessBuilder("sh", "-c", command + " -Xlint:all").redirectErrorStream(true).start();

    assertThat(command).as("a wildcard could match source jars").doesNotContain("/*");
    assertThat(javac.inputReader().lines()).isEmpty();
    assertThat(javac.waitFor()).isZero();
  }

  private String compileCommand(String name, String path) {
    Answer answer =
        shell.knowing(Map.of("PATH", path)).run("new", "protocol", folder.resolve(name).toString());
    return answer
        .out()
        .lines()
        .filter(line -> line.contains("compile it"))
        .map(line -> line.replaceFirst(" *compile it +", ""))
        .findFirst()
        .orElseThrow();
  }

  /** Compiles with every warning on, and gives what the compiler says. */
  private static String compile(List<Path> sources, Path classes) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter said = new StringWriter();
    StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
    compiler
        .getTask(
            said,
            files,
            null,
            List.of("-d", classes.toString(), "-Xlint:all", "--release", "21"),
            null,
            files.getJavaFileObjectsFromPaths(sources))
        .call();
    return said.toString();
  }
}
