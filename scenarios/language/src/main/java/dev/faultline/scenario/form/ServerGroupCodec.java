package dev.faultline.scenario.form;

import dev.faultline.fault.Target;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.WordListFormatter;
import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Codec for the name of a server group, or {@code clients}. */
record ServerGroupCodec(ScenarioNodes roster) implements Codec<String> {
  @Override
  public String what() {
    String names = WordListFormatter.either(withTiers());
    return roster.groups().isEmpty() && roster.tierTargets().isEmpty()
        ? (names.isEmpty() ? "no group" : names) + ", because the system has no groups of servers"
        : names;
  }

  @Override
  public String read(Value value) {
    String name = value.scalar(this, Kind.TEXT);
    Set<String> known = known();
    if (!known.contains(name)) {
      throw roster.unknownName(value, what(), withTiers());
    }
    return name;
  }

  /** Callers resolve a tier's name before they read a group's, so errors list both. */
  private Set<String> withTiers() {
    Set<String> names = known();
    names.addAll(roster.tierTargets());
    return names;
  }

  private Set<String> known() {
    Set<String> known = new LinkedHashSet<>(roster.groupsAndClients().keySet());
    known.addAll(roster.familyNames().groups());
    return known;
  }

  @Override
  public Tree write(String value) {
    return Tree.text(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.text("^" + Target.Group.NAME + "$");
  }
}
