package dev.faultline.workload;

import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.random.Sampler;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The distributions of operation kinds, keys and service times, shared by all clients. */
final class OperationMix {
  private final KeyPicker keys;
  private final Sampler work;
  private final OperationGenerator generator;
  private final List<Service.Kind> kinds = new ArrayList<>();
  private final List<Share> shares = new ArrayList<>();

  /** The counted uses of each key; never iterated. */
  private final Map<String, Long> uses = new HashMap<>();

  OperationMix(WorkloadSettings settings, Service service) {
    this.keys = new KeyPicker(settings.keys());
    this.generator =
        service instanceof OperationGenerator.Provider provider
            ? provider.newGenerator(settings)
            : (client, kind, choose) -> kind.draw(choose);
    this.work =
        settings
            .work()
            .or(service::usualWork)
            .orElse(new Distribution.Constant(Duration.ZERO))
            .sampler();
    settings
        .mix()
        .forEach((name, share) -> {
          if (!share.isNone()) {
            kinds.add(service.kind(name));
            shares.add(share);
          }
        });
  }

  KeyPicker keys() {
    return keys;
  }

  OperationGenerator generator() {
    return generator;
  }

  long countUse(String key) {
    return uses.merge(key, 1L, Long::sum) - 1;
  }

  void forgetUses() {
    uses.clear();
    keys.reset();
  }

  Duration work(long bits) {
    return Duration.ofNanos(work.sample(bits));
  }

  Service.Kind kind(long bits) {
    double left = RandomValues.unit(bits);
    for (int i = 0; i < kinds.size() - 1; i++) {
      left -= shares.get(i).value();
      if (left < 0) {
        return kinds.get(i);
      }
    }
    return kinds.getLast();
  }
}
