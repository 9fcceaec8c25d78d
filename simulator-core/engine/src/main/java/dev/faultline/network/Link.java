package dev.faultline.network;

import dev.faultline.random.Sampler;
import org.jspecify.annotations.Nullable;

/** Link settings with precomputed values for the hot path. */
final class Link {
  final Sampler latency;
  final double loss;
  final double duplicate;
  final double corrupt;
  final @Nullable BurstLoss burst;
  final boolean fifo;
  final @Nullable Bandwidth bandwidth;

  /** Whether the link only delays and loses messages, each independently of the others. */
  final boolean isPlain;

  private final LinkSettings settings;
  private @Nullable LinkDegradation lastNoise;
  private @Nullable Link lastWithNoise;

  Link(LinkSettings settings) {
    this.settings = settings;
    this.latency = settings.latency().sampler();
    this.loss = settings.loss().value();
    this.duplicate = settings.duplicate().value();
    this.corrupt = settings.corrupt().value();
    this.burst = settings.burst().orElse(null);
    this.fifo = settings.fifo();
    this.bandwidth = settings.bandwidth().orElse(null);
    this.isPlain = !fifo && burst == null && duplicate == 0 && corrupt == 0;
  }

  /** Returns this link with a degradation applied; cached, as the degradation rarely changes. */
  Link withNoise(LinkDegradation noise) {
    if (lastWithNoise == null || lastNoise != noise) {
      lastWithNoise = new Link(noise.applyTo(settings));
      lastNoise = noise;
    }
    return lastWithNoise;
  }
}
