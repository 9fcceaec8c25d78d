package dev.faultline.scenario.file;

import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDifference;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPrinter;
import dev.faultline.values.BuiltInCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares derived scenarios with the user's in the settings on which correctness can depend: the
 * protocol's, and the guarantees of network and disks, such as {@code fifo}. Latencies, rates and
 * sizes differ in almost every seed, and are left out.
 */
public final class SettingDifferenceFinder {
  private static final List<String> CONFIG = List.of("system", "config");
  private static final String ABSENT = "not set";

  private final Scenario written;
  private final Protocols protocols;
  private final Tree writtenTree;
  private final Tree defaults;

  public SettingDifferenceFinder(Scenario written, Protocols protocols) {
    this.written = written;
    this.protocols = protocols;
    this.writtenTree = tree(written);
    this.defaults = tree(new ScenarioDefaultsStripper(written, protocols).scaledDefaults());
  }

  /** Returns the differences, those of stated settings first. */
  public List<SettingDifference> in(Scenario derived) {
    Tree other = tree(derived);
    List<SettingDifference> found = new ArrayList<>();
    // A built-in protocol keeps its promises under every drawn value; a user's may need a default.
    boolean defaultsCount =
        !written.system().hasExternalProcesses()
            && !BuiltInCode.includes(protocols.require(written.system().protocol()));
    for (List<String> path : differingPaths(CONFIG, other)) {
      List<String> key = path.subList(CONFIG.size(), path.size());
      boolean stated = isStated(key);
      if (stated || defaultsCount || !isDefault(path)) {
        found.add(difference(Kept.SYSTEM, key, path, other, stated));
      }
    }
    for (Kept section : List.of(Kept.NETWORK, Kept.DISK)) {
      String name = section.name().toLowerCase(Locale.ROOT);
      for (List<String> path : differingPaths(List.of(name), other)) {
        if (isSwitch(path) && !isDefault(path)) {
          found.add(difference(section, path, path, other, true));
        }
      }
    }
    found.sort(Comparator.comparing(difference -> !difference.isStated()));
    return found;
  }

  private SettingDifference difference(
      Kept section, List<String> key, List<String> path, Tree other, boolean stated) {
    return new SettingDifference(
        section, String.join(".", key), text(other, path), text(writtenTree, path), stated);
  }

  /** Mappings without a common key, such as two kinds of distribution, differ as a whole. */
  private List<List<String>> differingPaths(List<String> path, Tree other) {
    if (text(writtenTree, path).equals(text(other, path))) {
      return List.of();
    }
    List<String> own = keys(writtenTree, path);
    List<String> others = keys(other, path);
    if (!path.equals(CONFIG) && own.stream().noneMatch(others::contains)) {
      return List.of(path);
    }
    return Stream.concat(own.stream(), others.stream())
        .distinct()
        .map(key -> Stream.concat(path.stream(), Stream.of(key)).toList())
        .flatMap(inner -> differingPaths(inner, other).stream())
        .toList();
  }

  private boolean isStated(List<String> key) {
    String path = String.join(".", key);
    return written.system().stated().orElse(List.of()).stream()
        .anyMatch(each ->
            each.equals(path) || each.startsWith(path + ".") || each.startsWith(path + "["));
  }

  private boolean isDefault(List<String> path) {
    return text(writtenTree, path).equals(text(defaults, path));
  }

  private boolean isSwitch(List<String> path) {
    return writtenTree.at(path).orElse(null) instanceof Tree.Scalar scalar
        && scalar.kind() == Tree.Kind.BOOLEAN;
  }

  private Tree tree(Scenario scenario) {
    return protocols.secrets().withReferences(new ScenarioWriter(protocols).tree(scenario));
  }

  private static List<String> keys(Tree root, List<String> path) {
    return root.at(path).orElse(null) instanceof Tree.Mapping mapping
        ? mapping.entries().stream().map(Tree.Entry::key).toList()
        : List.of();
  }

  private static String text(Tree root, List<String> path) {
    return root.at(path).map(YamlPrinter::inLine).orElse(ABSENT);
  }
}
