package dev.faultline.program.system;

import dev.faultline.node.Context;
import dev.faultline.node.RefusedRequests;
import dev.faultline.node.RunScopedState;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the requests that a stand-in refused although the real server may accept them. A failure
 * that follows would otherwise read as a bug of the service.
 */
final class StandInRefusals implements RefusedRequests {
  /** Stand-ins are ordinary programs, so their log is all that the simulator sees of them. */
  private static final Pattern LINE =
      Pattern.compile("ERROR (?<error>.*?) in: (?<request>.*) HINT: .*Faultline's stand-in.*");

  private static final Pattern VALUE = Pattern.compile("'[^']*+'|\\b\\d++");
  private static final int MAX_SHOWN = 3;

  /** The setting for the real server, by the main class of its stand-in. */
  private static final Map<String, String> REAL_SERVERS =
      Map.of(
          "dev.faultline.standin.Postgres",
          "postgres: { database: app, user: app, scripts: [schema.sql] }",
          "dev.faultline.standin.Redis",
          "redis: {}");

  /**
   * The number of different seconds with a refusal that ends the run. Seconds are counted instead
   * of requests, because a pool that reconnects probes once for each connection.
   */
  private static final int MAX_SECONDS = 10;

  /** The same, if no operation has succeeded: such a run cannot pass anyway. */
  private static final int MAX_SECONDS_WITHOUT_SUCCESS = 2;

  private final Map<String, String> descriptionsByKind = new LinkedHashMap<>();
  private String remedy = "";
  private long firstAt = Long.MAX_VALUE;
  private long lastSecond = -1;
  private long secondsLeft = Long.MAX_VALUE;

  static StandInRefusals of(Context<?> context) {
    return (StandInRefusals)
        RunScopedState.of(context, RefusedRequests.class, StandInRefusals::new);
  }

  /** Notes a line in the log of a process with this main class. */
  void logged(Context<?> context, String main, String line) {
    Matcher refusal = LINE.matcher(line);
    if (!refusal.matches()) {
      return;
    }
    long time = RunScopedState.virtualNanos(context);
    if (descriptionsByKind.size() < MAX_SHOWN) {
      descriptionsByKind.putIfAbsent(
          VALUE.matcher(refusal.group("request")).replaceAll("0"),
          "the stand-in on "
              + context.self()
              + " refused a request at "
              + NumberFormats.moment(time)
              + " that the real server may accept, so a failure may be no bug of the service\n  "
              + refusal.group("request")
              + "\n  "
              + refusal.group("error")
              + "\n");
    }
    if (REAL_SERVERS.containsKey(main)) {
      remedy =
          "to run the real server, replace main and args of its role with "
              + REAL_SERVERS.get(main);
    }
    count(context, time);
  }

  /** Notes why a process has failed. A stand-in dies of a statement that its scripts need. */
  void failed(Context<?> context, String main, String reason) {
    logged(context, main, "ERROR " + reason);
  }

  private void count(Context<?> context, long time) {
    firstAt = Math.min(firstAt, time);
    long second = Duration.ofNanos(time).toSeconds();
    if (second != lastSecond && --secondsLeft == 0) {
      RunScopedState.exceedLimit(context, "it ended early, because the refusals went on");
    }
    lastSecond = second;
  }

  @Override
  public boolean mayExplainFailureAt(long time) {
    return firstAt <= time;
  }

  @Override
  public String remedy() {
    return remedy;
  }

  @Override
  public void limitRetries(boolean hasWorked) {
    secondsLeft = hasWorked ? MAX_SECONDS : MAX_SECONDS_WITHOUT_SUCCESS;
  }

  @Override
  public boolean hasEndedRun() {
    return secondsLeft <= 0;
  }

  String describe() {
    return String.join("", descriptionsByKind.values()) + (remedy.isEmpty() ? "" : remedy + "\n");
  }
}
