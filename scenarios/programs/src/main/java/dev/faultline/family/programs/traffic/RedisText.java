package dev.faultline.family.programs.traffic;

import dev.faultline.family.programs.traffic.RedisMessageReader.Message;
import dev.faultline.family.programs.traffic.RedisMessageReader.Scalar;
import dev.faultline.program.wire.TrafficSecrets;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Words the commands and replies of Redis, without their credentials. */
final class RedisText {
  private static final Pattern BINARY = Pattern.compile("[\\p{Cc}\\x{FFFD}&&[^\\s]]");
  private static final Pattern WORD = Pattern.compile("[^\\s\"]+");

  private RedisText() {}

  /** Returns what repetitions must have in common. Zero and null often mean a refusal. */
  static String shortForm(Message reply) {
    List<String> forms = reply.scalars().stream().map(RedisText::shortForm).distinct().toList();
    return reply.isAggregate() ? forms.toString() : forms.getFirst();
  }

  private static String shortForm(Scalar value) {
    if (value.isError()) {
      return value.start().replaceFirst("(?s)[^A-Z].*", "");
    }
    return switch (value.type()) {
      case '_' -> "nil";
      case ':' ->
          value.start().equals("0")
              ? "0"
              : value.start().startsWith("-") ? "a negative number" : "a number";
      case '#' -> value.start().equals("t") ? "true" : "false";
      default -> value.start().matches("OK|QUEUED") ? value.start() : "a value";
    };
  }

  /** An error may quote the arguments. */
  static String maskedReply(Message reply) {
    if (reply.isError()) {
      return shortForm(reply) + " " + TrafficSecrets.MASK;
    }
    String text = reply(reply);
    return text.matches("OK|QUEUED|nil") || reply.type() == ':' ? text : TrafficSecrets.MASK;
  }

  static String command(Message command) {
    return joined(command, " ");
  }

  static String reply(Message reply) {
    return reply.isAggregate() ? "[" + joined(reply, ", ") + "]" : joined(reply, "");
  }

  static boolean namesToken(Message message) {
    return message.scalars().stream().anyMatch(RedisText::namesToken);
  }

  /** A key or field such as {@code token} or {@code session:7} may hold a credential. */
  private static boolean namesToken(Scalar scalar) {
    String name = scalar.start() + ":";
    return !TrafficSecrets.maskBytes(name).equals(name);
  }

  static boolean namesPassword(Message message) {
    return message.scalars().stream().map(Scalar::start).anyMatch(TrafficSecrets::areNamedIn);
  }

  /** Masks all values after one that names a token. */
  private static String joined(Message message, String separator) {
    StringJoiner text = new StringJoiner(separator);
    boolean followsToken = false;
    for (Scalar scalar : message.scalars()) {
      if (followsToken) {
        return text.add(TrafficSecrets.MASK).toString();
      }
      text.add(value(scalar));
      followsToken = namesToken(scalar);
    }
    return (message.hasMore() ? text.add("…") : text).toString();
  }

  static String value(Scalar scalar) {
    String text = TrafficSecrets.maskBytes(ShownText.utf8(scalar.start()));
    return switch (scalar.type()) {
      case '_' -> "nil";
      case '$' -> string(text, scalar.length());
      // A verbatim string begins with its format.
      case '=' -> string(text.replaceFirst("^...:", ""), scalar.length());
      default -> text;
    };
  }

  private static String string(String text, long bytes) {
    boolean isCut = text.codePointCount(0, text.length()) > ShownText.MAX_PARAMETER;
    String start =
        isCut ? text.substring(0, text.offsetByCodePoints(0, ShownText.MAX_PARAMETER)) + "…" : text;
    if (BINARY.matcher(start).find()) {
      return "<" + NumberFormats.count(bytes, "byte") + ">";
    }
    return WORD.matcher(start).matches()
        ? start
        : '"' + start.replaceAll("\\s++", " ").replace("\"", "\\\"") + '"';
  }
}
