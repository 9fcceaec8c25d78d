package dev.faultline.protocols.replicated;

import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Own;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvOperation.Append;
import dev.faultline.service.KvOperation.CompareAndSet;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvOperation.Put;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** Short labels for log entries, with which reports show where two logs differ. */
public final class LogEntryLabels {
  LogEntryLabels() {}

  /** Returns a label for a command's content, such as the value written or the servers named. */
  public static String of(Command command) {
    return switch (command) {
      case NoOp nothing -> "no-op";
      case OpenSession opening -> "session " + opening.asking().client();
      case Write write ->
          write.operation() instanceof KvOperation kv
              ? of(kv)
              : of(write.session(), write.sequence());
      case Own own -> "command " + own.number();
      case Configuration members ->
          members.members().stream()
              .map(member -> member.server().name())
              .collect(Collectors.joining(" "));
    };
  }

  private static String of(KvOperation operation) {
    return switch (operation) {
      case Put put -> put.value();
      case Append append -> append.value();
      case CompareAndSet swap -> swap.value();
      case Get get -> get.key();
    };
  }

  /** Returns a label with the client and number of a write, or the content of another command. */
  public static String ofClient(Command command) {
    return command instanceof Write write ? of(write.session(), write.sequence()) : of(command);
  }

  /** Returns a label with a client and a sequence number: {@code "c4 #12"}. */
  public static String of(Session session, long sequence) {
    return session.client() + " #" + sequence;
  }

  /** Returns a label with a state's hash; different states almost always get different labels. */
  public static String ofState(long digest) {
    return "state " + HexFormat.of().toHexDigits(digest, 6);
  }
}
