package dev.faultline.output.record;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** The names that commands give to the files in a folder of results. */
final class ResultFileNames {
  private static final Pattern NAMES =
      Pattern.compile(
          String.join(
              "|",
              "(latency|availability|servers|figures|partitions|consumers|sweep|distribution|goodput"
                  + "|curves|comparison|comparison-figures)\\.(png|svg)",
              "(result|comparison|sweep|part|traces\\.otlp)\\.json",
              "(history|trace)\\.jsonl",
              "(scenario|passing|minimal|found|generated)\\.yaml",
              "(checkpoints|failure)\\.txt",
              "sweep\\.(csv|md)",
              "report\\.html"));

  private ResultFileNames() {}

  static boolean includes(Path file) {
    return NAMES.matcher(String.valueOf(file.getFileName())).matches();
  }
}
