package dev.faultline.cli.command.reference;

import com.samskivert.mustache.Mustache;
import dev.faultline.output.record.AtomicFileWriter;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.terminal.Rows;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Protocol;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code new} command: creates a scenario, a protocol or a program from a template. */
@Command(
    name = "new",
    description = "Creates a commented scenario, protocol or program template.",
    footer = {
      "",
      "Examples:",
      "  faultline new scenario my-partition     writes my-partition.yaml",
      "  faultline new scenario shop --protocol services",
      "                                          writes shop.yaml, with three tiers",
      "  faultline new protocol my-register      writes the folder my-register",
      "  faultline new protocol my-cluster --template replicated --maven",
      "                                          writes a Maven project with three servers",
      "  faultline new program my-store          writes a Maven project with an ordinary server",
      "  faultline new program my-shop --spring  writes a Spring Boot service with its dependencies"
    })
public final class NewCommand implements Callable<Integer> {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z]+)\\}");

  private static final Set<String> YAML_LITERALS = Set.of("true", "false", "null");

  private static final String INSTALL = "'mvn -Dquick -DskipTests install' in Faultline's checkout";

  private final CliEnvironment environment;

  /** The files and folders that this command has created, the last first. */
  private final Deque<Path> created = new ArrayDeque<>();

  @Parameters(index = "0", paramLabel = "KIND", description = "scenario, protocol or program")
  private Kind kind;

  @Parameters(
      index = "1",
      paramLabel = "NAME",
      description = "lower-case words joined with '-', optionally preceded by a folder")
  private String target;

  @Option(
      names = "--protocol",
      paramLabel = "NAME",
      description = "the protocol of a new scenario: raft (default) or services")
  private @Nullable String protocol;

  @Option(
      names = "--template",
      paramLabel = "NAME",
      description =
          "what a new protocol starts as: single (default), a register on one server, or"
              + " replicated, a register on several servers with elections and a lease")
  private @Nullable ProtocolTemplate template;

  @Option(
      names = "--maven",
      description = "write a new protocol as a Maven project with simulation tests")
  private boolean maven;

  @Option(
      names = "--spring",
      description =
          "write a new program as a Spring Boot order service, with stand-ins for its database"
              + " and its payment provider")
  private boolean spring;

  @Option(
      names = "--jpa",
      description = "with --spring: use JPA, Flyway and the installed PostgreSQL server")
  private boolean jpa;

  enum Kind {
    SCENARIO,
    PROTOCOL,
    PROGRAM;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public NewCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    Path path = Path.of(target);
    String name = path.getFileName() == null ? "" : path.getFileName().toString();
    if (!NAME.matcher(name).matches()) {
      throw new ScenarioException(
          "expected a name of words in lower case, joined with '-', got '" + name + "'");
    }
    if (name.length() > ScenarioLoader.MAX_NAME_LENGTH) {
      throw new ScenarioException(
          "expected a name of at most "
              + ScenarioLoader.MAX_NAME_LENGTH
              + " characters, got "
              + name.length());
    }
    if (YAML_LITERALS.contains(name)) {
      throw new ScenarioException("'" + name + "' is a reserved word in YAML; choose another name");
    }
    if (kind != Kind.SCENARIO && protocol != null) {
      throw new ScenarioException("--protocol: only 'new scenario' has this option");
    }
    if (kind != Kind.PROTOCOL && (template != null || maven)) {
      String option = maven ? "--maven" : "--template";
      throw new ScenarioException(option + ": only 'new protocol' has this option");
    }
    if (kind != Kind.PROGRAM && spring) {
      throw new ScenarioException("--spring: only 'new program' has this option");
    }
    if (jpa && !spring) {
      throw new ScenarioException("--jpa: only 'new program --spring' has this option");
    }
    switch (kind) {
      case SCENARIO -> scenario(path.resolveSibling(name + ".yaml"), name);
      case PROTOCOL -> protocol(path, name);
      case PROGRAM -> program(path, name);
    }
    return ExitCode.AS_EXPECTED;
  }

  private void scenario(Path file, String name) throws IOException {
    OutputFiles.requireNew(file);
    Map<String, String> values =
        Map.of(
            "name",
            name,
            "file",
            ShellCommand.quoted(file.toString()),
            "command",
            environment.quotedCommand());
    write(file, resource(scenarioTemplate()), values);
    report("wrote", file.toString());
    report("run it", environment.quotedCommand() + " run " + ShellCommand.quoted(file.toString()));
  }

  private String scenarioTemplate() {
    return switch (Objects.requireNonNullElse(protocol, "raft")) {
      case "raft" -> "scenario.yaml";
      case "services" -> "services.yaml";
      default ->
          throw new ScenarioException(
              "--protocol: expected raft or services, which have templates, got '"
                  + protocol
                  + "'");
    };
  }

  private void protocol(Path folder, String name) throws IOException {
    if (Protocols.installed().find(name).isPresent()) {
      throw new ScenarioException(
          "the protocol '" + name + "' already exists; choose another name");
    }
    OutputFiles.requireNew(folder);
    ProtocolTemplate chosen = Objects.requireNonNullElse(template, ProtocolTemplate.SINGLE);
    String main = resource(chosen + "/Protocol.java.txt");
    String test = resource("maven/ScenarioTest.java.txt");
    SequencedMap<String, String> others = new LinkedHashMap<>();
    for (String file : chosen.otherSources()) {
      others.put(file, resource(chosen + "/" + file + ".txt"));
    }
    GeneratedClassNames names =
        GeneratedClassNames.of(name, main + String.join("", others.values()) + (maven ? test : ""));
    Path sourceRoot = folder.resolve(maven ? "src/main/java" : "src");
    Path source = sourceRoot.resolve(names.packageName()).resolve(names.className() + ".java");
    Path classes = folder.resolve(maven ? "target/classes" : "classes");
    Path scenario = folder.resolve(name + ".yaml");
    String compile =
        maven
            ? mavenCommand(folder, "compile")
            : javac().protocolCommand(sourceRoot, source, classes);
    String run = runCommand(scenario, classes.toString());
    Map<String, String> values =
        Map.ofEntries(
            Map.entry("name", name),
            Map.entry("version", artifactVersion()),
            Map.entry("package", names.packageName()),
            Map.entry("class", names.className()),
            Map.entry("compile", inComment(compile)),
            Map.entry("run", inComment(run)));
    write(source, main, values);
    for (Map.Entry<String, String> other : others.entrySet()) {
      write(source.resolveSibling(other.getKey()), other.getValue(), values);
    }
    write(scenario, resource(chosen + "/protocol.yaml"), values);
    Path resources = maven ? folder.resolve("src/main/resources") : classes;
    write(
        resources.resolve("META-INF/services").resolve(Protocol.class.getName()),
        "${package}.${class}\n",
        values);
    if (maven) {
      Path tests = folder.resolve("src/test/java").resolve(names.packageName());
      write(tests.resolve("ScenarioTest.java"), test, values);
      write(folder.resolve("pom.xml"), resource("maven/pom.xml.txt"), values);
    }
    report("wrote", folder.toString());
    if (maven) {
      report("it needs", INSTALL);
      report("test it", mavenCommand(folder, "test"));
    } else {
      report("compile it", compile);
    }
    report("run it", run);
  }

  private void program(Path folder, String name) throws IOException {
    OutputFiles.requireNew(folder);
    Map<String, String> values = Map.of("name", name, "version", artifactVersion());
    ProgramTemplate chosen = programTemplate();
    for (String each : chosen.files()) {
      Path file = folder.resolve(each);
      String text = resource(chosen.resourceOf(file));
      write(file, spring ? selectPersistence(text) : text, values);
    }
    report("wrote", folder.toString());
    if (spring) {
      report(
          "it needs",
          "Linux, JDK 25, " + (jpa ? "PostgreSQL, a C compiler, " : "") + "and " + INSTALL);
      report("test it", mavenCommand(folder, "test"));
      reportRuns(folder, chosen);
    } else {
      // This program has no dependencies, so it runs without Maven.
      List<Path> sources = chosen.sourcesWithoutTests().stream().map(folder::resolve).toList();
      Protocol<?> program = Protocols.installed().find("program").orElseThrow();
      Path classes = folder.resolve(chosen.classPath().getFirst());
      report("it needs", "Linux and JDK 25");
      report("compile it", javac().command(program, sources, classes));
      reportRuns(folder, chosen);
      report("JUnit needs", INSTALL);
      report("test it", mavenCommand(folder, "test"));
    }
  }

  private ProgramTemplate programTemplate() {
    if (jpa) {
      return ProgramTemplate.SPRING_JPA;
    }
    return spring ? ProgramTemplate.SPRING : ProgramTemplate.STORE;
  }

  /** The two Spring services share their files, and differ in Mustache sections named "jpa". */
  private String selectPersistence(String text) {
    return Mustache.compiler().compile(text).execute(Map.of("jpa", jpa));
  }

  private void reportRuns(Path folder, ProgramTemplate program) {
    String classPath =
        program.classPath().stream()
            .map(entry -> folder + File.separator + entry)
            .collect(Collectors.joining(File.pathSeparator));
    report("run it", runCommand(folder.resolve(program.scenario()), classPath));
    report("break it", "add --set system.config.properties." + program.bugProperty());
  }

  private JavacCommandBuilder javac() {
    return new JavacCommandBuilder(
        Path.of(System.getProperty("java.home")), environment.variables());
  }

  /** Returns the version without the commit of the build, which Maven's artifacts do not have. */
  private String artifactVersion() {
    return environment.version().replaceFirst("\\+.*", "");
  }

  private static String mavenCommand(Path folder, String phase) {
    return ShellCommand.of("mvn", List.of("-f", folder.toString(), phase));
  }

  private String runCommand(Path scenario, String classPath) {
    return ShellCommand.of(
        environment.command(), List.of("run", scenario.toString(), "--classpath", classPath));
  }

  /** Escapes a command for a Java comment, where a backslash and a 'u' start a Unicode escape. */
  private static String inComment(String command) {
    return command.replace("\\u", "\\\\u").replace("*/", "*&#47;");
  }

  /** Writes a file, or else removes all that the command has created. */
  private void write(Path file, String template, Map<String, String> values) throws IOException {
    Deque<Path> missing = new ArrayDeque<>();
    for (Path each = file;
        each != null && !Files.exists(each, LinkOption.NOFOLLOW_LINKS);
        each = each.getParent()) {
      missing.push(each);
    }
    missing.forEach(created::push);
    try {
      AtomicFileWriter.write(file, fill(template, values));
    } catch (IOException e) {
      // This deletes no folder that has other files.
      created.forEach(each -> each.toFile().delete());
      throw new IOException(
          "cannot write " + file + ": " + FileErrors.reason(e) + "; nothing was written", e);
    }
  }

  private static String resource(String name) throws IOException {
    try (InputStream text =
        NewCommand.class.getResourceAsStream("/dev/faultline/cli/new/" + name)) {
      if (text == null) {
        throw new IllegalStateException("the template " + name + " is missing");
      }
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Keeps unknown placeholders, which belong to Spring or to a stand-in. */
  private static String fill(String template, Map<String, String> values) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(
            place -> Matcher.quoteReplacement(values.getOrDefault(place.group(1), place.group())));
  }

  private void report(String name, String value) {
    environment.out().print(new Rows(environment.ink()).whole(name, value));
  }
}
