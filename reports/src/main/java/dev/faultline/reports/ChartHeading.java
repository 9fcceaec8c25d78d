package dev.faultline.reports;

import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.simulation.RunResult;
import java.awt.Color;
import java.awt.Font;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.RectangleInsets;

/**
 * The text above a chart.
 *
 * @param conditions what ran, under which seed
 * @param verdict empty for a comparison, whose legend has one for each run
 */
public record ChartHeading(String title, String conditions, String verdict) {
  static ChartHeading of(RunResult result, String title, ChartContext context) {
    return new ChartHeading(
        title,
        join(context.conditions(), "seed " + result.seed()),
        "verdict: "
            + result.verdict().name().toLowerCase(Locale.ROOT)
            + context.caveat().map(", but "::concat).orElse(""));
  }

  /** Names the seed, and the run whose faults the chart shows if those of the others differ. */
  static ChartHeading of(List<ComparedRun> runs, String title, ChartContext context) {
    ComparedRun first = runs.getFirst();
    boolean haveSameFaults = runs.stream().allMatch(run -> faults(run).equals(faults(first)));
    return new ChartHeading(
        title,
        join(
            context.conditions(),
            "seed " + first.result().seed(),
            haveSameFaults ? "" : "faults as in the first run"),
        "");
  }

  private static List<String> faults(ComparedRun run) {
    return run.result().faults().stream()
        .map(fault -> fault.title() + " " + fault.from() + " " + fault.to() + " " + fault.skipped())
        .toList();
  }

  /** Returns the title, and two texts that wrap if they are too wide. */
  List<TextTitle> lines(String figures) {
    String shortened =
        LabelTextFitter.shorten(
            LabelTextFitter.printable(title), ChartStyle.PLOT_WIDTH, ChartHeading::titleWidth);
    return List.of(
        line(shortened, ChartStyle.TITLE_FONT, ChartStyle.BLACK),
        subtitle(conditions),
        subtitle(join(verdict, figures)));
  }

  public static double titleWidth(String text) {
    return LabelTextFitter.width(text, ChartStyle.TITLE_FONT);
  }

  private static TextTitle subtitle(String text) {
    return line(LabelTextFitter.printable(text), ChartStyle.SUBTITLE_FONT, ChartStyle.MUTED_TEXT);
  }

  public static String join(String... parts) {
    return join(List.of(parts));
  }

  public static String join(List<String> parts) {
    return parts.stream()
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(ChartStyle.DOT));
  }

  static TextTitle line(String text, Font font, Color color) {
    TextTitle title = new TextTitle(text, font);
    title.setPaint(color);
    title.setHorizontalAlignment(HorizontalAlignment.LEFT);
    title.setTextAlignment(HorizontalAlignment.LEFT);
    title.setPadding(new RectangleInsets(1, ChartStyle.LEFT, 1, ChartStyle.RIGHT));
    return title;
  }
}
