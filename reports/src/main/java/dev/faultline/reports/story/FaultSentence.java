package dev.faultline.reports.story;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.Lie;
import dev.faultline.recording.Recording.Stop;
import dev.faultline.values.Durations;
import dev.faultline.values.Share;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Describes a fault in a plain sentence, omitting what follows {@code until} (nanoseconds). */
record FaultSentence(Account account, FaultSpan fault, long until) {

  String text() {
    String names = NodeListText.joined(fault.nodes()) + domains();
    String length = " for " + Durations.format(fault.to() - fault.from());
    return switch (fault.kind()) {
      case "partition" -> partition(names);
      case "crash" -> names + verb(" crashes", " crash") + lostWrites() + restart();
      case "kill" -> names + verb(" is killed", " are killed") + restart();
      case "stop" -> names + verb(" is asked to stop", " are asked to stop") + exit() + restart();
      case "wipe" ->
          names + verb(" crashes and loses its disk", " crash and lose their disks") + restart();
      case "pause" -> names + verb(" pauses", " pause") + length;
      case "traitor" -> names + verb(" becomes a traitor", " become traitors") + lies();
      case "upgrade" -> names + verb(" is upgraded", " are upgraded");
      default -> (fault.isOrder() ? "Admin command: " : "A fault: ") + fault.label();
    };
  }

  /** Names the zones or other domains that a fault of a system of services hits as a whole. */
  private String domains() {
    String prefix = fault.kind() + " ";
    if (account.result().readings().callGraph().isEmpty()
        || fault.nodes().isEmpty()
        || !fault.label().startsWith(prefix)) {
      return "";
    }
    String target = fault.label().substring(prefix.length());
    return target.startsWith(fault.nodes().getFirst().name()) ? "" : " (" + target + ")";
  }

  private String verb(String one, String many) {
    return fault.nodes().size() == 1 ? one : many;
  }

  private String partition(String names) {
    String label = fault.label();
    String clients = label.contains(" (") ? label.substring(label.indexOf(" (")) : "";
    if (label.startsWith("isolate ")) {
      String others = clients.contains("connected") ? "all other servers" : "all others";
      return "The network cuts " + names + " off from " + others + clients;
    }
    if (label.endsWith(" | others" + clients)) {
      return "The network cuts " + names + " off from the others" + clients;
    }
    return label.startsWith("cut ")
        ? "The network cuts" + label.substring("cut".length())
        : "The network splits: " + label;
  }

  private String lies() {
    return account.effect(fault).orElse(null) instanceof Effect.Traitor traitor
            && !traitor.lies().isEmpty()
        ? traitor.lies().stream()
            .map(FaultSentence::lie)
            .collect(Collectors.joining("; ", verb(" and sends ", " and send "), ""))
        : "";
  }

  private static String lie(Lie lie) {
    return (lie.send().equals(Lie.NOTHING) ? "no" : "'" + lie.send() + "'")
        + " "
        + lie.message().map(type -> type + " ").orElse("")
        + "messages"
        + (lie.to().isEmpty() ? "" : " to " + NodeListText.joined(lie.to()))
        + (lie.after().isZero() ? "" : ", " + Durations.format(lie.after()) + " late")
        + (lie.share().equals(Share.ALL) ? "" : ", " + lie.share() + " of the time");
  }

  private String lostWrites() {
    long lost = Restarts.before(account.recording(), fault).stream().mapToLong(Stop::writes).sum();
    return lost == 0 ? "" : ", losing " + Losses.writes(account.recording(), lost);
  }

  /** Describes when the last node exited, unless it exited immediately. */
  private String exit() {
    long last =
        Restarts.before(account.recording(), fault).stream()
            .mapToLong(Stop::time)
            .max()
            .orElse(fault.from());
    if (last == fault.from() || last > until) {
      return "";
    }
    long grace =
        account.effect(fault).orElse(null) instanceof Effect.Stop stop ? stop.grace().toNanos() : 0;
    // A node is killed when its grace period ends; an exit at that instant looks the same.
    boolean killed = last == fault.to() || last - fault.from() == grace;
    return (restart().isEmpty() ? ", and " : ", ")
        + (killed
            ? verb("is killed after ", "are killed after ")
            : verb("exits after ", "exit after "))
        + Durations.format(rounded(last - fault.from()));
  }

  private String restart() {
    OptionalLong start = Restarts.after(account.recording(), fault);
    if (start.isEmpty() || start.getAsLong() >= until) {
      return "";
    }
    String length = Durations.format(rounded(start.getAsLong() - fault.from()));
    return verb(", and starts again after ", ", and start again after ") + length;
  }

  /** Rounds down to whole milliseconds, unless the duration is shorter than one. */
  private static long rounded(long nanos) {
    return nanos < 1_000_000 ? nanos : nanos - nanos % 1_000_000;
  }
}
