package dev.faultline.scenario;

import dev.faultline.random.Distribution;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.SessionPool;
import dev.faultline.workload.WorkloadSettings;
import dev.faultline.workload.WorkloadSettings.Popularity;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The YAML keys of the {@code workload} section. */
public record WorkloadSection(
    @About("The service that clients use, one that the protocol offers.") String service,
    @About("The number of clients, named c1 onwards.") int clients,
    @About("The maximum number of operations in flight per client; further ones are queued.")
        Optional<Capacity> open,
    @About(
            "The total rate of operations across all clients; if omitted, each client starts an operation when its previous one ends (closed loop).")
        Optional<Rate> rate,
    @About("The arrival process that schedules operations; poisson if omitted.")
        Optional<Arrivals> arrivals,
    @About("The think time of a closed-loop client before each operation.")
        Optional<Distribution> think,
    @About(
            "The processing time of a request, or how long a client holds a lock or leadership; only for services with such operations.")
        Optional<Distribution> work,
    @About("The keys that operations use.") Keys keys,
    @About("The share of each kind of operation; the shares sum to 100%.")
        SortedMap<String, Share> mix,
    @About(
            "The time after which a client abandons an operation, whose outcome is then unknown. The services agreement, readings and jobs have longer defaults.")
        Duration timeout) {
  public record Keys(
      @About(
              "The number of keys, named k1 onwards. Only a service that uses up its keys, such as decision, accepts unlimited, which is its default.")
          Capacity count,
      @About(
              "The key popularity: uniform; zipf, which uses the k-th key in proportion to 1/k; hot, which uses k1 for half of the operations; or sequential, where each write takes the next key above count and reads favour the newest keys.")
          Popularity distribution) {}

  /**
   * Converts workload settings to their YAML keys. It omits {@code open} if clients do not
   * multiplex and have only one operation in flight.
   */
  public static WorkloadSection of(WorkloadSettings settings, boolean multiplexes) {
    return new WorkloadSection(
        settings.service(),
        settings.clients(),
        multiplexes || settings.allowsSeveralOpen()
            ? Optional.of(settings.open())
            : Optional.empty(),
        settings.rate(),
        settings.arrivals(),
        settings.think(),
        settings.work(),
        new Keys(new Capacity(settings.keys().count()), settings.keys().distribution()),
        new TreeMap<>(settings.mix()),
        settings.timeout());
  }

  /** Converts to settings, with the defaults of the protocol and the service for omitted keys. */
  public WorkloadSettings settings(boolean multiplexes, Service used) {
    if (!multiplexes
        && open.filter(most -> !most.isUnlimited() && most.most() > SessionPool.LIMIT)
            .isPresent()) {
      throw new IllegalArgumentException(
          "open: expected at most "
              + SessionPool.LIMIT
              + " concurrent operations for each client, because each needs its own session; use more clients");
    }
    if (work.isPresent() && used.usualWork().isEmpty()) {
      throw new IllegalArgumentException(
          "work: operations of "
              + service
              + " take no processing time of their own; set system.serviceTime instead");
    }
    if (keys.count().isUnlimited() && keys.distribution() != Popularity.UNIFORM) {
      throw new IllegalArgumentException(
          "keys.distribution: needs a number of keys, such as count: 1000");
    }
    return new WorkloadSettings(
        service,
        clients,
        rate,
        new WorkloadSettings.Keys(keys.count().most(), keys.distribution()),
        mix,
        timeout,
        open.orElse(multiplexes ? Capacity.UNLIMITED : Capacity.ONE),
        arrivals,
        think,
        work.or(used::usualWork));
  }
}
