package dev.faultline.scenario.file;

import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.FaultIds;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioFileReader;
import dev.faultline.scenario.SecretVariables;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPrinter;
import dev.faultline.simulation.UnlistedChecks;
import dev.faultline.values.Semantics;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prints scenarios as YAML that the loader reads back as an equal scenario. Secrets are printed as
 * references to their {@linkplain SecretVariables variables}.
 */
public final class ScenarioWriter {
  private final Protocols protocols;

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
    return modeline + YamlPrinter.print(protocols.secrets().withReferences(file(scenario)));
  }

  /** Prints a scenario in full and with the values of its secrets, for digests and workers. */
  public String printWithSecrets(Scenario scenario) {
    return YamlPrinter.print(file(scenario));
  }

  /** Prints a scenario without default values and without generated fault ids. */
  public String printBriefly(Scenario scenario) {
    ScenarioDefaultsStripper abbreviation =
        new ScenarioDefaultsStripper(stamped(scenario), protocols);
    boolean usualIds = withUsualIds(scenario).faults().equals(scenario.faults());
    return YamlPrinter.print(
        protocols
            .secrets()
            .withReferences(
                abbreviation.of(file(scenario), tree(abbreviation.scaledDefaults()), usualIds)));
  }

  /** Returns whether {@link #printBriefly} needs at most half the size limit of a scenario file. */
  public boolean fitsInFile(Scenario scenario) {
    return printBriefly(scenario).length() <= ScenarioFileReader.MAX_BYTES / 2;
  }

  /** Returns a copy whose faults have generated ids. */
  public Scenario withUsualIds(Scenario scenario) {
    return scenario.edited(draft -> draft.faults = FaultIds.regenerated(scenario.faults()));
  }

  /** Returns a scenario with the same protocol and service, and defaults for everything else. */
  public Scenario defaults(Scenario scenario) {
    return new ScenarioDefaultsStripper(scenario, protocols).defaults();
  }

  /** Like {@link #tree}, but with the checks as a file states them. */
  private Tree.Mapping file(Scenario scenario) {
    Scenario written =
        CheckSelection.forFile(stamped(scenario), AvailableChecks.of(scenario, protocols));
    return Tree.mapping(
        tree(written).entries().stream()
            .filter(entry -> !(entry.key().equals("checks") && written.checks().isEmpty()))
            .toList());
  }

  /** A stored run keeps its stamp, which tells the version that gave its fingerprint or failure. */
  private static Scenario stamped(Scenario scenario) {
    return scenario.isStored() || scenario.semantics() == Semantics.CURRENT
        ? scenario
        : scenario.edited(draft -> draft.semantics = Semantics.CURRENT);
  }

  /** Encodes a scenario with every default filled in, and every check listed. */
  Tree.Mapping tree(Scenario scenario) {
    ScenarioGrammar grammar =
        ScenarioGrammar.of(
            protocols,
            Path.of(""),
            scenario.system(),
            scenario.workload(),
            Optional.empty(),
            roster -> scenario.network().geography().domains());
    EnumCodec<String> violationNames =
        EnumCodec.of(
            grammar
                .available()
                .violationNames(scenario.checks(), protocols.deploy(scenario.system())));
    Tree.Mapping components =
        (Tree.Mapping) grammar.scenario(violationNames, scenario.extensions()).write(scenario);
    List<Tree.Entry> sections =
        grammar
            .language()
            .writeSections(scenario.extensions().without(UnlistedChecks.class), grammar.codecs());
    return Tree.mapping(Stream.concat(components.entries().stream(), sections.stream()).toList());
  }
}
