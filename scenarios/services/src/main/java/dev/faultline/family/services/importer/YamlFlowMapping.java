package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPrinter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Builds a YAML mapping that {@link YamlPrinter} prints on one line. */
final class YamlFlowMapping {
  private final List<Tree.Entry> entries = new ArrayList<>();

  /** Adds an entry, unless its value is an empty {@code YamlFlowMapping}. */
  YamlFlowMapping put(String key, Object value) {
    if (!(value instanceof YamlFlowMapping mapping && mapping.isEmpty())) {
      entries.add(Tree.entry(key, tree(value)));
    }
    return this;
  }

  YamlFlowMapping putIfPresent(String key, Optional<?> value) {
    value.ifPresent(present -> put(key, present));
    return this;
  }

  void putAll(YamlFlowMapping other) {
    entries.addAll(other.entries);
  }

  boolean has(String key) {
    return entries.stream().anyMatch(entry -> entry.key().equals(key));
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Converts a value; one that is no mapping, list, number or boolean becomes its text. */
  static Tree tree(Object value) {
    return switch (value) {
      case Tree tree -> tree;
      case YamlFlowMapping mapping -> Tree.mapping(mapping.entries);
      case Collection<?> items -> Tree.list(items.stream().map(YamlFlowMapping::tree).toList());
      case BigDecimal number -> Tree.number(new BigDecimal(number.toPlainString()));
      case Number number -> Tree.number(number);
      case Boolean truth -> Tree.truth(truth);
      case Record amount when amount.toString().matches("\\d+") ->
          Tree.number(Long.valueOf(amount.toString()));
      default -> Tree.text(value.toString());
    };
  }

  @Override
  public String toString() {
    return YamlPrinter.inLine(tree(this));
  }
}
