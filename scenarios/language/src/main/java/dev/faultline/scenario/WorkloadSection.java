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
record WorkloadSection(
    @About("The service that clients use, one that the protocol offers.") String service,
    @About("How many clients there are, c1 onwards.") int clients,
    @About("The most operations that a client has in flight; further ones are queued.")
        Optional<Capacity> open,
    @About(
            "Operations per second of all clients together; without it, each client starts the next operation when the last has ended.")
        Optional<Rate> rate,
    @About("When operations are scheduled; at random when left out.") Optional<Arrivals> arrivals,
    @About("How long a client of a closed loop waits before each operation.")
        Optional<Distribution> think,
    @About("How long a worker takes for an operation, where the service has work.")
        Optional<Distribution> work,
    @About("The keys that operations use.") Keys keys,
    @About("The share of each kind of operation; together 100%.") SortedMap<String, Share> mix,
    @About("When an open operation is given up and counts as unknown.") Duration timeout) {
  record Keys(
      @About("How many, k1 onwards.") int count,
      @About("How often each is used: equally often, or the k-th in proportion to 1/k.")
          Popularity distribution) {}

  /**
   * Converts workload settings to their YAML keys. It omits {@code open} if clients do not
   * multiplex and have only one operation in flight.
   */
  static WorkloadSection of(WorkloadSettings settings, boolean multiplexes) {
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
        new Keys(settings.keys().count(), settings.keys().distribution()),
        new TreeMap<>(settings.mix()),
        settings.timeout());
  }

  /** Converts to settings, with the defaults of the protocol and the service for omitted keys. */
  WorkloadSettings settings(boolean multiplexes, Service used) {
    if (!multiplexes
        && open.filter(most -> !most.isUnlimited() && most.most() > SessionPool.LIMIT)
            .isPresent()) {
      throw new IllegalArgumentException(
          "open: a client of this protocol needs a session for each open operation and has at most "
              + SessionPool.LIMIT
              + "; use more clients");
    }
    if (work.isPresent() && used.usualWork().isEmpty()) {
      throw new IllegalArgumentException(
          "work: operations of "
              + service
              + " carry no work; system.serviceTime makes servers take time");
    }
    return new WorkloadSettings(
        service,
        clients,
        rate,
        new WorkloadSettings.Keys(keys.count(), keys.distribution()),
        mix,
        timeout,
        open.orElse(multiplexes ? Capacity.UNLIMITED : Capacity.ONE),
        arrivals,
        think,
        work.or(used::usualWork));
  }
}
