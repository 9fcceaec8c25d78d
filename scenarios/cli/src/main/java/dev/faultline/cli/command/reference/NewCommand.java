package dev.faultline.cli.command.reference;

import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ExitCode;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.Protocol;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
      "  faultline new program my-store          writes a Maven project with an ordinary server"
    })
public final class NewCommand implements Callable<Integer> {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z]+)\\}");

  private static final Set<String> YAML_LITERALS = Set.of("true", "false", "null");

  /** The files of a new program; the template of each is {@code program/FILE_NAME.txt}. */
  private static final List<String> PROGRAM_FILES =
      List.of(
          "pom.xml",
          "README.md",
          "scenarios/crashes.yaml",
          "src/main/java/com/example/store/Server.java",
          "src/main/java/com/example/store/Store.java",
          "src/test/java/com/example/store/StoreAdapter.java",
          "src/test/java/com/example/store/StoreTest.java");

  private final CliEnvironment environment;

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
    switch (kind) {
      case SCENARIO -> scenario(path.resolveSibling(name + ".yaml"), name);
      case PROTOCOL -> protocol(path, name);
      case PROGRAM -> program(path, name);
    }
    return ExitCode.AS_EXPECTED;
  }

  private void scenario(Path file, String name) throws IOException {
    requireNew(file);
    Map<String, String> values =
        Map.of("name", name, "file", file.toString(), "command", environment.command());
    write(file, template(scenarioTemplate()), values);
    report("wrote", file.toString());
    report("run it", environment.command() + " run " + ShellCommand.quoted(file.toString()));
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
    requireNew(folder);
    String template = template("Protocol.java.txt");
    GeneratedClassNames names = GeneratedClassNames.of(name, template);
    Path source =
        folder.resolve("src").resolve(names.packageName()).resolve(names.className() + ".java");
    Path scenario = folder.resolve(name + ".yaml");
    Path classes = folder.resolve("classes");
    String compile =
        new JavacCommandBuilder(Path.of(System.getProperty("java.home")), environment.variables())
            .command(source, classes);
    String run =
        ShellCommand.of(
            environment.command(),
            List.of("run", scenario.toString(), "--classpath", classes.toString()));
    Map<String, String> values =
        Map.ofEntries(
            Map.entry("name", name),
            Map.entry("package", names.packageName()),
            Map.entry("class", names.className()),
            Map.entry("compile", inComment(compile)),
            Map.entry("run", inComment(run)));
    write(source, template, values);
    write(scenario, template("protocol.yaml"), values);
    Path services = classes.resolve("META-INF").resolve("services");
    Files.createDirectories(services);
    Files.writeString(
        services.resolve(Protocol.class.getName()),
        names.packageName() + "." + names.className() + "\n");
    report("wrote", folder.toString());
    report("compile it", compile);
    report("run it", run);
  }

  private void program(Path folder, String name) throws IOException {
    requireNew(folder);
    Map<String, String> values = Map.of("name", name, "version", environment.version());
    for (String each : PROGRAM_FILES) {
      Path file = folder.resolve(each);
      write(file, template("program/" + file.getFileName() + ".txt"), values);
    }
    String scenario = folder.resolve("scenarios/crashes.yaml").toString();
    String classes =
        folder.resolve("target/classes")
            + File.pathSeparator
            + folder.resolve("target/test-classes");
    report("wrote", folder.toString());
    report(
        "it needs", "Linux, JDK 25, and 'mvn -Dquick -DskipTests install' in Faultline's checkout");
    report("test it", ShellCommand.of("mvn", List.of("-f", folder.toString(), "test")));
    report(
        "run it",
        ShellCommand.of(environment.command(), List.of("run", scenario, "--classpath", classes)));
    report("break it", "add --set system.config.properties.skipFsync=true");
  }

  /** Escapes a command for a Java comment, where a backslash and a 'u' start a Unicode escape. */
  private static String inComment(String command) {
    return command.replace("\\u", "\\\\u").replace("*/", "*&#47;");
  }

  private static void requireNew(Path path) {
    if (Files.exists(path)) {
      throw new ScenarioException(path + " already exists; nothing was written");
    }
  }

  private static void write(Path file, String template, Map<String, String> values)
      throws IOException {
    Path folder = file.getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    Files.writeString(
        file, fill(template, values), StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
  }

  private static String template(String name) throws IOException {
    try (InputStream text =
        NewCommand.class.getResourceAsStream("/dev/faultline/cli/new/" + name)) {
      if (text == null) {
        throw new IllegalStateException("the template " + name + " is missing");
      }
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String fill(String template, Map<String, String> values) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(place -> Matcher.quoteReplacement(values.getOrDefault(place.group(1), "")));
  }

  private void report(String name, String value) {
    environment.out().print(new Rows(environment.ink()).whole(name, value));
  }
}
