package dev.faultline.program.config;

import com.samskivert.mustache.Mustache;
import dev.faultline.program.net.Addresses;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Turns the configuration into what each node's process is started with. */
public record ProcessSpecs(ProgramConfig config, List<NodeId> servers, List<String> classPath) {

  private static final Mustache.Compiler TEMPLATES =
      Mustache.compiler().escapeHTML(false).strictSections(true);

  public ProcessSpec of(NodeId node) {
    boolean isClient = !servers.contains(node);
    Launch launch = isClient ? config.client().over(config.launch()) : config.launchOf(node);
    Map<String, Object> variables = new HashMap<>(variables(node));
    variables.put("servers", servers.stream().map(ProcessSpecs::variables).toList());
    config
        .roles()
        .forEach((name, role) ->
            variables.put(name, role.nodes().stream().map(ProcessSpecs::variables).toList()));
    UnaryOperator<String> expand = template -> TEMPLATES.compile(template).execute(variables);
    return new ProcessSpec(
        node.name(),
        servers.stream().map(NodeId::name).toList(),
        isClient,
        launch.main().orElseThrow(),
        launch.args().stream().map(expand).toList(),
        Stream.concat(
                launch.classpath().stream().flatMap(ProcessSpecs::entries), classPath.stream())
            .toList(),
        expand(launch.properties(), expand),
        expand(launch.env(), expand),
        expand(launch.files(), expand),
        config.unavailable(),
        config.preemption().value(),
        config.preemptionDelay().toNanos(),
        config.partialReads().value(),
        config.writeback().toNanos());
  }

  private static Map<String, String> variables(NodeId node) {
    return Map.of(
        "host",
        node.name(),
        "id",
        node.machine().name().substring(1),
        "ip",
        Addresses.of(node.name()).getHostAddress());
  }

  private static SortedMap<String, String> expand(
      SortedMap<String, String> templates, UnaryOperator<String> expand) {
    SortedMap<String, String> texts = new TreeMap<>(templates);
    texts.replaceAll((key, template) -> expand.apply(template));
    return texts;
  }

  private static Stream<String> entries(String entry) {
    Path path = Path.of(entry).toAbsolutePath().normalize();
    if (!path.endsWith("*")) {
      return Stream.of(path.toString());
    }
    try (Stream<Path> files = Files.list(path.getParent())) {
      return files
          .map(Path::toString)
          .filter(name -> name.endsWith(".jar"))
          .sorted()
          .toList()
          .stream();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "classpath: there is no folder '" + path.getParent() + "'", e);
    }
  }
}
