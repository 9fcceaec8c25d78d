package dev.faultline.output.fuzz;

import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the {@link CodeCoverage} of a campaign for its summary and its file. */
public final class CodeCoverageFormatter {
  private static final int SHOWN = 4;

  private CodeCoverageFormatter() {}

  /** Returns {@code 412 of 520 basic blocks (79 %) and 9 of 14 catch blocks ran in com.example}. */
  static String totals(CodeCoverage code) {
    String packages =
        code.packages().stream()
            .map(name -> name.isEmpty() ? "the unnamed package" : name)
            .collect(Collectors.joining(", "));
    if (code.blocks() == 0) {
      return "no class of the class path ran in "
          + packages
          + "; system.config.ownPackages names the packages to measure";
    }
    return NumberFormats.count(code.covered())
        + " of "
        + NumberFormats.count(code.blocks(), "basic block")
        + " ("
        + NumberFormats.percent((double) code.covered() / code.blocks(), Rounding.DOWN)
        + ") and "
        + NumberFormats.count(code.catchBlocks() - code.neverCaught().size())
        + " of "
        + NumberFormats.count(code.catchBlocks(), "catch block")
        + " ran in "
        + packages;
  }

  /** Returns the first few {@code catch} blocks that never ran. */
  static List<String> neverCaught(CodeCoverage code) {
    List<String> shown = new ArrayList<>(code.neverCaught().stream().limit(SHOWN).toList());
    if (code.neverCaught().size() > SHOWN) {
      shown.add(
          NumberFormats.count(code.neverCaught().size() - SHOWN)
              + " more in "
              + CampaignFolder.COVERAGE);
    }
    return shown;
  }

  static String file(CodeCoverage code) {
    return totals(code)
        + "\n"
        + section("catch blocks that never ran", code.neverCaught())
        + section("methods that never ran", code.neverCalled());
  }

  private static String section(String heading, List<String> lines) {
    return lines.isEmpty() ? "" : "\n" + heading + "\n" + String.join("\n", lines).indent(2);
  }
}
