package dev.faultline.scenario.file;

import dev.faultline.scenario.PropertySectionFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.SecretKeyDetector;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPath;
import dev.faultline.scenario.tree.YamlPrinter;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.values.PropertySection;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Hides the values in overrides that no run uses and that may be secrets: those of settings that
 * are accepted but not simulated, and those of unknown keys that look like a password's. A masked
 * override has the same effect as the original, so it can take its place everywhere.
 */
public final class SecretOverrideMasker {
  /** The paths below which users choose the names of keys, apart from a protocol's settings. */
  private static final Pattern USERS_NAMES =
      Pattern.compile("(network|workload|checks|faults|operations|system\\.nodes|fuzz\\.mix)\\b.*");

  /** An unknown key is an error with any value, so a wrong guess does no harm. */
  private static final Pattern SECURITY = Pattern.compile("(?i)ssl|sasl|token|auth");

  private final Supplier<Protocols> protocols;
  private @Nullable List<RecordCodec<?>> configs;

  /** What a protocol does with a setting. */
  private enum Use {
    READ,
    IGNORED,
    UNKNOWN
  }

  /** Creates a mask; the protocols are asked for at most once, and not for ordinary settings. */
  public SecretOverrideMasker(Supplier<Protocols> protocols) {
    this.protocols = protocols;
  }

  /** Returns whether the whole value of the setting at a path is to be hidden. */
  public boolean hides(String path) {
    List<String> steps = YamlPath.steps(path);
    boolean looksSecret = SecretKeyDetector.isSecret(path);
    if (steps.size() <= 2 || !PropertySectionFinder.ROOTS.contains(steps.subList(0, 2))) {
      return looksSecret && !USERS_NAMES.matcher(path).matches();
    }
    looksSecret |= SECURITY.matcher(path).find();
    if (steps.size() == 3 && !looksSecret) {
      return false; // no key of a section
    }
    Set<Use> uses = EnumSet.noneOf(Use.class);
    configs().forEach(config -> uses.add(use(config, steps.subList(2, steps.size()))));
    return !uses.contains(Use.READ) && (looksSecret || uses.contains(Use.IGNORED));
  }

  /**
   * Returns an override, {@code path=value}, without the values that are to be hidden.
   *
   * @throws ScenarioException if the value is not YAML and has a secret, which cannot be located
   */
  public String masked(String override) {
    int equals = override.indexOf('=');
    if (equals < 0) {
      return override;
    }
    String path = override.substring(0, equals);
    return path + "=" + masked(path, override.substring(equals + 1), SecretKeyDetector.HIDDEN);
  }

  /**
   * Like {@link #masked(String)}, for the value alone and with a word of choice in place of
   * secrets.
   */
  public String masked(String path, String value, String placeholder) {
    if (value.isBlank() || value.strip().matches("null|~")) {
      return value;
    }
    if (hides(path)) {
      return placeholder;
    }
    if (!value.contains(":")) {
      return value;
    }
    try {
      Tree tree = YamlReader.option(path, value).orElseGet(() -> Tree.text(value));
      Tree masked = masked(path, tree, placeholder);
      return masked.equals(tree) ? value : YamlPrinter.inLine(masked);
    } catch (InputException notYaml) {
      if (SecretKeyDetector.areIn(value)) {
        throw new ScenarioException(
            path + ": the value is not YAML; put its passwords in quotes, or set each on its own");
      }
      return value; // the loader reports it
    }
  }

  private Tree masked(String path, Tree tree, String placeholder) {
    return switch (tree) {
      case Tree.Mapping mapping ->
          new Tree.Mapping(
              mapping.entries().stream().map(entry -> masked(path, entry, placeholder)).toList(),
              mapping.place());
      case Tree.Sequence list ->
          new Tree.Sequence(
              list.items().stream().map(item -> masked(path + "[0]", item, placeholder)).toList(),
              list.place());
      case Tree.Scalar scalar -> scalar;
    };
  }

  private Tree.Entry masked(String parent, Tree.Entry entry, String placeholder) {
    String path = parent + "." + entry.key();
    if (entry.value() instanceof Tree.Scalar none && none.kind() == Tree.Kind.NOTHING) {
      return entry;
    }
    Tree value = hides(path) ? Tree.text(placeholder) : masked(path, entry.value(), placeholder);
    return new Tree.Entry(entry.key(), value, entry.place());
  }

  private static Use use(RecordCodec<?> section, List<String> steps) {
    if (steps.isEmpty()) {
      return Use.READ;
    }
    String dotted = String.join(".", steps.stream().takeWhile(s -> !s.startsWith("[")).toList());
    if (section.names().contains(dotted) || section.declared().isAlias(dotted)) {
      return Use.READ;
    }
    if (section.isPropertySection()) {
      Use other = section.declared().ignores(dotted) ? Use.IGNORED : Use.UNKNOWN;
      return dotted.equals(PropertySection.FILE) ? Use.READ : other;
    }
    String key = section.renamed().current(steps.getFirst());
    if (!section.names().contains(key)) {
      return section.declared().ignores(key) ? Use.IGNORED : Use.UNKNOWN;
    }
    List<String> rest = steps.subList(1, steps.size());
    return section
        .nested(key)
        .map(inner -> use(inner, rest))
        .or(() -> section.named(key).map(entry -> useBelowName(entry, rest)))
        .orElse(Use.READ);
  }

  /** A name may contain dots, so the keys of its entry may begin at any later step. */
  private static Use useBelowName(RecordCodec<?> entry, List<String> steps) {
    Set<Use> uses = EnumSet.noneOf(Use.class);
    for (int first = 1; first < steps.size(); first++) {
      uses.add(use(entry, steps.subList(first, steps.size())));
    }
    // Unless a key is recognized, all steps may be the name.
    return uses.contains(Use.IGNORED) && !uses.contains(Use.READ) ? Use.IGNORED : Use.READ;
  }

  private List<RecordCodec<?>> configs() {
    if (configs == null) {
      Protocols all = protocols.get();
      Codecs codecs = new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of()));
      configs =
          all.names().stream()
              .flatMap(name -> ScenarioLoader.configClass(all.guarded(name)).stream())
              .<RecordCodec<?>>map(type -> codecs.record(type.asSubclass(Record.class)))
              .toList();
    }
    return configs;
  }
}
