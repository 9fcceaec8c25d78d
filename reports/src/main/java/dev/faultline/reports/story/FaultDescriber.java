package dev.faultline.reports.story;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultLabelDetails;
import dev.faultline.fault.FaultLabels;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.Lie;
import dev.faultline.recording.Recording.Stop;
import dev.faultline.reports.DistributionFormatter;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a fault in a plain sentence, omitting what follows {@code until} (nanoseconds). */
record FaultDescriber(ExplanationInput account, FaultSpan fault, long until) {

  /** Shrinking reduces a downtime that does not matter to a few nanoseconds. */
  private static final long MIN_STATED_DOWNTIME_NANOS = 1_000;

  String text() {
    String names = NodeListFormatter.joined(fault.nodes()) + domains();
    if (fault.takesNodesDown() && fault.kind() != FaultKind.UPGRADE && wereAlreadyDown()) {
      return names + whileDown() + lostWrites() + restart();
    }
    String length = " for " + Durations.format(rounded(fault.to() - fault.from()));
    return switch (fault.kind()) {
      case PARTITION -> partition(NodeListFormatter.joined(fault.nodes())) + end();
      case CRASH -> names + verb(" crashes", " crash") + site() + lostWrites() + restart();
      case KILL -> names + verb(" is killed", " are killed") + site() + restart();
      case STOP ->
          names + verb(" is asked to stop", " are asked to stop") + site() + exit() + restart();
      case WIPE ->
          names
              + verb(" crashes and loses its disk", " crash and lose their disks")
              + site()
              + restart();
      case PAUSE ->
          account.hasSchedule()
              ? names + " pauses for an hour on its clock"
              : names + verb(" pauses", " pause") + length + site();
      case STALL -> "A thread of " + names + " stalls" + length + site();
      case TRAITOR -> names + verb(" becomes a traitor", " become traitors") + lies();
      case UPGRADE -> names + verb(" is upgraded", " are upgraded") + site();
      case ADD, REMOVE, REPLACE, MEMBERS, TRANSFER, ROLLOUT, DRAIN, ADD_PARTITIONS ->
          "Admin command: " + fault.label();
      case NETWORK -> "A fault: " + fault.label() + impairments() + end();
      case CLOG,
          DROP,
          DELAY,
          DUPLICATE,
          CORRUPT,
          RESET,
          SLOW,
          DISK,
          CLOCK,
          ERRORS,
          ROLLING_RESTART,
          PARTITION_NEMESIS,
          ABANDON ->
          account.hasSchedule() ? fault.label() : "A fault: " + fault.label() + end();
    };
  }

  /** Says where a call triggered the fault, and on which server if the fault hits others. */
  private String site() {
    return fault
        .extent()
        .site()
        .map(site ->
            (List.of(site.node()).equals(fault.nodes()) ? " " : " while " + site.node() + " is ")
                + "just "
                + site.site().describe())
        .orElse("");
  }

  /** Returns whether earlier faults had stopped all of this fault's nodes when it began. */
  private boolean wereAlreadyDown() {
    return !fault.nodes().isEmpty()
        && fault.nodes().stream()
            .allMatch(node -> RestartTimeFinder.isDownAt(account.recording(), node, fault.from()));
  }

  private String whileDown() {
    return fault.kind() == FaultKind.WIPE
        ? verb(" loses its disk while it is down", " lose their disks while they are down")
        : verb(" is", " are") + " already down when a " + fault.kind().word() + " fault begins";
  }

  /** Says what a network fault changes. */
  private String impairments() {
    if (!(account.effect(fault).orElse(null) instanceof Effect.Noise noise)) {
      return "";
    }
    String packets = account.hasOpaqueTraffic() ? "datagrams" : "messages";
    List<String> parts =
        Stream.of(
                noise.loss().map(share -> share + " loss"),
                noise.duplicate().map(share -> share + " of the " + packets + " duplicated"),
                noise.corrupt().map(share -> share + " corrupted"),
                noise.burst().map(burst -> "bursts of loss"),
                noise.latency().map(latency -> "latency " + DistributionFormatter.of(latency)))
            .flatMap(Optional::stream)
            .toList();
    return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
  }

  /** Says when a lasting fault ended, if it did so in the explained period. */
  private String end() {
    return fault.spent() > fault.from() && fault.spent() < until
        ? ", until " + NumberFormats.moment(fault.spent())
        : "";
  }

  /** Names the zones or other domains that a fault of a system of services hits as a whole. */
  private String domains() {
    List<String> domains = fault.extent().domains();
    return domains.isEmpty() || !account.hasPods() ? "" : " (" + String.join(" ", domains) + ")";
  }

  private String verb(String one, String many) {
    return fault.nodes().size() == 1 ? one : many;
  }

  private String partition(String names) {
    FaultLabelDetails extent = fault.extent();
    String others = extent.connected().isEmpty() ? "all others" : "all other servers";
    return switch (account.effect(fault).orElse(null)) {
      case Effect.Partition(Cut.Isolate cut) ->
          "The network cuts " + names + " off from " + others + extent.note() + site();
      case Effect.Partition(Cut.Split cut) ->
          "The network cuts " + names + " off from the others" + extent.note() + site();
      case Effect.Partition(Cut.OneWay cut) ->
          "The network cuts " + FaultLabels.links(cut) + site();
      case Effect.Partition(Cut.Links cut) -> "The network cuts " + FaultLabels.links(cut) + site();
      case null, default -> "The network splits: " + fault.label();
    };
  }

  private String lies() {
    return account.effect(fault).orElse(null) instanceof Effect.Traitor traitor
            && !traitor.lies().isEmpty()
        ? traitor.lies().stream()
            .map(FaultDescriber::lie)
            .collect(Collectors.joining("; ", verb(" and sends ", " and send "), ""))
        : "";
  }

  private static String lie(Lie lie) {
    return (lie.send().equals(Lie.NOTHING) ? "no" : "'" + lie.send() + "'")
        + " "
        + lie.message().map(type -> type + " ").orElse("")
        + "messages"
        + (lie.to().isEmpty() ? "" : " to " + NodeListFormatter.joined(lie.to()))
        + (lie.after().isZero() ? "" : ", " + Durations.format(lie.after()) + " late")
        + (lie.share().equals(Share.ALL) ? "" : ", " + lie.share() + " of the time");
  }

  private String lostWrites() {
    long lost =
        RestartTimeFinder.before(account.recording(), fault).stream().mapToLong(Stop::writes).sum();
    return lost == 0 ? "" : ", losing " + CrashDataLossDescriber.writes(account.recording(), lost);
  }

  /** Describes when the last node exited, unless it exited immediately. */
  private String exit() {
    long last =
        RestartTimeFinder.before(account.recording(), fault).stream()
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
    OptionalLong start = RestartTimeFinder.after(account.recording(), fault);
    if (start.isEmpty() || start.getAsLong() >= until) {
      return "";
    }
    if (account.hasSchedule()) {
      return ", and starts again";
    }
    if (fault.to() == account.result().duration() && start.getAsLong() >= fault.to()) {
      return verb(", and stays", ", and stay") + " down until the recovery phase";
    }
    long downtime = start.getAsLong() - fault.from();
    return verb(", and starts again ", ", and start again ")
        + (downtime < MIN_STATED_DOWNTIME_NANOS
            ? "immediately"
            : "after " + Durations.format(rounded(downtime)));
  }

  /** Rounds down to whole milliseconds, unless the duration is shorter than one. */
  static long rounded(long nanos) {
    return nanos < 1_000_000 ? nanos : nanos - nanos % 1_000_000;
  }
}
