package dev.faultline.program.config;

import dev.faultline.fault.Target;
import dev.faultline.simulation.external.LogLineFactExtractor;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a configuration without reading any file. Messages begin with the path of a setting. */
public final class ConfigValidator {

  /** The most servers, and the most clients: all their processes share one JVM. */
  public static final int MAX_NODES = 100;

  private static final Pattern PACKAGE_NAME =
      Pattern.compile("\\p{javaJavaIdentifierPart}++(?:\\.\\p{javaJavaIdentifierPart}++)*+");
  private static final int MAX_FILE_NAME = 255;

  private ConfigValidator() {}

  /** Checks what does not depend on the servers. */
  public static void check(ProgramConfig config) {
    LogLineFactExtractor.check(config.facts());
    config
        .sections()
        .forEach((prefix, launch) -> checkPaths(prefix, launch, launch.over(config.launch())));
    require(
        config.client().launch().args().isEmpty(),
        "client.args",
        "a client adapter takes no arguments; use 'properties' instead");
    require(
        config.ignoredAssertions().stream().noneMatch(String::isBlank),
        "ignoredAssertions",
        "expected the prefix of a message or a class, got an empty string");
    require(
        config.unavailable().stream().noneMatch(String::isBlank),
        "unavailable",
        "expected a method name prefix, got an empty string");
    checkOwnPackages(config.ownPackages());
    for (String key : JvmOptions.parse(config.jvmOptions()).properties().keySet()) {
      require(
          !config.launch().properties().containsKey(key),
          "properties." + key,
          "this property is also given in jvmOptions");
    }
    DependencyValidator.check(config);
  }

  /** Checks that the configuration suits these servers. */
  public static void checkServers(ProgramConfig config, List<NodeId> servers) {
    require(
        servers.size() <= MAX_NODES,
        "nodes",
        "expected at most " + MAX_NODES + " servers for programs, got " + servers.size());
    config
        .maxDown()
        .ifPresent(most ->
            require(
                most <= servers.size(),
                "maxDown",
                "expected at most the number of servers, " + servers.size() + ", got " + most));
    Map<NodeId, String> roles = new HashMap<>();
    config
        .roles()
        .forEach((name, role) -> {
          String setting = "roles." + name;
          require(
              name.matches(Target.Group.NAME),
              setting,
              "a role needs a lower-case name that is not a node name such as n1");
          require(
              Target.Group.isFree(name) && !MustacheTemplateExpander.VARIABLES.contains(name),
              setting,
              "this name is reserved for a fault target or a template variable");
          require(!role.nodes().isEmpty(), setting + ".nodes", "expected at least one server");
          int maxDown = role.maxDown().orElse(0);
          require(
              maxDown <= role.nodes().size(),
              setting + ".maxDown",
              "expected at most the number of its servers, "
                  + role.nodes().size()
                  + ", got "
                  + maxDown);
          for (NodeId node : role.nodes()) {
            require(servers.contains(node), setting + ".nodes", "there is no server " + node);
            String other = roles.put(node, name);
            require(other == null, setting + ".nodes", node + " already has the role " + other);
          }
        });
  }

  /** The empty name stands for the unnamed package. */
  private static void checkOwnPackages(List<String> names) {
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      require(
          name.isEmpty() || PACKAGE_NAME.matcher(name).matches(),
          "ownPackages[" + i + "]",
          "expected a package such as com.example, which includes those below it, got '"
              + name
              + "'");
    }
  }

  private static void checkPaths(String prefix, JvmLaunchConfig own, JvmLaunchConfig merged) {
    List<String> all =
        Stream.concat(merged.files().keySet().stream(), merged.copy().keySet().stream())
            .map(ConfigValidator::relative)
            .toList();
    own.files().keySet().forEach(path -> checkPath(prefix + "files." + path, relative(path), all));
    own.copy().keySet().forEach(path -> checkPath(prefix + "copy." + path, relative(path), all));
  }

  private static void checkPath(String setting, String path, List<String> all) {
    for (String name : path.split("/", -1)) {
      require(
          !List.of("", ".", "..").contains(name)
              && name.length() <= MAX_FILE_NAME
              && name.indexOf(0) < 0,
          setting,
          "expected the path of a file, such as /etc/app.conf");
    }
    require(
        !path.contains("{{"),
        setting,
        "a path must not be a template, because each node has its own files");
    require(Collections.frequency(all, path) == 1, setting, "this file is given twice");
    for (String other : all) {
      require(
          !other.startsWith(path + "/") && !path.startsWith(other + "/"),
          setting,
          "conflicts with /" + other + ", because a file cannot also be a folder");
    }
  }

  /** The working directory of a process is the root. */
  private static String relative(String path) {
    return path.startsWith("/") ? path.substring(1) : path;
  }

  static void require(boolean condition, String setting, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(setting + ": " + problem);
    }
  }
}
