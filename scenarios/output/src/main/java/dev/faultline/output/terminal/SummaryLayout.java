package dev.faultline.output.terminal;

import dev.faultline.reports.page.Overview;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The layout of every command's result: the answer, its evidence, and the next step.
 *
 * <pre>
 * PASS  the answer
 * Its context.
 *
 *   a block of evidence
 *
 * Report: the next step
 * </pre>
 */
public final class SummaryLayout {
  /** An output of more lines may have scrolled its answer out of the terminal. */
  private static final int SCREEN_LINES = 40;

  private static final String GAP = "  ";

  private record Step(String label, String text) {}

  private final TerminalStyle ink;
  private final String verdict;
  private final String answer;
  private final List<String> context = new ArrayList<>();
  private final List<String> blocks = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Overview.Note> notes = new ArrayList<>();

  /**
   * Starts a summary.
   *
   * @param verdict the first word or words, which may be coloured
   */
  public SummaryLayout(TerminalStyle ink, String verdict, String answer) {
    this.ink = ink;
    this.verdict = verdict;
    this.answer = answer;
  }

  /** Adds a sentence below the answer, unless it is empty. */
  public SummaryLayout context(String sentence) {
    if (!sentence.isBlank()) {
      context.add(sentence.strip());
    }
    return this;
  }

  /** Adds a block of evidence, unless it is empty. Blocks are separated by one empty line. */
  public SummaryLayout evidence(Consumer<Rows> writer) {
    Rows rows = new Rows(ink);
    writer.accept(rows);
    notes.addAll(rows.notes());
    String block = rows.toString().replaceFirst("^\n+", "").stripTrailing();
    if (!block.isEmpty()) {
      blocks.add(block + "\n");
    }
    return this;
  }

  /** Adds a command or a path, which is not wrapped, so that it can be copied. */
  public SummaryLayout next(String label, String text) {
    steps.add(new Step(label, text));
    return this;
  }

  /**
   * Returns the same answer and labelled rows for a page, with tables in place of the terminal's.
   * The layout must have {@link TerminalStyle#PAGE}.
   */
  public Overview overview(
      String command, List<Overview.Table> tables, UnaryOperator<String> filter) {
    return new Overview(
        verdict,
        filter.apply(answer),
        context.stream().map(filter).toList(),
        command,
        tables,
        notes.stream()
            .map(
                note -> new Overview.Note(note.label(), note.texts().stream().map(filter).toList()))
            .toList(),
        List.of());
  }

  /** Returns the answer in one line if it is {@link Verbosity#QUIET}, and otherwise everything. */
  public String format(Verbosity verbosity) {
    return verbosity == Verbosity.QUIET ? quiet() : head() + tail();
  }

  private String quiet() {
    return new Rows(ink).line(0, verdict + GAP + answer.replace('\n', ' ')).toString();
  }

  /** Returns all but the next steps, which a command may know only after it has written files. */
  public String head() {
    return answer() + evidence();
  }

  /** Returns the answer with its context, which a command may print before it has the evidence. */
  public String answer() {
    Rows rows = new Rows(ink);
    int indent = TerminalStyle.width(verdict) + GAP.length();
    List<String> lines = Rows.wrap(answer, Rows.WIDTH - indent);
    rows.line(0, verdict + GAP + ink.strong(lines.getFirst()));
    lines.stream().skip(1).forEach(line -> rows.line(indent, ink.strong(line)));
    context.forEach(
        sentence -> Rows.wrap(sentence, Rows.WIDTH).forEach(line -> rows.line(0, line)));
    return rows.toString();
  }

  /** Returns what follows the {@link #answer} in the {@link #head}. */
  public String evidence() {
    return blocks.stream().map("\n"::concat).collect(Collectors.joining());
  }

  TerminalStyle ink() {
    return ink;
  }

  /** Returns what follows the {@link #head}. */
  public String tail() {
    Rows rows = new Rows(ink);
    int width = steps.stream().mapToInt(step -> step.label().length()).max().orElse(0) + 2;
    if (!steps.isEmpty()) {
      rows.gap();
    }
    steps.forEach(step -> rows.line(0, Rows.pad(step.label() + ":", width) + step.text()));
    boolean isLong = head().lines().count() + steps.size() > SCREEN_LINES;
    return rows + (isLong ? "\n" + quiet() : "");
  }
}
