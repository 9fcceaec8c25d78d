package dev.faultline.scenario.form;

import dev.faultline.random.Distribution;
import dev.faultline.random.Distribution.Constant;
import dev.faultline.random.Distribution.Empirical;
import dev.faultline.random.Distribution.Exponential;
import dev.faultline.random.Distribution.Lognormal;
import dev.faultline.random.Distribution.Mixture;
import dev.faultline.random.Distribution.Normal;
import dev.faultline.random.Distribution.Pareto;
import dev.faultline.random.Distribution.Uniform;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.values.DurationRange;
import java.nio.file.Path;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a distribution of durations: {@code 5ms}, {@code 1ms..10ms}, or a mapping that names
 * its kind, {@code { lognormal: { median: 1ms, p99: 8ms } }}.
 */
record DistributionCodec(OneOfCodec<Distribution> kinds) implements Codec<Distribution> {
  static DistributionCodec of(Path folder, Codecs codecs) {
    return new DistributionCodec(
        OneOfCodec.<Distribution>of(
                "a distribution such as 5ms, 1ms..10ms or { exponential: { mean: 5ms } }")
            .or(
                "constant",
                "A constant duration.",
                Constant.class,
                Codecs.DURATION.as(Constant::new, Constant::value))
            .or(
                "uniform",
                "Uniform over a range.",
                Uniform.class,
                Codecs.RANGE.as(Uniform::new, Uniform::range))
            .or(
                "exponential",
                "Exponential (memoryless).",
                Exponential.class,
                codecs.record(Exponential.class))
            .or("normal", "Normal, cut off at zero.", Normal.class, codecs.record(Normal.class))
            .or(
                "lognormal",
                "Lognormal, the usual shape of network latency.",
                Lognormal.class,
                codecs.record(Lognormal.class))
            .or(
                "pareto",
                "Pareto: a minimum duration and a heavy tail; a smaller shape gives a heavier tail.",
                Pareto.class,
                codecs.record(Pareto.class))
            .or(
                "empirical",
                "Measured durations: a list, or a table or log file given as { file: x.csv }.",
                Empirical.class,
                new EmpiricalDistributionCodec(folder))
            .or(
                "mixture",
                "A weighted choice among distributions; the shares add up to 100%.",
                Mixture.class,
                Codecs.list(codecs.record(Mixture.Component.class), "a list of { share, of }")
                    .as(Mixture::new, Mixture::components)));
  }

  @Override
  public String what() {
    return kinds.what();
  }

  @Override
  public Distribution read(Value value) {
    if (!(value.tree() instanceof Scalar scalar)) {
      return kinds.read(value);
    }
    DurationRange range = Codecs.RANGE.read(value);
    return scalar.text().contains("..") ? new Uniform(range) : new Constant(range.min());
  }

  @Override
  public Tree write(Distribution value) {
    return switch (value) {
      case Constant constant -> Codecs.DURATION.write(constant.value());
      case Uniform(DurationRange range) when !range.min().equals(range.max()) ->
          Codecs.RANGE.write(range);
      default -> kinds.write(value);
    };
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.named("Distribution", () -> schemas.anyOf(Codecs.RANGE, kinds));
  }
}
