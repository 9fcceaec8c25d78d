package dev.faultline.family.programs.traffic;

import dev.faultline.program.wire.TrafficSecrets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a statement on one line, without comments and of limited length.
 *
 * @param name its command and first table: {@code "UPDATE orders"}
 * @param template has a zero character, which SQL cannot contain, around each placeholder
 * @param isSecret whether it names a password. All its strings are then masked, because only a full
 *     parser could tell which of them is the password
 */
record SqlStatement(String name, String template, boolean isSecret) {
  static final String MASKED = "'" + TrafficSecrets.MASK + "'";

  /** Each alternative also ends with the text, so that no unclosed quote is scanned twice. */
  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "(?:\\s++|--[^\\n]*+|/\\*(?:[^*]++|\\*(?!/))*+(?:\\*/)?)++",
              "\"[^\"]*+\"?",
              "(?<!\\w)[eE]'(?:[^'\\\\]++|\\\\.|'')*+'?",
              "'(?:[^']++|'')*+'?",
              "(?<!\\w)\\$\\d{1,5}+",
              "(?<!\\w)(\\$\\w{0,63}+\\$).*?(?:\\1|\\z)"),
          Pattern.DOTALL);

  private static final Pattern PLACEHOLDER = Pattern.compile("\\x00\\$(\\d{1,5})\\x00");
  private static final String TWO_PHASE = "prepare transaction|(?:commit|rollback) prepared";
  private static final Pattern COMMAND =
      Pattern.compile("(?i)(?:" + TWO_PHASE + ")\\b|[a-z]{1,20}");

  private static final Pattern TRANSACTION_ID =
      Pattern.compile("(?i)(?:^|; ?)(" + TWO_PHASE + ") ?e?('(?:[^']++|'')*+')");

  private static final Pattern TABLE =
      Pattern.compile(
          "(?i)(?:^update|\\b(?:into|from|table(?: if(?: not)? exists)?)) ([\\w.\"]{1,63})");

  private static final Pattern SAVEPOINT =
      Pattern.compile(
          "(?i)(?:^|; ?)((?:rollback (?:\\w+ )?to|release)(?: savepoint)?|savepoint) ([^ ;]+)");

  static final SqlStatement UNKNOWN = of("EXECUTE of an unknown statement");

  static SqlStatement of(String sql) {
    boolean isSecret = TrafficSecrets.areNamedIn(sql);
    String whole =
        TOKEN
            .matcher(sql)
            .replaceAll(token -> Matcher.quoteReplacement(shown(token, isSecret)))
            .strip();
    String template = ShownText.shortened(whole, ShownText.MAX_TEXT);
    Matcher command = COMMAND.matcher(template);
    Matcher table = TABLE.matcher(template);
    String name =
        (command.find() ? command.group().toUpperCase(Locale.ROOT) : "an empty statement")
            + (table.find() ? " " + table.group(1) : "");
    return new SqlStatement(name, template, isSecret);
  }

  private static String shown(MatchResult token, boolean isSecret) {
    String text = token.group();
    return switch (text.charAt(0)) {
      case '"' -> text;
      case '$' ->
          token.group(1) == null
              ? "\0" + text + "\0"
              : isSecret ? MASKED : text.replaceAll("\\s++", " ");
      case '\'', 'e', 'E' -> isSecret ? MASKED : text;
      default -> " ";
    };
  }

  /** Returns the text with these literals in place of {@code $1}, {@code $2} and so on. */
  String with(List<String> literals) {
    if (template.isEmpty()) {
      return name;
    }
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(found -> {
          int number = Integer.parseInt(found.group(1));
          boolean isBound = number >= 1 && number <= literals.size();
          String text = isBound ? literals.get(number - 1) : "$" + number;
          // Two minus signs would begin a comment.
          boolean needsSpace = text.startsWith("-") && template.startsWith("-", found.start() - 1);
          return Matcher.quoteReplacement(needsSpace ? " " + text : text);
        })
        .replace("\0", "");
  }

  /** Returns whether it only prepares other statements. */
  boolean isRoutine() {
    return template.isEmpty() || List.of("BEGIN", "START", "SET", "SHOW").contains(name);
  }

  /** Returns the identifier of its PREPARE TRANSACTION, COMMIT PREPARED or ROLLBACK PREPARED. */
  Optional<String> transactionId(String command) {
    return TRANSACTION_ID
        .matcher(template)
        .results()
        .filter(found -> found.group(1).equalsIgnoreCase(command))
        .map(found -> found.group(2))
        .filter(id -> !id.equals(MASKED))
        .findFirst();
  }

  /** Returns the savepoint of its command SAVEPOINT, RELEASE or ROLLBACK. */
  Optional<String> savepoint(String command) {
    return SAVEPOINT
        .matcher(template)
        .results()
        .filter(found -> found.group(1).toUpperCase(Locale.ROOT).startsWith(command))
        .map(found -> found.group(2).toLowerCase(Locale.ROOT))
        .findFirst();
  }
}
