package dev.faultline.scenario.file;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.scenario.PropertySectionFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioFileReader;
import dev.faultline.scenario.form.DataFileCache;
import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.UnicodeConfusableDetector;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.simulation.Protocol;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Reads scenario files. */
public final class ScenarioLoader {
  /** The most characters in a scenario's name. */
  public static final int MAX_NAME_LENGTH = 100;

  private final Protocols protocols;
  private final Consumer<Diagnostic> listener;
  private final DataFileCache files;

  public ScenarioLoader(Protocols protocols) {
    this(protocols, remark -> {});
  }

  /**
   * Creates a loader that reports how it interprets data files.
   *
   * @param remarks receives each line once; a line begins with {@code note: } or {@code warning: }
   */
  public ScenarioLoader(Protocols protocols, Consumer<String> remarks) {
    this(protocols, asLines(remarks), new DataFileCache(protocols.fileListener()));
  }

  private ScenarioLoader(Protocols protocols, Consumer<Diagnostic> listener, DataFileCache files) {
    this.protocols = protocols;
    this.listener = listener;
    this.files = files;
  }

  private static Consumer<Diagnostic> asLines(Consumer<String> remarks) {
    Set<Diagnostic> reported = ConcurrentHashMap.newKeySet();
    return diagnostic -> {
      if (reported.add(diagnostic)) {
        remarks.accept(
            DiagnosticPolicy.DEFAULT.severity(diagnostic).word() + ": " + diagnostic.sentence());
      }
    };
  }

  /**
   * Returns a loader that shares this one's cache of data files, and passes the diagnostics of each
   * scenario that it has read to a listener, in place of the remarks.
   */
  public ScenarioLoader reportingTo(Consumer<Diagnostic> other) {
    return new ScenarioLoader(protocols, other, files);
  }

  /**
   * Reads and checks a scenario file, or a recording.
   *
   * @param file shown in messages as it is given
   * @param overrides settings that replace the file's, in order: {@code network.loss=2%}, {@code
   *     faults[0].at=5s}; {@code null} as a value removes a setting
   * @throws ScenarioException when the file or an override cannot be used
   */
  public Scenario load(Path file, List<String> overrides) {
    return load(file, Optional.empty(), overrides);
  }

  /** Like {@link #load(Path, List)}, with sections of another file in place of the file's own. */
  public Scenario load(Path file, ForeignSections foreign, List<String> overrides) {
    return load(file, Optional.of(foreign), overrides);
  }

  private Scenario load(Path file, Optional<ForeignSections> foreign, List<String> overrides) {
    try {
      Path folder = Objects.requireNonNullElse(file.getParent(), Path.of(""));
      return read(
          file.toString(),
          ScenarioFileReader.read(file),
          nameOf(file),
          folder,
          foreign,
          overrides,
          /* runsHere= */ true);
    } catch (InputException e) {
      throw new ScenarioException(e);
    }
  }

  /**
   * Reads and validates a scenario from a string.
   *
   * @param text the YAML text
   * @param name the default name of the scenario; also used as the file name in messages
   * @param overrides as for {@link #load}
   * @throws ScenarioException when the text or an override is invalid
   */
  public Scenario parse(String text, String name, List<String> overrides) {
    return read(name, text, name, Path.of(""), Optional.empty(), overrides, /* runsHere= */ true);
  }

  /** Like {@link #parse}, but does not require that this machine can run the scenario. */
  public Scenario parseForAnyMachine(String text, String name, Path folder) {
    return read(name, text, name, folder, Optional.empty(), List.of(), /* runsHere= */ false);
  }

  /**
   * Reads only the description of a scenario, which is much faster than validating it.
   *
   * @throws ScenarioException when the file is not readable YAML
   */
  public static String about(Path file) {
    return scalar(file, "about").orElse("");
  }

  /** Like {@link #about}, but reads the name of the protocol. */
  public static Optional<String> protocol(Path file) {
    return scalar(file, "system", "protocol");
  }

  private static Optional<String> scalar(Path file, String... keys) {
    try {
      Tree root = tree(file.toString(), ScenarioFileReader.read(file));
      return root.at(List.of(keys)).orElse(null) instanceof Tree.Scalar scalar
          ? Optional.of(scalar.text())
          : Optional.empty();
    } catch (InputException e) {
      throw new ScenarioException(e);
    }
  }

  private Scenario read(
      String source,
      String text,
      String name,
      Path folder,
      Optional<ForeignSections> foreign,
      List<String> overrides,
      boolean runsHere) {
    try {
      Tree own = tree(source, text);
      Tree written = foreign.map(sections -> sections.replaceIn(own)).orElse(own);
      Tree tree = protocols.secrets().resolved(overridden(written, overrides));
      DataFileCache ofThis = files.fork();
      foreign.ifPresent(sections -> ofThis.addSource(sections.file()));
      ScenarioReader reader = new ScenarioReader(protocols, folder);
      Value root = new Value(tree, "", Optional.of(ofThis));
      Scenario scenario = runsHere ? reader.read(root, name) : reader.decode(root, name);
      int clients = scenario.workload().map(WorkloadSettings::clients).orElse(0);
      // Diagnostics are reported only after success, so that an error stays a single line.
      ofThis
          .diagnostics(warning ->
              warning.isShared(scenario.system().config(), scenario.system().nodes(), clients))
          .stream()
          .distinct()
          .forEach(listener);
      return scenario;
    } catch (InputException e) {
      boolean inScenario = e.place().origin().equals(source);
      // A protocol's own validation may quote a secret.
      String problem = protocols.secrets().redacted(e.problem());
      String hint = inScenario ? UnicodeConfusableDetector.hint(text, e.place()) : "";
      throw new ScenarioException(new InputException(e.place(), problem + hint));
    }
  }

  static Tree tree(String source, String text) {
    return YamlReader.file(source, text)
        .map(ScenarioLoader::withoutDefinitions)
        .orElseThrow(() ->
            new InputException(
                new Place(source, 1, 1), "expected a scenario, got an empty document"));
  }

  /** Applies an override, which may use any name of a key. */
  static Tree override(String override, Tree tree, Protocols protocols) {
    Optional<Protocol<?>> protocol =
        ProtocolSwitchOverrides.protocol(tree, protocols).map(protocols::guarded);
    boolean setsTier = protocol.isPresent() && override.startsWith("system.nodes.");
    Tree base = setsTier ? KeyAliasResolver.withNodesByTier(tree, protocol.get()) : tree;
    Tree changed = override(override, base, protocol);
    String[] pathAndValue = override.split("=", 2);
    if (protocol.isPresent() && pathAndValue[1].strip().matches("null|~")) {
      for (String other : KeyAliasResolver.otherNames(pathAndValue[0], changed, protocol.get())) {
        changed = override(other + "=null", changed, protocol);
      }
    }
    return changed;
  }

  private static Tree override(String override, Tree tree, Optional<Protocol<?>> protocol) {
    return Overrides.apply(
        override,
        tree,
        path -> alias(path, protocol),
        steps ->
            protocol
                .flatMap(ScenarioLoader::configClass)
                .map(config -> PropertySectionFinder.target(steps, tree, config))
                .orElseGet(() -> Overrides.Target.plain(steps)));
  }

  /** Returns the other name of the last key of a path, if that key was renamed. */
  static Optional<String> alias(List<String> path, Optional<Protocol<?>> protocol) {
    return RenamedScenarioKeys.at(
            path.subList(0, path.size() - 1), protocol.flatMap(ScenarioLoader::configClass))
        .alias(path.getLast());
  }

  private Tree withCurrentKeys(Tree tree) {
    return RenamedScenarioKeys.translate(
        tree,
        ProtocolSwitchOverrides.protocol(tree, protocols)
            .map(protocols::guarded)
            .flatMap(ScenarioLoader::configClass));
  }

  /** Returns the class of a protocol's configuration; empty if its defaults are invalid. */
  static Optional<Class<?>> configClass(Protocol<?> protocol) {
    try {
      return Optional.of(protocol.defaults().getClass());
    } catch (IllegalArgumentException broken) {
      return Optional.empty();
    }
  }

  private Tree overridden(Tree original, List<String> overrides) {
    Tree tree = withCurrentKeys(original);
    Optional<String> replaced = Optional.empty();
    for (String override : overrides) {
      Optional<String> before = ProtocolSwitchOverrides.protocol(tree, protocols);
      tree = override(override, tree, protocols);
      if (!before.equals(ProtocolSwitchOverrides.protocol(tree, protocols))) {
        replaced = before;
      }
    }
    tree = overrides.isEmpty() ? tree : withCurrentKeys(tree);
    if (replaced.isPresent()) {
      ProtocolSwitchOverrides.rejectLeftoverSettings(replaced.get(), tree, protocols);
    }
    return tree;
  }

  /** Removes top-level {@code x-} keys, which only hold YAML anchors, as in Docker Compose. */
  private static Tree withoutDefinitions(Tree tree) {
    return tree instanceof Tree.Mapping top
        ? new Tree.Mapping(
            top.entries().stream().filter(entry -> !entry.key().startsWith("x-")).toList(),
            top.place())
        : tree;
  }

  /** Derives the default scenario name from the file name, replacing invalid characters. */
  private static String nameOf(Path file) {
    String name = file.getFileName().toString().replaceFirst("\\.ya?ml$", "");
    String clean =
        name.replaceAll("[^\\p{L}\\p{M}\\p{N}_.-]", "-").replaceFirst("^[^\\p{L}\\p{N}]+", "");
    int length = Math.min(MAX_NAME_LENGTH, clean.codePointCount(0, clean.length()));
    return length == 0 ? "scenario" : clean.substring(0, clean.offsetByCodePoints(0, length));
  }
}
