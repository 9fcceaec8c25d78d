package dev.faultline.scenario;

import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.TreePrinter;
import dev.faultline.simulation.Protocol;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints scenarios as YAML that reads back equal. */
public final class ScenarioWriter {
  private final Protocols protocols;

  /** Scenarios name these protocols. */
  public ScenarioWriter(Protocols protocols) {
    this.protocols = protocols;
  }

  /**
   * Prints a scenario with every default filled in.
   *
   * @param schema where editors find the schema, a path relative to the file or a URL; it goes into
   *     the first line
   * @throws ScenarioException when there is no such protocol
   */
  public String print(Scenario scenario, Optional<String> schema) {
    String modeline = schema.map(at -> "# yaml-language-server: $schema=" + at + "\n").orElse("");
    return modeline + TreePrinter.print(tree(scenario));
  }

  /** Prints a scenario without what goes without saying: every default, and usual ids of faults. */
  public String printBriefly(Scenario scenario) {
    Abbreviation abbreviation = new Abbreviation(scenario, protocols);
    boolean usualIds = withUsualIds(scenario).faults().equals(scenario.faults());
    return TreePrinter.print(abbreviation.of(tree(scenario), tree(abbreviation.usual()), usualIds));
  }

  /** Is its brief form well within what a file may have that is no recording? */
  public boolean fitsInFile(Scenario scenario) {
    return printBriefly(scenario).length() <= SourceText.LARGEST / 2;
  }

  /** The same scenario, whose faults have the ids that they get when none is given. */
  public Scenario withUsualIds(Scenario scenario) {
    List<Fault> named = language(scenario).faults().withUsualIds(scenario.faults());
    return scenario.edited(draft -> draft.faults = named);
  }

  /** A scenario about the same protocol and service that says nothing else. */
  public Scenario defaults(Scenario scenario) {
    return new Abbreviation(scenario, protocols).defaults();
  }

  /**
   * Prints a scenario in full with the former names of renamed keys. Hashes that seed random draws
   * use this text, so that renaming a key changes no draw.
   */
  public String printWithFormerKeys(Scenario scenario) {
    Optional<Protocol<?>> protocol = protocols.find(scenario.system().protocol());
    return TreePrinter.print((Tree.Mapping) withFormerKeys(tree(scenario), List.of(), protocol));
  }

  private static Tree withFormerKeys(Tree tree, List<String> path, Optional<Protocol<?>> protocol) {
    return switch (tree) {
      case Tree.Scalar scalar -> scalar;
      case Tree.Sequence list ->
          Tree.list(
              list.items().stream()
                  .map(item -> withFormerKeys(item, append(path, "[]"), protocol))
                  .toList());
      case Tree.Mapping mapping ->
          Tree.mapping(
              mapping.entries().stream()
                  .map(entry -> {
                    List<String> inner = append(path, entry.key());
                    String key = ScenarioLoader.alias(inner, protocol).orElse(entry.key());
                    return Tree.entry(key, withFormerKeys(entry.value(), inner, protocol));
                  })
                  .toList());
    };
  }

  private static List<String> append(List<String> path, String step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }

  private Tree.Mapping tree(Scenario scenario) {
    Language language = language(scenario);
    EnumForm<String> violable = EnumForm.of(language.judged().violable(scenario.checks()));
    return (Tree.Mapping) language.scenario(violable).write(scenario);
  }

  private Language language(Scenario scenario) {
    return Language.of(
        protocols,
        Path.of(""),
        scenario.system(),
        scenario.workload(),
        scenario.semantics(),
        Optional.empty(),
        roster -> scenario.network().geography().domains());
  }
}
