package dev.faultline.standin.postgres;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Rewrites the clauses of queries and changes of rows that H2's compatibility mode lacks. */
final class SqlTranslator {
  private static final List<List<String>> LOCK_STRENGTHS =
      List.of(
          List.of("update"),
          List.of("no", "key", "update"),
          List.of("share"),
          List.of("key", "share"));

  private static final Pattern AFTER_TABLE =
      Pattern.compile(
          "[,)]?|where|on|using|join|inner|left|right|cross|group|order|limit|for|union|returning");

  private SqlTranslator() {}

  static String manipulation(Tokens statement, List<Integer> parameterOids) throws SqlError {
    Tokens tokens = ExpressionTranslator.translate(lockingClauses(statement), parameterOids);
    int returning = tokens.find(0, "returning");
    Tokens change = tokens.between(0, returning);
    String sql =
        switch (change.get(0)) {
          case "insert" -> insert(change);
          case "delete" -> delete(change);
          default -> change.toString();
        };
    if (!tokens.hasAt(returning, "returning")) {
      return change.size() == tokens.size() ? sql : tokens.toString();
    }
    String rows = (change.hasAt(0, "delete") ? "old" : "final") + " table (" + sql + ")";
    return "select " + tokens.from(returning + 1) + " from " + rows + " " + targetAlias(change);
  }

  /**
   * H2 allows {@code WITH} only before a query. Before a change of rows, this puts each of its
   * queries where it is used. Other statements stay as they are.
   */
  static Tokens inlineWith(Tokens statement) {
    Tokens rest = statement;
    while (rest.get(0).matches("with|,") && rest.hasAt(2, "as")) {
      int start = rest.find(0, "(");
      int end = Math.min(rest.closing(start) + 1, rest.size());
      if (!rest.hasAt(start + 1, "select")) {
        return statement;
      }
      rest = inline(rest.get(1), rest.between(start, end), rest.from(end));
    }
    return rest.get(0).matches("insert|update|delete") ? rest : statement;
  }

  private static Tokens inline(String name, Tokens query, Tokens statement) {
    Tokens result = statement;
    for (int i = statement.size() - 1; i > 0; i--) {
      if (statement.hasAt(i, name) && statement.get(i - 1).matches("from|join|using")) {
        boolean hasAlias = !AFTER_TABLE.matcher(statement.get(i + 1)).matches();
        result = result.replace(i, hasAlias ? i + 1 : i, query.list());
      }
    }
    return result;
  }

  private static String delete(Tokens delete) {
    int using = delete.find(0, "using");
    return using == delete.size()
        ? delete.toString()
        : delete.between(0, using) + " where exists (select 1 from " + delete.from(using + 1) + ")";
  }

  /**
   * Returns the name by which the expressions of a statement refer to the table that it changes.
   */
  private static String targetAlias(Tokens change) {
    int name = change.hasAt(0, "update") ? 1 : 2;
    name += change.hasAt(name + 1, ".") ? 2 : 0;
    if (change.hasAt(name + 1, "as")) {
      return change.get(name + 2);
    }
    boolean hasAlias =
        !change.hasAt(0, "insert") && !change.get(name + 1).matches("set|where|using|");
    return change.get(hasAlias ? name + 1 : name);
  }

  /** H2 has only {@code ON CONFLICT DO NOTHING}, without a target. An update becomes a merge. */
  private static String insert(Tokens insert) throws SqlError {
    int conflict = insert.find(0, "on", "conflict");
    if (conflict == insert.size()) {
      return insert.toString();
    }
    int action = insert.find(conflict, "do");
    if (insert.hasAt(action, "do", "nothing")) {
      return insert.between(0, conflict) + " on conflict do nothing";
    }
    int columnsStart = insert.find(0, "(");
    if (columnsStart >= insert.find(0, "values") || !insert.hasAt(conflict + 2, "(")) {
      throw new SqlError(
          SqlError.NOT_SUPPORTED,
          "in the stand-in, ON CONFLICT DO UPDATE must list the inserted and the unique columns");
    }
    int columnsEnd = insert.closing(columnsStart);
    Tokens columns = insert.between(columnsStart + 1, columnsEnd);
    String target = targetAlias(insert);
    String sameKey =
        names(insert.between(conflict + 3, insert.closing(conflict + 2))).stream()
            .map(column -> target + "." + column + " = excluded." + column)
            .collect(Collectors.joining(" and "));
    int where = insert.find(action, "where");
    return String.format(
        Locale.ROOT,
        "merge into %1$s using (%2$s) excluded (%3$s) on %4$s when matched and %5$s then %6$s"
            + " when not matched then insert (%3$s) values (excluded.%7$s)",
        insert.between(2, columnsStart),
        insert.between(columnsEnd + 1, conflict),
        columns,
        sameKey,
        where < insert.size() ? "(" + insert.from(where + 1) + ")" : "true",
        insert.between(action + 1, where),
        String.join(", excluded.", names(columns)));
  }

  private static List<String> names(Tokens commaSeparated) {
    return commaSeparated.list().stream().filter(token -> !token.equals(",")).toList();
  }

  /** H2 has one strength of row locks, and expects the clause after {@code LIMIT}. */
  private static Tokens lockingClauses(Tokens statement) {
    List<String> list = new ArrayList<>(statement.list());
    Tokens edited = new Tokens(list);
    for (int i = 0; i < list.size(); i++) {
      for (List<String> strength : LOCK_STRENGTHS) {
        if (edited.hasAt(i, "for") && edited.hasAt(i + 1, strength.toArray(String[]::new))) {
          list.subList(i + 1, i + 1 + strength.size()).clear();
          list.add(i + 1, "update");
          int end = edited.find(i, ")");
          Collections.rotate(list.subList(i, end), end - edited.find(i, "limit"));
        }
      }
    }
    return edited;
  }
}
