package dev.faultline.program.config;

import dev.faultline.node.SimulatorFailureException;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.program.wire.ServerSpec;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns the configuration into what each node's process is started with. */
public record ProcessSpecBuilder(
    ProgramConfig config, List<NodeId> servers, List<String> classPath) {

  public ProcessSpec of(NodeId node) {
    return of(node, servers.contains(node) ? config.launchOf(node) : config.launchOfClients());
  }

  public ProcessSpec of(NodeId server, InitStep step) {
    return of(server, config.launchOf(server).running(step));
  }

  private ProcessSpec of(NodeId node, JvmLaunchConfig launch) {
    boolean isClient = !servers.contains(node);
    Optional<ServerSpec> real = config.realServerOf(node).map(RealServerConfig::spec);
    JvmOptions options = JvmOptions.parse(config.jvmOptions());
    SortedMap<String, String> properties = options.properties();
    properties.putAll(launch.properties());
    MustacheTemplateExpander templates = new MustacheTemplateExpander(config, servers, node);
    return new ProcessSpec(
        node.name(),
        servers.stream().map(NodeId::name).toList(),
        isClient,
        real.isPresent() ? real.get().product() : entryPoint(node, launch),
        launch.args().stream().map(templates::expand).toList(),
        classPath(launch),
        config.ownCode(),
        templates.expand(properties),
        templates.expand(launch.env()),
        real.isPresent() ? new TreeMap<>(real.get().files()) : files(launch, templates),
        config.unavailable(),
        options.memory(),
        config.preemption().value(),
        config.preemptionDelay().toNanos(),
        config.partialReads().value(),
        config.writeback().toNanos(),
        real);
  }

  public StartupConfig startupOf(NodeId node) {
    if (node.equals(FinalChecker.NODE)) {
      return StartupConfig.DEFAULT;
    }
    return servers.contains(node)
        ? config.startupOf(node)
        : new StartupConfig(List.of(), config.client().dependsOn(), Optional.empty());
  }

  /** Returns the servers that a name in {@code dependsOn} stands for. */
  public List<NodeId> serversOf(String dependency) {
    ServerRoleConfig role = config.roles().get(dependency);
    return role == null ? servers : role.nodes();
  }

  /** Returns the server with a step that starts first, so that it never waits for another one. */
  public NodeId firstServerWith(InitStep step) {
    return servers.stream()
        .filter(server -> startupOf(server).init().contains(step))
        .min(Comparator.comparingInt(server -> startOrder(startupOf(server), new HashMap<>())))
        .orElseThrow();
  }

  /** Returns the length of the longest chain of dependencies; {@code known} has those of roles. */
  private int startOrder(StartupConfig startup, Map<String, Integer> known) {
    int longest = 0;
    for (String role : startup.dependsOn()) {
      if (!known.containsKey(role)) {
        known.put(role, startOrder(config.startupOf(role), known));
      }
      longest = Math.max(longest, 1 + known.getOrDefault(role, 0));
    }
    return longest;
  }

  private String entryPoint(NodeId node, JvmLaunchConfig launch) {
    return (node.equals(FinalChecker.NODE)
            ? config.finalCheck().flatMap(FinalCheckConfig::main)
            : launch.main())
        .orElseThrow();
  }

  /** Returns a copy whose processes also see this jar or folder, after all others. */
  public ProcessSpecBuilder withLibrary(Path library) {
    return new ProcessSpecBuilder(
        config,
        servers,
        Stream.concat(classPath.stream(), Stream.of(library.toString())).distinct().toList());
  }

  /** Returns the jars and folders of all servers and clients. */
  public List<String> allClassPaths() {
    return config.sections().values().stream()
        .flatMap(launch -> classPath(launch).stream())
        .distinct()
        .toList();
  }

  List<String> classPath(JvmLaunchConfig launch) {
    return Stream.concat(
            launch.classpath().stream()
                .flatMap(entry -> entries(entry).stream())
                .map(Path::toString),
            classPath.stream())
        .toList();
  }

  /** Returns the existing jars and folders that an entry of a class path stands for. */
  static List<Path> entries(Path entry) {
    if (!entry.endsWith("*")) {
      return Files.exists(entry) ? List.of(entry) : List.of();
    }
    String[] jars = entry.resolveSibling("").toFile().list((folder, name) -> name.endsWith(".jar"));
    return jars == null ? List.of() : Stream.of(jars).sorted().map(entry::resolveSibling).toList();
  }

  /** Returns the contents of a node's files, with one character for each byte. */
  private static SortedMap<String, String> files(
      JvmLaunchConfig launch, MustacheTemplateExpander templates) {
    SortedMap<String, String> files = templates.expand(launch.files());
    files.replaceAll((path, text) ->
        new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    launch.copy().forEach((path, source) -> files.put(path, read(source)));
    return files;
  }

  static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new SimulatorFailureException("cannot read " + file, e);
    }
  }
}
