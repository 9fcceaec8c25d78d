package dev.faultline.output.terminal;

import dev.faultline.recording.OutputSanitizer;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplainCommandLine;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.Moment;
import dev.faultline.reports.story.MomentFinder;
import dev.faultline.reports.story.Story;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Formats the key moments of a run without a violation, and the steps of one moment. */
public final class MomentFormatter {
  private MomentFormatter() {}

  /** Returns whether a run has neither a violation nor another explanation of how it ended. */
  public static boolean appliesTo(ExplanationInput account) {
    return account.violation().isEmpty()
        && !account.hasSchedule()
        && account.result().notes().diagnosis().isEmpty();
  }

  /** Lists the key moments of a run, and tells the first, or all if it is verbose. */
  public static String ofRun(
      ExplanationInput account,
      DrawnState state,
      NodeNames names,
      String about,
      String replay,
      Verbosity detail,
      TerminalStyle ink) {
    RunResult result = account.result();

    List<Moment> moments =
        new MomentFinder(account, state)
            .keyMoments().stream().map(each -> each.named(names)).toList();
    boolean isVerbose = detail == Verbosity.VERBOSE;
    SummaryLayout layout =
        new SummaryLayout(
                ink, result.verdict().name(), names.in(ExplanationBuilder.of(account).headline()))
            .context(OutputSanitizer.of(about));
    layout.evidence(rows -> list(rows, moments));
    if (!isVerbose) {
      layout.evidence(rows -> otherEvents(rows, result, names, moments));
    }
    moments.stream()
        .limit(isVerbose ? moments.size() : 1)
        .forEach(moment ->
            layout.evidence(rows -> {
              Rows.wrap(title(moment), Rows.WIDTH - 2)
                  .forEach(line -> rows.line(2, ink.strong(line)));
              steps(rows, moment, isVerbose);
            }));
    if (isVerbose) {
      return ExplanationFormatter.of(account, names, ink)
          + layout.evidence()
          + new Rows(ink).gap().whole("replay", replay);
    }
    Optional<Moment> unkept =
        moments.stream()
            .findFirst()
            .filter(first ->
                first.story().picture().events().isEmpty() && account.recording().forgotten() > 0);
    unkept.ifPresent(first ->
        layout.evidence(rows ->
            rows.line(
                2, "This run is too long to keep all events; the next command records these.")));
    unkept
        .or(() -> moments.stream().skip(1).findFirst())
        .ifPresent(
            next -> layout.next("Explain", ExplainCommandLine.of(replay) + " " + next.option()));
    return layout.next("Reproduce", replay).format(detail);
  }

  /** Adds the faults if the moments lack some, and what a family of systems reports. */
  private static void otherEvents(
      Rows rows, RunResult result, NodeNames names, List<Moment> moments) {
    InjectedFaultPrinter faults = new InjectedFaultPrinter(rows, result, names);
    if (faults.withoutIdle().size()
        > moments.stream().filter(each -> each.fault().isPresent()).count()) {
      faults.writeInjected();
    }
    faults.writeIdle();
    PluginLoader.providers(RunSummaryPlugin.class)
        .forEach(family -> family.writeEvents(rows, result));
  }

  /** Tells one moment. */
  public static String of(Moment moment, Verbosity detail, TerminalStyle ink) {
    return new SummaryLayout(
            ink,
            moment.kind().toUpperCase(Locale.ROOT),
            OutputSanitizer.of(moment.story().headline()))
        .evidence(rows -> steps(rows, moment, detail == Verbosity.VERBOSE))
        .format(detail);
  }

  /** Lists the moments in time order, each with the option that selects it. */
  private static void list(Rows rows, List<Moment> moments) {
    List<Moment> inOrder = moments.stream().sorted(Comparator.comparingLong(Moment::time)).toList();
    int timeWidth = width(inOrder, moment -> NumberFormats.moment(moment.time()));
    int optionWidth = width(inOrder, Moment::option);
    for (Moment moment : inOrder) {
      String time = NumberFormats.moment(moment.time());
      String start =
          " ".repeat(timeWidth - time.length())
              + time
              + "  "
              + Rows.pad(moment.option(), optionWidth + 2);
      hanging(rows, start, title(moment));
    }
  }

  /** Returns the kind of a moment and its title. */
  private static String title(Moment moment) {
    return moment.kind() + ": " + OutputSanitizer.of(moment.story().headline());
  }

  /** Adds the numbered steps of a moment, with the fields of their messages if {@code isFull}. */
  public static void steps(Rows rows, Moment moment, boolean isFull) {
    List<Story.Step> steps = moment.story().steps();
    int timeWidth = width(steps, step -> NumberFormats.moment(step.time()));
    int digits = Integer.toString(steps.size()).length();
    for (int i = 0; i < steps.size(); i++) {
      Story.Step step = steps.get(i);
      String number = Integer.toString(i + 1);
      String time = NumberFormats.moment(step.time());
      String start =
          " ".repeat(digits - number.length())
              + number
              + " ".repeat(2 + timeWidth - time.length())
              + time
              + "  ";
      hanging(rows, start, OutputSanitizer.of(isFull ? step.text() : step.brief()));
    }
    if (!moment.story().reason().isEmpty()) {
      rows.line(2, "(" + moment.story().reason() + ")");
    }
  }

  private static void hanging(Rows rows, String start, String text) {
    List<String> lines = Rows.wrap(text, Rows.WIDTH - 2 - start.length());
    rows.line(2, start + lines.getFirst());
    lines.stream().skip(1).forEach(line -> rows.line(2 + start.length(), line));
  }

  private static <T> int width(List<T> items, Function<T, String> text) {
    return items.stream().map(text).mapToInt(String::length).max().orElse(0);
  }
}
