package dev.faultline.program.config;

import static dev.faultline.program.config.ConfigValidator.require;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Checks that the templates, files and main classes of a configuration can be used. */
public final class LaunchValidator {

  /** A node's files are kept in memory, and sent to its process at every start. */
  private static final int MAX_COPY_MEGABYTES = 16;

  private LaunchValidator() {}

  /** Throws an {@link IllegalArgumentException} whose message begins with the path of a setting. */
  public static void check(ProcessSpecBuilder specs) {
    ProgramConfig config = specs.config();
    MustacheTemplateExpander templates =
        new MustacheTemplateExpander(config, specs.servers(), specs.servers().getFirst());
    config
        .sections()
        .forEach((prefix, launch) -> {
          checkTemplates(prefix, launch, templates);
          checkFiles(prefix, launch);
        });
    config
        .roles()
        .forEach((name, role) ->
            role.realServer()
                .ifPresentOrElse(
                    server -> checkRealServer("roles." + name + "." + server.key(), server),
                    () ->
                        checkMain(
                            "roles." + name + ".main",
                            role.launch().over(config.launch()),
                            specs)));
    if (config.roles().values().stream().mapToInt(role -> role.nodes().size()).sum()
        < specs.servers().size()) {
      checkMain("main", config.launch(), specs);
    }
    JvmOptions.parse(config.jvmOptions())
        .properties()
        .values()
        .forEach(text -> templates.check("jvmOptions", text));
    specs.servers().stream()
        .map(config::roleOf)
        .distinct()
        .forEach(role -> checkInit(role, specs, templates));
  }

  /** Checks the steps of the servers that have this role or none, on their class path. */
  private static void checkInit(
      Optional<String> role, ProcessSpecBuilder specs, MustacheTemplateExpander templates) {
    ProgramConfig config = specs.config();
    JvmLaunchConfig launch = role.map(config::launchOfRole).orElse(config.launch());
    List<InitStep> steps = role.map(config::startupOf).orElse(config.startup()).init();
    String list =
        role.filter(name -> !steps.equals(config.startup().init()))
            .map(name -> "roles." + name + ".init")
            .orElse("init");
    for (int i = 0; i < steps.size(); i++) {
      String step = steps.size() == 1 ? list : list + "[" + i + "]";
      checkArguments(step + ".", steps.get(i).args(), templates);
      checkMain(step + ".main", launch.running(steps.get(i)), specs);
    }
  }

  private static void checkArguments(
      String prefix, List<String> args, MustacheTemplateExpander templates) {
    for (int i = 0; i < args.size(); i++) {
      templates.check(prefix + "args[" + i + "]", args.get(i));
    }
  }

  private static void checkTemplates(
      String prefix, JvmLaunchConfig launch, MustacheTemplateExpander templates) {
    checkArguments(prefix, launch.args(), templates);
    launch.properties().forEach((key, text) -> templates.check(prefix + "properties." + key, text));
    launch.env().forEach((key, text) -> templates.check(prefix + "env." + key, text));
    launch.files().forEach((key, text) -> templates.check(prefix + "files." + key, text));
  }

  private static void checkFiles(String prefix, JvmLaunchConfig launch) {
    for (int i = 0; i < launch.classpath().size(); i++) {
      String setting = prefix + "classpath[" + i + "]";
      Path written = launch.classpath().get(i);
      List<Path> entries = ProcessSpecBuilder.entries(written);
      require(
          !entries.isEmpty(),
          setting,
          (written.endsWith("*") ? "no jar matches '" : "there is no file '") + written + "'");
      entries.forEach(entry ->
          require(
              Files.isDirectory(entry) || isJar(entry),
              setting,
              "'" + entry + "' is neither a folder nor a jar that can be read"));
    }
    launch.copy().forEach((path, source) -> checkCopied(prefix + "copy." + path, source));
  }

  private static void checkCopied(String setting, Path source) {
    require(
        Files.isRegularFile(source) && Files.isReadable(source),
        setting,
        "there is no readable file '" + source + "'");
    require(
        source.toFile().length() <= (long) MAX_COPY_MEGABYTES << 20,
        setting,
        "'" + source + "' is larger than " + MAX_COPY_MEGABYTES + " MB");
  }

  private static void checkRealServer(String setting, RealServerConfig server) {
    for (int i = 0; i < server.scripts().size(); i++) {
      checkCopied(setting + ".scripts[" + i + "]", server.scripts().get(i));
    }
    try {
      server.installation();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          setting + (server.binaries().isPresent() ? ".binaries: " : ": ") + e.getMessage(), e);
    }
    server
        .settings()
        .forEach((name, value) ->
            server
                .installation()
                .rejection(name, value)
                .ifPresent(why -> require(false, setting + ".settings." + name, why)));
  }

  private static boolean isJar(Path file) {
    try {
      new ZipFile(file.toFile()).close();
      return true;
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static void checkMain(String setting, JvmLaunchConfig launch, ProcessSpecBuilder specs) {
    require(launch.main().isPresent(), setting, "expected the name of the main class, got nothing");
    String name = launch.main().orElseThrow();
    List<ClassNode> hierarchy =
        new ClassFileReader(specs.classPath(launch)).hierarchy(setting, name);
    require(
        hierarchy.stream().flatMap(type -> type.methods.stream()).anyMatch(LaunchValidator::isMain),
        setting,
        name + " has no main method");
  }

  /** Accepts the same forms as the {@code java} launcher. */
  private static boolean isMain(MethodNode method) {
    return method.name.equals("main")
        && (method.access & Opcodes.ACC_PRIVATE) == 0
        && List.of("([Ljava/lang/String;)V", "()V").contains(method.desc);
  }
}
