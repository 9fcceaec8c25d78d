package dev.faultline.documentation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.execution.ModelScopes;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.simulation.ClassPathAwareProtocol;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the reference page of a protocol from its declarations and its stored score. */
final class ProtocolPage {
  static final Path FOLDER = Page.ROOT.resolve("docs/reference/protocols");
  static final String MARK = "<!-- Generated from the protocols by ProtocolsPageTest. -->";

  /** The output of {@code docs/regenerate scores}. */
  private static final Path SCORES = Page.ROOT.resolve("src-test/scores");

  /** A score's title, its legends, which the index has once, and its list of flaws. */
  private static final Pattern REPEATED_PARAGRAPH =
      Pattern.compile("# |\\*Matters\\*|Seeds until the first failure|- \\w+: ");

  private ProtocolPage() {}

  static Path file(Protocol<?> protocol) {
    return FOLDER.resolve(protocol.name() + ".md");
  }

  static String indexRow(Protocol<?> protocol) {
    return row("[`%1$s`](protocols/%1$s.md)".formatted(protocol.name()), protocol.about());
  }

  static String text(Protocol<?> protocol) throws IOException {
    String page =
        "# Protocol `%s`\n\n%s\n\n%s\n\n[The system's page](%s) explains the model and has examples. Services: %s.\n"
                .formatted(
                    protocol.name(),
                    MARK,
                    protocol.about(),
                    "../../systems/" + SystemPages.of(protocol).getFileName(),
                    code(protocol.services()))
            + ModelScopes.of(protocol).map(ProtocolPage::scope).orElse("")
            + settings(protocol);
    // Such a protocol cannot be deployed without a user's classes.
    return protocol instanceof ClassPathAwareProtocol
        ? page
        : page + guarantees(protocol) + invariants(protocol) + flaws(protocol) + score(protocol);
  }

  private static String scope(ModelScope scope) {
    return "\n## Scope\n\n**Modelled:** %s.\n\n**Not modelled:** %s.\n"
        .formatted(scope.describeModelled(), scope.describeNotModelled());
  }

  private static String settings(Protocol<?> protocol) {
    StringBuilder tables =
        new StringBuilder(
            settings("Settings", "`system.config`", Glossary.configuration(protocol)));
    List<Glossary.Setting> previous = List.of();
    for (var nested : NestedSettings.of(protocol)) {
      String heading = "Keys of " + code(nested.paths());
      List<String> omitted =
          previous.stream()
              .filter(setting -> !nested.settings().contains(setting))
              .map(Glossary.Setting::name)
              .toList();
      tables.append(
          omitted.size() == 1 && previous.containsAll(nested.settings())
              ? "\n## %s\n\nThe keys above, without %s.\n".formatted(heading, code(omitted))
              : settings(heading, "key", nested.settings()));
      previous = nested.settings();
    }
    return tables.toString();
  }

  private static String settings(String heading, String column, List<Glossary.Setting> settings) {
    return section(
        heading,
        List.of(column, "meaning", "default"),
        settings.stream()
            .map(setting ->
                row(
                    code(setting.name()),
                    setting.about(),
                    setting.usual().map(ProtocolPage::defaultValue).orElse(""))));
  }

  /** Abbreviates a default that spells out a whole entry, whose keys have a table of their own. */
  private static String defaultValue(String yaml) {
    return code(yaml.length() > 500 ? yaml.substring(0, yaml.indexOf(',')) + ", …" : yaml);
  }

  private static String guarantees(Protocol<?> protocol) {
    return section(
        "Guarantees",
        List.of("service", "with", "guarantee"),
        protocol.services().stream().flatMap(service -> guarantees(protocol, service)));
  }

  private static Stream<String> guarantees(Protocol<?> protocol, String service) {
    var bySetting = Glossary.guarantees(protocol, Protocols.installed().service(service));
    if (bySetting.values().stream().allMatch(List::isEmpty)) {
      return Stream.of();
    }
    return bySetting.entrySet().stream()
        .map(entry ->
            row(
                code(service),
                entry.getKey().isEmpty() ? "the defaults" : code(entry.getKey()),
                entry.getValue().isEmpty()
                    ? "none"
                    : code(entry.getValue().stream().map(ConsistencyModel::key).toList())));
  }

  private static String invariants(Protocol<?> protocol) {
    return section(
        "Invariants",
        List.of("invariant", "why it matters"),
        Glossary.invariants(protocol).entrySet().stream()
            .map(entry -> row(code(entry.getKey()), entry.getValue())));
  }

  private static String flaws(Protocol<?> protocol) {
    return section(
        "Flaws",
        List.of("`system.flaw`", "bug", "source"),
        protocol.flaws().stream().map(flaw -> row(code(flaw.id()), flaw.about(), flaw.source())));
  }

  private static String score(Protocol<?> protocol) throws IOException {
    Path file = SCORES.resolve(protocol.name() + ".md");
    if (!Files.exists(file)) {
      return "";
    }
    return "\n## Score\n\n[Reading a score](../protocols.md#reading-a-score) explains the columns.\n"
        + Arrays.stream(Files.readString(file).stripTrailing().split("\n{2,}"))
            .filter(paragraph -> !REPEATED_PARAGRAPH.matcher(paragraph).lookingAt())
            .map(paragraph -> "\n" + paragraph.replaceFirst("^## ", "### ") + "\n")
            .collect(Collectors.joining());
  }

  /** Returns a table under a heading, or nothing if it has no rows. */
  private static String section(String heading, List<String> columns, Stream<String> rows) {
    String body = rows.collect(Collectors.joining());
    return body.isEmpty()
        ? ""
        : "\n## %s\n\n%s|%s\n%s"
            .formatted(
                heading, row(columns.toArray(String[]::new)), "---|".repeat(columns.size()), body);
  }

  private static String row(String... cells) {
    return Arrays.stream(cells)
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static String code(String name) {
    return "`" + name + "`";
  }

  private static String code(List<String> names) {
    return names.stream().map(ProtocolPage::code).collect(Collectors.joining(", "));
  }
}
