package dev.faultline.standin.postgres;

import dev.faultline.standin.support.Refusal;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.api.ErrorCode;
import org.h2.jdbc.JdbcException;
import org.jspecify.annotations.Nullable;

/** An error with one of PostgreSQL's SQLSTATEs. */
final class SqlError extends Exception {
  static final String NOT_SUPPORTED = "0A000";
  static final String SYNTAX_ERROR = "42601";
  static final String INVALID_SAVEPOINT = "3B001";
  static final String INTERNAL_ERROR = "XX000";

  /** H2's messages begin their first quotation with the constraint's name. */
  private static final Pattern CONSTRAINT = Pattern.compile("\"(?:[^\\s.:]+\\.)?([^\\s:]+)");

  private static final Map<String, String> VIOLATIONS =
      Map.of(
          "23503", "a change violates foreign key constraint",
          "23505", "duplicate key value violates unique constraint",
          "23514", "new row violates check constraint");

  private final String state;
  private final @Nullable String constraint;

  SqlError(String state, String message) {
    this(state, message, null);
  }

  private SqlError(String state, String message, @Nullable String constraint) {
    super(message, null, false, false);
    this.state = state;
    this.constraint = constraint;
  }

  /** Converts an error of H2. */
  static SqlError of(SQLException e) {
    String state =
        switch (e.getErrorCode()) {
          case ErrorCode.REFERENTIAL_INTEGRITY_VIOLATED_PARENT_MISSING_1 -> "23503";
          case ErrorCode.CHECK_CONSTRAINT_VIOLATED_1 -> "23514";
          case ErrorCode.DATA_CONVERSION_ERROR_1, ErrorCode.ENUM_VALUE_NOT_PERMITTED -> "22P02";
          case ErrorCode.NUMERIC_VALUE_OUT_OF_RANGE_2 -> "22003";
          case ErrorCode.SCALAR_SUBQUERY_CONTAINS_MORE_THAN_ONE_ROW -> "21000";
          case ErrorCode.SAVEPOINT_IS_INVALID_1 -> INVALID_SAVEPOINT;
          // H2 never has two statements at once here, so this is a conflict with a snapshot.
          case ErrorCode.DEADLOCK_1 -> "40001";
          case ErrorCode.SYNTAX_ERROR_1, ErrorCode.SYNTAX_ERROR_2 -> SYNTAX_ERROR;
          case ErrorCode.FUNCTION_NOT_FOUND_1, ErrorCode.TYPES_ARE_NOT_COMPARABLE_2 -> "42883";
          case ErrorCode.TABLE_OR_VIEW_NOT_FOUND_1,
              ErrorCode.TABLE_OR_VIEW_NOT_FOUND_WITH_CANDIDATES_2,
              ErrorCode.TABLE_OR_VIEW_NOT_FOUND_DATABASE_EMPTY_1,
              ErrorCode.SEQUENCE_NOT_FOUND_1 ->
              "42P01";
          case ErrorCode.TABLE_OR_VIEW_ALREADY_EXISTS_1,
              ErrorCode.INDEX_ALREADY_EXISTS_1,
              ErrorCode.SEQUENCE_ALREADY_EXISTS_1 ->
              "42P07";
          case ErrorCode.COLUMN_NOT_FOUND_1 -> "42703";
          case ErrorCode.DUPLICATE_COLUMN_NAME_1 -> "42701";
          case ErrorCode.AMBIGUOUS_COLUMN_NAME_1 -> "42702";
          case ErrorCode.FEATURE_NOT_SUPPORTED_1, ErrorCode.UNKNOWN_DATA_TYPE_1 -> NOT_SUPPORTED;
          // The classes of data and of constraints are standard.
          default -> e.getSQLState().matches("2[23].*") ? e.getSQLState() : INTERNAL_ERROR;
        };
    String message = e instanceof JdbcException own ? own.getOriginalMessage() : e.getMessage();
    Matcher name = CONSTRAINT.matcher(String.valueOf(message));
    if (VIOLATIONS.containsKey(state) && name.find()) {
      // Hibernate and many services look for the name in these words.
      String text = VIOLATIONS.get(state) + " \"" + name.group(1) + "\": " + message;
      return new SqlError(state, text, name.group(1));
    }
    return state.equals("40001")
        ? new SqlError(state, "could not serialize access due to concurrent update")
        : new SqlError(state, String.valueOf(message));
  }

  String state() {
    return state;
  }

  /** Returns the name of the constraint that was violated. */
  Optional<String> constraint() {
    return Optional.ofNullable(constraint);
  }

  /**
   * Returns whether PostgreSQL itself might have accepted the statement. It has more tables,
   * columns and formats of literals than H2, so that applies to those errors too.
   */
  boolean mayBeRefusal() {
    return state.matches("0A000|22007|22P02|3B001|42...|XX000");
  }

  /** Describes the error and the statement that caused it, in one line. */
  String describe(String statement) {
    String error = state + ": " + getMessage();
    return mayBeRefusal()
        ? Refusal.describe(error, statement)
        : (error + " in: " + statement).replaceAll("\\s+", " ");
  }
}
