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

/** Commands in a few letters, for labels that tell apart what stands at one place of two logs. */
public final class Labels {
  private Labels() {}

  /** What a command brings: the value that it writes, the servers that it names. */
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

  /** Whose command it is; what it brings, when no client asked for it. */
  public static String ofClient(Command command) {
    return command instanceof Write write ? of(write.session(), write.sequence()) : of(command);
  }

  /** Whose command it is, and which of its commands: {@code "c4 #12"}. */
  public static String of(Session session, long sequence) {
    return session.client() + " #" + sequence;
  }

  /** A state by its hash: those that differ have different labels, as good as always. */
  public static String ofState(long digest) {
    return "state " + HexFormat.of().toHexDigits(digest, 6);
  }
}
