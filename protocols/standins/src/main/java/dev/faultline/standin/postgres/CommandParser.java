package dev.faultline.standin.postgres;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the statements for transactions and settings, and has all others translated. */
final class CommandParser {
  private static final Pattern ISOLATION =
      Pattern.compile("isolation level (serializable|repeatable read|read \\w+)");
  private static final Pattern ACCESS = Pattern.compile("read (only|write)");
  private static final Pattern SETTING_QUERY =
      Pattern.compile(
          "select (?:setting from pg_catalog \\. pg_settings where name =|current_setting \\()"
              + " '(\\w+)'(?:(?: , true)? \\))?");

  /** These would run without an error, and do something else than in PostgreSQL. */
  private static final Pattern UNSUPPORTED =
      Pattern.compile(
          "create (global |local )?temp(orary)? table |create materialized view "
              + "|(commit|end|rollback|abort) (work |transaction )?(and chain|prepared)");

  private CommandParser() {}

  /** Parses a statement whose parameters have these type OIDs, or 0 if unspecified. */
  static Command parse(Tokens original, List<Integer> parameterOids) throws SqlError {
    Tokens statement = SqlTranslator.inlineWith(original);
    String verb = statement.get(0);
    // Quotes do not change a name in lower case.
    String last = statement.get(statement.size() - 1).replace("\"", "");
    if (UNSUPPORTED.matcher(statement.toString()).lookingAt()) {
      throw new SqlError(
          SqlError.NOT_SUPPORTED,
          "the stand-in has no temporary tables, materialized views, or chained or prepared transactions");
    }
    return switch (verb) {
      case "begin", "start" -> new Command.Begin(transactionModes(statement, ""));
      case "commit", "end" -> new Command.Commit();
      case "rollback", "abort" ->
          statement.list().contains("to") ? new Command.RollbackTo(last) : new Command.Rollback();
      case "savepoint" -> new Command.Savepoint(last);
      case "release" -> new Command.Release(last);
      case "set" -> set(statement.from(1));
      case "show" ->
          new Command.Show(statement.hasAt(1, "transaction") ? Settings.ISOLATION : last);
      case "create", "alter", "drop", "truncate", "comment", "grant", "analyze", "vacuum" ->
          new Command.Definition(
              DefinitionTranslator.translate(statement),
              statement
                  .between(0, Math.min(2, statement.size()))
                  .toString()
                  .toUpperCase(Locale.ROOT));
      case "select", "with", "values", "table", "(" -> query(statement, parameterOids);
      case "insert" -> manipulation(statement, parameterOids, "INSERT 0");
      case "update", "delete", "merge" ->
          manipulation(statement, parameterOids, verb.toUpperCase(Locale.ROOT));
      default ->
          throw new SqlError(
              SqlError.NOT_SUPPORTED, "the stand-in has no statement '" + verb + "'");
    };
  }

  /** The driver and Hibernate read settings and keywords with these queries. */
  private static Command query(Tokens statement, List<Integer> parameterOids) throws SqlError {
    Matcher setting = SETTING_QUERY.matcher(statement.toString());
    if (setting.matches()) {
      return new Command.Show(setting.group(1));
    }
    return statement.list().contains("pg_get_keywords")
        ? new Command.Manipulation("select 'limit'", "SELECT", true, List.of())
        : manipulation(statement, parameterOids, "SELECT");
  }

  private static Command manipulation(Tokens statement, List<Integer> parameterOids, String tag)
      throws SqlError {
    return new Command.Manipulation(
        SqlTranslator.manipulation(statement, parameterOids),
        tag,
        !statement.list().contains("nowait"),
        ColumnLabels.of(statement));
  }

  private static Command set(Tokens rest) {
    if (rest.hasAt(0, "transaction")) {
      return new Command.Set(transactionModes(rest, ""), true);
    }
    if (rest.hasAt(0, "session", "characteristics")) {
      return new Command.Set(transactionModes(rest, "default_"), false);
    }
    boolean isLocal = rest.hasAt(0, "local");
    Tokens setting = rest.from(isLocal || rest.hasAt(0, "session") ? 1 : 0);
    String name = setting.hasAt(0, "time", "zone") ? "timezone" : setting.get(0);
    String value = setting.from(2).toString().replaceAll("^'|'$", "");
    return new Command.Set(Map.of(name, value), isLocal);
  }

  private static Map<String, String> transactionModes(Tokens statement, String prefix) {
    Map<String, String> settings = new LinkedHashMap<>();
    Matcher isolation = ISOLATION.matcher(statement.toString());
    if (isolation.find()) {
      settings.put(prefix + Settings.ISOLATION, isolation.group(1));
    }
    Matcher access = ACCESS.matcher(statement.toString());
    if (access.find()) {
      settings.put(prefix + Settings.READ_ONLY, access.group(1).equals("only") ? "on" : "off");
    }
    return settings;
  }
}
