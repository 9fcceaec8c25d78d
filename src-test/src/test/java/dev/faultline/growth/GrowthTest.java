package dev.faultline.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Prints and checks the growth of each dimension, or of those in {@code faultline.growth.only}. */
@Tag("nightly")
class GrowthTest {
  /** With less, fixed costs would hide a quadratic term, or the size would have no effect. */
  private static final double MIN_STEPS = 3;

  @TestFactory
  Stream<DynamicTest> tenTimesTheWorkCostsAtMostTwelveTimesAsMuch(@TempDir Path folder)
      throws IOException {
    Pattern only = Pattern.compile(System.getProperty("faultline.growth.only", ""));
    List<Dimension> dimensions =
        Stream.of(SimulationDimensions.all(), HistoryDimensions.all(), CommandDimensions.all())
            .flatMap(List::stream)
            .filter(dimension -> only.matcher(dimension.name()).find())
            .toList();
    assertThat(dimensions).as("the dimensions that match %s", only).isNotEmpty();
    CountingJvm jvm = new CountingJvm(folder);
    return dimensions.stream()
        .map(dimension -> dynamicTest(dimension.name(), () -> check(dimension, jvm)))
        .onClose(jvm::close);
  }

  private static void check(Dimension dimension, CountingJvm jvm) throws Exception {
    Growth growth = jvm.measure(dimension.size(), dimension.workload());
    if (dimension.hasFixedCost()) {
      growth = growth.ofIncreases(jvm.measure(dimension.size() / 10, dimension.workload()));
    }
    String note = dimension.limit() > Growth.LIMIT ? ", known limit " + dimension.limit() : "";
    System.out.printf(Locale.ROOT, "%-62s %s%s%n", dimension.name(), growth, note);
    String what = dimension.name() + ": " + growth;
    assertThat(growth.worst()).as(what).isLessThanOrEqualTo(dimension.limit());
    assertThat(growth.steps()).as("too small to show growth: %s", what).isGreaterThan(MIN_STEPS);
  }
}
