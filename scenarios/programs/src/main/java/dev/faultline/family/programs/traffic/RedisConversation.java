package dev.faultline.family.programs.traffic;

import dev.faultline.family.programs.traffic.RedisMessageReader.Message;
import dev.faultline.family.programs.traffic.RedisMessageReader.Scalar;
import dev.faultline.family.programs.traffic.Transaction.State;
import dev.faultline.program.wire.TrafficSecrets;
import dev.faultline.values.NumberFormats;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the commands of Redis with their replies, which come in order. The documentation of Redis
 * has the formats, in "Redis serialization protocol specification".
 */
final class RedisConversation implements Conversation {
  private static final Pattern OPENING = Pattern.compile("\\*\\d{1,9}\r\n\\$\\d{1,2}\r\n[A-Za-z]");

  /** After these, a command no longer has exactly one reply. */
  private static final Pattern ENDS_PAIRING =
      Pattern.compile("(?is)(?:[PS]?(?:UN)?SUBSCRIBE|MONITOR|P?SYNC|CLIENT REPLY)(?: .*)?");

  private static final Set<String> WITH_PASSWORDS =
      Set.of("AUTH", "HELLO", "ACL", "CONFIG", "MIGRATE", "SENTINEL");

  private static final Set<String> ROUTINE =
      Set.of("AUTH", "HELLO", "SELECT", "CLIENT", "COMMAND", "PING", "QUIT", "MULTI");

  /** Drivers try commands that older servers lack, and a script's hash before the script. */
  private static final Pattern EXPECTED_ERROR =
      Pattern.compile("CLIENT |HELLO (?:ERR|NOPROTO)|EVALSHA(?:_RO)? NOSCRIPT");

  private static final Pattern BINARY = Pattern.compile("[\\p{Cc}\\x{FFFD}&&[^\\s]]");
  private static final Pattern WORD = Pattern.compile("[^\\s\"]+");

  private final Transcript transcript;
  private final RedisMessageReader commands = new RedisMessageReader(this::command);
  private final RedisMessageReader replies = new RedisMessageReader(this::reply);
  private final Deque<Command> open = new ArrayDeque<>();

  /** The transaction from MULTI to EXEC or DISCARD. */
  private @Nullable Transaction transaction;

  private boolean hasQueuedSecret;

  private record Command(Exchange exchange, boolean isSecret) {}

  RedisConversation(Transcript transcript) {
    this.transcript = transcript;
  }

  static boolean opens(String bytes) {
    return OPENING.matcher(bytes).lookingAt();
  }

  @Override
  public boolean fromClient(String bytes) {
    return commands.read(bytes);
  }

  @Override
  public boolean fromServer(String bytes) {
    return replies.read(bytes);
  }

  private boolean command(Message message) {
    if (message.type() != '*' || message.scalars().isEmpty()) {
      return false;
    }
    String name = shown(message.scalars().getFirst()).toUpperCase(Locale.ROOT);
    boolean isSecret = WITH_PASSWORDS.contains(name) || namesSecret(message);
    String text = joined(message, " ");
    String shown = isSecret ? name + " " + TrafficSecrets.MASK : text;
    Exchange exchange = transcript.request(name, shown, ROUTINE.contains(name));
    open.add(
        new Command(
            exchange,
            isSecret || message.scalars().stream().anyMatch(RedisConversation::namesToken)));
    return !ENDS_PAIRING.matcher(text).matches();
  }

  private boolean reply(Message message) {
    Command command = message.type() == '>' ? null : open.poll();
    boolean isSecret = (command != null && hasSecretReply(command)) || namesSecret(message);
    boolean isError = isError(message.type());
    String name = shortForm(message);
    String text = isSecret ? masked(message, name, isError) : text(message);
    if (command == null) {
      transcript.note(name, text);
    } else {
      follow(command, message);
      transcript.answer(command.exchange(), name, text, hasFailed(command.exchange(), message));
    }
    return true;
  }

  private boolean hasSecretReply(Command command) {
    return command.isSecret() || (hasQueuedSecret && command.exchange().name().equals("EXEC"));
  }

  private static boolean isError(char type) {
    return type == '-' || type == '!';
  }

  /** The reply to EXEC has the errors of its commands. */
  private static boolean hasFailed(Exchange exchange, Message reply) {
    return reply.scalars().stream()
        .filter(scalar -> isError(scalar.type()))
        .anyMatch(
            error -> !EXPECTED_ERROR.matcher(exchange.name() + " " + error.start()).lookingAt());
  }

  /** EXEC replies with null if a watched key has changed. */
  private void follow(Command command, Message reply) {
    Exchange exchange = command.exchange();
    if (exchange.name().equals("MULTI") && !isError(reply.type())) {
      transaction = new Transaction();
      transaction.enter(State.OPEN, transcript.now());
    } else if (transaction != null && exchange.name().matches("EXEC|DISCARD|RESET")) {
      if (reply.type() == '*') {
        transaction.commit(exchange, transcript.now());
      } else {
        transaction.enter(State.DISCARDED, transcript.now());
      }
      transaction = null;
      hasQueuedSecret = false;
    } else if (transaction != null) {
      exchange.joins(transaction);
      hasQueuedSecret |= command.isSecret();
    }
  }

  /** Returns what repetitions must have in common. Zero and null often mean a refusal. */
  private static String shortForm(Message reply) {
    List<String> forms =
        reply.scalars().stream().map(RedisConversation::shortForm).distinct().toList();
    return isAggregate(reply) ? forms.toString() : forms.getFirst();
  }

  private static String shortForm(Scalar value) {
    if (isError(value.type())) {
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
  private static String masked(Message reply, String shortForm, boolean isError) {
    if (isError) {
      return shortForm + " " + TrafficSecrets.MASK;
    }
    String text = text(reply);
    return text.matches("OK|QUEUED|nil") || reply.type() == ':' ? text : TrafficSecrets.MASK;
  }

  private static String text(Message reply) {
    return isAggregate(reply) ? "[" + joined(reply, ", ") + "]" : joined(reply, "");
  }

  private static boolean isAggregate(Message reply) {
    return "*~>%".indexOf(reply.type()) >= 0;
  }

  /** A key or field such as {@code token} or {@code session:7} may hold a credential. */
  private static boolean namesToken(Scalar scalar) {
    String name = scalar.start() + ":";
    return !TrafficSecrets.maskBytes(name).equals(name);
  }

  private static boolean namesSecret(Message message) {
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
      text.add(shown(scalar));
      followsToken = namesToken(scalar);
    }
    return (message.hasMore() ? text.add("…") : text).toString();
  }

  private static String shown(Scalar scalar) {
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
