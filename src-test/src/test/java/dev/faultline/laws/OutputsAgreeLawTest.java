package dev.faultline.laws;

import static dev.faultline.laws.CoreSystem.pick;
import static dev.faultline.values.NumberFormats.count;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.laws.DecodedPage.Event;
import dev.faultline.output.record.ReportPageDataAssembler;
import dev.faultline.output.record.ResultJson;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * All outputs agree: the terminal, the JSON, {@code trace}, {@code debug} and the page, each from a
 * simulation of its own except that the page shares one with the JSON. The page may mark a field of
 * a node as not kept, but never at an event whose details it has.
 */
@Tag("system")
class OutputsAgreeLawTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final int SAMPLED_EVENTS = 4;
  private static final int TRACED_EVENTS = 200;

  @TempDir private Path folder;

  /** In the further one, a sampled event is the stop signal, after which the node exits. */
  static Stream<CoreScenario> scenarios() {
    return Stream.concat(CoreScenario.sample(10), Stream.of(CoreScenario.draw(5_000_001)));
  }

  /** A run that shares its page with many others loses as much of its data as a long run does. */
  @ParameterizedTest
  @MethodSource("scenarios")
  void onAGeneratedScenario(CoreScenario scenario) throws IOException {
    RandomGenerator random = new SplittableRandom(~scenario.seed());
    String yaml =
        shortened(scenario).yaml()
            + pick(random, "", "", "history: summary\n", "history: full\n")
            + (random.nextInt(5) == 0 ? "" : "recovery: false\n")
            + pick(random, "", "", "measure: { from: 500ms }\n")
            + pick(random, "", "", "checks: [{ availability: { atLeast: 95% } }]\n");
    assertAgreement(yaml, pick(random, 1, 50, 200), random);
  }

  /** Each scenario is simulated six times, so its faults come sooner and its load ends sooner. */
  private static CoreScenario shortened(CoreScenario scenario) {
    Pattern time = Pattern.compile("\\d+(?=ms)");
    return scenario
        .withSeconds(3)
        .withFaults(
            scenario.faults().stream()
                .map(fault ->
                    time.matcher(fault)
                        .replaceAll(millis -> "" + Long.parseLong(millis.group()) / 4))
                .toList());
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(strings = {"full", "summary"})
  void onARunWithMoreEventsThanAPageHas(String history) throws IOException {
    String yaml =
        """
        duration: 30s
        system: { protocol: balancer, nodes: { servers: 8, balancers: 1 }, config: { workers: 8 } }
        workload: { clients: 4, rate: 1400/s, open: unlimited, timeout: 500ms, work: 20ms }
        faults: [{ at: 1s, for: 2s, crash: { target: s1 } }, { at: 28s, kill: { target: s2 } }]
        history: %s
        """;
    DecodedPage page = assertAgreement(yaml.formatted(history), 1, new SplittableRandom(1));
    assertThat((long) page.keptEvents()).isLessThan(page.run().get("events").asLong());
  }

  private DecodedPage assertAgreement(String yaml, int runsOnPage, RandomGenerator random)
      throws IOException {
    Path file = Files.writeString(folder.resolve("law.yaml"), yaml);
    Execution execution =
        new Execution(new ScenarioLoader(PROTOCOLS).load(file, List.of()), PROTOCOLS, false);
    RunRecording recorded =
        FirstRun.runner(true, 1)
            .run(execution.ofBuiltInCode(), Progress.NONE)
            .recording()
            .orElseGet(() -> execution.record(Progress.NONE));
    JsonNode json = JsonMapper.shared().readTree(ResultJson.of(recorded.run(), "1", ""));
    DecodedPage page =
        new DecodedPage(
            PackedRun.of(ReportPageDataAssembler.of(recorded, "1", ""), runsOnPage).json());
    try {
      assertFigures(json, InProcess.run("run", file.toString(), "--no-files"), page.run());
      assertEvents(file, page, random);
      assertStates(file, json, page, random);
    } catch (AssertionError disagreement) {
      throw new AssertionError(disagreement.getMessage() + "\nin\n" + yaml, disagreement);
    }
    return page;
  }

  private static void assertFigures(JsonNode json, InProcess.Done done, JsonNode page) {
    String terminal = inOneLine(done.output());
    String verdict = json.get("verdict").asString();
    assertThat(terminal).contains(verdict.toUpperCase(Locale.ROOT));
    assertThat(done.exit()).isEqualTo(List.of("pass", "violation", "undecided").indexOf(verdict));
    assertThat(page.get("verdict").asString()).isEqualTo(verdict);
    assertThat(page.get("events")).isEqualTo(json.get("events"));
    assertThat(verdicts(page.get("checks"))).isEqualTo(verdicts(json.get("checks")));

    JsonNode availability = json.get("availability");
    List<String> inBoth = new ArrayList<>(List.of(percent(availability.get("share"))));
    for (String quantile : List.of("p50", "p90", "p99", "max")) {
      duration(json.at("/latencyMillis/" + quantile))
          .ifPresent(time -> inBoth.add(quantile + " " + time));
    }
    if (availability.get("slow").asLong() > 0) {
      inBoth.add(count(availability.get("slow").asLong()) + " slow");
    }
    assertContains(inOneLine(page.at("/serviceLevels/summary").toString()), inBoth);
    assertContains(terminal, inBoth);
    assertContains(
        terminal,
        List.of(
            count(json.get("events").asLong(), "event"),
            json.get("fingerprint").asString(),
            "operations " + count(json.at("/ledger/succeeded").asLong()) + " ok",
            count(json.at("/ledger/failed").asLong()) + " failed",
            count(json.at("/ledger/timedOut").asLong()) + " timed out"));
    assertThat(page.at("/figures/due")).isEqualTo(availability.get("counted"));
    assertThat(page.at("/figures/succeeded")).isEqualTo(availability.get("succeeded"));

    assertOutages(availability.get("outagesBySubject"), terminal, page);
    json.get("faults").forEach(fault -> assertFault(fault, done.output(), page));
  }

  private static List<String> verdicts(JsonNode checks) {
    return checks.valueStream().map(each -> each.get("name") + " " + each.get("verdict")).toList();
  }

  /** An outage is identified by its end, because outputs may leave out its part in the warm-up. */
  private static void assertOutages(JsonNode outages, String terminal, JsonNode page) {
    assertThat(
            page.at("/serviceLevels/lanes")
                .valueStream()
                .flatMap(lane -> lane.get("outages").valueStream())
                .map(outage -> outage.get("to").asLong()))
        .containsExactlyInAnyOrderElementsOf(
            outages.valueStream().map(outage -> nanos(outage.get("toMillis")) / 1_000).toList());
    if (terminal.contains(" · no outage")) {
      assertThat(outages).isEmpty();
    }
    long warmUp = page.at("/figures/warmUp").asLong() * 1_000;
    List<String> total =
        outages
            .valueStream()
            .filter(outage -> outage.get("subject").asString().equals("all operations"))
            .map(outage ->
                NumberFormats.stretch(
                    Math.max(warmUp, nanos(outage.get("fromMillis"))),
                    nanos(outage.get("toMillis"))))
            .toList();
    if (!terminal.contains(total.size() + " outages of ")) {
      assertContains(terminal, total);
    }
  }

  private static void assertFault(JsonNode fault, String terminal, JsonNode page) {
    if (fault.get("share").isNull()) {
      return;
    }
    long from = nanos(fault.get("fromMillis"));
    String start = inOneLine(NumberFormats.since(from));
    // A long name has a line of its own, above the fault's figures.
    String row =
        inOneLine(terminal.substring(terminal.indexOf("  impact  ")))
            .replaceFirst("^.*? \\Q" + start + "\\E (?=[a-z])", "");
    String line =
        page.get("faults")
            .valueStream()
            .filter(each -> each.get("from").asLong() == from / 1_000)
            .map(each -> inOneLine(each.at("/impact/lines/0").asString()))
            .collect(Collectors.joining(" "));
    String share = percent(fault.get("share"));
    String lost = count(fault.get("lost").asLong());
    assertContains(line, List.of(share + " served", ", " + lost + " lost"));
    List<String> cells = new ArrayList<>(List.of(share));
    for (String figure : List.of("detect", "recover")) {
      String kind = fault.get(figure).asString();
      Optional<String> time = duration(fault.get(figure + "Millis"));
      if (figure.equals("recover") && fault.has("recoverAtLeastMillis")) {
        String range = range(fault);
        cells.add(range);
        assertContains(line, List.of("recovered after " + range));
      } else if (time.isPresent()) {
        cells.add(time.get());
        assertContains(line, List.of(figure + "ed after " + time.get()));
      } else if (List.of("never", "no dip", "unnoticed", "not measured").contains(kind)) {
        cells.add(kind);
        assertContains(line, List.of(kind.equals("never") ? "never " + figure + "ed" : kind));
      }
    }
    cells.add(lost);
    assertThat(row).containsSubsequence(cells.stream().map(cell -> " " + inOneLine(cell)).toList());
  }

  private static String range(JsonNode fault) {
    long least = nanos(fault.get("recoverAtLeastMillis"));
    return fault.has("recoverAtMostMillis")
        ? NumberFormats.stretch(least, nanos(fault.get("recoverAtMostMillis")))
        : NumberFormats.duration(least) + " or more";
  }

  /** Compares a range of the page's events, and their facts, with those of {@code trace}. */
  private static void assertEvents(Path file, DecodedPage page, RandomGenerator random) {
    int first = random.nextInt(page.keptEvents());
    List<Event> events =
        IntStream.range(first, Math.min(first + TRACED_EVENTS, page.keptEvents()))
            .mapToObj(page::event)
            .toList();
    String trace =
        InProcess.run(
                "trace",
                file.toString(),
                "--format=jsonl",
                "--from=" + events.getFirst().micros() + "us",
                "--to=" + (events.getLast().micros() + 1) + "us")
            .output();
    Map<Long, Event> traced = new HashMap<>();
    Map<Long, List<String>> facts = new HashMap<>();
    trace
        .lines()
        .filter(line -> line.startsWith("{"))
        .map(JsonMapper.shared()::readTree)
        .forEach(step -> {
          long number = step.path("event").asLong(0);
          String kind = step.get("step").asString();
          if (kind.equals("fact")) {
            facts
                .computeIfAbsent(number, any -> new ArrayList<>())
                .add(step.get("type").asString());
          } else if (step.has("cause")) {
            traced.put(
                number,
                new Event(
                    number,
                    step.get("timeNanos").asLong() / 1_000,
                    kind.startsWith("fault") ? "" : step.get("node").asString(),
                    step.get("type").asString(),
                    step.get("cause").asLong(),
                    step.path("message").asLong(0)));
          }
        });
    for (Event event : events) {
      assertThat(event).isEqualTo(traced.get(event.number()));
      if (page.hasDetails(event.number())) {
        // The page has a limit on the facts of one event, and says how many more there are.
        assertThat(page.facts(event.number()))
            .isEqualTo(facts.getOrDefault(event.number(), List.of()).stream().limit(100).toList());
      }
    }
  }

  /** Compares the nodes' states before and after some events with those of {@code debug}. */
  private static void assertStates(
      Path file, JsonNode json, DecodedPage page, RandomGenerator random) {
    TreeSet<Long> chosen = new TreeSet<>();
    random
        .ints(SAMPLED_EVENTS, 0, page.keptEvents())
        .forEach(row -> chosen.add(page.event(row).number()));
    page.run().get("faults").forEach(fault -> chosen.add(fault.get("event").asLong()));
    List.copyOf(chosen).forEach(event -> chosen.add(event - 1));
    List<String> nodes = page.nodes();
    // The debugger begins after the nodes have started.
    List<Long> events = List.copyOf(chosen.tailSet((long) nodes.size(), false));
    StringBuilder commands = new StringBuilder();
    for (long event : events) {
      commands.append("goto #").append(event).append('\n');
      nodes.forEach(node -> commands.append("view ").append(node).append('\n'));
    }
    String output =
        InProcess.run(
                file.resolveSibling("no-library"),
                commands + "run\n",
                List.of("debug", file.toString()))
            .output();
    Iterator<String> views =
        Stream.of(output.split("(?m)^#\\d+ .*> view \\S+\\n")).skip(1).iterator();
    for (long event : events) {
      boolean stoppedThere = Pattern.compile("#" + event + " .*> view ").matcher(output).find();
      for (String node : nodes) {
        String view = views.next().split("(?m)^#\\d+ .*> ", 2)[0];
        // It takes the end of a fault and the restart in one step, and its prompt says so.
        if (!stoppedThere) {
          continue;
        }
        Optional<Map<String, String>> shown = page.state(node, event);
        String place = node + " after event " + event;
        assertThat(shown.isEmpty())
            .as(place + " is down")
            .isEqualTo(view.equals(node + " is down\n"));
        shown.ifPresent(fields -> assertState(place, fields, view, page.hasDetails(event)));
      }
    }
    assertContains(
        inOneLine(output),
        List.of(
            json.get("verdict").asString().toUpperCase(Locale.ROOT)
                + " after "
                + count(json.get("events").asLong(), "event")));
  }

  private static void assertState(
      String place, Map<String, String> shown, String view, boolean isComplete) {
    Map<String, String> truth = new HashMap<>();
    for (String row : view.split("\\n(?=\\S)", -1)) {
      String[] parts = row.split("\\s+", 2);
      truth.put(parts[0], parts[1]);
    }
    assertThat(shown.keySet()).as(place).isEqualTo(truth.keySet());
    truth.forEach((field, value) -> {
      String text = shown.getOrDefault(field, "");
      if (text.endsWith("…")) {
        assertThat(plain(value))
            .as("%s of %s", field, place)
            .startsWith(plain(text).replace("…", ""));
      } else if (isComplete || !text.equals(DecodedPage.NOT_KEPT)) {
        assertThat(plain(text)).as("%s of %s", field, place).isEqualTo(plain(value));
      }
    });
  }

  /** The debugger wraps long values, and names an empty one. */
  private static String plain(String value) {
    return value.replaceAll("\\s|\\bnone\\b", "");
  }

  private static void assertContains(String text, List<String> parts) {
    parts.forEach(part -> assertThat(text).contains(inOneLine(part)));
  }

  private static String inOneLine(String text) {
    return text.replaceAll("[\\s\\h]+", " ");
  }

  private static String percent(JsonNode share) {
    return NumberFormats.percent(share.asDouble(), Rounding.DOWN);
  }

  private static long nanos(JsonNode millis) {
    return Math.round(millis.asDouble() * 1e6);
  }

  private static Optional<String> duration(JsonNode millis) {
    return millis.isNumber()
        ? Optional.of(NumberFormats.duration(nanos(millis)))
        : Optional.empty();
  }
}
