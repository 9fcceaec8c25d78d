package dev.faultline.standin.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Rewrites the expressions and type names that H2's compatibility mode lacks or misreads. */
final class ExpressionTranslator {
  private static final Pattern PARAMETER = Pattern.compile("\\$\\d{1,5}");
  private static final Pattern FUNCTION_NAME =
      Pattern.compile("(?!(select|where|and|or|not|between|when|then|else|by|default)$)\\w+");

  /** The replacements of functions without arguments. */
  private static final Map<String, String> FUNCTIONS =
      Map.of(
          "now", "current_timestamp",
          "transaction_timestamp", "current_timestamp",
          "clock_timestamp", SqlFunctions.CLOCK + "()",
          "uuid_generate_v4", "gen_random_uuid()");

  private ExpressionTranslator() {}

  static Tokens translate(Tokens statement, List<Integer> parameterOids) throws SqlError {
    List<String> out = new ArrayList<>();
    for (int i = 0; i < statement.size(); i++) {
      String token = statement.get(i);
      if (statement.hasAt(i - 3, "at", "time", "zone")) {
        out.add(timeZone(token));
      } else if (PARAMETER.matcher(token).matches()) {
        int number = Integer.parseInt(token.substring(1));
        out.add(parameter(number, parameterOids, isCastToArray(statement, i)));
      } else if (isArrayLiteral(statement, i)) {
        out.add(array(token));
      } else if (FUNCTIONS.containsKey(token) && statement.hasAt(i + 1, "(", ")")) {
        out.add(FUNCTIONS.get(token));
        i += 2;
      } else if (isSequenceName(statement, i)) {
        out.add(token.toLowerCase(Locale.ROOT));
        i += statement.hasAt(i + 1, "::", "regclass") ? 2 : 0;
      } else if (token.equals("interval") && Interval.ofLiteral(statement.get(i + 1)).isPresent()) {
        out.add(Interval.ofLiteral(statement.get(++i)).orElseThrow());
      } else if (statement.hasAt(i + 1, "::", "interval")
          && Interval.ofLiteral(token).isPresent()) {
        out.add(Interval.ofLiteral(token).orElseThrow());
        i += 2;
      } else if (statement.hasAt(i, "::", "interval")) {
        out.add(Interval.ofText(removeFrom(out, operandStart(new Tokens(out), out.size()))));
        i++;
      } else if (statement.hasAt(i, "as", "interval", ")") && isInCast(statement, i)) {
        int cast = new Tokens(out).opening(out.size()) - 1;
        out.add(Interval.ofText(removeFrom(out, cast).from(2)));
        i += 2;
      } else if (statement.hasAt(i, "make_interval", "(") && statement.hasAt(i + 3, "=>")) {
        int end = statement.closing(i + 1);
        out.add(Interval.ofArguments(translate(statement.between(i + 2, end), parameterOids)));
        i = end;
      } else if (token.matches("(?i)week|'week'") && isDateField(statement, i)) {
        // H2's weeks depend on the locale.
        out.add("iso_week");
      } else if (statement.hasAt(i, "timestamptz", "(")) {
        out.add("timestamp(" + statement.get(i + 2) + ") with time zone");
        i += 3;
      } else if (token.equals("timestamptz")) {
        out.add("timestamp with time zone");
      } else if (statement.hasAt(i, "[", "]") && !statement.hasAt(i - 1, "array")) {
        out.add("array");
        i++;
      } else if (token.matches("numeric|decimal") && isTypeWithoutPrecision(statement, i)) {
        out.add(ScalarType.NUMERIC.h2Name);
      } else if (token.equals("time") && isTypeWithoutPrecision(statement, i)) {
        out.add(ScalarType.TIME.h2Name);
      } else if (statement.hasAt(i, ")", "stored") && statement.get(0).matches("create|alter")) {
        // H2 stores all generated columns.
        out.add(statement.get(i++));
      } else if (token.equals("jsonb") || (token.equals("json") && isType(statement, i))) {
        // H2 would convert a text to a JSON string instead of parsing it.
        out.add("varchar");
      } else {
        out.add(token);
      }
    }
    return new Tokens(out);
  }

  private static Tokens removeFrom(List<String> tokens, int start) {
    List<String> end = tokens.subList(Math.max(0, start), tokens.size());
    Tokens removed = new Tokens(List.copyOf(end));
    end.clear();
    return removed;
  }

  /** Returns the start of what a {@code ::} at this index applies to. */
  private static int operandStart(Tokens tokens, int end) {
    int start = end - 1;
    if (tokens.hasAt(start, ")")) {
      start = tokens.opening(start);
      start -= FUNCTION_NAME.matcher(tokens.get(start - 1)).matches() ? 1 : 0;
    }
    return tokens.get(start - 1).matches("\\.|::") ? operandStart(tokens, start - 1) : start;
  }

  private static boolean isInCast(Tokens statement, int index) {
    return statement.hasAt(statement.opening(index) - 1, "cast");
  }

  private static boolean isDateField(Tokens statement, int index) {
    return statement.hasAt(index - 2, "extract", "(") || statement.hasAt(index - 2, "date_trunc");
  }

  /** H2 would take the whole text for the array's only element. */
  private static boolean isArrayLiteral(Tokens statement, int index) {
    if (!statement.get(index).startsWith("'{")) {
      return false;
    }
    if (statement.get(index + 1).matches("::|as")) {
      return isCastToArray(statement, index);
    }
    if (statement.hasAt(index - 1, "default")) {
      Tokens column = statement.between(statement.opening(index) + 1, index).items().getLast();
      return column.list().contains("[");
    }
    return statement.hasAt(index - 2, "any", "(") || statement.hasAt(index - 2, "all", "(");
  }

  /** Returns whether a token is cast to an array type, with {@code ::} or in {@code CAST}. */
  private static boolean isCastToArray(Tokens statement, int index) {
    int end = index + (statement.get(index + 3).matches("varying|precision") ? 4 : 3);
    end = statement.hasAt(end, "(") ? statement.closing(end) + 1 : end;
    return statement.get(index + 1).matches("::|as") && statement.hasAt(end, "[", "]");
  }

  /** The elements are texts, in which a quote is still doubled. */
  private static String array(String literal) throws SqlError {
    if (literal.startsWith("'{{")) {
      throw new SqlError(SqlError.NOT_SUPPORTED, "in the stand-in, an array has one dimension");
    }
    return DataType.TEXT.arrayFromText(literal.substring(1, literal.length() - 1)).stream()
        .map(element -> element == null ? "null" : "'" + element + "'")
        .collect(Collectors.joining(", ", "array[", "]"));
  }

  /** A name in a literal is folded to lower case too, unless it has double quotes. */
  private static boolean isSequenceName(Tokens statement, int index) {
    return (statement.hasAt(index - 2, "nextval") || statement.hasAt(index - 2, "currval"))
        && !statement.get(index).contains("\"");
  }

  private static boolean isType(Tokens statement, int index) {
    String before = statement.get(index - 1);
    boolean followsColumn =
        statement.get(index - 2).matches("[(,]|add|column|exists")
            && !before.matches("[(,]|column");
    return before.equals("::")
        || statement.hasAt(index - 1, "as", statement.get(index), ")")
        || (statement.get(0).matches("create|alter") && (followsColumn || before.equals("type")));
  }

  private static boolean isTypeWithoutPrecision(Tokens statement, int index) {
    return isType(statement, index) && !statement.hasAt(index + 1, "(");
  }

  /** H2 determines the types of results before it has the values of parameters. */
  private static String parameter(int number, List<Integer> oids, boolean isCastToArray)
      throws SqlError {
    Optional<DataType> known =
        DataType.ofOid(number >= 1 && number <= oids.size() ? oids.get(number - 1) : 0)
            .filter(type -> type.scalar() != ScalarType.UNKNOWN);
    if (isCastToArray && known.filter(type -> !type.isArray()).isPresent()) {
      // H2 would take the whole text for the array's only element.
      throw new SqlError(
          SqlError.NOT_SUPPORTED,
          "in the stand-in, the parameter $" + number + " must be sent as an array");
    }
    return known.map(type -> cast("?" + number, type)).orElse("?" + number);
  }

  /** H2 would keep the offset of a time, and take the day and the hour from it. */
  private static String cast(String value, DataType type) {
    String cast = "cast(" + value + " as " + type.h2Name() + ")";
    return type.oid() == ScalarType.TIMESTAMPTZ.oid ? "(" + cast + " at time zone 'UTC')" : cast;
  }

  /** With another zone, H2 would keep the instant and change only its offset. */
  private static String timeZone(String token) throws SqlError {
    if (!token.equalsIgnoreCase("'utc'")) {
      throw new SqlError(SqlError.NOT_SUPPORTED, "in the stand-in, AT TIME ZONE must be 'UTC'");
    }
    return "'UTC'";
  }
}
