package dev.faultline.standin.postgres;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rewrites a change of the schema as any number of H2's statements. */
final class DefinitionTranslator {
  private DefinitionTranslator() {}

  static List<String> translate(Tokens statement) throws SqlError {
    Tokens tokens = ExpressionTranslator.translate(statement, List.of());
    if (tokens.hasAt(0, "create", "extension") || tokens.get(0).matches("grant|analyze|vacuum")) {
      return List.of();
    }
    if (tokens.hasAt(0, "create", "table")) {
      return List.of(createTable(tokens));
    }
    if (tokens.hasAt(0, "alter", "table")) {
      return alterTable(without(tokens, "only"));
    }
    if (tokens.hasAt(1, "index") || tokens.hasAt(1, "unique", "index")) {
      return index(without(tokens, "concurrently"));
    }
    return List.of(tokens.toString());
  }

  private static String createTable(Tokens create) {
    int start = create.find(0, "(");
    if (start >= create.find(0, "as")) {
      return create.toString();
    }
    int end = create.closing(start);
    return create.between(start + 1, end).items().stream()
        .map(column -> defaultFirst(column).toString())
        .collect(
            Collectors.joining(", ", create.between(0, start) + " (", create.from(end).toString()));
  }

  /** H2 expects a column's default or identity before its constraints. */
  private static Tokens defaultFirst(Tokens column) {
    int constraint = nextConstraint(column, 0);
    int start = Math.min(column.find(constraint, "default"), column.find(constraint, "generated"));
    if (column.hasAt(start - 1, "set")) {
      return column;
    }
    List<String> moved = new ArrayList<>(column.list());
    int end = nextConstraint(column, start);
    Collections.rotate(moved.subList(constraint, end), end - start);
    return new Tokens(moved);
  }

  private static int nextConstraint(Tokens column, int start) {
    return Stream.of("constraint", "primary", "unique", "references", "check")
        .mapToInt(word -> column.find(start, word))
        .reduce(column.size(), Math::min);
  }

  /** H2 takes one action at a time. */
  private static List<String> alterTable(Tokens alter) {
    int name = alter.hasAt(2, "if", "exists") ? 4 : 2;
    int end = Math.min(name + (alter.hasAt(name + 1, ".") ? 3 : 1), alter.size());
    return alter.from(end).items().stream()
        .filter(action -> !action.hasAt(0, "owner", "to"))
        .map(action -> alter.between(0, end) + " " + defaultFirst(action))
        .toList();
  }

  /** An index that is not unique affects only speed, so what H2 lacks is left out. */
  private static List<String> index(Tokens index) {
    if (!index.hasAt(0, "create", "index")) {
      return List.of(index.toString());
    }
    int start = index.find(0, "(");
    int end = index.closing(start);
    boolean hasExpression = index.between(start + 1, end).list().contains("(");
    boolean hasOtherMethod = index.hasAt(start - 2, "using") && !index.hasAt(start - 1, "btree");
    return hasExpression || hasOtherMethod ? List.of() : List.of(index.between(0, end) + " )");
  }

  private static Tokens without(Tokens tokens, String word) {
    int index = tokens.find(0, word);
    return tokens.replace(index, index + 1, List.of());
  }
}
