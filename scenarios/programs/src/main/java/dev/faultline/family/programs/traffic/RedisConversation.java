package dev.faultline.family.programs.traffic;

import dev.faultline.family.programs.traffic.RedisMessageReader.Message;
import dev.faultline.family.programs.traffic.RedisMessageReader.Scalar;
import dev.faultline.family.programs.traffic.Transaction.State;
import dev.faultline.program.wire.TrafficSecrets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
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
    String name = RedisText.value(message.scalars().getFirst()).toUpperCase(Locale.ROOT);
    boolean isSecret = WITH_PASSWORDS.contains(name) || RedisText.namesPassword(message);
    String text = RedisText.command(message);
    String shown = isSecret ? name + " " + TrafficSecrets.MASK : text;
    Exchange exchange = transcript.request(name, shown, ROUTINE.contains(name));
    open.add(new Command(exchange, isSecret || RedisText.namesToken(message)));
    return !ENDS_PAIRING.matcher(text).matches();
  }

  private boolean reply(Message message) {
    Command command = message.type() == '>' ? null : open.poll();
    boolean isSecret =
        (command != null && hasSecretReply(command)) || RedisText.namesPassword(message);
    String name = RedisText.shortForm(message);
    String text = isSecret ? RedisText.maskedReply(message) : RedisText.reply(message);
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

  /** The reply to EXEC has the errors of its commands. */
  private static boolean hasFailed(Exchange exchange, Message reply) {
    return reply.scalars().stream()
        .filter(Scalar::isError)
        .anyMatch(
            error -> !EXPECTED_ERROR.matcher(exchange.name() + " " + error.start()).lookingAt());
  }

  /** EXEC replies with null if a watched key has changed. */
  private void follow(Command command, Message reply) {
    Exchange exchange = command.exchange();
    if (exchange.name().equals("MULTI") && !reply.isError()) {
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
}
