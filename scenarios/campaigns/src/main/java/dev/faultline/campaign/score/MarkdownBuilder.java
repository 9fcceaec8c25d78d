package dev.faultline.campaign.score;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page of Markdown that is written line by line. */
final class MarkdownBuilder {
  private final StringBuilder text = new StringBuilder();

  void line(String line) {
    text.append(line).append('\n');
  }

  /** Appends the lines, and an empty one after them. */
  void paragraph(String... lines) {
    Stream.of(lines).forEach(this::line);
    line("");
  }

  void row(String... cells) {
    row(Stream.of(cells));
  }

  void row(Stream<String> cells) {
    line(cells.collect(Collectors.joining(" | ", "| ", " |")));
  }

  void append(String page) {
    text.append(page);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
