package dev.faultline.random;

import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A probability distribution of durations. Each sample uses one random number as its quantile, so a
 * larger number never gives a shorter duration. A search strategy can therefore steer samples by
 * choosing that number.
 */
@API(status = API.Status.STABLE)
public sealed interface Distribution {
  /** The longest sample that any distribution gives: 1000 hours. */
  long MAX_NANOS = 1_000L * 3_600_000_000_000L;

  /** Returns a sampler with precomputed parameters, for drawing many samples. */
  default Sampler sampler() {
    return Sampler.of(this);
  }

  /** Maps 64 random bits, read as a quantile, to a duration in nanoseconds. */
  default long sample(long bits) {
    return sampler().sample(bits);
  }

  /** Returns the longest duration that any sample can have. */
  default Duration longest() {
    return Duration.ofNanos(sample(-1));
  }

  /** A constant duration. */
  record Constant(Duration value) implements Distribution {
    public Constant {
      Require.notNegative("value", value);
    }
  }

  /** The uniform distribution over a range. */
  record Uniform(DurationRange range) implements Distribution {}

  /** The exponential (memoryless) distribution. */
  record Exponential(Duration mean) implements Distribution {
    public Exponential {
      Require.notNegative("mean", mean);
    }
  }

  /** The normal distribution, truncated at zero. */
  record Normal(Duration mean, Duration deviation) implements Distribution {
    public Normal {
      Require.notNegative("mean", mean);
      Require.notNegative("deviation", deviation);
    }
  }

  /**
   * The lognormal distribution, given by its median and 99th percentile. It is the usual shape of
   * network latency.
   */
  record Lognormal(Duration median, Duration p99) implements Distribution {
    public Lognormal {
      Require.positive("median", median);
      if (p99.compareTo(median) < 0) {
        throw new IllegalArgumentException(
            "p99 must be at least the median "
                + Durations.format(median)
                + ", got "
                + Durations.format(p99));
      }
    }
  }

  /**
   * The Pareto distribution, which has a minimum duration and a heavy tail. A smaller {@code shape}
   * gives a heavier tail.
   */
  record Pareto(Duration least, double shape) implements Distribution {
    public Pareto {
      Require.positive("least", least);
      if (!(shape > 0 && shape <= 1000)) {
        throw new IllegalArgumentException("shape must be above 0 and at most 1000, got " + shape);
      }
    }
  }

  /** A uniform choice among measured durations. */
  record Empirical(List<Duration> values) implements Distribution {
    public Empirical {
      if (values.isEmpty()) {
        throw new IllegalArgumentException(
            "an empirical distribution must have at least one duration");
      }
      values.forEach(value -> Require.notNegative("a measured duration", value));
      Duration[] sorted = values.toArray(Duration[]::new);
      Arrays.sort(sorted);
      values = List.of(sorted);
    }
  }

  /** A weighted choice among distributions, such as a fast path and a slow one. */
  record Mixture(List<Component> components) implements Distribution {
    public Mixture {
      components = List.copyOf(components);
      double total = components.stream().mapToDouble(each -> each.share().value()).sum();
      if (Math.abs(total - 1) > 1e-9) {
        throw new IllegalArgumentException(
            "expected shares that add up to 100%, got "
                + BigDecimal.valueOf(Math.round(total * 1e10), 8)
                    .stripTrailingZeros()
                    .toPlainString()
                + "%");
      }
    }

    /** One distribution of a mixture. */
    public record Component(
        @About("The share of the samples that come from this component.") Share share,
        @About("The component's distribution.") Distribution of) {}
  }
}
