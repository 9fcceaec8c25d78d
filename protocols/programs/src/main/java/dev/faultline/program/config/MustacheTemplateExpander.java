package dev.faultline.program.config;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import dev.faultline.program.net.NodeIpAddresses;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.values.NodeId;
import dev.faultline.values.UnknownWordException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Expands the Mustache templates of one node. */
final class MustacheTemplateExpander {

  /** The variables that exist beside the roles. */
  static final List<String> VARIABLES = List.of("host", "id", "ip", "servers");

  private static final Mustache.Compiler COMPILER =
      Mustache.compiler().escapeHTML(false).strictSections(true);

  private final SortedMap<String, Object> variables;

  MustacheTemplateExpander(ProgramConfig config, List<NodeId> servers, NodeId node) {
    variables = new TreeMap<>(variables(node));
    variables.put("servers", servers.stream().map(MustacheTemplateExpander::variables).toList());
    config
        .roles()
        .forEach((name, role) ->
            variables.put(
                name, role.nodes().stream().map(MustacheTemplateExpander::variables).toList()));
  }

  private static Map<String, String> variables(NodeId node) {
    return Map.of(
        "host",
        node.name(),
        "id",
        node.equals(FinalChecker.NODE) ? "0" : node.machine().name().substring(1),
        "ip",
        NodeIpAddresses.of(node.name()).getHostAddress());
  }

  String expand(String template) {
    return COMPILER.compile(template).execute(variables);
  }

  SortedMap<String, String> expand(SortedMap<String, String> templates) {
    SortedMap<String, String> texts = new TreeMap<>(templates);
    texts.replaceAll((key, template) -> expand(template));
    return texts;
  }

  /** Throws {@link IllegalArgumentException} if the template of this setting cannot be expanded. */
  void check(String setting, String template) {
    try {
      expand(template);
    } catch (MustacheException.Context unknown) {
      throw new UnknownWordException(setting, unknown.key, List.copyOf(variables.keySet()));
    } catch (MustacheException | UnsupportedOperationException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException(
          setting + ": is not a valid Mustache template: " + e.getMessage(), e);
    }
  }
}
